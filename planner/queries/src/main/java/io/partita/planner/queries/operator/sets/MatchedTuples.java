package io.partita.planner.queries.operator.sets;

import io.partita.planner.plans.RowNode.SetKind;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.queries.operator.tuples.MixedTypes;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.queries.spill.Overflow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * INTERSECT and EXCEPT: counts the rows of the right side and lets those of the left side pass. With ALL, a row that is
 * m times on the left and n times on the right comes min(m, n) times or max(m - n, 0) times; without, once or not.
 */
final class MatchedTuples implements Cursor<Row> {
    private final SetKind kind;
    private final boolean wantsMatches;
    private final boolean all;
    private final Map<TupleKey, Uses> right = new HashMap<>();
    private final MemoryBound memory;
    private final CancellationCheck cancellationCheck;
    private final @Nullable MixedTypes types;

    /** The rows of both sides whose keys have found no room. */
    private final Overflow laterLeft;

    private final Overflow laterRight;
    private Cursor<Row> left = Cursor.empty();
    private @Nullable Cursor<Row> rest;

    private MatchedTuples(SetKind kind, boolean all, Execution execution, int level) {
        this.kind = kind;
        this.laterLeft = new Overflow(execution, level);
        this.laterRight = new Overflow(execution, level);
        this.wantsMatches = kind == SetKind.INTERSECT;
        this.all = all;
        this.memory =
                MemoryBound.spilling(execution, "to compare them with others", "ask for fewer columns or fewer rows");
        this.cancellationCheck = new CancellationCheck(execution);
        this.types = MixedTypes.of(execution);
    }

    /** How many left rows a right row still stands for. */
    private static final class Uses {
        private long left;
    }

    /** Reads the right side to its end and opens the left one, unless there can be no result. */
    static Cursor<Row> open(
            SetKind kind,
            boolean all,
            Supplier<Cursor<Row>> left,
            Supplier<Cursor<Row>> right,
            Execution execution,
            int level) {
        MatchedTuples matched = new MatchedTuples(kind, all, execution, level);
        try (Cursor<Row> rows = right.get()) {
            matched.count(rows);
            if (matched.wantsMatches && matched.right.isEmpty()) {
                return Cursor.empty();
            }
            matched.left = left.get();
            return matched;
        } catch (RuntimeException failure) {
            matched.close();
            throw failure;
        }
    }

    private void count(Cursor<Row> rows) {
        for (Row row = rows.next(); row != null; row = rows.next()) {
            cancellationCheck.step();
            TupleKey key = keyOf((Tuple) row);
            if (!right.containsKey(key) && isFull()) {
                laterRight.add(key, row);
            } else {
                uses(key).left++;
            }
        }
    }

    private TupleKey keyOf(Tuple row) {
        TupleKey key = TupleKey.of(row);
        if (types != null) {
            types.checkKey(key, twin -> laterRight.isUsed() || laterLeft.isUsed() || right.containsKey(twin));
        }
        return key;
    }

    private boolean isFull() {
        return laterRight.isUsed() || laterLeft.isUsed() || memory.isFull();
    }

    private Uses uses(TupleKey key) {
        Uses uses = right.get(key);
        if (uses == null) {
            uses = new Uses();
            right.put(key, uses);
            memory.add(key.heapBytes() + HeapSize.references(1));
        }
        return uses;
    }

    @Override
    public @Nullable Row next() {
        while (rest == null) {
            cancellationCheck.step();
            if (left.next() instanceof Tuple row) {
                TupleKey key = keyOf(row);
                if (!right.containsKey(key) && (laterRight.isUsed() || (!all && !wantsMatches && isFull()))) {
                    laterLeft.add(key, row);
                } else if (passes(key)) {
                    return row;
                }
            } else {
                left.close();
                right.clear();
                memory.release();
                laterRight.flush();
                rest = laterLeft.eachPart(part -> open(
                        kind,
                        all,
                        () -> laterLeft.drain(part),
                        () -> laterRight.drain(part),
                        memory.execution(),
                        laterLeft.level() + 1));
            }
        }
        return rest.next();
    }

    private boolean passes(TupleKey key) {
        Uses uses = right.get(key);
        boolean matches = uses != null && uses.left > 0;
        if (all) {
            if (matches) {
                uses.left--;
            }
            return matches == wantsMatches;
        }
        if (wantsMatches) {
            if (matches) {
                uses.left = 0;
            }
            return matches;
        }
        // What has passed must not pass again, as if it were on the right side, too.
        uses(key).left = 1;
        return !matches;
    }

    @Override
    public boolean isReady() {
        return left.isReady();
    }

    @Override
    public void close() {
        memory.release();
        left.close();
        if (rest != null) {
            rest.close();
        }
        laterLeft.close();
        laterRight.close();
    }
}
