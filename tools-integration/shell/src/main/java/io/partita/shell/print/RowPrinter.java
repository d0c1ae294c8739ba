package io.partita.shell.print;

import java.util.List;

/** Prints the rows of one result. Called by one thread: columns, then rows, then end. */
public interface RowPrinter {

    /** The names of the columns, before the first row. */
    void columns(List<String> labels);

    /** One row, with a cell for each column. */
    void row(List<Cell> cells);

    /** Prints the rows that it holds back, because the next one may take long. */
    default void flush() {}

    /** Marks the place of rows that are left out. Only the formats for people leave rows out. */
    default void gap(long rows) {
        throw new UnsupportedOperationException("this format shows all rows");
    }

    /** The last row has come. */
    void end();

    /** Describes changes that the printer has made to values. */
    default List<String> notes() {
        return List.of();
    }
}
