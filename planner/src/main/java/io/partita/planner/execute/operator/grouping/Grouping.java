package io.partita.planner.execute.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.execute.operator.tuples.ListedTuples;
import io.partita.planner.execute.read.Cursor;
import io.partita.planner.execute.read.Demand;
import io.partita.planner.execute.read.ReadContext;
import io.partita.planner.execute.read.TableReader;
import io.partita.planner.execute.spill.RowFile;
import io.partita.planner.execute.spill.SpillFile;
import io.partita.planner.model.expression.ItemRow;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Tuple;
import io.partita.planner.model.plan.RowNode;
import io.partita.planner.model.plan.TableAccess;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * GROUP BY: reads everything when it is opened. A scan is grouped by the threads that read it, page by page, and what
 * they have is put together in the end.
 */
public final class Grouping {
    private final GroupKeys keys;
    private final List<Aggregation> aggregations;
    private final ReadContext context;

    private Grouping(RowNode.Aggregate node, ReadContext context) {
        this.keys = GroupKeys.of(node, context.arguments());
        this.aggregations = node.calls().stream()
                .map(call -> new Aggregation(call, context.arguments()))
                .toList();
        this.context = context;
    }

    /**
     * The groups.
     *
     * @param input opens the rows
     * @param demand for all rows
     */
    public static Cursor<Row> open(
            RowNode.Aggregate node, Supplier<Cursor<Row>> input, ReadContext context, Demand demand) {
        Grouping grouping = new Grouping(node, context);
        if (node.input() instanceof RowNode.Access access) {
            if (RowCount.isAll(node)) {
                return grouping.counted(TableReader.count(access.access(), context, demand));
            }
            GroupTable table = grouping.byPages(access.access(), demand);
            if (table != null) {
                return table;
            }
        }
        return grouping.byRows(input);
    }

    private Cursor<Row> counted(long rows) {
        @Nullable AttributeValue[] counts = new AttributeValue[aggregations.size()];
        Arrays.fill(counts, AttributeValue.of(rows));
        return new ListedTuples(List.of(new Tuple(counts)));
    }

    private GroupTable table() {
        return new GroupTable(keys, aggregations, context.execution(), 0);
    }

    private GroupTable byRows(Supplier<Cursor<Row>> input) {
        GroupTable table = table();
        try (Cursor<Row> rows = input.get()) {
            table.addAll(rows);
            return table;
        } catch (RuntimeException failure) {
            table.close();
            throw failure;
        }
    }

    /**
     * Null if the access does not come as pages. There are never more tables than threads that read. The rows that a full
     * table refuses wait in a file until all tables are one.
     */
    private @Nullable GroupTable byPages(TableAccess access, Demand demand) {
        Queue<GroupTable> tables = new ConcurrentLinkedQueue<>();
        try (RowFile refused = new RowFile(new SpillFile(context.execution()))) {
            boolean read = TableReader.eachPage(access, context, demand, items -> {
                GroupTable idle = tables.poll();
                GroupTable table = idle == null ? table() : idle;
                try {
                    for (Item each : items) {
                        Row item = new ItemRow(each);
                        if (!table.offer(item)) {
                            synchronized (refused) {
                                refused.add(item);
                            }
                        }
                    }
                } finally {
                    tables.add(table);
                }
            });
            return read ? together(tables, refused) : null;
        } catch (RuntimeException failure) {
            tables.forEach(GroupTable::close);
            throw failure;
        }
    }

    private GroupTable together(Queue<GroupTable> tables, RowFile refused) {
        GroupTable first = tables.peek();
        GroupTable all = first == null ? table() : first;
        for (GroupTable table : tables) {
            context.execution().checkRunning();
            if (table != all) {
                all.absorb(table);
            }
        }
        all.addAll(refused.drain());
        return all;
    }
}
