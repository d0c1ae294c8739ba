package io.partita.planner.values.session;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.request.Consumed;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a statement: its limits on the way in, what it consumed and what it warns of on the way
 * out. The statement's thread and its workers report here; any thread may cancel. It also keeps to the
 * {@link CallLimit} under which it was made.
 */
public final class Execution extends CallLimit {
    /** A loop may warn in other words in each round. */
    private static final int MOST_WARNINGS_OF_STEPS = 2_000;

    private final SessionOptions options;
    private final long maxRows;
    private final int fetchSize;
    private final Deadline deadline;
    private final ZoneId timeZone;
    private final CallLimit outer = CallLimit.current();
    private final AtomicReference<Tally> tally = new AtomicReference<>(Tally.NOTHING);
    private final AtomicLong heldBytes = new AtomicLong();
    private Meter meter;
    private final AtomicLong pinnedBytes = new AtomicLong();
    private final AtomicLong spilledBytes = new AtomicLong();

    /** The key is the warning itself, or the name of the attribute whose values it counts. */
    private final Map<Object, Supplier<Warning>> warnings = new LinkedHashMap<>();

    /** The keys of the warnings that were cleared. */
    private Set<Object> dismissed = Set.of();

    /** The keys of the warnings that the client has seen since it last cleared them; null if it has not asked. */
    private @Nullable Set<Object> shown;

    private @Nullable Execution parent;
    private @Nullable Object catalogState;
    private SessionObserver session = outer instanceof Execution around ? around.session : SessionObserver.NONE;
    private List<SettingCall> settingCalls = List.of();
    private volatile boolean cancelled;
    private volatile boolean isOnTrial;
    private final AtomicLong effects = new AtomicLong();
    private volatile @Nullable AdvisoryLocks advisoryLocks;
    private @Nullable DrawnNumbers drawn;
    private @Nullable StatementClock clock;
    private ReadCheck readCheck = ReadCheck.NONE;
    private Map<String, String> settings = Map.of();
    private volatile boolean checksOrders;
    private volatile boolean hasOtherTypes;
    private volatile boolean checksGroups;
    private boolean isInDraft;
    private TransactionOptions.@Nullable AtomicStatements sessionAtomicity;
    private long loadRows;
    private @Nullable String writeText;
    private IntSupplier fittingRows = () -> 0;
    private Set<String> lockedTables = Set.of();
    private @Nullable WritePace writePace;
    private @Nullable NumberBlocks blocks;
    private Consumer<Progress> listener = progress -> {};

    /**
     * @param maxRows rows to return at most; 0 for all
     * @param fetchSize rows that a page should have; 0 leaves it to the engine
     * @param timeZone in which times without an offset are read, and the current date and time
     */
    public Execution(SessionOptions options, long maxRows, int fetchSize, Deadline deadline, ZoneId timeZone) {
        this.options = options;
        this.maxRows = maxRows;
        this.fetchSize = fetchSize;
        this.deadline = deadline;
        this.timeZone = timeZone;
        this.meter = new Meter(
                options, () -> tally.get().consumed(), outer instanceof Execution around ? around.meter : null);
    }

    /** An execution in UTC. */
    public Execution(SessionOptions options, long maxRows, int fetchSize, Deadline deadline) {
        this(options, maxRows, fetchSize, deadline, ZoneOffset.UTC);
    }

    /** An execution without limits of its own. */
    public static Execution of(SessionOptions options) {
        return new Execution(options, 0, 0, Deadline.NEVER);
    }

    /** An execution for preparatory work. It stops when this one stops and adds to its cost, but has its own warnings. */
    public Execution child() {
        return child(options);
    }

    /** A child that writes its rows in parts, because a draft can take them back. */
    public Execution inDraft() {
        TransactionOptions own = options.transactions();
        Execution child = child(options.withTransactions(new TransactionOptions(
                false, TransactionOptions.AtomicStatements.FALSE, own.lockTimeout(), own.snapshotAge(), false)));
        child.isInDraft = true;
        child.sessionAtomicity = sessionAtomicity();
        child.loadRows = loadRows;
        child.listener = listener;

        child.blocks = blocks();
        return child;
    }

