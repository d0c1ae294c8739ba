package io.partita.planner.statements.dump;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.StoredNames;
import io.partita.planner.binder.ViewDefinitionBinder;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** The statements for the views of a database, each after the views that it reads. */
final class DumpedViews {
    private final SqlCatalog catalog;
    private final Collection<View> views;
    private final Consumer<String> warnings;
    private final Function<SqlTable, DumpedTable> tables;
    private final boolean hasRows;
    /** The materialized views that stay without data, as do those that read them. */
    private final Set<SchemaObject> unpopulated = new HashSet<>();

    private final Set<String> visited = new HashSet<>();
    private final List<String> statements = new ArrayList<>();

    /** They come last, because the present rows of the tables may fail one. */
    private final List<String> refreshes = new ArrayList<>();

    private DumpedViews(
            SqlCatalog catalog, Function<SqlTable, DumpedTable> tables, boolean hasRows, Consumer<String> warnings) {
        this.tables = tables;
        this.hasRows = hasRows;
        this.catalog = catalog;
        this.views = new TreeMap<>(catalog.allViews()).values();
        this.warnings = warnings;
    }

    static List<String> creation(
            SqlCatalog catalog, Function<SqlTable, DumpedTable> tables, boolean hasRows, Consumer<String> warnings) {
        DumpedViews dumped = new DumpedViews(catalog, tables, hasRows, warnings);
        dumped.views.forEach(dumped::add);
        dumped.statements.addAll(dumped.refreshes);
        return dumped.statements;
    }

    private void add(View view) {
        if (!visited.add(view.name())) {
            return;
        }
        String statement;
        try {
            statement = ViewDefinitionBinder.printed(view, catalog).statement();
        } catch (QueryException broken) {
            if (broken.getCause() instanceof StoreException) {
                throw broken;
            }
            warnings.accept("the view \"" + view.name()
                    + "\" is only a comment in the dump, because it cannot be read: " + broken.getMessage());
            statements.add(DatabaseDump.comment(view.statement()));
            return;
        }
        Set<SchemaObject> used = new Dependencies(catalog).usesOf(view);
        views.stream()
                .filter(other -> used.contains(SchemaObject.view(other.name())))
                .forEach(this::add);
        statements.add(statement + (view.isMaterialized() ? " WITH NO DATA" : ""));
        if (view.isMaterialized()) {
            addRows(catalog.table(StoredNames.of(view.name())), used);
        }
    }

    /** The load computes the rows of a materialized view again, as it does for a dump of PostgreSQL. */
    private void addRows(SqlTable table, Set<SchemaObject> used) {
        DumpedTable dumped = tables.apply(table);
        statements.addAll(dumped.creation());
        statements.addAll(dumped.lateIndexes());
        if (hasRows && !table.isUnpopulated() && Collections.disjoint(used, unpopulated)) {
            refreshes.add("REFRESH MATERIALIZED VIEW " + RuleText.ofName(StoredNames.shown(table.name())));
        } else {
            unpopulated.add(SchemaObject.table(table.name()));
        }
    }
}
