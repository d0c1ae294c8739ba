package io.partita.planner.values.session;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The blocks of numbers that a statement has taken. If it starts again in a draft, it gets the same ones, and leaves no gap. For one thread. */
public final class NumberBlocks {

    private final List<Taken> taken = new ArrayList<>();
    private int next;

    private record Taken(String sequence, long count, Object block) {}

    /** Returns the block that the earlier attempt got at this point, or else takes one. */
    public <T> T take(String sequence, long count, Class<T> type, Supplier<T> fresh) {
        if (next == taken.size()
                || !taken.get(next).sequence().equals(sequence)
                || taken.get(next).count() != count) {
            taken.subList(next, taken.size()).clear();
            taken.add(new Taken(sequence, count, fresh.get()));
        }
        return type.cast(taken.get(next++).block());
    }

    /** Begins the statement again, after all its rows were taken back. */
    public void rewind() {
        next = 0;
    }
}
