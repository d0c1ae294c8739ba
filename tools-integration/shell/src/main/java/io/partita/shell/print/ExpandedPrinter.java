package io.partita.shell.print;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Each row as a block of lines, a column a line, nothing cut. Documents are indented. */
public final class ExpandedPrinter implements RowPrinter {
    private static final int SHORT_LIST = 60;

    private final PrintWriter output;
    private final boolean styled;
    private List<String> labels = List.of();
    private int width;
    private long rows;

    /**
     * @param styled whether escape sequences may be used
     */
    public ExpandedPrinter(PrintWriter output, boolean styled) {
        this.output = output;
        this.styled = styled;
    }

    @Override
    public void columns(List<String> names) {
        labels = names.stream().map(DisplayText::visible).toList();
        width = labels.stream().mapToInt(DisplayText::width).max().orElse(0);
    }

    @Override
    public void row(List<Cell> cells) {
        rows++;
        output.println("-[ row " + rows + " ]" + "-".repeat(Math.max(1, width)));
        for (int i = 0; i < cells.size(); i++) {
            String label = labels.get(i);
            Cell cell = cells.get(i);
            String padding = " ".repeat(width - DisplayText.width(label));
            String value = styled && cell.isAbsent() ? Style.dim(cell.display()) : cell.display();
            output.println(" " + label + padding + " | " + (needsLines(cell) ? indented(cell) : value));
        }
    }

    /** A short list without maps reads better in one line. */
    private static boolean needsLines(Cell cell) {
        return cell.kind() == Cell.Kind.DOCUMENT
                && (cell.text().contains("{") || cell.text().length() > SHORT_LIST);
    }

    private String indented(Cell document) {
        return JsonText.indented(document.text())
                .lines()
                .map(DisplayText::visible)
                .collect(Collectors.joining(System.lineSeparator() + " ".repeat(width + 1) + " | "));
    }

    @Override
    public void gap(long leftOut) {
        rows += leftOut;
        output.println(
                String.format(Locale.ROOT, " %s %,d more; \\maxrows off shows all rows", DisplayText.CUT, leftOut));
    }

    @Override
    public void end() {}
}
