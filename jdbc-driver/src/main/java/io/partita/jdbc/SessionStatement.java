package io.partita.jdbc;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.copy.CopyLoad;
import io.partita.jdbc.copy.CopyOutput;
import io.partita.jdbc.copy.InlineCopy;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.metadata.DescribedTypes;
import io.partita.jdbc.metadata.Listing;
import io.partita.jdbc.metadata.ListingColumns;
import io.partita.jdbc.metadata.ResultColumns;
import io.partita.jdbc.result.GeneratedKeys;
import io.partita.jdbc.statement.Batch;
import io.partita.jdbc.statement.BatchCounts;
import io.partita.jdbc.statement.KeyColumns;
import io.partita.jdbc.statement.KeyedQuery;
import io.partita.jdbc.statement.Quoting;
import io.partita.jdbc.statement.ResultKind;
import io.partita.jdbc.statement.StatementKind;
import io.partita.jdbc.statement.StatementSettings;
import io.partita.jdbc.statement.Warnings;
import io.partita.jdbc.value.TypeMapping;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.HiddenAttributes;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.io.Reader;
import java.io.StringReader;
import java.io.Writer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A statement, with one execution and one result at a time. One lock orders executing, reading and closing; cancelling
 * does not take it.
 */
class SessionStatement extends StatementSettings implements PartitaStatement {
    private final SessionConnection connection;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable Execution execution;
    private volatile ProgressListener progressListener = (task, rows, total) -> {};
    private volatile boolean closed;
    private volatile boolean closesOnCompletion;
    private @Nullable CursorResultSet results;
    private @Nullable ResultColumns columns;
    private @Nullable Batch batch;
    private @Nullable GeneratedKeys keys;
    private long updateCount = -1;
    private static final List<@Nullable AttributeValue> NO_PARAMETERS = List.of();
    private static final int MAX_BATCHED_CHARS = 4 << 20;

    private @Nullable String lastText;
    private List<@Nullable AttributeValue> lastParameters = NO_PARAMETERS;

    SessionStatement(SessionConnection connection, ResultKind kind) {
        super(connection.settings(), kind);
        this.connection = connection;
    }

    @Override
    public final SessionConnection getConnection() throws SQLException {
        requireOpen();
        return connection;
    }

    final SessionConnection session() {
        return connection;
    }

    final ReentrantLock lock() {
        return lock;
    }

    final Batch batch() {
        if (batch == null) {
            batch = new Batch(connection.options().maxIntermediateBytes());
        }
        return batch;
    }

    /** The entries so far, which the caller closes; the statement begins a new batch. */
    final Batch takeBatch() {
        Batch taken = batch();
        batch = null;
        return taken;
    }

    /** What one execution does. */
    @FunctionalInterface
    interface Step<T> {
        T run(Execution begun) throws SQLException;
    }

    /** Begins an execution, whose time-out and cancellation cover the whole step: preparing asks the store too. */
    final <T> T executing(Step<T> step) throws SQLException {
        try {
            lock.lock();
            try {
                Execution begun = connection.network().apply(this::begin);
                return begun.apply(() -> step.run(begun));
            } finally {
                lock.unlock();
            }
        } catch (SQLException failure) {
            throw afterFailure(failure);
        }
    }

    /** Ends what a failure leaves behind: the workers of an interrupted thread, or a connection that has timed out. */
    final SQLException afterFailure(SQLException failure) {
        if (Thread.currentThread().isInterrupted()) {
            stop();
        }
        return connection.afterFailure(closed ? failure : connection.failed(failure));
    }

    /** Executes a statement that must return rows. */
    final ResultSet rows(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution begun)
            throws SQLException {
        if (!StatementKind.of(query).returnsRows()) {
            throw SqlErrors.of(
                    SqlState.WRONG_KIND_OF_RESULT,
                    "the statement returns no rows; execute it with execute or executeUpdate");
        }
        run(query, false, parameters, begun);
        if (results == null) {
            throw SqlErrors.of(SqlState.WRONG_KIND_OF_RESULT, "the statement returned no rows");
        }
        return results;
    }

    /** Executes a statement that must return a count. */
    final long count(KeyedQuery query, List<@Nullable AttributeValue> parameters, Execution begun) throws SQLException {
        run(query.forCount(), true, parameters, begun);
        return updateCount;
    }

    /** Executes a statement; whether its result is rows. */
    final boolean run(KeyedQuery query, List<@Nullable AttributeValue> parameters, Execution begun)
            throws SQLException {
        boolean returnsKeys =
                query.returning() != null && !StatementKind.of(query.query()).returnsRows();
        run(returnsKeys ? query.forCount() : query.query(), returnsKeys, parameters, begun);
        return results != null;
    }

    /** Executes a statement that must return a count once for each list of parameters. */
    final long[] countEach(KeyedQuery query, Batch parameters, Execution begun) throws SQLException {
        BatchCounts counts = new BatchCounts(parameters.size());
        if (parameters.size() > 0) {
            executeParts(query, parameters, begun, counts);
        }
        return counts.finish();
    }

