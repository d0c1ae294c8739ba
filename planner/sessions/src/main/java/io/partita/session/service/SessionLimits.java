package io.partita.session.service;

import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.WorkLimits;

/** The bounds on the sessions of a server, most of which follow from its heap. */
public record SessionLimits(int sessions, long heapBytes) {
    public static final int OPEN_RESULTS = 1_000;
    public static final int SAVEPOINTS = 10_000;

    /** Of the temporary files of all sessions. */
    static final long SPILL_BYTES = 2 * WorkLimits.DEFAULT.maxSpillBytes();

    private static final long MOST_ROW_BYTES = Runtime.getRuntime().maxMemory() / 5;
    private static final int SCAN_SEGMENTS = 1_000;
    private static final long OWN_BYTES = 4 << 10;
    private static final long BYTES_OF_READ_UNIT = 8 << 10;
    private static final long READ_AHEAD_BYTES = 8 << 20;

    /** Operators count their rows. The pages that are read ahead are estimated by what was read so far. */
    public static long heldBy(Execution execution) {
        return OWN_BYTES
                + execution.held()
                + Math.min(
                        READ_AHEAD_BYTES, (long) (execution.tally().consumed().readUnits() * BYTES_OF_READ_UNIT));
    }

    /** Whether a user who has some places gets another. Each user leaves a quarter of the room that the others do not use. */
    static boolean admits(long own, long free) {
        return own < 3 * free;
    }

    /** What all sessions may hold together. */
    long heldBytes() {
        return heapBytes / 3;
    }

    /** Each workspace has its own plans and samples. */
    long workspaces() {
        return Math.max(4, heapBytes / (16 << 20));
    }

    /** The options of a client, as far as the server grants them. */
    SessionOptions granted(SessionOptions asked) {
        WorkLimits work = asked.work();
        return asked.withMaxIntermediateBytes(Math.max(1, Math.min(asked.maxIntermediateBytes(), heapBytes / 16)))
                .withScanSegments(Math.max(0, Math.min(asked.scanSegments(), SCAN_SEGMENTS)))
                .withWork(new WorkLimits(
                        Math.min(work.maxSpillBytes(), SPILL_BYTES / 2),
                        work.maxRecursionDepth(),
                        work.isCostFixed(),
                        Math.min(asked.maxIntermediateBytes(), heapBytes / 4),
                        work.maxWriteUnits()));
    }

    /** Refuses a row whose message could exhaust the heap of this process. */
    public static void checkRow(long bytes) {
        if (bytes > MOST_ROW_BYTES) {
            throw new QueryException(
                    QueryErrorCode.VALUE_TOO_LARGE,
                    "a row of the result needs more than " + (MOST_ROW_BYTES >> 20)
                            + " MB in the server; select fewer or shorter values, or give the server more heap");
        }
    }
}
