package io.partita.planner.statements;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.script.NestedComments;
import io.partita.parser.syntax.DeclaredParameter;
import io.partita.planner.catalog.DefinitionCheck;
import io.partita.planner.catalog.names.SampleDependency;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.optimizer.compile.CompiledStatement;
import io.partita.planner.optimizer.compile.PlanVariants;
import io.partita.planner.optimizer.compile.StatementCompiler;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.path.PathText;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.statements.execute.NameCheck;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.statements.execute.PlanExecutor;
import io.partita.planner.statements.inspect.explain.PlanExplanation;
import io.partita.planner.statements.inspect.forecast.Forecast;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.StatementClock;
import io.partita.planner.values.session.TableQueue;
import io.partita.planner.values.type.ParameterDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.writes.schema.DefinitionLocks;
import io.partita.planner.writes.send.OutdatedPlans;
import io.partita.planner.writes.transaction.Savepoint;
import io.partita.planner.writes.transaction.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A statement that was compiled and can be executed many times. It compiles itself again when the catalog
 * has changed since. For one thread at a time.
 */
public final class PreparedQuery {
    private static final long OUTDATED = -1;

    private final Supplier<QueryEngine> engines;

    /** Null leaves the waiter of the calling thread in place. */
    private final TableQueue.@Nullable Waiter waiter;

    private QueryEngine engine;
    private final String text;
    private final SessionOptions options;
    private final List<String> returned;
    private final List<DeclaredParameter> declared;
    private Map<Integer, SqlType> times = Map.of();

    /** The same types, and those of the texts that the last execution has compared as timestamps. */
    private Map<Integer, SqlType> plannedTimes = Map.of();

    private long maxRows;
    private CompiledStatement compiled;
    private long catalogVersion;

    /** Prepares a statement that follows its connection into a draft and back. */
    public PreparedQuery(
            Supplier<QueryEngine> engines,
            TableQueue.@Nullable Waiter waiter,
            String text,
            DeclaredParameters declared,
            SessionOptions options) {
        this(
                engines,
                waiter,
                options.dialect().isSql() ? NestedComments.flatten(text) : text,
                declared.all(),
                options,
                List.of());
    }

    private PreparedQuery(
            Supplier<QueryEngine> engines,
            TableQueue.@Nullable Waiter waiter,
            String text,
            List<DeclaredParameter> declared,
            SessionOptions options,
            List<String> returned) {
        this.declared = declared;
        this.returned = returned;
        this.engines = engines;
        this.waiter = waiter;
        this.engine = engines.get();
        this.text = text;
        this.options = options;
        this.catalogVersion = engine.catalog().version();
        this.compiled = compile();
    }

    /** The same write as if it ended with RETURNING of these attributes, in either dialect. */
    public PreparedQuery returning(List<String> attributes) {
        return new PreparedQuery(engines, waiter, text, declared, options, List.copyOf(attributes));
    }

    private CompiledStatement compile() {
        long version = engine.catalog().version();
        try {
            return compileOnce();
        } catch (QueryException failure) {
            if (!failure.mayDependOnDefinitions() || engine.catalog().version() == version) {
                throw failure;
            }
            return compileOnce();
        }
    }

    /** Whether the failure is of a label that another client may just have added. The catalog knows of that afterwards. */
    private boolean mayBeNewLabel(QueryException failure) {
        return failure.code() == QueryErrorCode.INVALID_LABEL
                && engine.catalog().refreshTypes();
    }

    private CompiledStatement compileOnce() {
        Supplier<CompiledStatement> compiling =
                () -> engine.compiler().compile(text, declared, plannedTimes, maxRows, options);
        CompiledStatement statement = waiter == null ? compiling.get() : TableQueue.as(waiter, compiling);
        return returned.isEmpty() ? statement : statement.withPlan(withReturned(statement.plan()));
    }

    private Plan withReturned(Plan plan) {
        return !returned.isEmpty() && plan instanceof Plan.Writing writing
                ? new Plan.Writing(ReturningWrites.of(writing.write(), returned))
                : plan;
    }

