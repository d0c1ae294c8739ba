package io.partita.jdbc;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.open.StoreTarget;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.LostValues;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.TemporaryTables;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.SettingCall;
import io.partita.planner.values.session.SettingChange;
import io.partita.planner.values.session.TemporaryView;
import io.partita.planner.writes.lock.ConnectionLocks;
import io.partita.planner.writes.transaction.commit.Resolution;
import io.partita.session.ExecutionScope;
import io.partita.session.LocalTransaction;
import io.partita.session.SessionCommit;
import io.partita.session.SessionTransaction;
import io.partita.session.SqlSession;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of a connection, one at a time: begun by the first statement without autocommit, or by BEGIN. What ends one waits
 * for what is being executed in it, so that nobody closes a connection in the middle of a commit.
 */
final class SessionTransactions {
    static final Warning NOT_COMMITTED = new Warning(
            Warning.NOTHING_TO_END,
            "an earlier error has aborted the transaction, so it was rolled back and nothing was committed");

    /** The SQLSTATEs of a wrong use of JDBC, which PostgreSQL's server would never hear of, and of a second BEGIN. */
    private static final Pattern HARMLESS = Pattern.compile("(07|24|HY)...|25001");

    private final SqlSession session;
    private final QueryEngine engine;
    private final StoreTarget target;
    private final ConnectionLocks advisoryLocks;
    private final TemporaryTables temporaryTables;
    private final LongSupplier nanoClock;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile boolean autoCommit = true;
    private volatile boolean needsTokens = true;
    private volatile DirectConnection.@Nullable SettingRules portRules;

    private volatile BooleanSupplier isConnectionReadOnly = () -> false;
    private volatile Isolation isolation = Isolation.READ_COMMITTED;
    private volatile @Nullable Current current;

    private final SettingValues settings = new SettingValues();
    private final LastingDefinitions lasting = new LastingDefinitions();

    /** The error after which the transaction takes nothing but a rollback, or null. */
    private volatile @Nullable SQLException failedBy;

    /** The last error of the statement COMMIT. It has ended its own transaction, and must not fail the next. */
    private volatile @Nullable SQLException failedCommit;

    /** Those of the last statement, by which a commit waits for capacity. */
    private SessionOptions options = SessionOptions.DEFAULT;
    /** Guarded by the lock: whether the connection was closed. */
    private boolean isClosed;

    /**
     * A transaction that is in progress.
     *
     * @param isExplicit whether BEGIN began it
     */
    private record Current(
            SessionTransaction transaction,
            SavepointStack savepoints,
            Isolation level,
            boolean isExplicit,
            boolean isReadOnly) {
        boolean isEmpty() {
            return !isExplicit && !transaction.hasWork();
        }
    }

    SessionTransactions(SqlSession session, QueryEngine engine, StoreTarget target, LongSupplier nanoClock) {
        this.session = session;
        this.engine = engine;
        this.advisoryLocks = engine.connectionLocks();
        this.target = target;
        this.temporaryTables = new TemporaryTables(engine);
        this.nanoClock = nanoClock;
    }

    TemporaryTables temporaryTables() {
        return temporaryTables;
    }

    SqlSession session() {
        return session;
    }

    // ---- executing statements ----

