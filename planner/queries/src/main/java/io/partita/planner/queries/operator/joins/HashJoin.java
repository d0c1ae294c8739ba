package io.partita.planner.queries.operator.joins;

import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.row.Row;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A join that holds the right rows in memory and lets the left ones pass. Right rows that must stay although they have
 * no partner come last. What does not fit is joined in further passes over temporary files.
 */
public final class HashJoin implements Cursor<Row> {
    private final Deque<WaitingPart> waiting = new ArrayDeque<>();
    private JoinPass pass;

    private record WaitingPart(JoinPass pass, int part) {}

    private HashJoin(JoinPass first) {
        this.pass = first;
    }

    /**
     * Reads the right side to its end and opens the left one, unless there can be no result.
     *
     * @param right opens the right side
     */
    public static Cursor<Row> open(
            RowNode.HashJoin join, Supplier<Cursor<Row>> left, Supplier<Cursor<Row>> right, ReadContext context) {
        return open(JoinSides.of(join, context.arguments()), left, right, memory(context));
    }

    static MemoryBound memory(ReadContext context) {
        return MemoryBound.spilling(
                context.execution(), "to join them", "put the smaller side to the right, or join on a key of it");
    }

    static HashJoin open(JoinSides sides, Supplier<Cursor<Row>> left, Supplier<Cursor<Row>> right, MemoryBound memory) {
        HashJoin join = new HashJoin(new JoinPass(sides, memory, 0));
        try {
            join.pass.open(left, right);
            return join;
        } catch (RuntimeException failure) {
            join.close();
            throw failure;
        }
    }

    /** Whether the right rows fit into memory. Only then do the rows come in the order of the left ones. */
    boolean isOnePass() {
        return pass.holdsAllRightRows();
    }

    @Override
    public @Nullable Row next() {
        Row row = pass.next();
        while (row == null) {
            JoinPass ended = pass;
            ended.end().forEach(part -> waiting.push(new WaitingPart(ended, part)));
            WaitingPart next = waiting.poll();
            if (next == null) {
                return null;
            }
            pass = next.pass.following();
            try {
                pass.openPart(next.pass, next.part);
            } catch (RuntimeException failure) {
                next.pass.close();
                throw failure;
            }
            row = pass.next();
        }
        return row;
    }

    @Override
    public boolean isReady() {
        return pass.isReady();
    }

    @Override
    public void close() {
        pass.close();
        waiting.forEach(each -> each.pass.close());
        waiting.clear();
    }
}