    /**
     * Says which parameters of the next executions, by index from 0, are dates or timestamps. Their values are text, but
     * they are compared as literals of those types are.
     */
    public void setTimeParameters(Map<Integer, SqlType> types) {
        if (types.isEmpty() ? !times.isEmpty() : !types.equals(times)) {
            times = Map.copyOf(types);
            planWith(times);
        }
    }

    private void planWith(Map<Integer, SqlType> types) {
        if (!types.equals(plannedTimes)) {
            plannedTimes = types;
            catalogVersion = OUTDATED;
        }
    }

    /** The statement as it compares the texts of an execution. */
    private CompiledStatement planned(CompiledStatement statement, List<@Nullable AttributeValue> parameters) {
        if (statement.timeTests().isEmpty() && plannedTimes.size() == times.size()) {
            return statement;
        }
        planWith(statement.withTimesOf(parameters, times));
        return current();
    }

    /** What another query layer needs to prepare the same statement. */
    public record Source(
            String text,
            SessionOptions options,
            List<String> returned,
            Map<Integer, SqlType> times,
            List<DeclaredParameter> declared) {
        public Source with(SessionOptions others) {
            return new Source(text, others, returned, times, declared);
        }

        public PreparedQuery prepareIn(QueryEngine other) {
            PreparedQuery query = new PreparedQuery(() -> other, null, text, declared, options, returned);
            query.setTimeParameters(times);
            return query;
        }
    }

    /** Returns the statement as a query layer has to execute it. */
    public PreparedQuery in(QueryEngine other) {
        follow();
        return engine.equals(other) ? this : source().prepareIn(other);
    }

    private void follow() {
        QueryEngine now = engines.get();
        if (!now.equals(engine)) {
            engine = now;
            catalogVersion = OUTDATED;
        }
    }

    /** What the store of the statement can do. */
    public Capabilities capabilities() {
        return engine.catalog().capabilities();
    }

    /** The text without its values, by which the registry counts the statement. */
    public String maskedText() {
        return compiled.maskedText().ofShape(text);
    }

    public Source source() {
        return new Source(text, options, returned, times, declared);
    }

    /** The plan without a look at the catalog. It may be outdated, but it has the right kind. */
    public Plan lastPlan() {
        return compiled.plan();
    }

    public Plan plan() {
        return current().plan();
    }

    Set<String> usedTables() {
        return current().definitions().tableNames();
    }

    /** The plan as EXPLAIN prints it, with the parameters in their places. */
    public String explanation(List<@Nullable AttributeValue> parameters) {
        CompiledStatement statement = planned(current(), parameters);
        Arguments arguments = arguments(statement, parameters, Execution.of(options));
        Plan plan = suited(statement, arguments, engine.executor(), true);
        Forecast forecast = Forecast.of(plan, arguments, options, SqlTable::description);
        return PlanExplanation.of(plan, arguments, forecast, null).text();
    }

    /** What each execution warns of. A connection that executes the plan itself has to report these. */
    public List<Execution.Warning> warnings() {
        return compiled.warnings();
    }

    /** Grows with the names in the statement that are no columns, but which an open table takes as attributes. */
    public int unknownNames() {
        return compiled.samples().names().size()
                + compiled.samples().withUndeclaredNames().size();
    }

    /** The names of the last plan that its samples lack. */
    public SampleDependency samples() {
        return compiled.samples();
    }

    public List<ParameterDescription> parameters() {
        return compiled.parameters();
    }

    /**
     * Executes the statement. If the store does not know its table or index any more and nothing has happened yet, it
     * is compiled and executed once again. If the store refuses it because the schema of its table has changed, it is compiled
     * and executed again until the lock time-out.
     *
     * @param parameters a value for each parameter, null for SQL NULL
     * @throws QueryException if it is refused or fails
     */
    public Outcome execute(List<@Nullable AttributeValue> parameters, Execution execution) {
        follow();
        if (!execution.isInDraft()) {
            setClock(execution, null);
        }
        return execute(parameters, execution, engine.executor());
    }

