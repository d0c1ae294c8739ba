package io.partita.faults.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/** The columns that clients have added to one table. Safe for any number of threads. */
public final class SchemaHistory {
    private final Set<String> acknowledged = new TreeSet<>();
    private int named;

    /** A name that no other change has used. */
    public synchronized String newColumn() {
        return "c" + ++named;
    }

    public synchronized void added(String column) {
        acknowledged.add(column);
    }

    /** The columns that everything has to know which begins now. */
    public synchronized Set<String> acknowledged() {
        return new TreeSet<>(acknowledged);
    }

    /**
     * Fails if a description or a row lacks a column.
     *
     * @param acknowledged as {@link #acknowledged} has answered before the request
     */
    public static void check(String what, Collection<String> columns, Set<String> acknowledged) {
        assertThat(acknowledged)
                .as("%s lacks an acknowledged column: it has %s", what, columns)
                .allMatch(columns::contains);
    }
}
