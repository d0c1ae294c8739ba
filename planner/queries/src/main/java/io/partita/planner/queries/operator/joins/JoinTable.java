package io.partita.planner.queries.operator.joins;

import com.google.common.base.Suppliers;
import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.KeyTable;
import io.partita.engine.api.column.PackedColumn;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.ValueSource;
import io.partita.engine.api.column.VectorExpression;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.plans.JoinKey;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.column.BatchScalars;
import io.partita.planner.queries.column.KeyCodes;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The right rows of a hash join, for a scan that joins each of its pages where it reads it. Left rows keep their order, and so do the partners of one.
 * Once it is read, any number of threads may join with it.
 */
public final class JoinTable implements AutoCloseable {

    private static final int NONE = -1;

    /** What the table and the columns take for a row, besides its tuple. */
    private static final int ROW_BYTES = 16;

    private final RowNode.HashJoin join;
    private final JoinSides sides;
    private final MemoryBound memory;
    private final List<Tuple> rows = new ArrayList<>();
    private final KeyCodes codes = new KeyCodes();
    private final KeyTable keys;

    /** The right rows that have not fit into memory, or null. */
    private @Nullable Cursor<Row> rest;

    /** For each key its first row, and for each row the next one of its key. */
    private int[] first = {};

    private int[] next = {};
    private int mostPartners;

    /** They are made when a batch needs them, and end with a row of NULL for the left rows without a partner. */
    private final List<ValueSource> columns = new ArrayList<>();

    private JoinTable(RowNode.HashJoin join, ReadContext context) {
        this.join = join;
        this.sides = JoinSides.of(join, context.arguments());
        this.memory = HashJoin.memory(context);
        this.keys = new KeyTable(join.keys().size());
        for (int i = 0; i < join.rightWidth(); i++) {
            int column = i;
            Supplier<PackedColumn> packed = Suppliers.memoize(() -> packed(column));
            columns.add(some -> packed.get().vector(some));
        }
    }

    /** Whether each left row of a join can be finished by itself. */
    public static boolean suits(RowNode.HashJoin join) {
        return join.kind() != JoinKind.RIGHT && join.kind() != JoinKind.FULL;
    }

    /** Reads right rows until they end or the memory is full. The table closes the cursor. */
    public static JoinTable read(RowNode.HashJoin join, Cursor<Row> right, ReadContext context) {
        JoinTable table = new JoinTable(join, context);
        table.rest = right;
        try {
            table.fill(right);
            return table;
        } catch (RuntimeException failure) {
            table.close();
            throw failure;
        }
    }

    private void fill(Cursor<Row> right) {
        CancellationCheck cancellationCheck = new CancellationCheck(memory.execution());
        LongStream.Builder[] parts =
                Stream.generate(LongStream::builder).limit(join.keys().size()).toArray(LongStream.Builder[]::new);
        TupleKey key = sides.emptyKey();
        for (Row row = right.next(); row != null; row = right.next()) {
            cancellationCheck.step();
            if (sides.canMatch(key.fill(sides.rightKeys(), row))) {
                memory.add(HeapSize.of(row) + ROW_BYTES * (1L + join.rightWidth()));
                rows.add((Tuple) row);
                for (int i = 0; i < parts.length; i++) {
                    parts[i].add(codes.of(key.value(i), true));
                }
            }
            if (memory.isFull()) {
                return;
            }
        }
        right.close();
        rest = null;
        chain(keys.add(Stream.of(parts).map(part -> part.build().toArray()).toArray(long[][]::new), rows.size()));
    }

    private void chain(int[] numbers) {
        int[] partners = new int[keys.size()];
        first = new int[keys.size()];
        next = new int[numbers.length];
        Arrays.fill(first, NONE);
        for (int row = numbers.length - 1; row >= 0; row--) {
            next[row] = sides.needsOneOfAKey() ? NONE : first[numbers[row]];
            first[numbers[row]] = row;
            mostPartners = sides.needsOneOfAKey() ? 1 : Math.max(mostPartners, ++partners[numbers[row]]);
        }
    }

    private PackedColumn packed(int column) {
        List<@Nullable AttributeValue> values = new ArrayList<>(rows.size() + 1);
        rows.forEach(row -> values.add(row.value(column)));
        values.add(NullValue.NULL);
        return PackedColumn.of(values);
    }

