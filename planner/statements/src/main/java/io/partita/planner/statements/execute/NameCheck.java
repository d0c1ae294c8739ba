package io.partita.planner.statements.execute;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.names.SampleDependency;
import io.partita.planner.catalog.names.UnsampledName;
import io.partita.planner.catalog.sample.TableSamples;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.statements.inspect.namecheck.MissingNames;
import io.partita.planner.statements.inspect.namecheck.NameWatchingStore;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions.UnknownNames;
import io.partita.planner.writes.transaction.atomic.DryRunStore;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Applies the policy for unknown names to one execution. A query warns at once, and withdraws the warning when an item
 * has the name. A statement that may be refused first has a dry run, which ends when items have shown all names.
 */
public final class NameCheck {
    /** A misspelt name reads as NULL, which causes these failures. */
    private static final Set<QueryErrorCode> CONSEQUENCES =
            EnumSet.of(QueryErrorCode.NULL_KEY, QueryErrorCode.TYPE_MISMATCH);

    private final SampleDependency names;
    private final TableSamples samples;
    private final PlanExecutor executor;
    private final Execution execution;
    private final boolean isPartOfWrite;

    /** @param isPartOfWrite whether the caller may write on the answer of a query, and so has to hear of every unknown name */
    public NameCheck(
            SampleDependency names,
            TableSamples samples,
            PlanExecutor executor,
            Execution execution,
            boolean isPartOfWrite) {
        this.isPartOfWrite = isPartOfWrite;
        this.names = names;
        this.samples = samples;
        this.executor = executor;
        this.execution = execution;
    }

    /**
     * Checks a plan before it runs, and returns the executor to run it with.
     *
     * @param arguments makes the arguments of each entry of a batch, for an execution
     * @throws QueryException UNKNOWN_COLUMN if the policy refuses the statement; nothing has changed then
     */
    public PlanExecutor before(Plan plan, Function<Execution, List<Arguments>> arguments) {

        boolean isQuery = plan instanceof Plan.Reading || plan instanceof Plan.Locking;
        if (plan instanceof Plan.Explaining explaining && explaining.analyze()) {
            return before(explaining.plan(), arguments);
        } else if (plan instanceof Plan.BulkWriting bulk) {
            return before(bulk.writing(), arguments);
        }
        boolean writes = plan instanceof Plan.Writing || (plan instanceof Plan.Staged staged && !staged.onlyReads());
        List<UnsampledName> sought = Stream.concat(
                        names.names().stream(), writes || isPartOfWrite ? computed(arguments) : Stream.empty())
                .filter(name -> writes || isReported(name) || name.isOfView())
                .toList();
        if (sought.isEmpty()) {
            return executor;
        } else if ((isQuery || plan instanceof Plan.Writing)
                && sought.stream()
                        .anyMatch(
                                name -> isRefused(name, writes) || (writes && name.use() == UnsampledName.Use.READ))) {
            dryRun(plan, sought, arguments);
            return executor;
        } else if (plan instanceof Plan.Writing writing
                && changesItems(writing.write())
                && sought.stream().anyMatch(name -> !name.isDeliberate() || name.ignoresCase())) {
            checkByItems(writing, sought, arguments);
            return executor;
        } else if (plan instanceof Plan.Defining defining
                && defining.anyFilling().isPresent()
                && sought.stream().anyMatch(name -> isRefused(name, false) || name.ignoresCase())) {
            dryRun(defining.anyFilling().get().query(), sought, arguments);
            return executor;
        } else if (plan instanceof Plan.Staged) {
            // A dry run of a write returns no rows for the next part.
            for (UnsampledName name : sought) {
                if (isRefused(name, writes)) {
                    throw name.refusal();
                }
            }
        }
        warn(sought);
        return isQuery
                ? executor.on(new NameWatchingStore(
                        executor.store(), new MissingNames(sought, name -> execution.withdraw(name.warning()))))
                : executor;
    }

    private Stream<UnsampledName> computed(Function<Execution, List<Arguments>> arguments) {
        return names.computed().stream()
                .flatMap(member -> arguments.apply(execution).stream()
                        .flatMap(entry -> member.slips(samples, execution.options(), entry)))
                .distinct();
    }

    /** A new row has no item that could show a name. */
    private static boolean changesItems(WritePlan write) {
        return !(write instanceof WritePlan.Put || write instanceof WritePlan.PutEach);
    }

    /** Looks for a typo among the names of the items that a write would change, once for each name. */
    private void checkByItems(
            Plan.Writing plan, List<UnsampledName> sought, Function<Execution, List<Arguments>> arguments) {
        try {
            if (!dryRun(plan, sought, arguments)) {
                return;
            }
        } catch (QueryException failure) {
            // A user may write items that she may not read.
            if (!failure.isDenial()) {
                throw failure;
            }
        }
        sought.stream()
                .filter(name ->
                        name.use() == UnsampledName.Use.ASSIGNED && name.path().isTopLevel())
                .forEach(name ->
                        samples.learn(plan.write().table().name(), name.path().attribute()));
    }

    /** Returns whether the plan would change a row, or items have all names. */
    private boolean dryRun(Plan plan, List<UnsampledName> sought, Function<Execution, List<Arguments>> arguments) {
        Execution dry = execution.child();
        AtomicInteger left = new AtomicInteger(sought.size());
        MissingNames missing = new MissingNames(sought, name -> {
            if (left.decrementAndGet() == 0) {
                dry.cancel();
            }
        });
        List<Arguments> entries = arguments.apply(dry);
        boolean changesRows = false;
        for (int i = 0; i < entries.size() && left.get() > 0; i++) {
            try {
                changesRows |= rows(plan, entries.get(i), dry, missing) > 0;
            } catch (QueryException failure) {
                // The real run of a batch reports the failure of an entry, and goes on with the others.
                if (left.get() > 0 && entries.size() == 1 && !CONSEQUENCES.contains(failure.code())) {
                    throw failure;
                }
                execution.checkRunning();
                changesRows = true;
            }
        }
        for (UnsampledName name : missing.list()) {
            if (isRefused(name, changesRows && plan instanceof Plan.Writing)) {
                throw name.refusal();
            }
        }
        warn(missing.list());
        return changesRows || left.get() == 0;
    }

    private boolean isRefused(UnsampledName name, boolean changesRows) {
        return name.isTypo()
                || (changesRows && name.endangersData())
                || (name.isReported() && execution.options().unknownNames() == UnknownNames.ERROR);
    }

    /** How many rows a plan would return or write. */
    private long rows(Plan plan, Arguments arguments, Execution dry, MissingNames missing) {
        ItemStore store = new NameWatchingStore(executor.store(), missing);
        if (plan instanceof Plan.Writing writing) {
            TableDefinition table = writing.write().table().definition();
            store = new DryRunStore(store, table, new DryRunStore.Observer() {
                @Override
                public void found(Item item) {
                    missing.compare(table.name(), item);
                }
            });
        }
        return executor.on(store).count(plan, arguments, dry);
    }

    private void warn(List<UnsampledName> unknown) {
        unknown.stream().filter(this::isReported).forEach(name -> execution.warn(name.warning()));
    }

    private boolean isReported(UnsampledName name) {
        return name.isReported() || (isPartOfWrite && name.endangersData());
    }
}
