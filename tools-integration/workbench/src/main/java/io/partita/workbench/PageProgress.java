package io.partita.workbench;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** How far a statement, import or export is. The page polls it. Safe for any number of threads. */
public final class PageProgress {

    private static final int MOST_NOTES = 200;

    private final List<String> notes = new ArrayList<>();
    private double fraction = -1;
    private long rows;

    private volatile boolean isStopped;

    PageProgress() {}

    void stop() {
        isStopped = true;
    }

    /** Whether the user has asked to stop the task. */
    public boolean isStopped() {
        return isStopped;
    }

    /** Notes the share that is done, from 0 to 1; it is negative if the whole is unknown. */
    public synchronized void at(double done, long doneRows) {
        fraction = done;
        rows = doneRows;
    }

    public synchronized void note(String line) {
        if (notes.size() < MOST_NOTES) {
            notes.add(line);
        }
    }

    synchronized Map<String, Object> document() {
        return Map.of("fraction", fraction, "rows", rows, "notes", List.copyOf(notes));
    }
}
