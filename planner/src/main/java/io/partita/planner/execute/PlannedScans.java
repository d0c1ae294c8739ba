package io.partita.planner.execute;

import io.partita.planner.execute.operator.grouping.RowCount;
import io.partita.planner.execute.read.Demand;
import io.partita.planner.execute.read.ReadContext;
import io.partita.planner.execute.read.ReadState;
import io.partita.planner.execute.read.ScanGate;
import io.partita.planner.execute.read.TableReader;
import io.partita.planner.model.expression.SubqueryFunction;
import io.partita.planner.model.path.AccessPath.SegmentedScan;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.RowNode;
import io.partita.planner.model.plan.RowTree;
import io.partita.planner.model.plan.TableAccess;
import io.partita.planner.model.plan.WritePlan;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the scan policy says of all scans of a statement together, before its first request. */
final class PlannedScans {
    private final boolean explains;
    private final ReadContext context;
    private final List<ScanGate> gates = new ArrayList<>();

    private PlannedScans(boolean explains, ReadContext context) {
        this.explains = explains;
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
     * Refuses a query whose scans cost too much together.
     *
     * @throws io.partita.planner.model.error.QueryException SCAN_REFUSED
     */
    static void check(Plan.Reading query, Demand demand, ReadContext context) {
        if (query.accesses().hasScan()) {
            PlannedScans scans = new PlannedScans(false, context);
            scans.add(query.root(), demand.bounded());
            scans.gates.forEach(gate -> gate.pass(context));
        }
    }

    /** What EXPLAIN says: whether each scan of a plan passes, and why. */
    static List<String> verdicts(Plan plan, ReadContext context) {
        PlannedScans scans = new PlannedScans(true, context);
        if (plan instanceof Plan.Reading reading) {
            scans.add(reading.root(), context.execution().maxRows() > 0);
        } else if (plan instanceof Plan.Locking locking) {
            scans.add(
                    locking.query().root(),
                    locking.limit() != null || context.execution().maxRows() > 0);
        } else if (plan instanceof Plan.Writing writing) {
            scans.add(writing.write());
        }
        List<String> verdicts = new ArrayList<>();
        scans.gates.forEach(gate -> verdicts.add((gate.refuses() ? "refused: " : "passes: ") + gate.verdict()));
        if (plan instanceof Plan.Writing && scans.gates.stream().anyMatch(ScanGate::mayStop)) {
            verdicts.add("everything is found before the first item is written, because a scan may be stopped");
        }
        return verdicts;
    }

    private void add(WritePlan write) {
        if (write instanceof WritePlan.Steps steps) {
            steps.steps().forEach(this::add);
        } else if (write instanceof WritePlan.UpdateEach update) {
            add(update.search().access(), false);
        } else if (write instanceof WritePlan.DeleteEach delete) {
            add(delete.search().access(), false);
        } else if (write instanceof WritePlan.EachFound found) {
            add(found.query().root(), false);
        } else if (write instanceof WritePlan.PutEach put) {
            add(put.query().root(), false);
        }
    }

    /** Adds the scans at and below a node; a bound on its rows makes previews of them. */
    private void add(RowNode node, boolean bounded) {
        TableAccess counted = counted(node);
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

    /** The access of which a node wants nothing but the number of items, or null. */
    private static @Nullable TableAccess counted(RowNode node) {
        if (node instanceof RowNode.Count count) {
            return count.access();
        }
        return node instanceof RowNode.Aggregate aggregate
                        && aggregate.input() instanceof RowNode.Access access
                        && RowCount.isAll(aggregate)
                ? access.access()
                : null;
    }

    /** Whether the store knows the number is asked once: by EXPLAIN, or by whoever counts, who asks the policy if it does not. */
    private void addCounted(TableAccess access, boolean bounded) {
        if (access.path() instanceof SegmentedScan scan && explains && TableReader.isCounted(access, context)) {
            gates.add(ScanGate.ofCount(scan));
        } else if (explains || access.filter() != null || access.remainder() != null) {
            add(access, bounded);
        }
    }

    private static boolean isBound(RowNode node) {
        return (node instanceof RowNode.Limit limit && limit.limit() != null)
                || (node instanceof RowNode.Sort sort && sort.limit() != null);
    }

    private void add(TableAccess access, boolean bounded) {
        if (access.path() instanceof SegmentedScan scan) {
            gates.add(ScanGate.of(access, scan, bounded, context));
        }
    }
}