    /**
     * Executes the statement as one of a transaction. If it fails, the transaction is as it was before.
     *
     * @throws QueryException as {@link #execute(List, Execution)}
     */
    public Outcome execute(List<@Nullable AttributeValue> parameters, Execution execution, Transaction transaction) {
        enter(transaction, execution);
        if (transaction.reads().readsEarlierState(true)) {
            // Another process may have declared the name since, and the earlier rows would read as NULL in it.
            for (SqlTable table : current().samples().withUndeclaredNames()) {
                SqlTable unused = execution.apply(() -> engine.catalog().fresh(table));
            }
        }
        return asStatementOf(transaction, execution, executor -> execute(parameters, execution, executor));
    }

    /** A write may have waited for the lock of a definition. It is then taken back and planned again, so that the commit does not fail. */
    private <T> T asStatementOf(Transaction transaction, Execution execution, Function<PlanExecutor, T> statement) {
        while (true) {
            Savepoint before = transaction.save();
            T result = transaction.execute(
                    text,
                    isInsert(),
                    execution.options().transactions(),
                    store -> statement.apply(engine.executor().in(transaction, store)));
            if (!writesRows(compiled.plan())
                    || engine.catalog().version() == catalogVersion
                    || !compiled.definitions().outdateWrites()) {
                return result;
            }
            if (result instanceof Outcome.Rows rows) {
                rows.cursor().close();
            }
            transaction.restore(before);
            transaction.items().forgetIdleTables();
            execution.checkRunning();
            compiled = replanned(compiled, execution);
        }
    }

    void enter(Transaction transaction, Execution execution) {
        setClock(execution, transaction);
        if (options.has(Meaning.KEYS_IN_SNAPSHOT)) {
            transaction.reads().readKeysInSnapshot();
        }
    }

    private void setClock(Execution execution, @Nullable Transaction transaction) {
        if (compiled.definitions().hasDocumentTable()
                ? options.has(Meaning.TRANSACTION_TIME)
                : options.hasOnSqlTables(Meaning.TRANSACTION_TIME)) {
            Instant now = engine.clock().instant();
            execution.setClock(
                    new StatementClock(engine.clock(), now, transaction == null ? now : transaction.start(now)));
        }
    }

    private boolean isInsert() {
        return plan() instanceof Plan.Writing writing && writing.write().failsOnDuplicates();
    }

    private Outcome execute(List<@Nullable AttributeValue> parameters, Execution execution, PlanExecutor executor) {
        if (execution.maxRows() != maxRows) {
            maxRows = execution.maxRows();
            catalogVersion = OUTDATED;
        }
        CompiledStatement statement = planned(executable(), parameters);
        GivenParameters.requireAll(statement, parameters);
        if (!(statement.plan() instanceof Plan.Defining)) {
            return attempt(statement, null, parameters, execution, executor);
        }
        try (DefinitionLocks locks = executor.definitionLocks(execution)) {
            return attempt(locked(statement, locks), locks, parameters, execution, executor);
        }
    }

    /** Returns the statement as it is bound under its locks, which another definition may have held. */
    private CompiledStatement locked(CompiledStatement first, @Nullable DefinitionLocks locks) {
        CompiledStatement statement = first;
        while (locks != null
                && statement.plan() instanceof Plan.Defining plan
                && locks.lock(plan, statement.definitions())) {
            statement = current();
        }
        return statement;
    }

