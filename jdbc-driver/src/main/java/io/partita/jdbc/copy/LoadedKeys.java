package io.partita.jdbc.copy;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.statement.Batch;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.execute.BatchResult;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The keys of the rows that a COPY has committed so far, by which a failed one deletes them again. */
final class LoadedKeys implements AutoCloseable {
    private final SqlTable table;
    private final CopyTarget target;
    private final long memory;
    private Batch keys;
    private long rows;
    private boolean isComplete = true;

    LoadedKeys(SqlTable table, CopyTarget target, long memory) {
        this.table = table;
        this.target = target;
        this.memory = memory;
        this.keys = new Batch(memory);
    }

    /** The attributes that the INSERT has to return. */
    List<String> attributes() {
        return table.definition().key().attributes().stream()
                .map(KeyAttribute::name)
                .toList();
    }

    void add(List<BatchResult> results) throws SQLException {
        for (BatchResult result : results) {
            if (result instanceof BatchResult.Returned returned) {
                try (RowCursor key = returned.rows()) {
                    while (key.next()) {
                        rows++;
                        @Nullable
                        AttributeValue[] values =
                                new AttributeValue[key.columns().size()];
                        Arrays.setAll(values, key::value);
                        keys.add(Arrays.asList(values));
                    }
                }
            } else if (result instanceof BatchResult.Failed failed) {
                isComplete &= isRefusal(failed.failure().code().sqlState());
            }
        }
    }

    /** After any other failure, such as a cancel, a row may have been written without an answer. */
    private static boolean isRefusal(String state) {
        return state.startsWith("2") || state.startsWith("42");
    }

    /** Deletes the rows after a refusal, and returns the failure to report, which says so if rows stay. */
    SQLException undo(SQLException failure) {
        if (isComplete && isRefusal(failure.getSQLState())) {
            try {
                deleteAll();
            } catch (SQLException | RuntimeException stopped) {
                failure.addSuppressed(stopped);
            }
            if (rows == 0) {
                return failure;
            }
        }
        return SqlErrors.within(
                "about " + rows + " rows of this COPY stay in " + table.name()
                        + "; delete them before you load it again. The cause",
                failure);
    }

    /** A row that another one refers to has to wait for the next round. */
    private void deleteAll() throws SQLException {
        PreparedQuery delete = target.prepare("DELETE FROM " + CopyLoad.quoted(table.name())
                + attributes().stream()
                        .map(name -> CopyLoad.quoted(name) + " = ?")
                        .collect(Collectors.joining(" AND ", " WHERE ", "")));
        for (long before = Long.MAX_VALUE; rows > 0 && rows < before; ) {
            before = rows;
            try (Batch round = keys) {
                keys = new Batch(memory);
                while (round.hasNextPart()) {
                    List<List<@Nullable AttributeValue>> part = round.nextPart();
                    List<BatchResult> results = target.executeEach(delete, part);
                    for (int row = 0; row < results.size(); row++) {
                        if (results.get(row) instanceof BatchResult.Failed) {
                            keys.add(part.get(row));
                        } else {
                            rows--;
                        }
                    }
                }
            }
        }
    }

    @Override
    public void close() {
        keys.close();
    }
}
