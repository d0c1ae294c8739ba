package io.partita.jdbc;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.statement.Batch;
import io.partita.jdbc.statement.BatchCounts;
import io.partita.jdbc.statement.KeyColumns;
import io.partita.jdbc.statement.KeyedQuery;
import io.partita.jdbc.statement.Quoting;
import io.partita.jdbc.statement.ResultKind;
import io.partita.planner.PreparedQuery;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Execution;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A statement whose text comes with each execution. */
class SessionStatement extends StatementResults {
    private static final List<@Nullable AttributeValue> NO_PARAMETERS = List.of();
    private static final int MAX_BATCHED_CHARS = 4 << 20;

    private @Nullable String lastText;
    private List<@Nullable AttributeValue> lastParameters = NO_PARAMETERS;

    SessionStatement(SessionConnection connection, ResultKind kind) {
        super(connection, kind);
    }

    /** Refuses SQL text if the statement has its own. */
    void requireTakesText() throws SQLException {}

    @Override
    public final ResultSet executeQuery(@Nullable String sql) throws SQLException {
        requireTakesText();
        return executing(begun -> rows(prepared(sql, KeyColumns.NONE).query(), NO_PARAMETERS, begun));
    }

    @Override
    public final boolean execute(@Nullable String sql) throws SQLException {
        return executeText(sql, KeyColumns.NONE);
    }

    @Override
    public final int executeUpdate(@Nullable String sql) throws SQLException {
        return asInt(countText(sql, KeyColumns.NONE));
    }

    @Override
    public final long executeLargeUpdate(@Nullable String sql) throws SQLException {
        return countText(sql, KeyColumns.NONE);
    }

    @Override
    public final boolean execute(@Nullable String sql, int generatedKeys) throws SQLException {
        return executeText(sql, KeyColumns.of(generatedKeys));
    }

    @Override
    public final int executeUpdate(@Nullable String sql, int generatedKeys) throws SQLException {
        return asInt(countText(sql, KeyColumns.of(generatedKeys)));
    }

    @Override
    public final long executeLargeUpdate(@Nullable String sql, int generatedKeys) throws SQLException {
        return countText(sql, KeyColumns.of(generatedKeys));
    }

    @Override
    public final boolean execute(@Nullable String sql, int @Nullable [] keyColumns) throws SQLException {
        return executeText(sql, KeyColumns.of(keyColumns));
    }

    @Override
    public final int executeUpdate(@Nullable String sql, int @Nullable [] keyColumns) throws SQLException {
        return asInt(countText(sql, KeyColumns.of(keyColumns)));
    }

    @Override
    public final long executeLargeUpdate(@Nullable String sql, int @Nullable [] keyColumns) throws SQLException {
        return countText(sql, KeyColumns.of(keyColumns));
    }

    @Override
    public final boolean execute(@Nullable String sql, @Nullable String @Nullable [] keyColumns) throws SQLException {
        return executeText(sql, KeyColumns.of(keyColumns));
    }

    @Override
    public final int executeUpdate(@Nullable String sql, @Nullable String @Nullable [] keyColumns) throws SQLException {
        return asInt(countText(sql, KeyColumns.of(keyColumns)));
    }

    @Override
    public final long executeLargeUpdate(@Nullable String sql, @Nullable String @Nullable [] keyColumns)
            throws SQLException {
        return countText(sql, KeyColumns.of(keyColumns));
    }

    private boolean executeText(@Nullable String sql, KeyColumns keys) throws SQLException {
        requireTakesText();
        return executing(begun -> run(prepared(sql, keys), NO_PARAMETERS, begun));
    }

    private long countText(@Nullable String sql, KeyColumns keys) throws SQLException {
        requireTakesText();
        return executing(begun -> count(prepared(sql, keys), NO_PARAMETERS, begun));
    }

    private KeyedQuery prepared(@Nullable String sql, KeyColumns keys) throws SQLException {
        requireOpen();
        KeyedQuery query = session().prepare(sql, keys);
        remember(String.valueOf(sql), NO_PARAMETERS);
        return query;
    }

    /** Keeps what {@link #plan} explains. */
    final void remember(String text, List<@Nullable AttributeValue> parameters) {
        lastText = text;
        lastParameters = parameters;
    }

    @Override
    public void addBatch(@Nullable String sql) throws SQLException {
        requireTakesText();
        requireOpen();
        String text = Quoting.requireText(sql);
        if (text.length() > MAX_BATCHED_CHARS) {
            // The parser refuses it, before the batch would copy it.
            session().prepare(text, KeyColumns.NONE);
        }
        batch().add(List.of(AttributeValue.of(text)));
    }

    @Override
    public void clearBatch() throws SQLException {
        requireOpen();
        takeBatch().close();
    }

    @Override
    public final int[] executeBatch() throws SQLException {
        return Arrays.stream(executeLargeBatch())
                .mapToInt(StatementResults::asInt)
                .toArray();
    }

    @Override
    public long[] executeLargeBatch() throws SQLException {
        requireOpen();
        try (Batch texts = takeBatch()) {
            return executing(begun -> runBatch(texts, begun));
        }
    }

    /** Executes statements in order under one execution, and goes on behind one that fails. */
    private long[] runBatch(Batch texts, Execution begun) throws SQLException {
        BatchCounts counts = new BatchCounts(texts.size());
        try {
            while (texts.hasNextPart()) {
                for (List<@Nullable AttributeValue> entry : texts.nextPart()) {
                    begun.checkRunning();
                    runEntry(
                            ((AttributeValue.StringValue) Objects.requireNonNull(entry.get(0))).value(), begun, counts);
                }
            }
        } catch (QueryException stopped) {
            counts.stopped(SqlErrors.of(stopped));
        } catch (SQLException unreadable) {
            counts.stopped(unreadable);
        }
        return counts.finish();
    }

    private void runEntry(String text, Execution begun, BatchCounts counts) {
        try {
            counts.done(count(prepared(text, KeyColumns.NONE), NO_PARAMETERS, begun));
        } catch (SQLException failure) {
            counts.failed(failure);
        }
    }

    @Override
    public final @Nullable String plan() throws SQLException {
        requireOpen();
        String text = lastText;
        if (text == null) {
            return null;
        }
        try {
            PreparedQuery query = session()
                    .within(
                            getQueryTimeout(),
                            () -> session().engine().prepare(text, session().options()));
            boolean explains = query.plan() instanceof Plan.Reading || query.plan() instanceof Plan.Writing;
            return explains ? query.explanation(lastParameters).stripTrailing() : null;
        } catch (RuntimeException noPlan) {
            return null;
        }
    }

    /** A name as it can stand in a statement: as it is if it is a plain word, else in double quotes. */
    @Override
    public final String enquoteIdentifier(@Nullable String identifier, boolean alwaysQuote) throws SQLException {
        return Quoting.identifier(identifier, alwaysQuote);
    }

    @Override
    public final boolean isSimpleIdentifier(@Nullable String identifier) throws SQLException {
        return Quoting.isSimple(Quoting.requireText(identifier));
    }

    @Override
    public final String enquoteLiteral(@Nullable String text) throws SQLException {
        return Quoting.literal(text);
    }

    /** The same as {@link #enquoteLiteral}, because every text is Unicode. */
    @Override
    public final String enquoteNCharLiteral(@Nullable String text) throws SQLException {
        return Quoting.literal(text);
    }
}
