package io.partita.planner.values.session;

/**
 * The bounds of one statement beside its memory.
 *
 * @param maxSpillBytes of temporary files; with 0, a statement fails when its memory is full
 * @param maxRecursionDepth the steps of a recursive common table
 * @param isCostFixed whether statements are refused that loosen the scan policy or the budget of their session
 * @param maxWriteBytes the heap that the writes of one statement of a server at a time may take, if that exceeds {@code maxIntermediateBytes}
 * @param maxWriteUnits the budget of its writes; 0 for none
 */
public record WorkLimits(
        long maxSpillBytes, int maxRecursionDepth, boolean isCostFixed, long maxWriteBytes, long maxWriteUnits) {
    public static final WorkLimits DEFAULT = new WorkLimits(10L << 30, 10_000);

    public WorkLimits(long maxSpillBytes, int maxRecursionDepth) {
        this(maxSpillBytes, maxRecursionDepth, false, 0, 0);
    }
}