    /** A statement of a block. */
    public interface Step<T, E extends Exception> {
        T run(Execution step) throws E;
    }

    /**
     * Runs a statement of a block in a child, whose costs and warnings this execution takes over.
     *
     * @throws QueryException BUDGET_EXCEEDED if the earlier statements have spent the budget together
     */
    public <T, E extends Exception> T inStep(SessionOptions own, ZoneId zone, Step<T, E> statement) throws E {
        Tally before = tally();
        if (options.maxReadUnits() > 0 && before.consumed().readUnits() > options.maxReadUnits()) {
            throw new QueryException(
                    QueryErrorCode.BUDGET_EXCEEDED,
                    "the statements of the block have read more than its budget of " + options.maxReadUnits()
                            + " read units; split the block, or raise maxReadUnits");
        }
        Execution step = new Execution(own, 0, 0, deadline, zone);
        step.parent = this;
        step.drawn = drawn;
        step.session = session;
        step.writePace = writePace;

        step.listener = listener;
        try {
            return step.apply(() -> statement.run(step));
        } finally {
            // A child has passed on its own requests, but not the costs that a server has reported.
            add(step.tally().since(tally().since(before)));
            synchronized (warnings) {
                step.warnings().forEach(warning -> {
                    if (warnings.size() < MOST_WARNINGS_OF_STEPS) {
                        warnings.putIfAbsent(warning, () -> warning);
                    }
                });
            }
        }
    }

    /** The setting of the session, also where a draft writes the statement in parts. */
    public TransactionOptions.AtomicStatements sessionAtomicity() {
        return sessionAtomicity == null ? options.transactions().atomicStatements() : sessionAtomicity;
    }

    public boolean isInDraft() {
        return isInDraft;
    }

    /** How many rows a COPY writes in all its batches, which it rolls back if one row fails; 0 for other statements. */
    public long loadRows() {
        return loadRows;
    }

    /** The text of the statement if it is a write that could take the hints of bulk changes; else null. */
    public @Nullable String writeText() {
        return writeText;
    }

    public void setWriteText(@Nullable String text) {
        writeText = text;
    }

    public void setLoadRows(long rows) {
        loadRows = rows;
    }

    /** A write that finds more rows than this may fail as too large at once, because its session then takes a draft. It is 0 if that would not. */
    public int fittingRows() {
        return fittingRows.getAsInt();
    }

    /** Only a write of many rows asks the supplier. */
    public void setFittingRows(IntSupplier rows) {
        fittingRows = rows;
    }

    /** The numbers that the statement has taken from sequences in blocks. */
    public NumberBlocks blocks() {
        blocks = blocks == null ? new NumberBlocks() : blocks;
        return blocks;
    }

    /** Begins the next statement of a batch. The blocks so far are used for good. */
    public void forgetBlocks() {
        blocks = null;
    }

    /** The tables that the block of a definition has locked itself, so that the definition must not wait for them. */
    public Set<String> lockedTables() {
        return parent == null ? lockedTables : parent.lockedTables();
    }

    public void setLockedTables(Set<String> tables) {
        lockedTables = tables;
    }

    /** Null if the writes go as fast as the store takes them. */
    public @Nullable WritePace writePace() {
        return writePace;
    }

    public void setWritePace(@Nullable WritePace pace) {
        writePace = pace;
    }

    private Execution child(SessionOptions own) {
        Execution child = new Execution(own, maxRows, fetchSize, deadline, timeZone);
        child.parent = this;
        child.meter = meter;
        child.drawn = drawn;
        child.clock = clock;
        child.readCheck = readCheck;
        child.settings = settings;
        child.session = session;
        child.writePace = writePace;
        return child;
    }

