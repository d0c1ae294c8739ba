package io.partita.jdbc.copy;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.background.WriteBehind;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.session.CurrentUser;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.statement.Batch;
import io.partita.jdbc.statement.BoundParameters;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.plans.CopyFormat;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.transaction.WorkingSet;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One COPY FROM. It reads and checks lines before it writes the first row, and keeps them in a {@link Batch} meanwhile. Rows that are too many for one
 * commit go into a draft while the remaining lines are read. Without drafts they are written in parts, and deleted again if a later one breaks a constraint.
 */
public final class CopyLoad {
    /** A row in a transaction takes about so many times the heap of its fields. */
    private static final int TRANSACTION_FACTOR = 8;

    private static final int PROGRESS_ROWS = 1_000;
    private static final String SAVEPOINT = "SAVEPOINT \"partita$copy\"";

    private final Plan.CopyingIn plan;
    private final CopyTarget target;
    private final Execution execution;
    private final long memory;
    private long rowsRead;
    private boolean writesWhileReading;

    private interface Writing {
        void run() throws SQLException;
    }

    /** Takes the values of a row, followed by its line. */
    private interface RowSink {
        void add(List<@Nullable AttributeValue> entry) throws SQLException;
    }

    /** Carries the failure of a write past the reading, which would blame its own line. */
    private static final class FailedWrite extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final SQLException failure;