    /** What concerns the statement itself fails all executions that are left. */
    private void executeParts(KeyedQuery keyed, Batch parameters, Execution begun, BatchCounts counts) {
        try {
            PreparedQuery query = keyed.forCount();
            if (StatementKind.of(query) == StatementKind.TRANSACTING) {
                throw SqlErrors.unsupported(
                        "a prepared batch of a statement that controls the session (execute it by itself)");
            }
            connection.requireMayWrite(query);
            while (parameters.hasNextPart()) {
                begun.checkRunning();
                connection
                        .transactions()
                        .executeEach(query, parameters.nextPart(), begun)
                        .forEach(result -> counts.add(result, this::addKeys));
            }
        } catch (SQLException refusal) {
            counts.stopped(refusal);
        } catch (RuntimeException failure) {
            counts.stopped(SqlErrors.of(failure));
        } catch (StackOverflowError tooDeep) {
            counts.stopped(SqlErrors.of(tooDeep));
        }
    }

    /** Ends what was executed before, and begins anew. */
    private Execution begin() throws SQLException {
        requireOpen();
        dropResults();

        keys = null;
        ZoneId zone = connection.timeZone();
        Execution begun = newExecution(connection.optionsIn(zone), zone, connection.deadline(timeoutSeconds()));
        ProgressListener listener = progressListener;
        begun.onProgress(progress -> listener.at(progress.task(), progress.rows(), progress.total()));
        connection.attach(begun);
        execution = begun;
        return begun;
    }

    private void run(
            PreparedQuery query, boolean rowsAreKeys, List<@Nullable AttributeValue> parameters, Execution begun)
            throws SQLException {
        try {
            Outcome outcome = connection.execute(query, parameters, begun);
            if (rowsAreKeys && outcome instanceof Outcome.Rows rows) {
                updateCount = addKeys(rows.cursor());
            } else if (outcome instanceof Outcome.Rows rows) {
                results = open(query, rows.cursor(), begun);
            } else {
                updateCount = outcome instanceof Outcome.Count count ? count.items() : 0;
            }
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        } catch (StackOverflowError tooDeep) {
            throw SqlErrors.of(tooDeep);
        }
    }

    private long addKeys(RowCursor rows) {
        if (keys == null) {
            keys = new GeneratedKeys(connection.options().maxIntermediateBytes());
        }
        return keys.add(rows);
    }

    /** Asks for types, which may read a sample, under the time-out of this statement. */
    final <T extends @Nullable Object> T describe(TypeMapping mapping, Function<DescribedTypes, T> question)
            throws SQLException {
        return connection.within(timeoutSeconds(), () -> {
            try {
                return question.apply(new DescribedTypes(connection.engine()::catalog, mapping));
            } catch (RuntimeException failure) {
                throw SqlErrors.of(failure);
            }
        });
    }

    private CursorResultSet open(PreparedQuery query, RowCursor cursor, Execution begun) throws SQLException {
        try {
            ResultColumns known = columns;
            // The same plan describes its columns with the same list, so they are looked at once.
            if (known == null || !known.isOf(cursor.columns(), connection.typeMapping(), begun.timeZone())) {
                known = new ResultColumns(cursor.columns(), connection.typeMapping(), begun.timeZone());
                columns = known;
            }
            return CursorResultSet.open(this, query, cursor, known, begun);
        } catch (SQLException | RuntimeException failure) {
            cursor.close();
            throw failure;
        }
    }

    private void dropResults() throws SQLException {
        CursorResultSet dropped = results;
        results = null;
        updateCount = -1;
        if (dropped != null) {
            dropped.end();
        }
    }

    @Override
    public final @Nullable ResultSet getResultSet() throws SQLException {
        requireOpen();
        return results;
    }

    @Override
    public final long getLargeUpdateCount() throws SQLException {
        requireOpen();
        return updateCount;
    }

    @Override
    public final int getUpdateCount() throws SQLException {
        return asInt(getLargeUpdateCount());
    }

    static int asInt(long count) {
        return (int) Math.min(count, Integer.MAX_VALUE);
    }

    @Override
    public final boolean getMoreResults() throws SQLException {
        return getMoreResults(Statement.CLOSE_CURRENT_RESULT);
    }

