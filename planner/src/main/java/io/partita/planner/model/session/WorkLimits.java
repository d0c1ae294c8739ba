package io.partita.planner.model.session;

/**
 * The bounds of one statement beside its memory.
 *
 * @param maxSpillBytes of temporary files; with 0, a statement fails when its memory is full
 * @param maxRecursionDepth the steps of a recursive common table
 */
public record WorkLimits(long maxSpillBytes, int maxRecursionDepth) {
    public static final WorkLimits DEFAULT = new WorkLimits(10L << 30, 10_000);
}