    public RowNode.HashJoin join() {
        return join;
    }

    /** The most pairs that one left row makes. It is not known of a table that has not all right rows. */
    public long mostPartners() {
        return rest == null ? Math.max(1, mostPartners) : Integer.MAX_VALUE;
    }

    /** Whether the join has no rows, whatever the left ones are. */
    public boolean isBarren() {
        return rest == null && rows.isEmpty() && sides.needsRight();
    }

    /** All right rows, for an ordinary join that takes the place of this table. The table then keeps only their keys. */
    public Cursor<Row> drain() {
        Deque<Tuple> waiting = new ArrayDeque<>(rows);
        Cursor<Row> others = Objects.requireNonNullElseGet(rest, Cursor::empty);
        rest = rest == null ? null : Cursor.empty();
        rows.clear();
        memory.release();
        return new Cursor<>() {
            @Override
            public @Nullable Row next() {
                return waiting.isEmpty() ? others.next() : waiting.poll();
            }

            @Override
            public void close() {
                others.close();
            }
        };
    }

    /** Whether it has all right rows. */
    public boolean isWhole() {
        return rest == null;
    }

    /** Whether a right row had these keys, also after the table was drained. */
    public boolean has(Tuple key) {
        return numberOf(key) >= 0;
    }

    /** What keeps the rows of batches whose keys it {@link #has}. It is for one thread. */
    public UnaryOperator<RowBatch> filter(List<Scalar> sought, BatchScalars scalars) {
        Function<RowBatch, long[][]> reader = codes.reader(sought, scalars, false);
        return batch -> {
            int[] numbers = keys.find(reader.apply(batch), batch.size());
            // The rows with a number take the places of those that were read, without a branch.
            int count = 0;
            for (int row = 0; row < numbers.length; row++) {
                int found = ~numbers[row] >>> (Integer.SIZE - 1);
                numbers[count] = row;
                count += found;
            }
            return batch.keep(BatchArrays.first(numbers, count));
        };
    }

    private int numberOf(Tuple key) {
        long[][] sought = new long[key.width()][];
        Arrays.setAll(sought, i -> new long[] {codes.of(key.value(i), false)});
        return keys.find(sought, 1)[0];
    }

    /** What gives an action the rows that the join makes of a left row. It is for one thread. */
    public Consumer<Row> overRows(Arguments arguments, Consumer<Row> action) {
        JoinSides own = JoinSides.of(join, arguments);
        return row -> {
            int number = numberOf(own.leftKeys().of(row));
            boolean hasPartner = false;
            for (int partner = number < 0 ? NONE : first[number];
                    partner != NONE && !(hasPartner && own.isExistence());
                    partner = next[partner]) {
                Tuple pair = own.pair((Tuple) row, rows.get(partner));
                hasPartner |= pair != null;
                if (pair != null && !own.isExistence()) {
                    action.accept(pair);
                }
            }
            if (own.isExistence() ? hasPartner == (join.kind() == JoinKind.SEMI) : !hasPartner && own.keepsLeft()) {
                action.accept(own.isExistence() ? row : own.withoutRight((Tuple) row));
            }
        };
    }

    /** The same for batches. */
    public Consumer<RowBatch> overBatches(BatchScalars left, Consumer<RowBatch> action) {
        Function<RowBatch, long[][]> sought =
                codes.reader(join.keys().stream().map(JoinKey::left).toList(), left, false);
        VectorExpression condition = join.condition() == null
                ? null
                : left.ofTuples(join.leftWidth() + join.rightWidth()).of(join.condition());
        BatchPairs pairs = new BatchPairs(join.kind(), RowBatch.of(rows.size() + 1, columns), condition, action);
        return batch -> {
            int[] numbers = keys.find(sought.apply(batch), batch.size());
            for (int row = 0; row < numbers.length; row++) {
                numbers[row] = numbers[row] < 0 ? NONE : first[numbers[row]];
            }
            pairs.add(batch, numbers, next, mostPartners);
        };
    }

    @Override
    public void close() {
        memory.release();
        if (rest != null) {
            rest.close();
        }
    }
}
