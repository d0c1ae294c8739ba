package io.partita.planner.statements.inspect.forecast;

import io.partita.engine.api.table.TableDescription;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowTree;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.path.CostModel;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.constraint.ConstraintCosts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** What a statement will cost: in total, and for each of its table accesses. */
public final class Forecast {
    private static final int WRITE_UNIT_BYTES = 1024;

    private final Evidence evidence;
    private final GivenValues values;
    private final AccessForecast accesses;
    private final List<AccessCost> costs = new ArrayList<>();
    private Amount readsOfWrites = Amount.ZERO;
    private Amount writeUnits = Amount.ZERO;

    private Forecast(
            Plan plan,
            Arguments arguments,
            SessionOptions options,
            Evidence evidence,
            Amount wanted,
            boolean readsAsWrite) {
        this.evidence = evidence;
        this.values = new GivenValues(arguments);
        this.accesses = new AccessForecast(evidence, values, options.consistentReads(), readsAsWrite);
        add(plan, wanted);
    }

    /** The cost of a statement whose rows are all read. */
    public static Forecast of(Plan plan, Arguments arguments, SessionOptions options, Evidence evidence) {
        return new Forecast(
                plan,
                arguments,
                options,
                evidence,
                Amount.ALL,
                plan instanceof Plan.Writing || plan instanceof Plan.Locking || plan instanceof Plan.Bulk);
    }

    /**
     * The cost as the scan policy counts it, which is that of a SELECT also for a write. Sends no request.
     *
     * @param demand of the client, which may stop after the first row if it has set a bound
     */
    public static Forecast forPolicy(Plan plan, Demand demand, ReadContext context) {
        Amount wanted = demand.isAll() ? Amount.ALL : new Amount(1, (double) demand.items(), (double) demand.items());
        return new Forecast(
                plan,
                context.arguments(),
                context.execution().options(),
                table -> context.scans().latest(table).description(),
                wanted,
                false);
    }

    public List<AccessCost> costs() {
        return Collections.unmodifiableList(costs);
    }

    /** The cost of one access of the plan; empty if nothing uses its rows. */
    @SuppressWarnings("ReferenceEquality") // Equal accesses at two places of a plan have costs of their own.
    public Optional<AccessCost> cost(TableAccess access) {
        return costs.stream().filter(cost -> cost.access() == access).findFirst();
    }

    public Amount readUnits() {
        return costs.stream().map(AccessCost::units).reduce(readsOfWrites, Amount::plus);
    }

    public Amount writeUnits() {
        return writeUnits;
    }

    private void add(Plan plan, Amount wanted) {
        if (plan instanceof Plan.Reading reading) {
            add(reading.root(), wanted);
        } else if (plan instanceof Plan.Staged staged) {
            staged.parts().forEach(part -> add(part, Amount.ALL));
        } else if (plan instanceof Plan.AdvisoryLocking advisory) {
            add(advisory.query().root(), Amount.ALL);
        } else if (plan instanceof Plan.BulkWriting bulk) {
            add(bulk.writing().write());
        } else if (plan instanceof Plan.TakingNumber taking) {
            add(taking.query().root(), Amount.ALL);
        } else if (plan instanceof Plan.Writing writing) {
            add(writing.write());
        } else if (plan instanceof Plan.Locking locking) {
            Flow query = new RowForecast(accesses, values)
                    .limited(locking.query().root(), locking.offset(), locking.limit(), wanted);
            costs.addAll(query.costs());
            // Each lock is a write and a read, and then the query runs again.
            writeUnits = Amount.guess(query.rows().expected());
            readsOfWrites = readUnits().orLess().plus(writeUnits);
        }
    }

    private Amount add(RowNode query, Amount wanted) {
        Flow flow = new RowForecast(accesses, values).of(query, wanted);
        costs.addAll(flow.costs());
        return flow.rows();
    }

    /** Which indexes a row changes, whether it is read again and what it cascades to shows only when it is written. */
    private void add(WritePlan write) {
        if (write instanceof WritePlan.Steps steps) {
            steps.steps().forEach(this::add);
            return;
        }
        RowNode query = RowTree.queryOf(write);
        double rows = query != null
                ? add(query, Amount.ALL).expected()
                : write instanceof WritePlan.Put put ? put.items().size() : 1;
        TableDescription table = evidence.sizes(write.table());
        double ofItem = Math.ceil(CostModel.itemBytes(table.size()) / WRITE_UNIT_BYTES);
        writeUnits = writeUnits.plus(
                Amount.guess(rows * ofItem * (1 + table.definition().indexes().size())));
        if (!ConstraintCosts.of(write).isEmpty()
                || (write.inserts() && !write.assigned().isEmpty())) {
            readsOfWrites = readsOfWrites.plus(Amount.guess(rows));
        }
    }
}
