package io.partita.session.client;

import java.util.concurrent.ThreadLocalRandom;

/**
 * Makes a node of release 0.4.0 forget its catalog after each definition of this process, which it does for a mark that it has not
 * seen. Later releases watch the engine's catalog instead. Safe to share between threads.
 */
public final class DefinitionMark {
    private volatile long mark;

    public DefinitionMark() {
        advance();
    }

    long get() {
        return mark;
    }

    void advance() {
        mark = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    }
}
