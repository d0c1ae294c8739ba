package io.partita.pgwire.query;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.statement.StatementKind;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.frame.WireError;
import io.partita.pgwire.value.ResultField;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.session.Execution;
import io.partita.session.StatementEffect;
import io.partita.session.registry.CountedStatement;
import io.partita.session.service.SessionLimits;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A statement with its parameters, which executes once and hands out its rows in parts. Any thread may measure it. */
final class Portal {
    private static final CommandTag ROLLED_BACK = new CommandTag("ROLLBACK", false);

    private final ClientSession session;
    private final ClientStatement statement;
    private final List<@Nullable AttributeValue> parameters;
    private final FormatCodes formats;
    private final long ownBytes;
    private volatile Activity.@Nullable Task task;
    private @Nullable PortalRows rows;
    private @Nullable CountedStatement counted;
    private CommandTag tag;
    private long count;
    private boolean isStarted;
    private boolean isFinished;
    private boolean isReading;
    private boolean wasSuspended;
    private Lifetime lifetime = Lifetime.TRANSACTION;

    private enum Lifetime {
        TRANSACTION,
        HELD_AFTER_COMMIT,
        SESSION
    }

    /** @param ownBytes about the heap of its name and its parameters */
    Portal(
            ClientSession session,
            ClientStatement statement,
            List<@Nullable AttributeValue> parameters,
            FormatCodes formats,
            long ownBytes) {
        this.session = session;
        this.statement = statement;
        this.parameters = parameters;
        this.formats = formats;
        this.ownBytes = ownBytes;
        this.tag = statement.tag();
    }

    String text() {
        return statement.text();
    }

    boolean isHeld() {
        return lifetime != Lifetime.TRANSACTION;
    }

    FormatCodes formats() {
        return formats;
    }

    /** Answers Describe. A query is started for it, because its first rows may add columns and types. */
    void describe() throws SQLException {
        PreparedQuery query = statement.command() == null ? statement.query() : null;
        if (!isStarted && query != null && query.lastPlan() instanceof Plan.Reading) {
            session.block().beforeStatement(true);
            start(statement.isDescribed());
            statement.promise(fields());
            countStep(0, false);
        }
        if (rows != null) {
            ResultShapes.describe(fields(), formats, session.out());
        } else {
            Activity.Task describing = session.activity().newTask();
            ResultShapes.describe(
                    describing.run(() -> statement.describe(describing.execution())), formats, session.out());
        }
    }

    /** Answers a statement of the simple protocol. */
    void executeAndDescribe() throws SQLException {
        SessionCommand command = statement.command();
        if (command == null) {
            start(false);
        }
        List<ResultField> fields = command != null ? command.fields() : rows == null ? null : fields();
        if (fields != null) {
            ResultShapes.describe(fields, formats, session.out());
        }
        execute(Long.MAX_VALUE);
    }

    /** Executes the statement if that has not happened, and sends up to so many rows. Returns false if more may follow. */
    boolean execute(long most) throws SQLException {
        if (isFinished && rows == null) {
            throw WireError.PORTAL_DONE.of("the portal has run already; bind the statement again");
        }
        isFinished = true;
        SessionCommand command = statement.command();
        if (!isStarted && command != null) {
            session.connection().requireNotAborted();
            count = command.run(this);
        } else if (!isStarted) {
            start(true);
        }
        if (rows != null) {
            count = fetch(most, formats);
        }
        boolean isComplete = rows == null || count < most;
        countStep(count, isComplete);
        return isComplete;
    }

    private void countStep(long stepRows, boolean isLast) {
        if (counted != null) {
            counted.step(stepRows);
            if (isLast) {
                counted.finish();
            }
        }
    }

    /** Answers FETCH or MOVE, whose work counts for the query of this cursor. */
    long fetchAsCursor(long most, @Nullable FormatCodes wanted) throws SQLException {
        long fetched = fetch(most, wanted);
        countStep(fetched, fetched < most);
        return fetched;
    }

    /** Reports the end of the statement. */
    void complete() {
        if (statement.text().isEmpty()) {
            session.out().signal(ServerMessage.EMPTY_QUERY);
        } else {
            tag.send(session.out(), count);
        }
    }

    private void start(boolean keepsPromise) throws SQLException {
        isStarted = true;
        Activity.Task started = session.activity().newTask();
        task = started;
        try {
            count = started.run(() -> {
                PreparedQuery query = statement.query();
                return query == null ? 0 : run(query, keepsPromise ? statement.promised() : null, started.execution());
            });
        } catch (SQLException | RuntimeException failure) {
            countStep(CountedStatement.FAILED, true);
            throw failure;
        }
    }

