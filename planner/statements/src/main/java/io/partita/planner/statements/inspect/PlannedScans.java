package io.partita.planner.statements.inspect;

import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowTree;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.path.AccessPath.SegmentedScan;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.plans.path.ScanRefusal;
import io.partita.planner.queries.ParameterConditions;
import io.partita.planner.queries.access.ReadState;
import io.partita.planner.queries.operator.grouping.RowCount;
import io.partita.planner.queries.read.TableReader;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.RangeGate;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.context.ScanGate;
import io.partita.planner.statements.inspect.advice.OrderAdvice;
import io.partita.planner.statements.inspect.forecast.AccessCost;
import io.partita.planner.statements.inspect.forecast.Amount;
import io.partita.planner.statements.inspect.forecast.Forecast;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.SubqueryFunction;
import io.partita.planner.values.session.SessionOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the scan policy says of a whole statement, before its first request. */
public final class PlannedScans {
    /** What EXPLAIN has found out, or null before an execution. */
    private final @Nullable Forecast shown;

    private final ReadContext context;
    private final List<ScanGate> gates = new ArrayList<>();

    private final Forecast forecast;

    /** The scans that pass because of their cost, and in EXPLAIN the ranges that may be wide. */
    private final List<TableAccess> admitted = new ArrayList<>();

    private PlannedScans(Plan plan, Demand demand, @Nullable Forecast shown, ReadContext context) {
        this.forecast = Forecast.forPolicy(plan, demand, context);
        this.shown = shown;
        this.context = new ReadContext(
                context.store(),
                context.workers(),
                context.arguments(),
                context.execution(),
                context.scans().afresh(),
                context.isOfWrite(),
                ReadState.CURRENT);
    }

    /**
     * Refuses a query that scans, and is sure to cost too much.
     *
     * @throws io.partita.planner.values.error.QueryException SCAN_REFUSED
     */
    public static void check(Plan.Reading query, Demand demand, ReadContext context) {
        if (query.accesses().hasScan()) {
            PlannedScans scans = new PlannedScans(query, demand, null, context);
            scans.add(query.root(), demand.bounded());
            scans.addTotal();
            try {
                scans.gates.forEach(gate -> gate.pass(context));
            } catch (QueryException refusal) {
                throw OrderAdvice.addedTo(refusal, query, context);
            }
        }
    }

    /**
     * What EXPLAIN says: whether each scan of a plan passes, and why.
     *
     * @param shown may know more than an execution does before its first request
     */
    public static List<String> verdicts(Plan plan, Forecast shown, ReadContext context) {
        long maxRows = context.execution().maxRows();
        PlannedScans scans =
                new PlannedScans(plan, maxRows > 0 ? Demand.ALL.atMost(maxRows) : Demand.ALL, shown, context);
        if (plan instanceof Plan.Reading reading) {
            scans.add(reading.root(), maxRows > 0);
        } else if (plan instanceof Plan.Locking locking) {
            scans.add(locking.query().root(), locking.limit() != null || maxRows > 0);
        } else if (plan instanceof Plan.Writing writing) {
            scans.add(writing.write());
        }
        scans.addTotal();
        boolean isRefused = scans.gates.stream().anyMatch(ScanGate::refuses);
        List<String> verdicts = new ArrayList<>();
        scans.gates.stream()
                .filter(gate -> gate.refuses() == isRefused)
                .forEach(gate -> verdicts.add((isRefused ? "refused: " : "passes: ") + gate.verdict()));
        Amount total = scans.total(plan instanceof Plan.Reading ? shown : scans.forecast);
        if (!isRefused && total.expected() > scans.limit()) {
            verdicts.add("will probably be stopped: its reads together are about " + ScanRefusal.units(total.expected())
                    + ", above scanLimitUnits");
        } else if (verdicts.isEmpty() && total.most() > scans.limit()) {
            verdicts.add("may be stopped: a wide range counts as a scan, up to scanLimitUnits");
        }
        if (plan instanceof Plan.Writing && scans.gates.stream().anyMatch(ScanGate::mayStop)) {
            verdicts.add("everything is found before the first item is written, because a scan may be stopped");
        }
        return verdicts;
    }

