package io.partita.planner.catalog.dependency;

import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.Permitted;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The graph of a database, as one statement sees it. Tables that the user may not describe do not count. The children of a table are in its own rules.
 *
 * <p>An engine in this process shows its definitions without a request, so only the tables of an answer are described. For any other endpoint,
 * the graph describes all tables. For one thread.
 */
public final class Dependencies {
    private final SqlCatalog catalog;
    private final CatalogWatch watch;
    private @Nullable List<TableEdges> tables;

    public Dependencies(SqlCatalog catalog) {
        this.catalog = catalog;
        this.watch = catalog.watch();
    }

    /** The tables that have an index or a constraint, or with which a sequence is dropped. */
    public List<SqlTable> owners(SchemaObject object) {
        return tables(edges -> edges.owned().contains(object));
    }

    /** The same for a name in any letter case. */
    public List<SqlTable> ownersInAnyCase(SchemaObject object) {
        return tables(edges -> edges.owned().stream()
                .anyMatch(each -> each.kind() == object.kind() && each.name().equalsIgnoreCase(object.name())));
    }

    /** The tables with a column that has a type, or that draws from a sequence. */
    public List<SqlTable> users(SchemaObject object) {
        return tables(edges -> edges.used().contains(object));
    }

    /** The same for the temporary tables of the user's other connections. */
    public List<SqlTable> usersInOtherSessions(SchemaObject object) {
        return tables(
                edgesOf(Permitted.answer(catalog::temporaryTablesOfOthers)
                        .findAny()
                        .orElse(List.of())),
                edges -> edges.used().contains(object));
    }

    /** Fails if the user may not list the tables. Without this call, the graph then has none. */
    public Dependencies listed() {
        tables = edgesOf(catalog.tableNames());
        return this;
    }

    /** The same after describing all tables of an endpoint again, for an answer that must not miss what another client has just defined. */
    public Dependencies refreshed() {
        List<String> names = catalog.tableNames();
        if (!watch.isInProcess()) {
            names.forEach(name -> Permitted.answer(() -> catalog.exactly(name)));
        }
        tables = edgesOf(names);
        return this;
    }

    private List<SqlTable> tables(Predicate<TableEdges> test) {
        if (tables == null) {
            tables = edgesOf(Permitted.answer(catalog::tableNames).findAny().orElse(List.of()));
        }
        return tables(tables, test);
    }

    /** Each table of the answer is described again, because a definition is going to rest on it. */
    private List<SqlTable> tables(List<TableEdges> all, Predicate<TableEdges> test) {
        return all.stream()
                .filter(test)
                .flatMap(edges ->
                        Permitted.answer(() -> catalog.exactly(edges.table()) instanceof SqlTable now ? now : null))
                .filter(now -> test.test(TableEdges.of(now)))
                .toList();
    }

    private List<TableEdges> edgesOf(List<String> names) {
        List<TableEdges> all = new ArrayList<>();
        for (String name : names) {
            TableDefinition known = watch.definitionOf(name);
            if (known != null) {
                all.add(TableEdges.of(name, known));
            } else {
                Permitted.answer(() -> catalog.hasTable(name) ? TableEdges.of(catalog.table(name)) : null)
                        .forEach(all::add);
            }
        }
        return all;
    }

    /** The stored views that use an object, also through others. Each stands before the views that it reads. */
    public List<View> readers(SchemaObject object) {
        return readers(object, catalog.stored().allViews().values());
    }

    /** The same among some views. */
    public List<View> readers(SchemaObject object, Collection<View> views) {
        Map<View, Integer> uses = new LinkedHashMap<>();
        for (View view : mayRead(object.name(), views)) {
            Set<SchemaObject> used = usesOf(view);
            if (used.contains(object)) {
                uses.put(view, used.size());
            }
        }
        // A view uses more than any view that it reads.
        return uses.keySet().stream()
                .sorted(Comparator.comparing(uses::get, Comparator.reverseOrder()))
                .toList();
    }

    /** The tables, views, types and sequences that a view uses, also through other views. */
    public Set<SchemaObject> usesOf(View view) {
        return catalog.usesOf(view);
    }

    /** The views whose text has a name, or the name of another such view. This spares all others a binding. */
    public static List<View> mayRead(String name, Collection<View> views) {
        List<View> others = new ArrayList<>(views);
        List<View> readers = new ArrayList<>();
        for (int i = -1; i < readers.size(); i++) {
            String read = i < 0 ? name : readers.get(i).name();
            others.stream().filter(view -> mentions(view, read)).forEach(readers::add);
            others.removeAll(readers);
        }
        return readers;
    }

    private static boolean mentions(View view, String name) {
        String text = folded(view.query());
        return text.contains(folded(name))
                || text.contains(folded(StoredNames.shown(name)))
                || (view.successor() != null && mentions(view.successor().view(), name));
    }

    private static String folded(String text) {
        return text.replace("\"", "").toLowerCase(Locale.ROOT);
    }
}
