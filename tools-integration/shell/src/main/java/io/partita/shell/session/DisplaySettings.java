package io.partita.shell.session;

import io.partita.shell.print.ClippedPrinter;
import io.partita.shell.print.CsvPrinter;
import io.partita.shell.print.ExpandedPrinter;
import io.partita.shell.print.JsonLinesPrinter;
import io.partita.shell.print.RowPrinter;
import io.partita.shell.print.TablePrinter;
import java.io.PrintWriter;
import java.util.function.IntSupplier;

/** How results are shown. For one thread. */
public final class DisplaySettings {
    private final IntSupplier columns;
    private final boolean styled;
    private Format format = Format.TABLE;
    private boolean expanded;
    private boolean timing;
    private boolean plan;
    private boolean rawText;
    private int mostRows;
    private boolean isWritingFile;

    /** The forms of rows. */
    public enum Format {
        TABLE,
        CSV,
        JSON
    }

    /**
     * @param columns of the terminal, which may change; 0 for none
     * @param styled whether escape sequences may be used
     */
    public DisplaySettings(IntSupplier columns, boolean styled) {
        this.columns = columns;
        this.styled = styled;
    }

    /** For output that is not a terminal. */
    public static DisplaySettings plain() {
        return new DisplaySettings(() -> 0, false);
    }

    /** @param mayClip whether a long table may show only its first and last rows */
    RowPrinter printer(PrintWriter output, boolean mayClip) {
        return switch (format) {
            case CSV -> new CsvPrinter(output, "\n", rawText);
            case JSON -> new JsonLinesPrinter(output);
            case TABLE ->
                mayClip && mostRows > 0 && !isWritingFile ? new ClippedPrinter(table(output), mostRows) : table(output);
        };
    }

    private RowPrinter table(PrintWriter output) {
        boolean hasStyle = styled && !isWritingFile;
        return expanded
                ? new ExpandedPrinter(output, hasStyle)
                : new TablePrinter(output, isWritingFile ? 0 : columns.getAsInt(), hasStyle);
    }

    /** Sets how many rows of a query a table shows; 0 for all. */
    public void setMostRows(int newMostRows) {
        mostRows = newMostRows;
    }

    /** A file gets all rows, uncut and without colours. */
    void setWritingFile(boolean newWritingFile) {
        isWritingFile = newWritingFile;
    }

    /** Whether the output is for a person, who wants to see counts, and not for a program. */
    boolean isForPeople() {
        return format == Format.TABLE;
    }

    boolean styled() {
        return styled;
    }

    public Format format() {
        return format;
    }

    public void setFormat(Format newFormat) {
        format = newFormat;
    }

    /** Sets whether CSV leaves text that looks like a formula unescaped. */
    public void setRawText(boolean newRawText) {
        rawText = newRawText;
    }

    public boolean expanded() {
        return expanded;
    }

    public void setExpanded(boolean newExpanded) {
        expanded = newExpanded;
    }

    /** Whether the time and the units of each statement are shown. */
    public boolean timing() {
        return timing;
    }

    public void setTiming(boolean newTiming) {
        timing = newTiming;
    }

    /** Whether the access path of each statement is shown. */
    public boolean plan() {
        return plan;
    }

    public void setPlan(boolean newPlan) {
        plan = newPlan;
    }
}
