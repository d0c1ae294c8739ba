package io.partita.planner.execute.operator.joins;

import io.partita.engine.api.item.Item;
import io.partita.planner.execute.operator.tuples.CancellationCheck;
import io.partita.planner.execute.read.ItemCursor;
import io.partita.planner.execute.read.MemoryBound;
import io.partita.planner.execute.read.ReadContext;
import io.partita.planner.model.expression.Tuple;
import io.partita.planner.model.plan.RowNode;
import java.util.Collections;
import java.util.Iterator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A join that holds the right rows in memory and lets the left ones pass. Right rows that must stay although they have
 * no partner come last.
 */
public final class HashJoin implements ItemCursor {
    private final JoinSides sides;
    private final HeldRows right;
    private final ItemCursor left;
    private final MemoryBound memory;
    private final CancellationCheck cancellationCheck;
    private final Pairing pairing;
    private @Nullable Iterator<Tuple> rest;

    private HashJoin(
            JoinSides sides, HeldRows right, ItemCursor left, MemoryBound memory, CancellationCheck cancellationCheck) {
        this.sides = sides;
        this.right = right;
        this.left = left;
        this.memory = memory;
        this.cancellationCheck = cancellationCheck;
        this.pairing = new Pairing(sides, cancellationCheck);
    }

    /**
     * Reads the right side to its end and opens the left one, unless there can be no result.
     *
     * @param left opens the left side
     * @param right opens the right side
     */
    public static ItemCursor open(
            RowNode.HashJoin join, Supplier<ItemCursor> left, Supplier<ItemCursor> right, ReadContext context) {
        JoinSides sides = JoinSides.of(
                join.kind(),
                new JoinSides.Width(join.leftWidth(), join.rightWidth()),
                join.keys(),
                join.condition(),
                context.arguments());
        MemoryBound memory = new MemoryBound(
                context.execution(), "to join them", "put the smaller side to the right, or join on a key of it");
        CancellationCheck cancellationCheck = new CancellationCheck(context.execution());
        try (ItemCursor rows = right.get()) {
            HeldRows held = new HeldRows(sides, memory).addAll(rows, cancellationCheck);
            if (held.isEmpty() && sides.needsRight()) {
                return EMPTY;
            }
            return new HashJoin(sides, held, left.get(), memory, cancellationCheck);
        } catch (RuntimeException failure) {
            memory.release();
            throw failure;
        }
    }

    @Override
    public @Nullable Item next() {
        while (rest == null) {
            Tuple row = pairing.next();
            if (row != null) {
                return row;
            }
            Item next = left.next();
            if (next == null) {
                rest = sides.keepsRight() ? right.withoutPartner() : Collections.emptyIterator();
            } else {
                cancellationCheck.step();
                pairing.start((Tuple) next, right);
            }
        }
        return rest.hasNext() ? sides.withoutLeft(rest.next()) : null;
    }

    @Override
    public boolean isReady() {
        return left.isReady();
    }

    @Override
    public void close() {
        memory.release();
        left.close();
    }
}
