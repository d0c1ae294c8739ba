package io.partita.shell.print;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Shows the first and the last rows of a long result. It holds no more rows than it shows. */
public final class ClippedPrinter implements RowPrinter {
    private final RowPrinter shown;
    private final int mostRows;
    private final Deque<List<Cell>> last = new ArrayDeque<>();
    private long rows;

    public ClippedPrinter(RowPrinter shown, int mostRows) {
        this.shown = shown;
        this.mostRows = mostRows;
    }

    @Override
    public void columns(List<String> labels) {
        shown.columns(labels);
    }

    @Override
    public void row(List<Cell> cells) {
        if (++rows <= mostRows - mostRows / 2) {
            shown.row(cells);
        } else {
            last.addLast(cells);
            if (rows > mostRows) {
                last.removeFirst();
            }
        }
    }

    @Override
    public void end() {
        if (rows > mostRows) {
            shown.gap(rows - mostRows);
        }
        last.forEach(shown::row);
        shown.end();
    }
}
