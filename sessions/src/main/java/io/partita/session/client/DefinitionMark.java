package io.partita.session.client;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Stands for all definitions that the connections of one process expect to see. A node that does not know the mark forgets its catalog.
 * So these connections see their own changes at once at every node, and also those from before their first statement. Safe to share between threads.
 */
public final class DefinitionMark {
    private final AtomicLong mark = new AtomicLong(unknown());

    private static long unknown() {
        return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    }

    long get() {
        return mark.get();
    }

    /**
     * Notes a definition that may have happened.
     *
     * @param before the mark that its request had
     * @param given the mark from the node that has executed it, or 0. It holds only if no other definition has ended meanwhile
     */
    void advance(long before, long given) {
        if (given == 0 || !mark.compareAndSet(before, given)) {
            mark.set(unknown());
        }
    }
}