        FailedWrite(SQLException failure) {
            super(failure);
            this.failure = failure;
        }
    }

    public CopyLoad(Plan.CopyingIn plan, CopyTarget target, Execution execution) {
        this.plan = plan;
        this.target = target;
        this.execution = execution;
        this.memory = execution.options().maxIntermediateBytes();
    }

    /** Loads the rows, and returns their number. */
    public long run(Reader data) throws SQLException {
        requireText(plan.format());
        return run(new CopyReader(data, plan.format(), plan.columns()), () -> {});
    }

    /** Refuses the binary format, which a reader or writer of characters cannot carry. */
    public static void requireText(CopyFormat format) throws SQLException {
        if (format.isBinary()) {
            throw SqlErrors.of(
                    new QueryException(
                            QueryErrorCode.INVALID_VALUE,
                            "the option FORMAT of COPY takes one of text, csv here; binary needs a client of PostgreSQL's protocol"));
        }
    }

    /** What a caller does after the last line, before any row is committed. */
    @FunctionalInterface
    public interface BeforeWriting {
        void prepare() throws SQLException;
    }

    /** The same for any format, with a step after the last line. */
    public long run(CopyRows data, BeforeWriting step) throws SQLException {
        PreparedQuery insert = target.prepare("INSERT INTO " + quoted(plan.target())
                + plan.columns().stream().map(CopyLoad::quoted).collect(Collectors.joining(", ", " (", ")"))
                + " OVERRIDING SYSTEM VALUE VALUES ("
                + String.join(", ", Collections.nCopies(plan.columns().size(), "?")) + ")");
        try (Batch rows = new Batch(memory)) {
            boolean isWhole = execution.options().allowsDrafts(insert.capabilities())
                    && execution.options().transactions().areStatementsAtomic();
            if (read(data, insert, isWhole ? WorkingSet.mostRows(memory) + 1 : Long.MAX_VALUE, rows::add)) {
                Writing all = () -> insertWhileReading(insert, rows, data, step);
                if (target.isInTransaction()) {
                    inOpenTransaction(all);
                } else {
                    inOwnTransaction(all);
                }
                return rowsRead;
            }
            step.prepare();
            if (target.isInTransaction()) {
                inOpenTransaction(() -> insertAll(insert, rows, null));
            } else if (isWhole) {
                inOwnTransaction(() -> insertAll(insert, rows, null));
            } else if (rows.unpackedBytes() > memory / TRANSACTION_FACTOR
                    || rows.size() > TransactionLimit.PARTITA.items()) {
                inParts(insert, rows);
            } else {
                atomically(insert, rows);
            }
            return rows.size();
        }
    }

    static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** Reads rows until so many have been read in all, and returns false if the data has ended before. */
    private boolean read(CopyRows reader, PreparedQuery insert, long most, RowSink rows) throws SQLException {
        BoundParameters parameters = new BoundParameters(insert);
        Arguments arguments = Arguments.of(List.of(), Instant.EPOCH, execution);

        List<ColumnRule> rules = plan.columns().stream()
                .map(
                        plan.table().entity() == null
                                ? ColumnRules.of(plan.table().definition())::of
                                : name -> ColumnRule.ANY)
                .toList();
        try {
            for (List<@Nullable AttributeValue> fields = reader.next(); fields != null; fields = reader.next()) {
                List<@Nullable AttributeValue> entry = values(fields, parameters);
                check(entry, rules, arguments);
                entry.add(AttributeValue.of(reader.line()));

                rows.add(entry);
                if (++rowsRead % PROGRESS_ROWS == 0) {
                    execution.checkRunning();
                    execution.report(new Execution.Progress(
                            (writesWhileReading ? "loading " : "reading ") + plan.target(), rowsRead, 0));
                }
                if (rowsRead == most) {
                    return true;
                }
            }
            return false;
        } catch (SQLException refusal) {
            throw at(reader.line(), refusal);
        } catch (CharacterCodingException notText) {
            throw SqlErrors.of(
                    SqlState.BAD_ENCODING,
                    "COPY " + plan.target() + ": the data is not UTF-8 after line " + reader.line()
                            + "; convert the file, or load it with 'partita import'",
                    notText);
        } catch (IOException failure) {
            throw at(
                    reader.line(),
                    SqlErrors.of(SqlState.STREAM_FAILED, "the data cannot be read: " + failure.getMessage(), failure));
        }
    }

    private List<@Nullable AttributeValue> values(List<@Nullable AttributeValue> fields, BoundParameters parameters)
            throws SQLException {
        for (int place = 0; place < fields.size(); place++) {
            parameters.set(place + 1, fields.get(place), null);
        }
        List<@Nullable AttributeValue> entry = new ArrayList<>(fields.size() + 1);
        entry.addAll(parameters.snapshot(memory));
        return entry;
    }

    /** NULL is left to the INSERT, where a column may draw a number for it. */
    private void check(List<@Nullable AttributeValue> values, List<ColumnRule> rules, Arguments arguments)
            throws SQLException {
        try {
            for (int place = 0; place < values.size(); place++) {
                AttributeValue value = values.get(place);
                if (value != null) {
                    values.set(place, rules.get(place).ofField(value, arguments));
                }
            }
        } catch (QueryException refusal) {
            throw SqlErrors.of(refusal);
        }
    }

    private void inOpenTransaction(Writing rows) throws SQLException {
        target.control(SAVEPOINT);
        try {
            rows.run();
        } catch (SQLException | RuntimeException failure) {
            try {
                target.control("ROLLBACK TO " + SAVEPOINT);
            } catch (SQLException | RuntimeException lost) {
                failure.addSuppressed(lost);
            }
            throw failure;
        }
        target.control("RELEASE " + SAVEPOINT);
    }

    /** Only an attempt shows whether the rows and their guards fit the store's transactions. */
    private void atomically(PreparedQuery insert, Batch rows) throws SQLException {
        try (Batch first = new Batch(memory);
                Batch second = new Batch(memory)) {
            while (rows.hasNextPart()) {
                for (List<@Nullable AttributeValue> entry : rows.nextPart()) {
                    first.add(entry);
                    second.add(entry);
                }
            }
            try {
                inOwnTransaction(() -> insertAll(insert, first, null));
            } catch (SQLException failure) {
                if (!QueryErrorCode.TRANSACTION_TOO_LARGE.sqlState().equals(failure.getSQLState())
                        && !QueryErrorCode.TRANSACTION_REFUSED.sqlState().equals(failure.getSQLState())) {
                    throw failure;
                }
                inParts(insert, second);
            }
        }
    }

    private void inOwnTransaction(Writing rows) throws SQLException {
        target.control("BEGIN");
        try {
            rows.run();
            target.control("COMMIT");
        } finally {
            if (target.isInTransaction()) {
                target.control("ROLLBACK");
            }
        }
    }

    private void inParts(PreparedQuery insert, Batch rows) throws SQLException {
        execution.warn(new Execution.Warning(
                Execution.Warning.NOT_ATOMIC,
                "the rows of COPY " + plan.target()
                        + " are too many for one transaction, so others may see them arrive in parts"));
        try (LoadedKeys loaded = new LoadedKeys(plan.table(), target, memory)) {
            try {
                insertAll(insert.returning(loaded.attributes()), rows, loaded);
            } catch (SQLException failure) {
                throw loaded.undo(failure);
            } catch (RuntimeException failure) {
                throw loaded.undo(SqlErrors.of(failure));
            }
        }
    }

    /** Ends with the first part in which a row fails. */
    private void insertAll(PreparedQuery insert, Batch rows, @Nullable LoadedKeys loaded) throws SQLException {

        execution.setLoadRows(loaded == null ? rows.size() : 0);
        for (long done = 0; rows.hasNextPart(); ) {
            execution.checkRunning();
            List<List<@Nullable AttributeValue>> part = rows.nextPart();
            insertPart(insert, part, loaded);
            done += part.size();
            execution.report(
                    new Execution.Progress("loading " + plan.target(), done, writesWhileReading ? 0 : rows.size()));
        }
    }

    private void insertPart(
            PreparedQuery insert, List<List<@Nullable AttributeValue>> part, @Nullable LoadedKeys loaded)
            throws SQLException {
        int width = plan.columns().size();
        List<BatchResult> results = target.executeEach(
                insert, part.stream().map(entry -> entry.subList(0, width)).toList());
        if (loaded != null) {
            loaded.add(results);
        }
        for (int row = 0; row < results.size(); row++) {
            if (results.get(row) instanceof BatchResult.Failed failed
                    && part.get(row).get(width) instanceof AttributeValue.NumberValue line) {
                throw at(line.value().longValue(), SqlErrors.of(failed.failure()));
            }
        }
    }

    /** The caller's thread keeps reading, because its stream may belong to it. */
    private void insertWhileReading(PreparedQuery insert, Batch first, CopyRows data, BeforeWriting step)
            throws SQLException {
        writesWhileReading = true;
        insertAll(insert, first, null);
        ExecutorService thread = Executors.newSingleThreadExecutor(
                task -> new Thread(CurrentUser.bind(CurrentUser.get(), task), "partita-copy"));
        WriteBehind.Writer<List<@Nullable AttributeValue>> writer = part -> execution.apply(() -> {
            try {
                insertPart(insert, part, null);
                return () -> {};
            } catch (SQLException failure) {
                throw new FailedWrite(failure);
            }
        });
        try (WriteBehind<List<@Nullable AttributeValue>> parts =
                new WriteBehind<>(thread, Capabilities.WRITES_PER_SYNC, writer)) {
            boolean unused = read(data, insert, Long.MAX_VALUE, entry -> parts.add(entry, bytes(entry)));
            parts.flush();
            step.prepare();
        } catch (FailedWrite carried) {
            throw carried.failure;
        } finally {
            thread.shutdown();
        }
    }

    private static long bytes(List<@Nullable AttributeValue> entry) {
        long bytes = 0;
        for (AttributeValue value : entry) {
            bytes += HeapSize.of(value);
        }
        return bytes;
    }

    private SQLException at(long line, SQLException failure) {
        return SqlErrors.within("COPY " + plan.target() + ", line " + Math.max(1, line) + " of the data", failure);
    }
}
