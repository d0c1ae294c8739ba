package io.partita.engine.consensus;

/** The terms of a member, which JRaft does not show. Safe for any number of threads. */
final class MemberTerms {
    private volatile long stored;
    private volatile long led;

    /** The member has stored a term. No vote in that term has left it yet. */
    void stored(long term) {
        stored = term;
    }

    /** The member leads, and has applied an entry of its own term. */
    void leads(long term) {
        led = term;
    }

    long current() {
        return stored;
    }

    /** Whether the member has begun to lead in a term, and knows no later one. */
    boolean hasLed(long term) {
        return term == led && term == stored;
    }
}
