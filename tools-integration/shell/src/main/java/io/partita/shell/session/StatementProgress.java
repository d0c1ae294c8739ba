package io.partita.shell.session;

import io.partita.jdbc.PartitaStatement;
import io.partita.shell.progress.Progress;

/** Shows the passes of a statement over the rows of a large table, one after another. */
final class StatementProgress implements PartitaStatement.ProgressListener, AutoCloseable {
    /** A pass over fewer rows ends before its progress could be read. */
    private static final long FEW_ROWS = 10_000;

    private Progress shown = Progress.NONE;
    private String shownTask = "";
    private long shownRows;

    @Override
    public void at(String task, long rows, long total) {
        if (rows < FEW_ROWS) {
            return;
        }
        if (!task.equals(shownTask)) {
            close();
            shown = Progress.onErrors(task);
            shownTask = task;
        }
        shownRows = rows;
        shown.at(total < rows ? -1 : (double) rows / total, rows);
    }

    @Override
    public void close() {
        shown.end(shownRows);
        shown = Progress.NONE;
    }
}
