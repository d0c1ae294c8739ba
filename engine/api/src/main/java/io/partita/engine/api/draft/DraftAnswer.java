package io.partita.engine.api.draft;

/**
 * How far a step of a draft has come. The engine works on a step for about a second at a time.
 *
 * @param isDone false if the caller has to repeat the request
 * @param entries the rows and index entries that this call has moved into their tables
 */
public record DraftAnswer(boolean isDone, long entries) {
    public static final DraftAnswer DONE = new DraftAnswer(true, 0);
}