    /** A statement has one result, so there is never another; the current one is closed. */
    @Override
    public final boolean getMoreResults(int current) throws SQLException {
        requireOpen();
        if (current == Statement.KEEP_CURRENT_RESULT) {
            throw SqlErrors.unsupported("keeping a result open beside the next");
        } else if (current != Statement.CLOSE_CURRENT_RESULT && current != Statement.CLOSE_ALL_RESULTS) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, current + " does not say what happens to results");
        }
        lock.lock();
        try {
            dropResults();
            return false;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public final ResultSet getGeneratedKeys() throws SQLException {
        requireOpen();
        if (keys == null) {
            return CursorResultSet.listed(Listing.empty(ListingColumns.GENERATED_KEYS));
        }
        return CursorResultSet.of(
                this, keys.rows(), new ResultColumns(keys.columns(), connection.typeMapping(), connection.timeZone()));
    }

    @Override
    public final ConsumedUnits consumed() throws SQLException {
        return consumed(Execution::total);
    }

    @Override
    public final ConsumedUnits consumedByPlan() throws SQLException {
        return consumed(Execution::tally);
    }

    private ConsumedUnits consumed(Function<Execution, Execution.Tally> part) throws SQLException {
        requireOpen();
        Execution last = execution;
        Execution.Tally tally = last == null ? Execution.Tally.NOTHING : part.apply(last);
        return new ConsumedUnits(
                tally.consumed().readUnits(),
                tally.consumed().writeUnits(),
                tally.requests(),
                tally.itemsRead(),
                tally.itemsReturned());
    }

    @Override
    public final @Nullable SQLWarning getWarnings() throws SQLException {
        requireOpen();
        Execution last = execution;
        return last == null ? null : Warnings.chain(last.showWarnings());
    }

    @Override
    public final void clearWarnings() throws SQLException {
        requireOpen();
        Execution last = execution;
        if (last != null) {
            last.clearWarnings();
        }
    }

    /** Stops what is executed or read, also while it waits for an endpoint; what is executed later is not touched. */
    @Override
    public final void cancel() throws SQLException {
        requireOpen();
        stop();
    }

    final void stop() {
        Execution current = execution;
        if (current != null) {
            current.cancel();
        }
    }

    /** Closes the statement and its result; what another thread executes is cancelled first. */
    @Override
    public final void close() throws SQLException {
        if (closed) {
            return;
        }
        if (!lock.isHeldByCurrentThread()) {
            stop();
        }
        lock.lock();
        try {
            closed = true;
            keys = null;
            connection.forget(this);
            if (batch != null) {
                takeBatch().close();
            }
            dropResults();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public final boolean isClosed() {
        return closed || connection.isClosed();
    }

    @Override
    public final void closeOnCompletion() throws SQLException {
        requireOpen();
        closesOnCompletion = true;
    }

    @Override
    public final boolean isCloseOnCompletion() throws SQLException {
        requireOpen();
        return closesOnCompletion;
    }

    /** Called by a result set that its user has closed. */
    final void resultClosed(CursorResultSet closedResults) throws SQLException {
        if (closesOnCompletion && closedResults == results) {
            close();
        }
    }

    @Override
    public final void requireOpen() throws SQLException {
        connection.requireOpen();
        if (closed) {
            throw SqlErrors.of(SqlState.OBJECT_CLOSED, "the statement is closed");
        }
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

    @Override
    public final long copyIn(String sql, Reader data) throws SQLException {
        requireTakesText();
        return executing(begun -> {
            PreparedQuery query = prepared(sql, KeyColumns.NONE).query();
            if (!(query.lastPlan() instanceof Plan.CopyingIn copy)) {
                throw SqlErrors.of(SqlState.WRONG_KIND_OF_RESULT, "copyIn takes COPY … FROM STDIN");
            }
            connection.requireMayWrite(query);
            try {
                updateCount = new CopyLoad(copy, new ConnectionCopy(connection, begun), begun).run(data);
            } catch (RuntimeException failure) {
                throw SqlErrors.of(failure);
            }
            return updateCount;
        });
    }

    @Override
    public final long copyOut(String sql, Writer data) throws SQLException {
        requireTakesText();
        return executing(begun -> {
            if (!(prepared(sql, KeyColumns.NONE).query().lastPlan() instanceof Plan.CopyingOut copy)) {
                throw SqlErrors.of(SqlState.WRONG_KIND_OF_RESULT, "copyOut takes COPY … TO STDOUT");
            }
            CopyLoad.requireText(copy.format());
            try {
                long count = new CopyOutput(copy.format(), data)
                        .write(rows(prepared(copy.query(), KeyColumns.NONE).query(), NO_PARAMETERS, begun));
                HiddenAttributes.requireNone(begun);
                return count;
            } finally {
                dropResults();
            }
        });
    }

    private boolean executeText(@Nullable String sql, KeyColumns keys) throws SQLException {
        requireTakesText();
        InlineCopy copy = InlineCopy.of(sql);
        if (copy != null) {
            copyIn(copy.statement(), new StringReader(copy.rows()));
            return false;
        }
        return executing(begun -> run(prepared(sql, keys), NO_PARAMETERS, begun));
    }

    private long countText(@Nullable String sql, KeyColumns keys) throws SQLException {
        requireTakesText();
        InlineCopy copy = InlineCopy.of(sql);
        return copy != null
                ? copyIn(copy.statement(), new StringReader(copy.rows()))
                : executing(begun -> count(prepared(sql, keys), NO_PARAMETERS, begun));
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
                .mapToInt(SessionStatement::asInt)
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
            counts.failed(connection.failed(failure));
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
            boolean explains = query.plan() instanceof Plan.Reading
                    || query.plan() instanceof Plan.Locking
                    || query.plan() instanceof Plan.Staged
                    || query.plan() instanceof Plan.Writing;
            return explains
                    ? connection
                            .within(
                                    getQueryTimeout(),
                                    () -> connection.transactions().session().explanation(query, lastParameters))
                            .stripTrailing()
                    : null;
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

    @Override
    public final void setProgressListener(ProgressListener listener) {
        progressListener = listener;
    }
}
