package io.partita.planner.queries.spill;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.RowOrder;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.TimeKeys;
import io.partita.planner.values.row.Row;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sorts rows that come in the order of the first terms already. It holds one run of rows that are equal in those at a time. */
public final class SortedRuns implements Cursor<Row> {
    private final Cursor<Row> input;
    private final RowOrder order;
    private final RowOrder presorted;
    private final Arguments arguments;
    private final MemoryBound memory;

    /** The place of the last presorted term. */
    private final int last;

    private Cursor<Row> run = Cursor.empty();
    private @Nullable Row following;
    private boolean hasBegun;
    private long wanted;

    /** @param wanted how many of the first rows are returned */
    public SortedRuns(RowNode.Sort sort, Cursor<Row> input, long wanted, Arguments arguments, MemoryBound memory) {
        List<SortTerm> terms = sort.terms();
        this.input = input;
        this.order = new RowOrder(terms);
        this.presorted = new RowOrder(terms.subList(0, sort.presorted()));
        this.last = sort.presorted() - 1;
        this.wanted = wanted;
        this.arguments = arguments;
        this.memory = memory;
    }

    @Override
    public @Nullable Row next() {
        if (wanted == 0) {
            return null;
        } else if (!hasBegun) {
            hasBegun = true;
            following = input.next();
        }
        Row row = run.next();
        if (row == null && following != null) {
            readRun(following);
            row = run.next();
        }
        wanted--;
        return row;
    }

    private void readRun(Row first) {
        run.close();
        RowSorter sorter = new RowSorter(order, wanted, memory);
        run = sorter;
        @Nullable AttributeValue[] firstKeys = order.keys(first, arguments);
        sorter.add(firstKeys, first);
        @Nullable AttributeValue[] ofRun = ofRun(firstKeys);
        for (following = input.next(); following != null; following = input.next()) {
            @Nullable AttributeValue[] keys = order.keys(following, arguments);
            if (presorted.compare(ofRun, ofRun(keys)) != 0) {
                return;
            }
            sorter.add(keys, following);
        }
    }

    /** What the rows of a run have in common. Keys sort timestamps by their text, which is exact only to the millisecond. */
    private @Nullable AttributeValue[] ofRun(@Nullable AttributeValue[] keys) {
        if (!(keys[last] instanceof AttributeValue.StringValue text) || !TimeKeys.hasSeconds(text.value())) {
            return keys;
        }
        @Nullable AttributeValue[] coarse = keys.clone();
        coarse[last] = AttributeValue.of(TimeKeys.millisecond(text.value()));
        return coarse;
    }

    @Override
    public boolean isReady() {
        return input.isReady();
    }

    @Override
    public void close() {
        run.close();
        input.close();
    }
}
