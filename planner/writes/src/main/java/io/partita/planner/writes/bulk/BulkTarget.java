package io.partita.planner.writes.bulk;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.Consumed;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.session.WritePace;
import io.partita.planner.writes.constraint.ConstrainedWrites;
import io.partita.planner.writes.send.Written;
import io.partita.planner.writes.transaction.item.StoredItems;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What a bulk change needs of the executor.
 *
 * @param rowByRow gives the store on which each row of a write commits by itself, with its constraints
 * @param writer executes a write on the store of a context
 */
public record BulkTarget(
        SqlCatalog catalog,
        ReadContext context,
        Function<WritePlan, ItemStore> rowByRow,
        Function<WritePlan, ConstrainedWrites> rules,
        BiFunction<WritePlan, ReadContext, Written> writer) {
    /** Paces the further writes of the statement, unless the rate is 0. */
    public void pace(double unitsPerSecond) {
        if (unitsPerSecond > 0) {
            context.execution().setWritePace(new WritePace(unitsPerSecond, catalog.leases()::nanoTime));
        }
    }

    /** Executes a write on a store, and returns its count. */
    public long write(WritePlan plan, ItemStore store) {
        return writer.apply(plan, context.on(store)).items();
    }

    /** Counts the reads by key that a bulk change adds to its scan, holds them to the pace of scans, and returns their units. */
    double payForReads(StoredItems stored) {
        Consumed consumed = stored.takeConsumed();
        context.execution().addCapacity(consumed);
        double rate = context.execution().options().scanUnitsPerSecond();
        if (rate > 0) {
            context.workers()
                    .pause()
                    .inSteps(Duration.ofMillis((long) (1_000 * consumed.readUnits() / rate)), context.execution());
        }
        return consumed.readUnits();
    }
}