    private Outcome attempt(
            CompiledStatement first,
            @Nullable DefinitionLocks locks,
            List<@Nullable AttributeValue> parameters,
            Execution execution,
            PlanExecutor executor) {
        CompiledStatement statement = first;
        statement.warnings().forEach(execution::warn);
        long requests = execution.tally().requests();
        Contention contention = null;
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return execute(statement, parameters, execution, executor);
            } catch (QueryException failure) {
                if (OutdatedPlans.isRefusal(failure)) {
                    contention = beforeNextPlan(contention, failure, execution);
                } else if (isFirst
                        && (StalePlans.isOutdated(failure) || mayBeNewLabel(failure))
                        && execution.tally().requests() == requests) {
                    engine.catalog().invalidateAll();
                } else {
                    throw statement.literals().isEmpty()
                            ? failure
                            : engine.compiler().placed(failure, text, options);
                }
            }
            statement = locked(replanned(statement, execution), locks);
        }
    }

    /** A write whose column has gone meanwhile would store an undeclared attribute in its place. */
    private CompiledStatement replanned(CompiledStatement before, Execution execution) {
        CompiledStatement after = current();
        if (writesRows(after.plan())
                && before.samples().withUndeclaredNames().isEmpty()
                && !after.samples().withUndeclaredNames().isEmpty()) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_COLUMN,
                    "another client has just renamed or dropped a column of \""
                            + after.samples().withUndeclaredNames().get(0).name()
                            + "\" that the statement names; nothing has changed");
        }
        after.warnings().forEach(execution::warn);
        return after;
    }

    /**
     * Forgets the table whose schema has changed. From the second time on, it pauses for the clients that change it.
     *
     * @param contention the result of the call before, or null
     * @throws QueryException TRANSACTION_CONFLICT after the lock time-out
     */
    private Contention beforeNextPlan(@Nullable Contention contention, QueryException refusal, Execution execution) {
        if (contention != null && !contention.pause()) {
            throw OutdatedPlans.conflict(
                    "other clients altered the table before each attempt of the statement, which has changed nothing; try again, or raise lockTimeout",
                    refusal);
        }
        Plan plan = executed(compiled.plan());
        if (plan instanceof Plan.Writing writing) {
            engine.catalog().invalidate(writing.write().table().name());
        }
        if (!(plan instanceof Plan.Writing writing)
                || contention != null
                || !writing.write().table().definition().rules().isEmpty()) {
            // The table that has changed may be a parent, a child, or one that the statement reads.
            engine.catalog().invalidateAll();
        }
        return contention == null ? new Contention(engine.pause(), execution) : contention;
    }

    /** A better plan must not fail where the plain one runs, so that one gets its turn if nothing has happened yet. */
    private Outcome execute(
            CompiledStatement statement,
            List<@Nullable AttributeValue> parameters,
            Execution execution,
            PlanExecutor executor) {
        PlanVariants variants = statement.variants();
        Arguments arguments = arguments(statement, parameters, execution);
        if (variants == null) {
            return run(statement, parameters, arguments, execution, executor);
        }
        Plan best = execution.apply(
                () -> suited(statement, arguments, executor, statement.plan() instanceof Plan.Explaining));
        long effects = execution.effects();
        try {
            return run(statement.withPlan(best), parameters, arguments, execution, executor);
        } catch (QueryException failure) {
            boolean mayBeOfPlan = failure.isDenial()
                    || failure.code() == QueryErrorCode.SCAN_REFUSED
                    || failure.code() == QueryErrorCode.TYPE_MISMATCH
                    || (failure.getCause() instanceof StoreException ofKey && ofKey.code() == ErrorCode.VALIDATION);
            if (!mayBeOfPlan || execution.effects() != effects) {
                throw failure;
            } else if (failure.code() == QueryErrorCode.SCAN_REFUSED
                    && execution.apply(variants::dropForbiddenSamples)) {
                // The refusal names an estimate.
                return execute(statement, parameters, execution, executor);
            }
            Plan plain = withReturned(variants.plain(text, arguments));
            if (paths(plain, arguments).equals(paths(best, arguments))) {
                throw failure;
            }
            Outcome outcome = run(statement.withPlan(plain), parameters, arguments, execution, executor);
            if (failure.isDenial()) {
                variants.keepPlain();
            } else if (failure.code() == QueryErrorCode.SCAN_REFUSED) {
                execution.warn(new Execution.Warning(
                        Execution.Warning.PLAIN_PLAN,
                        "the statement reads by the first columns of its keys, which may cost much more than the plan that was refused: "
                                + failure.getMessage()));
            }
            return outcome;
        }
    }

    private static Plan executed(Plan plan) {
        return plan instanceof Plan.Explaining explaining ? explaining.plan() : plan;
    }

    private List<String> paths(Plan plan, Arguments arguments) {
        return Forecast.of(executed(plan), arguments, options, SqlTable::description).costs().stream()
                .map(cost -> PathText.describe(cost.access().path()))
                .toList();
    }

    /** The plan for the values of an execution. */
    private Plan suited(CompiledStatement statement, Arguments arguments, PlanExecutor executor, boolean isShown) {
        if (isShown && statement.variants() != null) {
            statement.variants().dropForbiddenSamples();
        }

        boolean isStrong = options.consistentReads()
                || executor.isInTransaction()
                || !(executed(statement.plan()) instanceof Plan.Reading);
        return statement.variants() == null
                ? statement.plan()
                : withReturned(statement.variants().choose(text, arguments, isStrong));
    }

    private Outcome run(
            CompiledStatement statement,
            List<@Nullable AttributeValue> parameters,
            Arguments arguments,
            Execution execution,
            PlanExecutor executor) {
        DefinitionCheck check = watchDefinitions(execution);
        showText(execution);
        try {
            return checked(statement, List.of(parameters), execution, executor)
                    .execute(statement.plan(), arguments, execution);
        } finally {
            check.keepPlan();
        }
    }

    private void showText(Execution execution) {
        execution.setWriteText(
                compiled.plan() instanceof Plan.Writing writing
                                && writing.write().returned() == null
                        ? text
                        : null);
    }

    /** A definition holds the tables that it changes, and so needs the check only for the query that fills a new table. */
    private DefinitionCheck watchDefinitions(Execution execution) {
        Plan plan = compiled.plan();
        boolean isQuery = plan instanceof Plan.Reading;
        boolean writes = !isQuery && writesRows(plan);
        DefinitionCheck check = new DefinitionCheck(engine.catalog(), compiled.definitions(), catalogVersion, writes);
        boolean readsRows = isQuery || writes || !(plan instanceof Plan.Defining || plan instanceof Plan.CheckingTable);
        execution.setReadCheck(readsRows ? check : Execution.ReadCheck.NONE);
        return check;
    }

    public static boolean writesRows(Plan plan) {
        return plan instanceof Plan.Writing
                || (plan instanceof Plan.Staged staged && !staged.onlyReads())
                || plan instanceof Plan.Bulk
                || (plan instanceof Plan.Defining defining
                        && defining.anyFilling().isPresent())
                || (plan instanceof Plan.Explaining explaining
                        && explaining.analyze()
                        && writesRows(explaining.plan()));
    }

    /** Applies the policy for unknown names, and returns the executor for the statement. */
    private PlanExecutor checked(
            CompiledStatement statement,
            List<List<@Nullable AttributeValue>> entries,
            Execution execution,
            PlanExecutor executor) {
        if (statement.samples().groupsUndeclared()) {
            execution.checkGroups();
        }
        return statement.samples().names().isEmpty()
                        && statement.samples().computed().isEmpty()
                ? executor
                : new NameCheck(
                                statement.samples(),
                                engine.catalog().samples(),
                                executor,
                                execution,
                                text.endsWith(StatementCompiler.PART_OF_WRITE))
                        .before(
                                statement.plan(),
                                dry -> entries.stream()
                                        .map(each -> arguments(statement, each, dry))
                                        .toList());
    }

    /**
     * Executes a statement that returns no rows once for each list of parameters, as if one after another, and goes on
     * behind one that fails. Writes of single items are sent many at a time.
     *
     * @return the count of each, or why it failed
     */
    public List<BatchResult> executeEach(List<List<@Nullable AttributeValue>> parameters, Execution execution) {
        if (!execution.isInDraft()) {
            setClock(execution, null);
        }
        if (current().variants() != null && !isSentTogether()) {
            return oneByOne(parameters, each -> execute(each, execution, engine.executor()));
        }
        List<BatchResult> results = new ArrayList<>(executeEach(parameters, execution, engine.executor()));
        Contention contention = null;
        for (List<Integer> open = StalePlans.refused(results); !open.isEmpty(); open = StalePlans.refused(results)) {
            List<BatchResult> again;
            try {
                contention = beforeNextPlan(
                        contention, ((BatchResult.Failed) results.get(open.get(0))).failure(), execution);
                again = executeEach(open.stream().map(parameters::get).toList(), execution, engine.executor());
            } catch (QueryException failure) {
                again = Collections.nCopies(open.size(), new BatchResult.Failed(failure));
            }
            for (int i = 0; i < open.size(); i++) {
                results.set(open.get(i), again.get(i));
            }
        }
        return results;
    }

    /** The same in a transaction, which keeps what the others have written when one fails. */
    public List<BatchResult> executeEach(
            List<List<@Nullable AttributeValue>> parameters, Execution execution, Transaction transaction) {
        enter(transaction, execution);
        if (isSentTogether()) {
            return asStatementOf(transaction, execution, executor -> executeEach(parameters, execution, executor));
        }
        return oneByOne(parameters, each -> execute(each, execution, transaction));
    }

    private boolean isSentTogether() {
        return plan() instanceof Plan.Writing writing && PlanExecutor.isSentTogether(writing.write());
    }

    /** Executes the entries of a batch in turn, and goes on after one that fails. */
    public static List<BatchResult> oneByOne(
            List<List<@Nullable AttributeValue>> parameters,
            Function<List<@Nullable AttributeValue>, Outcome> execute) {
        List<BatchResult> results = new ArrayList<>(parameters.size());
        for (List<@Nullable AttributeValue> each : parameters) {
            try {
                results.add(BatchResult.of(execute.apply(each)));
            } catch (QueryException failure) {
                results.add(new BatchResult.Failed(failure));
            }
        }
        return results;
    }

    private List<BatchResult> executeEach(
            List<List<@Nullable AttributeValue>> parameters, Execution execution, PlanExecutor executor) {
        CompiledStatement forAll = executable();
        if (!forAll.timeTests().isEmpty()
                && parameters.stream()
                                .map(each -> forAll.withTimesOf(each, times))
                                .distinct()
                                .count()
                        > 1) {
            return oneByOne(parameters, entry -> execute(entry, execution, executor));
        }
        CompiledStatement statement = parameters.isEmpty() ? forAll : planned(forAll, parameters.get(0));
        statement.warnings().forEach(execution::warn);
        List<Arguments> arguments = new ArrayList<>(parameters.size());
        for (List<@Nullable AttributeValue> each : parameters) {
            GivenParameters.requireAll(statement, each);
            try {
                arguments.add(arguments(statement, each, execution));
            } catch (QueryException unfit) {
                if (!options.dialect().isSql()) {
                    throw unfit;
                }
                // A value of the wrong type fails only its own entry.
                return oneByOne(parameters, entry -> execute(entry, execution, executor));
            }
        }
        watchDefinitions(execution);
        showText(execution);
        PlanExecutor checked;
        try {
            checked = checked(statement, parameters, execution, executor);
        } catch (QueryException refusal) {
            return Collections.nCopies(parameters.size(), new BatchResult.Failed(refusal));
        }
        List<BatchResult> results = checked.executeEach(statement.plan(), arguments, execution);
        if (results.stream().anyMatch(StalePlans::isOutdated)) {
            engine.catalog().invalidateAll();
        }
        return results;
    }

    private Arguments arguments(
            CompiledStatement statement, List<@Nullable AttributeValue> given, Execution execution) {
        List<@Nullable AttributeValue> parameters = GivenParameters.accepted(statement.parameters(), given);
        Instant now = execution.clock() == null
                ? engine.clock().instant()
                : execution.clock().transaction();
        if (statement.literals().isEmpty()) {
            return Arguments.of(parameters, now, execution);
        }
        List<@Nullable AttributeValue> values = new ArrayList<>(parameters);
        values.addAll(statement.literals());
        return Arguments.of(values, now, execution);
    }

    private CompiledStatement executable() {
        if (catalogVersion == OUTDATED) {
            current();
        }
        compiled.samples().renew(engine.catalog().samples());
        if (writesRows(compiled.plan())) {
            compiled.definitions().refreshViewsAndTypes();
        }
        return current();
    }

    private CompiledStatement current() {
        follow();
        long version = engine.catalog().version();
        if (version != catalogVersion) {
            compiled = compile();
            catalogVersion = version;
        }
        return compiled;
    }
}
