package io.partita.planner.queries.operator.joins;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.queries.spill.Overflow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Joins left rows with as many right rows as fit into memory. The other right rows are divided into parts, and a left
 * row that may have a partner among them goes there too. It then has one more column if it has had a partner.
 */
final class JoinPass implements Cursor<Row> {
    private static final AttributeValue HAD_PARTNER = AttributeValue.of(true);

    private final JoinSides sides;
    private final MemoryBound memory;
    private final CancellationCheck cancellationCheck;
    private final Overflow laterLeft;
    private final Overflow laterRight;
    private final TupleKey key;
    private final HeldRows right;
    private Cursor<Row> left = Cursor.empty();

    /** The left row that is being paired, or null between two. */
    private @Nullable Tuple row;

    private HeldRows.@Nullable Held candidate;
    private boolean hasPartner;
    private @Nullable Iterator<Tuple> rest;

    JoinPass(JoinSides sides, MemoryBound memory, int level) {
        this.sides = sides;
        this.memory = memory;
        this.cancellationCheck = new CancellationCheck(memory.execution());
        this.laterLeft = new Overflow(memory.execution(), level);
        this.laterRight = new Overflow(memory.execution(), level);
        this.key = sides.emptyKey();
        this.right = new HeldRows(sides, memory);
    }

    /** Reads the right side to its end and opens the left one, unless there can be no result. */
    void open(Supplier<Cursor<Row>> leftRows, Supplier<Cursor<Row>> rightRows) {
        try (Cursor<Row> rows = rightRows.get()) {
            right.addAll(rows, laterRight, cancellationCheck);
        }
        laterRight.flush();
        left = right.isEmpty() && sides.needsRight() ? Cursor.empty() : leftRows.get();
    }

    boolean holdsAllRightRows() {
        return !laterRight.isUsed();
    }

    @Override
    public @Nullable Row next() {
        while (rest == null) {
            cancellationCheck.step();
            Tuple result = row == null ? null : candidate != null ? pair(row, candidate) : finish(row);
            if (result != null) {
                return result;
            }
            if (row == null) {
                begin(left.next());
            }
        }
        return rest.hasNext() ? sides.withoutLeft(rest.next()) : null;
    }

    private void begin(@Nullable Row next) {
        if (next instanceof Tuple tuple) {
            hasPartner = laterLeft.level() > 0 && tuple.width() > sides.leftWidth();
            row = hasPartner ? tuple.first(sides.leftWidth()) : tuple;
            candidate = sides.canMatch(key.fill(sides.leftKeys(), tuple)) ? right.first(key) : null;
        } else {
            rest = sides.keepsRight() ? right.withoutPartner() : Collections.emptyIterator();
        }
    }

    private @Nullable Tuple pair(Tuple leftRow, HeldRows.Held partner) {
        candidate = partner.next();
        Tuple pair = sides.pair(leftRow, partner.tuple());
        if (pair == null) {
            return null;
        }
        hasPartner = true;
        partner.foundPartner();
        if (!sides.isExistence()) {
            return pair;
        }
        row = null;
        return sides.kind() == JoinKind.SEMI ? leftRow : null;
    }

    private @Nullable Tuple finish(Tuple leftRow) {
        row = null;
        if (laterRight.isUsed() && sides.canMatch(key) && laterRight.has(laterRight.part(key))) {
            laterLeft.add(key, hasPartner ? leftRow.with(HAD_PARTNER) : leftRow);
            return null;
        }
        return hasPartner
                ? null
                : sides.kind() == JoinKind.ANTI ? leftRow : sides.keepsLeft() ? sides.withoutRight(leftRow) : null;
    }

    /** Frees the memory after the last row, and returns the parts that remain to be joined. */
    List<Integer> end() {
        left.close();
        right.clear();
        rest = Collections.emptyIterator();
        memory.release();
        laterLeft.flush();
        return !laterRight.isUsed()
                ? List.of()
                : IntStream.range(0, Overflow.PARTS)
                        .filter(laterRight::has)
                        .boxed()
                        .toList();
    }

    /** The pass over a part, which is yet to be {@linkplain #openPart opened}. */
    JoinPass following() {
        return new JoinPass(sides, memory, laterLeft.level() + 1);
    }

    void openPart(JoinPass before, int part) {
        left = before.laterLeft.drain(part);
        Cursor<Row> rows = left;
        open(() -> rows, () -> before.laterRight.drain(part));
    }

    @Override
    public boolean isReady() {
        return left.isReady();
    }

    @Override
    public void close() {
        memory.release();
        left.close();
        laterLeft.close();
        laterRight.close();
    }
}