    private long run(PreparedQuery query, @Nullable List<ResultField> promised, Execution execution)
            throws SQLException {
        counted = new CountedStatement(session.entry(), query, List.of(parameters), execution);
        Plan plan = query.lastPlan();
        if (plan instanceof Plan.Transacting control) {
            tag = session.connection().isAborted() ? ROLLED_BACK : tag;
            if (session.block().execute(control)) {
                session.connection().warnOfRollback(execution);
                return 0;
            }
        } else {
            session.connection().requireNotAborted();
        }
        if (!(plan instanceof Plan.Reading reading
                ? reading.accesses().all().isEmpty()
                : StatementKind.of(plan) == StatementKind.TRANSACTING && !(plan instanceof Plan.RunningBlock))) {
            session.settings().costs().requireAllowance();
        }
        if (plan instanceof Plan.CopyingIn) {
            return CopyInput.load(session, query, execution);
        } else if (plan instanceof Plan.CopyingOut copy) {
            return CopyExport.send(session, copy, execution);
        }
        StatementEffect effect = StatementEffect.of(plan);
        isReading = plan instanceof Plan.Reading;
        if (!isReading && formats.binary().size() > 1) {
            // A wrong count must fail before the statement has written.
            List<ResultField> fields = promised == null ? session.shapes().of(plan) : promised;
            if (fields != null && StatementKind.of(plan).returnsRows()) {
                formats.requireFor(fields.size());
            }
        }
        Outcome outcome = session.connection().execute(query, parameters, execution);

        if (outcome instanceof Outcome.Rows result) {
            rows = new PortalRows(result.cursor(), execution, effect == StatementEffect.FOLLOWS);
            if (promised == null) {
                rows.findFields(session.shapes());
            } else {
                rows.keepTo(promised);
            }
        }
        if (effect == StatementEffect.DEFINES && outcome instanceof Outcome.Count) {
            tag = new CommandTag("SELECT", true);
        }
        return outcome instanceof Outcome.Count written ? written.items() : 0;
    }

    /** Opens the query of this DECLARE as a portal of its own. */
    void declare(String name, boolean isHeld) throws SQLException {
        PreparedQuery query = statement.query();
        if (query == null
                || !(query.lastPlan() instanceof Plan.Reading
                        || query.lastPlan() instanceof Plan.Locking
                        || (query.lastPlan() instanceof Plan.Staged staged && staged.onlyReads()))) {
            throw WireError.SYNTAX.of("a cursor needs a query that writes nothing");
        }
        Portal cursor = new Portal(session, statement, parameters, FormatCodes.TEXT, ownBytes);
        session.objects().add(name, cursor);
        try {
            cursor.start(false);
        } catch (SQLException | RuntimeException failure) {
            session.objects().closePortal(name);
            throw failure;
        }
        cursor.countStep(0, false);
        cursor.wasSuspended = true;
        cursor.tag = new CommandTag("SELECT", true);
        cursor.lifetime = isHeld ? Lifetime.HELD_AFTER_COMMIT : Lifetime.TRANSACTION;
    }

    List<ResultField> fields() throws SQLException {
        return openRows().fields();
    }

    private PortalRows openRows() throws SQLException {
        if (rows == null) {
            throw WireError.PORTAL_DONE.of("the cursor has no rows to fetch, or has failed");
        }
        return rows;
    }

    /** Sends up to so many rows in some formats, or skips them without formats. Returns their number. */
    long fetch(long most, @Nullable FormatCodes wanted) throws SQLException {
        session.connection().requireNotAborted();
        PortalRows open = openRows();
        if (isReading && wasSuspended) {
            session.settings().costs().requireAllowance();
        }
        wasSuspended = true;
        if (wanted != null) {
            wanted.requireFor(open.fields().size());
        }
        try {
            // A write with auto-commit has happened by now, so a cancel must not hide its rows.
            return isReading
                    ? Objects.requireNonNull(task).run(() -> transfer(open, most, wanted))
                    : transfer(open, most, wanted);
        } catch (SQLException | RuntimeException failure) {
            countStep(CountedStatement.FAILED, true);
            close();
            throw failure;
        }
    }

    private long transfer(PortalRows open, long most, @Nullable FormatCodes wanted) throws SQLException {
        for (long done = 0; done < most; done++) {
            @Nullable AttributeValue[] row = open.next();
            if (row == null) {
                return done;
            } else if (wanted != null) {
                open.send(row, wanted, session.out());
            }
        }
        return most;
    }

    /** Notes the end of a transaction, and returns whether the portal stays open. */
    boolean outlivesTransaction(boolean commits) {
        if (commits && lifetime == Lifetime.HELD_AFTER_COMMIT) {
            lifetime = Lifetime.SESSION;
        }
        return lifetime == Lifetime.SESSION;
    }

    long heldBytes() {
        Activity.Task started = task;
        return ownBytes + statement.text().length() + (started == null ? 0 : SessionLimits.heldBy(started.execution()));
    }

    long spilledBytes() {
        Activity.Task started = task;
        return started == null ? 0 : started.execution().spill(0);
    }

    void close() {
        if (rows != null) {
            rows.close();
            rows = null;
            isFinished = true;
            Objects.requireNonNull(task).charge();
            Objects.requireNonNull(counted).finish();
        }
    }
}