    /** Only the least that the statement can cost refuses it here. One that may be cheaper is measured while it runs. */
    private void addTotal() {
        double least = total(forecast).least();
        Optional<SegmentedScan> first = admitted.stream()
                .map(TableAccess::path)
                .filter(SegmentedScan.class::isInstance)
                .map(SegmentedScan.class::cast)
                .findFirst();
        if (first.isPresent()
                && least > limit()
                && forecast.costs().size() > admitted.size()
                && gates.stream().noneMatch(ScanGate::refuses)) {
            ScanRefusal refusal = ScanRefusal.byLimit(first.get(), limit());
            gates.add(ScanGate.refusing(refusal, refusal.total("at least", least)));
        }
    }

    /** The read units that count for the limit. Keys and ranges of a table count for no more than its scan. */
    private Amount total(Forecast known) {
        Amount total = Amount.ZERO;
        Map<String, Amount> withoutScan = new HashMap<>();
        for (AccessCost cost : known.costs()) {
            TableAccess access = cost.access();
            if (!counts(access) || access.path().targets().isEmpty()) {
                continue;
            }
            if (access.path() instanceof SegmentedScan) {
                total = total.plus(cost.units());
            } else {
                Amount scan = Amount.of(context.scanOfTable(access).units());
                withoutScan.merge(
                        access.path().targets().get(0).table().name(),
                        cost.units().atMost(scan),
                        (one, other) -> one.plus(other).atMost(scan));
            }
        }
        return withoutScan.values().stream().reduce(total, Amount::plus);
    }

    private boolean counts(TableAccess access) {
        return access.path().reach() != Reach.EQUALITY
                ? admitted.contains(access)
                : !admitted.isEmpty() && context.scanPolicy(access) == SessionOptions.ScanPolicy.REJECT;
    }

    private double limit() {
        return context.execution().options().scanLimitUnits();
    }

    private void add(WritePlan write) {
        RowNode query = RowTree.queryOf(write);
        if (write instanceof WritePlan.Steps steps) {
            steps.steps().forEach(this::add);
        } else if (query != null) {
            add(query, false);
        }
    }

    /** Adds the scans at and below a node; a bound on its rows makes previews of them. */
    private void add(RowNode node, boolean bounded) {
        TableAccess counted = RowCount.accessOf(node);
        if (counted != null) {
            addCounted(counted, bounded);
        } else if (node instanceof RowNode.Access access) {
            add(access.access(), bounded);
        } else if (node instanceof RowNode.LookupJoin join) {
            add(join.left(), bounded);
            add(join.right(), false);
        } else if (node instanceof RowNode.WithSubqueries with) {
            add(with.input(), bounded);
            with.subqueries()
                    .forEach(subquery -> add(
                            subquery.query(),
                            subquery.form() == SubqueryFunction.Form.TABLE
                                    ? bounded
                                    : subquery.form() == SubqueryFunction.Form.VALUE
                                            || subquery.form() == SubqueryFunction.Form.EXISTS));
        } else if (!(node instanceof RowNode.OnlyIf onlyIf) || ParameterConditions.of(onlyIf, context.arguments())) {
            RowTree.inputs(node).forEach(input -> add(input, bounded || isBound(node)));
        }
    }

    /** Whether the store knows the number is asked once: by EXPLAIN, or by whoever counts, who asks the policy if it does not. */
    private void addCounted(TableAccess access, boolean bounded) {
        if (access.path() instanceof SegmentedScan scan && shown != null && TableReader.isCounted(access, context)) {
            gates.add(ScanGate.ofCount(scan));
        } else if (shown != null || access.filter() != null || access.remainder() != null) {
            add(access, bounded);
        }
    }

    private static boolean isBound(RowNode node) {
        return (node instanceof RowNode.Limit limit && limit.limit() != null)
                || (node instanceof RowNode.Sort sort && sort.limit() != null);
    }

    private void add(TableAccess access, boolean bounded) {
        double leastItems =
                forecast.cost(access).map(cost -> cost.items().least()).orElse(0.0);
        if (access.path() instanceof SegmentedScan scan) {
            ScanGate gate = ScanGate.of(access, scan, bounded, leastItems, context);
            gates.add(gate);
            if (gate.judgesTotal()) {
                admitted.add(access);
            }
        } else if (shown != null && access.path().reach() != Reach.EQUALITY) {
            RangeGate gate = new RangeGate(access, bounded, context);
            gate.refusal(leastItems).ifPresent(gates::add);
            shown.cost(access)
                    .filter(cost ->
                            gate.isLimited(cost.items().most(), cost.units().most()))
                    .ifPresent(cost -> admitted.add(access));
        }
    }
}
