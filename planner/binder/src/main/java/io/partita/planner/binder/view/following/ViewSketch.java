package io.partita.planner.binder.view.following;

import io.partita.parser.script.TextEdits;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The text of one view while it is rewritten, and what stands in the way.
 *
 * <p>The first sketch changes names where they stand. That is not enough for {@code USING (price)}, a whole row or a PIVOT.
 * The second sketch then <em>pins</em> the table: {@code goods} becomes {@code (SELECT id, euros AS price FROM goods) AS goods}.
 */
final class ViewSketch {
    final TextEdits edits;
    final SessionOptions.Dialect dialect;
    final boolean isPinned;
    boolean needsPinning;

    /** The columns that the view uses, and that lose their declaration but keep their values. */
    final Set<String> undeclared = new TreeSet<>();

    /** The attributes that the view names, and that no table is known to have. */
    final Set<String> unknown = new HashSet<>();

    /** The names that paths step into. They are columns if the view reads the changes of the table. */
    final List<Identifier> members = new ArrayList<>();

    boolean readsChanges;

    /** Why the view cannot be read after the change, or null. */
    @Nullable
    String fault;

    private final String table;

    ViewSketch(View view, String table, boolean isPinned) {
        this.edits = new TextEdits(view.query());
        this.dialect = view.dialect();
        this.table = table;
        this.isPinned = isPinned;
    }

    boolean jsonHasArrows() {
        return dialect.has(Meaning.JSON_VALUES);
    }

    /** Notes that the rows of the view depend on the values of a column. */
    void use(TracedColumn column) {
        if (column.isDropped()) {
            lose(column);
        } else if (!column.isAdded()
                && column.before().isDeclared()
                && !column.after().isDeclared()) {
            undeclared.add(column.before().text());
        }
    }

    void lose(TracedColumn column) {
        fault = "it uses the column " + column.before().text() + " of \"" + table + "\", which was "
                + (column.isDropped()
                        ? "dropped"
                        : "renamed to " + column.after().text());
    }

    /** Notes that they also depend on the places of these columns. */
    void useByPlace(List<TracedColumn> columns) {
        columns.forEach(this::use);
        needsPinning |= columns.stream().anyMatch(column -> column.isAdded() || column.isMoved());
    }

    /** Notes that they depend on a name that cannot be changed in the text. */
    void useByName(TracedColumn column) {
        use(column);
        needsPinning |= column.isAdded() || column.isRenamed();
    }

    /** The columns under a list of new names, as in {@code AS x (a, b)}. An empty list leaves them as they are. */
    List<TracedColumn> named(List<TracedColumn> columns, Stream<String> names) {
        List<TracedColumn> named = names.map(TracedColumn::fixed).toList();
        if (named.isEmpty()) {
            return columns;
        }
        useByPlace(columns);
        return dialect.has(Meaning.COLUMN_LISTS)
                ? Stream.concat(named.stream(), columns.stream().skip(named.size()))
                        .toList()
                : named;
    }
}
