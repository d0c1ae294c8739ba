package io.partita.planner.queries.read.context;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.Reducer;
import io.partita.engine.api.reduction.Reduction;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.access.pushdown.ConditionTranslator;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.Workers;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One access that is being executed.
 *
 * @param work makes other items of those of each page, or null
 */
public record AccessRead(
        TableAccess access,
        ReadContext context,
        MeteredStore store,
        Demand demand,
        @Nullable PageWork work) {
    public AccessRead(TableAccess access, ReadContext context, MeteredStore store, Demand demand) {
        this(access, context, store, demand, null);
    }

    public AccessRead {
        Scalar remainder = access.remainder();
        Scalar settled = Remainders.of(access, context.arguments());
        access = settled == null || settled == remainder ? access : access.withRemainder(settled);
    }

    public Arguments arguments() {
        return context.arguments();
    }

    public Workers workers() {
        return context.workers();
    }

    /**
     * Whether the read of a table or index has to see every acknowledged write. A global index waits for them where the
     * store can, if the answer would otherwise depend on the access path.
     */
    public boolean isCurrent(SqlTable table, @Nullable IndexDefinition index) {
        if (index == null || !index.isGlobal()) {
            return isConsistent(index);
        }
        boolean isNeeded = isConsistent(null)
                || (access.consistent() == null
                        && TableTraits.isSqlTable(table.description().definition()));
        return isNeeded && context.store().capabilities().consistentIndexes();
    }

    /** Whether reads cost the units of strongly consistent ones; those of global indexes never do. */
    public boolean isConsistent(@Nullable IndexDefinition index) {
        return context.isConsistent(access, index);
    }

    /** The filter as the store takes it; null if there is none. */
    public @Nullable Condition filter() {
        Scalar filter = access.filter();
        if (filter == null) {
            return null;
        }
        Condition condition = ConditionTranslator.translate(filter, arguments());
        return ConditionTranslator.isAlways(condition) ? null : condition;
    }

    /** The items that satisfy the remainder. */
    public Cursor<Item> qualified(Cursor<Item> items) {
        return access.remainder() == null || work != null
                ? items
                : new QualifiedCursor<>(items, item -> isTrue(access.remainder(), item));
    }

    /**
     * Reads a page, and has the work done on it.
     *
     * @param megabytes that the page should evaluate if the engine does the work
     */
    public Page page(ReadOptions options, int megabytes, Function<ReadOptions, Page> request) {
        if (work == null) {
            return request.apply(options);
        }
        Reducer reducer = work.reducer();
        Page page = request.apply(reducer == null ? options : options.reducedBy(new Reduction(reducer, megabytes)));
        return new Page(work.finish(page.items()), page.count(), page.scannedCount(), page.lastKey(), page.consumed());
    }

    /** Whether a budget, a pace or provisioned capacity asks for few read units at a time. */
    public boolean isFrugal(SqlTable table) {
        return store.hasBudget()
                || context.options().scanUnitsPerSecond() > 0
                || table.description().definition().settings().throughput() != null;
    }

    /** Whether the item satisfies the filter and the remainder, both evaluated here. */
    public boolean qualifies(Item item) {
        return isTrue(access.filter(), item) && isTrue(access.remainder(), item);
    }

    public boolean isTrue(@Nullable Scalar predicate, Item item) {
        return predicate == null || predicate.isTrue(item, arguments());
    }

    /** How much a read unit pays for. */
    public static double bytesOfAUnit(boolean consistent) {
        return consistent ? 4096 : 8192;
    }

    /** The size of an average item or entry in bytes, or 0 if it is not known. */
    public static long averageBytes(SqlTable table, @Nullable IndexDefinition index) {
        TableDescription description = table.description();
        TableDescription.IndexDescription entries =
                index == null ? null : description.indexes().get(index.name());
        TableDescription.Size size = entries == null ? description.size() : entries.size();
        return size.items() == 0 ? 0 : Math.max(1, size.bytes() / size.items());
    }
}