    public SessionOptions options() {
        return options;
    }

    public long maxRows() {
        return maxRows;
    }

    public int fetchSize() {
        return fetchSize;
    }

    public ZoneId timeZone() {
        return timeZone;
    }

    /** Gives it the numbers of its connection, before it begins. */
    public void continueFrom(DrawnNumbers ofConnection) {
        drawn = ofConnection;
    }

    /** Those of its connection. An execution without one remembers none. */
    public DrawnNumbers drawn() {
        return drawn == null ? new DrawnNumbers() : drawn;
    }

    /** Gives it those {@linkplain Setting settings} of its connection that differ from the defaults, before it begins. */
    public void show(Map<String, String> changed) {
        settings = changed;
    }

    public Map<String, String> settings() {
        return settings;
    }

    /** Notes a call of SET_CONFIG, which the connection carries out after the statement. */
    public synchronized void request(SettingCall call) {
        settingCalls = Stream.concat(
                        settingCalls.stream()
                                .filter(earlier ->
                                        !earlier.name().equals(call.name()) || earlier.isLocal() != call.isLocal()),
                        Stream.of(call))
                .toList();
        Setting.requireFew(settingCalls.size());
    }

    public List<SettingCall> settingCalls() {
        return settingCalls;
    }

    /** Gives it the entry of its session, before it begins. */
    public void runIn(SessionObserver entry) {
        session = entry;
    }

    public SessionObserver session() {
        return session;
    }

    /** The state of the catalog that all parts of the statement read. The first caller creates it. */
    public synchronized <T> T catalogState(Class<T> type, Supplier<T> create) {
        if (catalogState == null) {
            catalogState = create.get();
        }
        return type.cast(catalogState);
    }

    public void setClock(StatementClock ofStatement) {
        clock = ofStatement;
    }

    /** Null where every function of the present gives the start of the statement. */
    public @Nullable StatementClock clock() {
        return clock;
    }

    public void setReadCheck(ReadCheck check) {
        readCheck = check;
    }

    public ReadCheck readCheck() {
        return readCheck;
    }

    /** Names the holder of the advisory locks that the statement takes. */
    public void holdLocksIn(AdvisoryLocks holder) {
        advisoryLocks = holder;
    }

    public @Nullable AdvisoryLocks advisoryLocks() {
        beforeEffect();
        return advisoryLocks;
    }

    /** Names who is told, in the statement's thread, how far long work has come. */
    public void onProgress(Consumer<Progress> newListener) {
        listener = newListener;
    }

    public void report(Progress progress) {
        listener.accept(progress);
    }

    /** Asks the execution to stop; that also ends a request to an endpoint. */
    public void cancel() {
        cancelled = true;
    }

    /**
     * Called between requests.
     *
     * @throws QueryException CANCELLED or TIMED_OUT if it is time to stop
     */
    public void checkRunning() {
        QueryException reason = ownReason();
        if (reason != null) {
            throw reason;
        }
    }

    @Override
    public @Nullable RuntimeException reasonToStop(long waitedNanos) {
        QueryException reason = ownReason();
        return reason == null ? outer.reasonToStop(waitedNanos) : reason;
    }

    private @Nullable QueryException ownReason() {
        if (Thread.currentThread().isInterrupted()) {
            // The workers of the statement stop with its thread.
            cancel();
            return new QueryException(QueryErrorCode.CANCELLED, "the statement was interrupted");
        } else if (isCancelled()) {
            return new QueryException(QueryErrorCode.CANCELLED, "the statement was cancelled");
        }
        return deadline.hasPassed()
                ? new QueryException(QueryErrorCode.TIMED_OUT, "the statement took longer than its time-out")
                : null;
    }

    private boolean isCancelled() {
        return cancelled || (parent != null && parent.isCancelled());
    }

