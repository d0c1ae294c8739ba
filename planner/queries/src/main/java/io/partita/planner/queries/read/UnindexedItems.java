package io.partita.planner.queries.read;

import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.PathText;
import io.partita.planner.plans.path.ScanRefusal;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.queries.read.context.Branch;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.QualifiedCursor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Answers queries of an index by a scan of its table, under the scan policy, and in the order in which the index would. */
final class UnindexedItems implements Cursor<Item> {
    private final Iterator<Item> items;
    private final MemoryBound memory;

    private UnindexedItems(Iterator<Item> items, MemoryBound memory) {
        this.items = items;
        this.memory = memory;
    }

    /**
     * Begins the scan.
     *
     * @param first one of the queries
     * @param isInRange whether one of the queries asks for an item
     * @param orders what each attribute of the sort key is compared by
     */
    static Cursor<Item> open(
            AccessRead read,
            Branch first,
            Predicate<Item> isInRange,
            Function<String, UnaryOperator<AttributeValue>> orders) {
        TableAccess access = read.access();
        TableAccess scan = new TableAccess(
                new AccessPath.SegmentedScan(first.table(), null, 0, false),
                null,
                null,
                List.of(),
                access.consistent(),
                access.estimate(),
                List.of(),
                List.of(
                        ScanRefusal.UNUSED_INDEX + PathText.quoted(first.target())
                                + ", because that cannot hold the empty or long value which the statement asks for; if no item has such a value, leave it out of the search"),
                access.hints());
        Cursor<Item> found = new QualifiedCursor<>(
                TableReader.open(scan, read.context(), Demand.ALL),
                item -> isInRange.test(item) && read.qualifies(item));
        List<KeyAttribute> sorts = first.schema().sorts();
        if (sorts.isEmpty()) {
            return found;
        }
        Comparator<Item> order = (unusedOne, unusedOther) -> 0;
        for (KeyAttribute sort : sorts) {
            UnaryOperator<AttributeValue> compared = orders.apply(sort.name());
            order = order.thenComparing(item -> compared.apply(item.get(sort.name())), Values::compare);
        }
        MemoryBound memory = new MemoryBound(read.context().execution(), "to sort them", "ask for fewer items");
        List<Item> all = new ArrayList<>();
        try (found) {
            for (Item item = found.next(); item != null; item = found.next()) {
                if (hasKey(item, sorts)) {
                    memory.add(HeapSize.of(item));
                    all.add(item);
                }
            }
        } catch (RuntimeException failure) {
            memory.release();
            throw failure;
        }
        all.sort(first.ascending() ? order : order.reversed());
        return new UnindexedItems(all.iterator(), memory);
    }

    private static boolean hasKey(Item item, List<KeyAttribute> attributes) {
        return attributes.stream().allMatch(attribute -> {
            AttributeValue value = item.get(attribute.name());
            return value != null && value.type() == attribute.type();
        });
    }

    @Override
    public @Nullable Item next() {
        return items.hasNext() ? items.next() : null;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void close() {
        memory.release();
    }
}
