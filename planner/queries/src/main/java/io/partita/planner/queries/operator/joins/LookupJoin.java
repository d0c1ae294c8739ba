package io.partita.planner.queries.operator.joins;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.queries.operator.tuples.Columns;
import io.partita.planner.queries.operator.tuples.ListedTuples;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.page.ChainedCursor;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.implicit.LookupCandidates;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A join that reads the right rows by key, for a batch of left rows at a time. The first batches are small, so that the
 * first row comes early and a limit does not read what it does not need.
 */
public final class LookupJoin implements Cursor<Row> {
    private static final int FIRST_KEYS = 16;
    private static final int MOST_KEYS = BatchGetRequest.MAX_KEYS;
    /** Where each request is a round trip to Amazon, a batch fills this many of them, which are sent at once. */
    private static final int REQUESTS_AT_ONCE = 8;

    /** The most left rows of a batch, however few keys they have. */
    private static final int MOST_ROWS = 2_000;

    /** The part of what a statement may hold at which a batch of left rows ends. */
    private static final int SHARE = 8;

    private final RowNode.LookupJoin join;
    private final Cursor<Row> left;
    private final Function<ReadContext, Cursor<Row>> right;
    private final ReadContext context;
    private final JoinSides sides;
    private final Columns lookedUp;
    private final Columns wholeKey;
    private final boolean hasCandidates;
    private final MemoryBound memory;
    private final CancellationCheck cancellationCheck;
    private final List<Tuple> batch = new ArrayList<>();
    private final Set<TupleKey> keys = new LinkedHashSet<>();
    private Cursor<Row> joined = Cursor.empty();
    /** Whether all rows are wanted of an endpoint for which waiting costs more than working. */
    private final boolean readsWide;

    private int wantedKeys;
    private int wantedRows = MOST_ROWS;
    private long batchBytes;
    private boolean leftEnded;

    /**
     * A join.
     *
     * @param left its rows; closed with the join
     * @param right opens the right side with the keys of a batch among the arguments
     * @param demand how many rows will be asked for
     */
    public LookupJoin(
            RowNode.LookupJoin join,
            Cursor<Row> left,
            Function<ReadContext, Cursor<Row>> right,
            ReadContext context,
            Demand demand) {
        this.right = right;
        this.join = join;
        this.left = left;
        this.context = context;
        this.sides = JoinSides.of(
                join.kind(),
                new JoinSides.Width(join.leftWidth(), join.rightWidth()),
                join.keys(),
                join.condition(),
                context.arguments());
        this.lookedUp = new Columns(join.lookups(), context.arguments());
        this.wholeKey = new Columns(
                IntStream.range(0, join.lookups().size())
                        .<Scalar>mapToObj(Scalar.Column::new)
                        .toList(),
                context.arguments());
        this.hasCandidates = join.lookups().stream().anyMatch(LookupCandidates::are);
        this.memory = MemoryBound.spilling(
                context.execution(), "to join them", "join on more of the key, so that fewer items have it");
        this.cancellationCheck = new CancellationCheck(context.execution());

        this.wantedKeys = (int) Math.max(1, Math.min(FIRST_KEYS, demand.items()));
        this.readsWide = demand.isAll()
                && !join.keepsOrder()
                && !context.store().capabilities().hasEngine();
        if (join.keepsOrder() && demand.expected() > 0) {
            wantedKeys = MOST_KEYS;
            wantedRows = Math.min(MOST_ROWS, demand.likely() > 0 ? demand.firstPage() : demand.expected());
        }
    }

    /** Reads the first batch, so that what is wrong with it shows at once. */
    public LookupJoin opened() {
        try {
            turn();
            return this;
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    @Override
    public @Nullable Row next() {
        Row row = joined.next();
        while (row == null && !leftEnded) {
            turn();
            row = joined.next();
        }
        return row;
    }

    /** Takes the next left rows and looks up what they ask for. */
    private void turn() {
        joined.close();
        joined = Cursor.empty();
        memory.release();
        batch.clear();
        keys.clear();
        batchBytes = 0;
        long mostBytes = context.execution().options().maxIntermediateBytes() / SHARE;
        TupleKey key = new TupleKey(join.lookups().size());
        while (!leftEnded
                && keys.size() < (join.hasBounds() ? 1 : wantedKeys)
                && batch.size() < wantedRows
                && batchBytes <= mostBytes) {
            take(left.next(), key);
        }
        wantedKeys = readsWide ? REQUESTS_AT_ONCE * MOST_KEYS : Math.min(MOST_KEYS, 2 * wantedKeys);
        wantedRows = Math.min(MOST_ROWS, 2 * wantedRows);
        HashJoin whole = join(batch);
        if (join.keepsOrder() && !whole.isOnePass()) {
            whole.close();
            joined = new ChainedCursor<>(batch.stream()
                    .<Supplier<Cursor<Row>>>map(row -> () -> joinAlone(row))
                    .toList());
        } else {
            joined = whole;
        }
    }

    private HashJoin join(List<Tuple> rows) {
        return HashJoin.open(sides, () -> new ListedTuples(rows), this::lookUp, memory.sibling());
    }

    private HashJoin joinAlone(Tuple row) {
        keys.clear();
        addKey(row, new TupleKey(join.lookups().size()));
        return join(List.of(row));
    }

    private void take(@Nullable Row row, TupleKey key) {
        cancellationCheck.step();
        if (row == null) {
            leftEnded = true;
            return;
        }
        long bytes = HeapSize.of(row);
        memory.add(bytes);
        batchBytes += bytes;
        batch.add((Tuple) row);
        addKey(row, key);
    }

    private void addKey(Row row, TupleKey key) {
        if (key.fill(lookedUp, row).hasNull()) {
            return;
        } else if (hasCandidates) {
            addCandidates(key.values());
        } else if (!keys.contains(key)) {
            keys.add(key.copy());
        }
    }

    /** Makes as many keys as the longest list of candidates has values. A shorter list is filled up with NULL, which finds nothing. */
    private void addCandidates(List<AttributeValue> values) {
        int count = IntStream.range(0, values.size())
                .filter(place -> LookupCandidates.are(join.lookups().get(place)))
                .map(place -> Spread.elements(values.get(place)).size())
                .max()
                .orElse(0);
        for (int number = 0; number < count; number++) {
            AttributeValue[] key = values.toArray(AttributeValue[]::new);
            for (int place = 0; place < key.length; place++) {
                if (LookupCandidates.are(join.lookups().get(place))) {
                    List<AttributeValue> candidates = ((AttributeValue.ListValue) key[place]).elements();
                    key[place] = number < candidates.size() ? candidates.get(number) : AttributeValue.nullValue();
                }
            }
            keys.add(new TupleKey(key.length).fill(wholeKey, new Tuple(key)));
        }
    }

    private Cursor<Row> lookUp() {
        if (keys.isEmpty()) {
            return Cursor.empty();
        }
        List<List<AttributeValue>> rows = new ArrayList<>(keys.size());
        for (TupleKey key : keys) {
            rows.add(key.values());
        }
        Arguments arguments = context.arguments().withKeys(rows, join.lookups().size());
        return right.apply(context.with(arguments));
    }

    @Override
    public boolean isReady() {
        return joined.isReady();
    }

    @Override
    public void close() {
        joined.close();
        memory.release();
        left.close();
    }
}