    /** Begins a run that may be discarded. It lasts until {@link #endTrial}. Running the result takes back its costs and warnings. */
    public Runnable beginTrial() {
        isOnTrial = true;
        Tally before = tally.get();
        Set<Object> warned;
        synchronized (warnings) {
            warned = Set.copyOf(warnings.keySet());
        }
        return () -> {
            tally.set(before);
            synchronized (warnings) {
                warnings.keySet().retainAll(warned);
            }
        };
    }

    public void endTrial() {
        isOnTrial = false;
    }

    /**
     * Called before a query does what must not be repeated or may never end.
     *
     * @throws QueryException CANCELLED during a trial, which then gives way to an ordinary run
     */
    public void beforeEffect() {
        if (isOnTrial) {
            throw new QueryException(QueryErrorCode.CANCELLED, "the query cannot be run on trial");
        }
        countEffect();
    }

    /** Notes a write or another effect, after which the statement cannot simply begin again. */
    public void countEffect() {
        effects.incrementAndGet();
        if (parent != null) {
            parent.countEffect();
        }
    }

    public long effects() {
        return effects.get();
    }

    /** Adds one request. */
    public void addRequest(Consumed consumed, long itemsRead, long itemsReturned) {
        addRequests(new Tally(consumed, 1, itemsRead, itemsReturned));
    }

    /** The same for the sum of several. */
    public void addRequests(Tally sum) {
        tally.accumulateAndGet(sum, Tally::plus);
        if (parent != null) {
            parent.addRequests(sum);
        }
    }

    /** Adds the capacity of a commit, whose writes have counted as requests already. */
    public void addCapacity(Consumed consumed) {
        tally.accumulateAndGet(new Tally(consumed, 0, 0, 0), Tally::plus);
    }

    /** Adds what the statement has cost in a server. */
    public void add(Tally more) {
        tally.accumulateAndGet(more, Tally::plus);
    }

    @Override
    public void billed(double readUnits, double writeUnits) {
        meter.bill(readUnits, writeUnits);
    }

    public Meter meter() {
        return meter;
    }

    /** The tally with the units of the meter, which also has those of samples, checks and the catalog. */
    public Tally total() {
        Tally own = tally();
        Consumed consumed = new Consumed(
                meter.reportedReadUnits(),
                meter.writeUnits(),
                own.consumed().indexes(),
                own.consumed().saved());
        return new Tally(consumed, own.requests(), own.itemsRead(), own.itemsReturned());
    }

    /** What the requests of the plan have cost. */
    public Tally tally() {
        return tally.get();
    }

    /**
     * Counts rows that an operator begins to hold in memory, or gives up again.
     *
     * @param bytes negative for what is given up
     * @return the bytes that all operators of the execution hold now
     */
    public long hold(long bytes) {
        return heldBytes.addAndGet(bytes);
    }

    /** The bytes that all operators of the execution hold. */
    public long held() {
        return heldBytes.get();
    }

    /** As {@link #hold}, for the part of those rows that cannot go into a temporary file. */
    public long pin(long bytes) {
        return pinnedBytes.addAndGet(bytes);
    }

    /** As {@link #hold}, for the bytes in temporary files. */
    public long spill(long bytes) {
        return spilledBytes.addAndGet(bytes);
    }

    /** Warns of something, once: a subquery may do it for every row around it. */
    public void warn(Warning warning) {

        synchronized (warnings) {
            warnings.putIfAbsent(warning, () -> warning);
        }
    }

    /** Adds the message of a RAISE, even if it repeats an earlier one. */
    public void tell(Warning message) {
        synchronized (warnings) {
            warnings.put(new Object(), () -> message);
        }
    }

    /** Tests whether values of the wrong type cause warnings. DynamoDB has no such warnings. */
    public boolean warnsOfTypes() {
        return options.dialect().isSql();
    }

    public void noteOtherType() {
        hasOtherTypes = true;
    }

    /** Whether an expression has met a value that it could not use because of its type. */
    public boolean hasOtherTypes() {
        return hasOtherTypes;
    }

