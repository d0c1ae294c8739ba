package io.partita.tck.sql.differential;

import java.util.ArrayList;
import java.util.List;

/** The one small pool of names for tables, aliases and columns, so that they collide. An object hands out the aliases of one statement. */
final class Names {
    /** The names of the columns of every table. */
    private static final List<String> POOL =
            RandomTable.COLUMNS.stream().map(Atom::text).toList();

    private final Choices choices;
    private final List<String> free = new ArrayList<>(POOL);
    private int taken;

    Names(Choices choices) {
        this.choices = choices;
    }

    /** The name of a table of a database, or of a column of a query, by its place. */
    static String at(int place) {
        return POOL.get(place % POOL.size()) + (place < POOL.size() ? "" : place / POOL.size());
    }

    /** The name of a common table, which hides no table. */
    static String ofCommonTable(int place) {
        return POOL.get(POOL.size() - 1 - place);
    }

    /** Each alias is new in its statement, so that no source hides one of a query around it. */
    String alias() {
        taken++;
        return free.isEmpty() ? "x" + taken : free.remove(choices.below(free.size()));
    }

    /** What a table goes by: often its own name, and otherwise an alias. */
    String of(RandomTable table) {
        return choices.percent(50) && take(table.name()) ? table.name() : alias();
    }

    /** Returns false if a source of the statement has this name already. */
    boolean take(String name) {
        boolean isFree = free.remove(name);
        taken += isFree ? 1 : 0;
        return isFree;
    }

    int taken() {
        return taken;
    }
}
