package io.partita.planner.writes.constraint;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GatedTables;
import io.partita.planner.catalog.HiddenChild;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.table.MixedTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.SessionOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the enforced foreign keys from and to tables, and waits for changes of the tables at their other ends. For one statement. */
final class Relatives {
    private final Function<String, @Nullable SqlTable> finder;
    private final BiFunction<SqlTable, ForeignKey, Reference> withoutParent;
    private final Predicate<SqlTable> isStrict;

    /** Null in the gate, which reads every schema. */
    private final @Nullable SqlCatalog catalog;

    private final Map<String, List<HiddenReference>> hidden = new HashMap<>();
    private final Map<String, SqlTable> tables = new HashMap<>();
    private final Map<String, List<Reference>> incoming = new HashMap<>();
    private final Map<List<String>, Reference> outgoing = new HashMap<>();

    /** Those of a SQL statement, which may break no constraint. */
    Relatives(SqlTable written, SqlCatalog catalog, SessionOptions options) {
        this.finder = name ->
                catalog.hasTable(name) ? catalog.settled(catalog.table(name), TableIntent.WRITE, options) : null;
        this.withoutParent = (child, key) -> {
            throw lostParent(child, key, catalog, options);
        };
        this.isStrict = table -> true;
        this.catalog = catalog;
        tables.put(written.name(), written);
    }

    /** Those of writes that pass the gate. */
    Relatives(Function<String, @Nullable SqlTable> finder) {
        this.finder = finder;
        this.catalog = null;
        this.isStrict = table -> GatedTables.isStrict(table.definition());
        this.withoutParent = (child, key) -> {
            if (isStrict.test(child)) {
                throw goneParent(child, key);
            }
            // The link then has the values as the child's own columns compare them.
            return new Reference(
                    child,
                    key.to(child.name(), key.columns()),
                    child,
                    child.rowRules().key(key.columns()),
                    null,
                    new MixedTimes(List.of()));
        };
    }

    /** Whether a write that breaks a constraint of a table is refused. Otherwise it is stored. */
    boolean isStrict(SqlTable table) {
        return isStrict.test(table);
    }

    private @Nullable SqlTable find(String name) {
        return tables.computeIfAbsent(name, finder);
    }

    Reference from(SqlTable child, ForeignKey key) {
        return outgoing.computeIfAbsent(List.of(child.name(), key.name()), unknown -> {
            SqlTable parent = find(key.parent());
            return parent == null ? withoutParent.apply(child, key) : Reference.of(child, key, parent);
        });
    }

    /** A parent that was renamed tells its children last. If that was interrupted, finishing it changes the child. */
    private static QueryException lostParent(
            SqlTable child, ForeignKey key, SqlCatalog catalog, SessionOptions options) {
        catalog.invalidateAll();
        catalog.tableNames().stream()
                .filter(catalog::hasTable)
                .forEach(name -> catalog.settled(catalog.table(name), TableIntent.READ, options));
        if (!catalog.table(child.name()).rules().constraints().contains(key)) {
            return QueryException.of(StoreException.schemaChanged(child.name()));
        }
        return goneParent(child, key);
    }

    private static QueryException goneParent(SqlTable child, ForeignKey key) {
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

    /** The foreign keys that {@link #to} misses, because the user cannot read the schemas of their tables. */
    List<HiddenReference> hiddenTo(SqlTable parent) {
        return hidden.computeIfAbsent(
                parent.name(),
                name -> parent.rules().referrers().stream()
                        .map(this::find)
                        .filter(child -> catalog != null && child != null && HiddenChild.isHidden(child))
                        .map(child -> new HiddenChild(catalog, child, parent))
                        .flatMap(child -> child.keys().stream()
                                .filter(ForeignKey::isEnforced)
                                .map(key -> new HiddenReference(child, key)))
                        .toList());
    }

    /** The parents so far whose rows are found by their guards. */
    Stream<SqlTable> guardedParents() {
        return outgoing.values().stream()
                .filter(reference -> reference.guard() != null)
                .map(Reference::parent);
    }

    /** The tables so far that have guards. */
    Stream<SqlTable> guarded() {
        return tables.values().stream().filter(table -> table.rules().guards() != null);
    }
}