    /** Executes a statement in the transaction, or by itself if there is none. */
    Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution)
            throws SQLException {
        followTemporaryTables(query.lastPlan());
        Outcome outcome = dispatch(query, parameters, execution);
        for (SettingCall call : execution.settingCalls()) {
            changeSettings(
                    new Plan.ChangingSettings(
                            List.of(SettingChange.of(call.name(), call.value(), options, execution::warn)),
                            call.isLocal(),
                            "SET " + call.name()),
                    execution);
        }
        return outcome;
    }

    private void followTemporaryTables(Plan plan) {
        temporaryTables.catchUp();
        temporaryTables.note(plan);
        if (!isInProgress()) {
            temporaryTables.endTransaction();
        }
    }

    /** Executes SET or RESET. */
    void changeSettings(Plan.ChangingSettings plan, Execution execution) throws SQLException {

        DirectConnection.SettingRules rules = portRules;
        if (rules != null) {
            rules.requireAllowed(plan);
        }
        new SettingStatements(this, execution, rules != null).execute(plan);
    }

    private Outcome dispatch(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution)
            throws SQLException {
        options = execution.options();
        if (failedBy != null && !endsFailure(query.lastPlan())) {
            requireNoFailure();
        }
        if (!(query.lastPlan() instanceof Plan.Transacting)) {
            advisoryLocks.requireHeld();
        }
        // A definition is bound again first, because its last plan may be outdated.
        Plan plan = query.lastPlan().defines() ? query.plan() : query.lastPlan();
        if (plan instanceof Plan.Reading || plan instanceof Plan.Writing) {
            return run(query, parameters, execution);
        } else if (plan instanceof Plan.Transacting step) {
            execute(step, execution);
            warnOfRollback(execution);
            return new Outcome.Done();
        } else if (plan instanceof Plan.ChangingSettings change) {
            query.warnings().forEach(execution::warn);
            changeSettings(change, execution);
            return new Outcome.Done();
        } else if (plan instanceof Plan.ChangingTemporaryViews change) {
            query.warnings().forEach(execution::warn);
            settings.setViews(
                    TemporaryView.changed(settings.state().views(), change.dropped(), change.created()),
                    isInProgress());
            return new Outcome.Done();
        } else if (plan instanceof Plan.AlteringDatabase alter && alter.ifEmpty() && isInProgress()) {
            execution.warn(
                    new Execution.Warning(
                            Execution.Warning.WITHOUT_EFFECT,
                            "ALTER DATABASE IF EMPTY has no effect in a transaction; run ALTER DATABASE with a name afterwards"));
            return new Outcome.Done();
        } else if (plan instanceof Plan.OfDatabase && isInProgress()) {
            throw SqlErrors.of(
                    SqlState.TRANSACTION_IN_PROGRESS,
                    (plan instanceof Plan.AlteringDatabase ? "ALTER DATABASE" : "CREATE DATABASE and DROP DATABASE")
                            + " cannot run inside a transaction block; send the statement by itself, with autocommit");
        } else if (plan instanceof Plan.LockingTables && !isInProgress()) {
            throw SqlErrors.of(
                    SqlState.NO_TRANSACTION,
                    "LOCK TABLE holds until the end of a transaction: turn autocommit off, or BEGIN one");
        } else if (plan instanceof Plan.AdvisoryLocking advisory && !advisory.isOfTransaction()) {
            // The driver holds these, so that they stay when the connection moves to another node.
            execution.holdLocksIn(advisoryLocks);
            return query.execute(parameters, execution);
        } else if (plan instanceof Plan.OfPort) {
            return query.execute(parameters, execution);
        } else if (plan.defines() && !draftsDefinitions()) {
            return define(query, execution, () -> session.execute(query, parameters, execution));
        }
        return run(query, parameters, execution);
    }

    private Outcome run(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {

        return runner().execute(query, parameters, execution);
    }

    /** Executes a statement once for each list of parameters, in the transaction if there is one. */
    List<BatchResult> executeEach(
            PreparedQuery query, List<List<@Nullable AttributeValue>> parameters, Execution execution)
            throws SQLException {
        options = execution.options();
        requireNoFailure();
        advisoryLocks.requireHeld();
        followTemporaryTables(query.lastPlan());
        if (query.plan().defines() && !draftsDefinitions()) {
            return define(query, execution, () -> session.executeEach(query, parameters, execution));
        }
        return runner().executeEach(query, parameters, execution);
    }

    /** Ends the work of the transaction in progress, if there is one, until it is rolled back. */
    void fail(SQLException failure) {
        SQLException ofCommit = failedCommit;
        boolean isOfCommit = ofCommit != null && (ofCommit.equals(failure) || ofCommit.equals(failure.getCause()));
        if (failedBy == null
                && isInProgress()
                && !isOfCommit
                && !HARMLESS.matcher(String.valueOf(failure.getSQLState())).matches()) {
            failedBy = failure;
        }
    }

    /** As {@link #fail}, whatever the error is. */
    void abort(SQLException failure) {
        if (failedBy == null && isInProgress()) {
            failedBy = failure;
        }
    }

    /** The transaction in progress, if it runs in this process. */
    @Nullable
    LocalTransaction local() {
        Current known = current;
        return known != null && known.transaction() instanceof LocalTransaction local ? local : null;
    }

    void releaseAdvisoryLocks() {
        advisoryLocks.unlockAll();
    }

    boolean hasFailed() {
        return failedBy != null;
    }

    void requireNoFailure() throws SQLException {
        SQLException cause = failedBy;
        if (cause != null) {
            throw SqlErrors.of(
                    SqlState.FAILED_TRANSACTION,
                    "an earlier error (" + cause.getSQLState()
                            + ") has aborted the transaction; roll it back, or roll back to a savepoint",
                    cause);
        }
    }

    private static boolean endsFailure(Plan plan) {
        return plan instanceof Plan.Transacting control
                && switch (control.step()) {
                    case COMMIT, ROLLBACK, ROLLBACK_TO -> true;
                    default -> false;
                };
    }

    private boolean draftsDefinitions() {
        return options.allowsDrafts(engine.catalog().capabilities());
    }

    /** Lets the transaction in progress wait for a table that a statement needs in order to be bound. */
    void queueFor(String table, Execution execution) {
        Current known = current;
        if (known != null) {
            known.transaction().queueFor(table, execution);
        }
    }

    /** The query layer that binds the next statement. */
    QueryEngine engine() {
        Current known = current;
        return known == null ? engine : known.transaction().engine();
    }

    /** Executes a definition that no transaction can take back. */
    private <T> T define(PreparedQuery query, Execution execution, Supplier<T> definition) throws SQLException {
        Current open = current;
        boolean isInBlock = isInProgress();
        if (open != null) {
            if (open.transaction().hasWork() && (local() == null || local().hasWrites())) {
                throw SqlErrors.of(
                        SqlState.TRANSACTION_IN_PROGRESS,
                        "here nothing can undo a definition, so it would commit the earlier writes of its transaction; commit them first");
            }
            open.transaction().admit(execution);
        }
        Optional<String> loss =
                isInBlock ? execution.apply(() -> new LostValues(engine).of(query.lastPlan())) : Optional.empty();
        if (loss.isPresent()) {
            throw SqlErrors.of(
                    SqlState.TRANSACTION_IN_PROGRESS,
                    "here nothing can undo a definition, and this one would " + loss.get()
                            + "; end the transaction, and send the statement by itself, with autocommit");
        }
        T result = definition.get();
        if (isInBlock) {
            lasting.noteDefinition(query);
        }
        return result;
    }

    void warnOfRollback(Execution execution) {

        lasting.warn(execution::warn);
    }

    LastingDefinitions lastingDefinitions() {
        return lasting;
    }

    private ExecutionScope runner() {
        Current known = current;
        if (known == null && !autoCommit) {
            known = begun();
        }
        if (known == null) {
            return session;
        }
        known.transaction().setReadOnly(known.isReadOnly() || isConnectionReadOnly.getAsBoolean());
        return known.transaction();
    }

    SettingValues settings() {
        return settings;
    }

    /** The modes of the transaction in progress, as the SET TRANSACTION that gives them to another one. */
    Plan.Transacting modes() {
        return new Plan.Transacting(
                isReadOnly() ? Plan.TransactionStep.SET_READ_ONLY : Plan.TransactionStep.SET_READ_WRITE,
                null,
                currentIsolation());
    }

    /** That of the transaction in progress, or else of the next. */
    Isolation currentIsolation() {
        Current known = current;
        return known == null ? isolation : known.level();
    }

    /** Sets what says whether the connection is read-only. */
    void follow(BooleanSupplier readOnly) {
        isConnectionReadOnly = readOnly;
    }

    private Current begun() {
        lock.lock();
        try {
            Current known = current;
            return known == null ? begin(false, false, isolation) : known;
        } finally {
            lock.unlock();
        }
    }

    private Current begin(boolean isExplicit, boolean isReadOnly, Isolation level) {
        discard();
        SessionTransaction transaction = session.begin(level);
        Current begun = new Current(
                transaction, new SavepointStack(transaction, settings, lasting), level, isExplicit, isReadOnly);
        current = begun;
        return begun;
    }

    private void execute(Plan.Transacting step, Execution execution) throws SQLException {
        lock.lock();
        try {
            boolean isInProgress = current != null || !autoCommit;
            switch (step.step()) {
                case BEGIN, BEGIN_READ_ONLY, BEGIN_READ_WRITE -> {
                    if (options.dialect().has(Meaning.FAILED_TRANSACTIONS)
                            && current != null
                            && !current.isEmpty()
                            && step.isolation() == null
                            && step.step() != Plan.TransactionStep.BEGIN_READ_ONLY) {
                        execution.warn(
                                new Warning(Warning.WITHOUT_EFFECT, "there is already a transaction in progress"));
                        return;
                    }
                    requireNothingInProgress("BEGIN");
                    lasting.endBlock();
                    begin(
                            true,
                            step.step() == Plan.TransactionStep.BEGIN_READ_ONLY,
                            Objects.requireNonNullElse(step.isolation(), isolation));
                }
                case SET_ISOLATION, SET_READ_ONLY, SET_READ_WRITE -> set(step);
                case COMMIT, ROLLBACK -> {
                    Plan.Transacting modes = modes();
                    if (!isInProgress && step.chains()) {
                        throw SqlErrors.of(SqlState.NO_TRANSACTION, "AND CHAIN needs a transaction; BEGIN one");
                    } else if (!isInProgress) {
                        execution.warn(new Warning(
                                Warning.NOTHING_TO_END,
                                "there is no transaction in progress, so the writes of earlier statements are already stored;"
                                        + " START TRANSACTION begins one"));
                        if (step.step() == Plan.TransactionStep.ROLLBACK) {
                            lasting.noteRollback();
                        }
                        lasting.endBlock();
                    } else if (step.step() == Plan.TransactionStep.COMMIT) {
                        commitBy(execution);
                    } else {
                        rollback();
                    }
                    if (step.chains()) {
                        begin(true, false, isolation);
                        set(modes);
                    }
                }
                case NONE -> {}
                case SAVEPOINT -> savepoints().set(step.savepoint());
                case ROLLBACK_TO -> rollbackTo(savepoints().named(Objects.requireNonNull(step.savepoint())));
                case RELEASE -> {
                    SavepointStack savepoints = savepoints();
                    savepoints.release(savepoints.named(Objects.requireNonNull(step.savepoint())));
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private void commitBy(Execution execution) throws SQLException {
        if (hasFailed()) {
            execution.warn(NOT_COMMITTED);
        }
        try {
            commit();
        } catch (SQLException failure) {
            failedCommit = failure;
            throw failure;
        }
    }

    /** SET TRANSACTION, which holds for the transaction in progress alone. */
    void set(Plan.Transacting step) throws SQLException {
        if (!isInProgress()) {
            throw SqlErrors.of(
                    SqlState.NO_TRANSACTION,
                    "SET TRANSACTION changes the transaction in progress: turn autocommit off, or BEGIN one");
        }
        Current known = begun();
        boolean restrictsWrites = step.step() == Plan.TransactionStep.SET_READ_ONLY && step.isolation() == null;
        if (known.transaction().hasBegun() && !restrictsWrites) {
            throw SqlErrors.of(
                    SqlState.TRANSACTION_IN_PROGRESS,
                    "SET TRANSACTION has to come before the first statement of its transaction");
        } else if (step.isolation() != null) {
            known.transaction().setIsolation(step.isolation());
        }
        boolean isReadOnly = step.step() == Plan.TransactionStep.SET_ISOLATION
                ? known.isReadOnly()
                : step.step() == Plan.TransactionStep.SET_READ_ONLY;
        current = new Current(
                known.transaction(),
                known.savepoints(),
                Objects.requireNonNullElse(step.isolation(), known.level()),
                known.isExplicit(),
                isReadOnly);
    }

    private void requireNothingInProgress(String what) throws SQLException {
        requireNoFailure();
        Current known = current;
        if (known != null && !known.isEmpty()) {
            throw SqlErrors.of(
                    SqlState.TRANSACTION_IN_PROGRESS,
                    what + ": a transaction is in progress; commit it or roll it back first");
        }
    }

    // ---- ending ----

    /** Says that the connection serves a client of PostgreSQL's port. */
    void servePort(DirectConnection.SettingRules rules) {
        portRules = rules;
    }

    /** Says that no commit will be sent again or resolved. */
    void forgoTokens() {
        needsTokens = false;
    }

    /** Commits what there is to commit. Whatever comes of it, the transaction is over. */
    void commit() throws SQLException {
        try {
            commitCurrent();
        } finally {
            temporaryTables.endTransaction();
        }
        lasting.endBlock();
    }

    private void commitCurrent() throws SQLException {
        boolean isCommitted = false;
        lock.lock();
        try {
            if (isClosed) {
                throw SqlErrors.of(
                        SqlState.CONNECTION_CLOSED,
                        "the connection was closed before the commit; nothing was committed");
            } else if (hasFailed()) {
                rollback();
            } else if (current != null) {
                requireAdvisoryLocks();
            }
            Current ending = current;
            current = null;

            if (ending != null && !needsTokens && ending.transaction() instanceof LocalTransaction local) {
                local.commitWithoutToken(options);
            } else if (ending != null) {
                SessionCommit commit =
                        ending.transaction().end(UUID.randomUUID().toString());
                if (commit != null) {
                    send(commit);
                }
            }
            isCommitted = true;
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        } finally {
            settings.endTransaction(isCommitted, options);
            lock.unlock();
        }
    }

    private void requireAdvisoryLocks() {
        try {
            advisoryLocks.requireHeld();
        } catch (QueryException lost) {
            rollback();
            throw lost;
        }
    }

    private void send(SessionCommit commit) throws SQLException {
        long sent = nanoClock.getAsLong();
        try {
            commit.send(options);
        } catch (QueryException failure) {
            // Most often the answer was lost, and not the request: then the store knows the token.
            if (failure.code() != QueryErrorCode.OUTCOME_UNKNOWN) {
                throw failure;
            } else if (commit.resolve(engine) != Resolution.COMMITTED) {
                UnresolvedCommits.OF_THIS_JVM.add(commit, target, sent);
                throw new UnknownOutcomeException(String.valueOf(failure.getMessage()), commit.token(), failure);
            }
        }
    }

    /** Forgets what was written. After a commit, whatever came of it, there is nothing to do. */
    void rollback() {
        discard();
        settings.endTransaction(false, options);
        temporaryTables.endTransaction();
        lasting.noteRollback();
        lasting.endBlock();
        failedBy = null;
    }

    /** No savepoint can be set after an error, so the transaction can work again. */
    void rollbackTo(Savepoint savepoint) throws SQLException {
        savepoints().rollback(savepoint, options);
        failedBy = null;
    }

    private void discard() {
        lock.lock();
        try {
            Current ending = current;
            current = null;

            if (ending != null) {
                ending.transaction().discard();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Rolls back for good, after a commit in another thread has ended; one that comes later fails. */
    void close() {
        lock.lock();
        try {
            isClosed = true;
            rollback();
            advisoryLocks.close();
            temporaryTables.discard();
            session.close();
        } finally {
            lock.unlock();
        }
    }

    TransactionOutcome resolve(String token) {
        return UnresolvedCommits.OF_THIS_JVM.resolve(token, target, engine, nanoClock);
    }

    // ---- how they are ----

    boolean isAutoCommit() {
        return autoCommit;
    }

    /** Commits a transaction that is in progress if that changes the mode, as JDBC has it. */
    void setAutoCommit(boolean newAutoCommit) throws SQLException {
        if (newAutoCommit != autoCommit) {
            commit();
            autoCommit = newAutoCommit;
        }
    }

    /** Whether a transaction is in progress, be it by BEGIN or because there is no autocommit. */
    boolean isInProgress() {
        return current != null || !autoCommit;
    }

    boolean isReadOnly() {
        Current known = current;
        return known != null && known.isReadOnly();
    }

    Isolation isolation() {
        return isolation;
    }

    void setIsolation(Isolation newIsolation) throws SQLException {
        lock.lock();
        try {
            if (newIsolation != isolation) {
                requireNothingInProgress("the isolation stays as it is");
                discard();
                isolation = newIsolation;
            }
        } finally {
            lock.unlock();
        }
    }

    /** Those of the transaction in progress. */
    SavepointStack savepoints() throws SQLException {
        if (!isInProgress()) {
            throw SqlErrors.of(
                    SqlState.NO_TRANSACTION, "savepoints are of transactions: turn autocommit off, or BEGIN one");
        }
        Current known = current;
        return (known == null ? begun() : known).savepoints();
    }
}