    /** Has the keys of orders checked for numbers that an application has stored as text. */
    public void checkOrders() {
        checksOrders = warnsOfTypes();
    }

    public boolean checksOrders() {
        return checksOrders;
    }

    /** The same for groups and distinct rows. Only the binder can ask for that, because the optimizer adds groups of values as they are stored. */
    public void checkGroups() {
        checksGroups = warnsOfTypes();
    }

    public boolean checksGroups() {
        return checksGroups || (parent != null && parent.checksGroups());
    }

    /**
     * Counts a value of the wrong type in the one warning about its attribute.
     *
     * @param expression identifies the expression that could not use the value
     * @param row identifies the item or tuple that has it
     */
    public void countOtherType(String attribute, String expected, Object expression, Object row) {
        synchronized (warnings) {
            mismatches(attribute).count(expression, row, expected);
        }
    }

    private TypeMismatches mismatches(String attribute) {
        return (TypeMismatches) warnings.computeIfAbsent(attribute, key -> new TypeMismatches(attribute));
    }

    /** Takes back a warning that has turned out to be unfounded. */
    public void withdraw(Warning warning) {
        synchronized (warnings) {
            warnings.remove(warning);
        }
    }

    /** Takes back the warnings that only advise on costs, and say nothing against the outcome. */
    public void withdrawAdvice() {
        synchronized (warnings) {
            warnings.keySet()
                    .removeIf(key -> key instanceof Warning warning && Warning.ADVICE.contains(warning.sqlState()));
        }
    }

    /** The {@link #warnings} for the client. */
    public List<Warning> showWarnings() {
        synchronized (warnings) {
            shown = Set.copyOf(warnings.keySet());
            return warnings();
        }
    }

    /** Hides the warnings so far, also if they are given again. One that has arisen since the client asked stays, because workers read ahead. */
    public void clearWarnings() {
        synchronized (warnings) {
            dismissed = shown == null ? Set.copyOf(warnings.keySet()) : shown;
            shown = null;
        }
    }

    /** What there is to warn of so far, in order. */
    public List<Warning> warnings() {
        synchronized (warnings) {
            return warnings.isEmpty()
                    ? List.of()
                    : warnings.entrySet().stream()
                            .filter(entry -> !dismissed.contains(entry.getKey()))
                            .map(entry -> entry.getValue().get())
                            .toList();
        }
    }

    /**
     * What an execution has cost so far.
     *
     * @param requests to the store
     * @param itemsRead evaluated by the engine
     * @param itemsReturned by the engine, before any remainder is applied
     */
    public record Tally(Consumed consumed, long requests, long itemsRead, long itemsReturned) {
        public static final Tally NOTHING = new Tally(Consumed.NOTHING, 0, 0, 0);

        /** What was added after an earlier tally, without the shares of indexes. */
        public Tally since(Tally earlier) {
            return new Tally(
                    new Consumed(
                            consumed.readUnits() - earlier.consumed.readUnits(),
                            consumed.writeUnits() - earlier.consumed.writeUnits(),
                            List.of()),
                    requests - earlier.requests,
                    itemsRead - earlier.itemsRead,
                    itemsReturned - earlier.itemsReturned);
        }

        public Tally plus(Tally other) {
            if (requests == 0 && equals(NOTHING)) {
                return other;
            }
            return new Tally(
                    consumed.plus(other.consumed),
                    requests + other.requests,
                    itemsRead + other.itemsRead,
                    itemsReturned + other.itemsReturned);
        }
    }

    /** Something the caller should know, with an SQLSTATE of class 01. */
    public record Warning(String sqlState, String message) {
        /** RAISE NOTICE, which is the one message outside of that class. */
        public static final String NOTICE = "00000";

        /** RAISE WARNING. */
        public static final String RAISED = "01000";

