package io.partita.planner.execute.constraint;

import io.partita.engine.api.error.StoreException;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.constraint.TableConstraint.ForeignKey;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.SessionOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the enforced foreign keys from and to tables, and waits for changes of the tables at their other ends. For one statement. */
final class Relatives {
    private final SqlCatalog catalog;
    private final SessionOptions options;
    private final Map<String, SqlTable> tables = new HashMap<>();
    private final Map<String, List<Reference>> incoming = new HashMap<>();
    private final Map<List<String>, Reference> outgoing = new HashMap<>();

    Relatives(SqlTable written, SqlCatalog catalog, SessionOptions options) {
        this.catalog = catalog;
        this.options = options;
        tables.put(written.name(), written);
    }

    private @Nullable SqlTable find(String name) {
        return tables.computeIfAbsent(
                name, unknown -> catalog.hasTable(name) ? catalog.settled(catalog.table(name), true, options) : null);
    }

    Reference from(SqlTable child, ForeignKey key) {
        return outgoing.computeIfAbsent(List.of(child.name(), key.name()), unknown -> {
            SqlTable parent = find(key.parent());
            if (parent == null) {
                throw lostParent(child, key);
            }
            return Reference.of(child, key, parent);
        });
    }

    /** A parent that was renamed tells its children last. If that was interrupted, finishing it changes the child. */
    private QueryException lostParent(SqlTable child, ForeignKey key) {
        catalog.invalidateAll();
        catalog.tableNames().stream()
                .filter(catalog::hasTable)
                .forEach(name -> catalog.settled(catalog.table(name), false, options));
        if (!catalog.table(child.name()).rules().constraints().contains(key)) {
            return QueryException.of(StoreException.schemaChanged(child.name()));
        }
        return new QueryException(
                QueryErrorCode.UNKNOWN_TABLE,
                "the foreign key \"" + key.name() + "\" of table \"" + child.name() + "\" refers to the table \""
                        + key.parent() + "\", which is gone; restore that table, or drop the constraint");
    }

    List<Reference> to(SqlTable parent) {
        return incoming.computeIfAbsent(
                parent.name(),
                name -> Stream.concat(parent.rules().referrers().stream(), Stream.of(name))
                        .distinct()
                        .map(this::find)
                        .filter(Objects::nonNull)
                        .flatMap(child -> child.rules().all(ForeignKey.class).stream()
                                .filter(key -> key.isEnforced() && key.parent().equals(name))
                                .map(key -> from(child, key)))
                        .toList());
    }

    /** The tables so far that have guards. */
    Stream<SqlTable> guarded() {
        return tables.values().stream().filter(table -> table.rules().guards() != null);
    }
}