        /** A scan that ran. */
        public static final String SCAN = "01P01";
        /** An attribute that the columns of {@code SELECT *} do not show. */
        public static final String HIDDEN_ATTRIBUTE = "01P02";
        /** A load that arrives in parts, or work that is left after a statement has had its effect. */
        public static final String NOT_ATOMIC = "01P03";
        /** A rollback has left a definition that removed no value. */
        public static final String COMMITTED_FIRST = "01P05";
        /** COMMIT or ROLLBACK without a transaction. */
        public static final String NOTHING_TO_END = "01P06";
        /** A DROP with IF EXISTS that left a table or view whose name has another case. */
        public static final String OTHER_CASE = "01P09";

        /** A name that is neither a column nor an attribute that the sample shows. */
        public static final String UNKNOWN_NAME = "01P11";

        /** A value whose type is not the one that an expression takes, or that its column shows. */
        public static final String OTHER_TYPE = "01P12";

        /** A lock is left out, or does less than the statement may expect. */
        public static final String NOT_LOCKED = "01P14";

        /** A statement that has waited for the capacity of a table. */
        public static final String THROTTLED = "01P15";

        /** A statement or clause of another database that has nothing to act on. */
        public static final String WITHOUT_EFFECT = "01P16";

        /** A change of a column that a view may read. */
        public static final String VIEW_AFFECTED = "01P17";

        /** A subscript of a list that SQL would count from 1. */
        public static final String SUBSCRIPT = "01P19";

        /** A document table declares another type than a number for the attribute by which its items expire. */
        public static final String EXPIRY = "01P27";

        /** A restored table differs from its source in a foreign key, a sequence or its declarations. */
        public static final String RESTORED_OTHERWISE = "01P30";

        /** The endpoint has not shown that a query has read all changes of a stream. */
        public static final String UNPROVED_END = "01P42";

        /** A change of a stream has a column as it was before an ALTER TABLE. */
        public static final String FORMER_COLUMN = "01P41";

        /** A definition has not reached the rows or the declarations of the other regions. */
        public static final String OTHER_REGIONS = "01P40";

        /** A table was created again without the auto scaling that it may have had. */
        public static final String AUTO_SCALING_LOST = "01P50";

        /** An index orders the key of a table whose rows cannot move. */
        public static final String ORDERED_BY_INDEX = "01P57";

        /** A read by keys has discarded nearly all of many items. */
        public static final String DISCARDED_ITEMS = "01P61";
        /** A job has left items unchanged, or had finished before. */
        public static final String JOB = "01P62";

        /** The registry of sessions lacks a node, some locks, or the session that was named. */
        public static final String UNSEEN_SESSIONS = "01P64";

        /** The scan policy or the endpoint has refused the best plan, and another one has run. */
        public static final String PLAIN_PLAN = "01P65";

        private static final Set<String> ADVICE = Set.of(SCAN, THROTTLED, DISCARDED_ITEMS, PLAIN_PLAN);

        /** The word that a client shows before a message with this SQLSTATE. */
        public static String severity(String sqlState) {
            return sqlState.equals(NOTICE) ? "NOTICE" : "WARNING";
        }

        public static Warning withoutEffect(String words) {
            return new Warning(
                    WITHOUT_EFFECT, words.substring(0, Math.min(words.length(), 80)) + " has no effect in Partita");
        }
    }

    /**
     * How far a pass over the rows of a table has come.
     *
     * @param task such as {@code checking orders}
     * @param total an estimate
     */
    public record Progress(String task, long rows, long total) {}

    /** Decides whether the answer to a read may be used, and throws if not. */
    public interface ReadCheck {
        ReadCheck NONE = snapshot -> {};

        /** Gets what identifies the state that the read has seen if later reads see it too, and otherwise null. */
        void afterRead(@Nullable Object snapshot);
    }

    /** When an execution must have ended. */
    public interface Deadline {
        Deadline NEVER = () -> false;

        boolean hasPassed();
    }
}
