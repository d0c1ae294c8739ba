package io.partita.planner.catalog;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.table.SchemaKinship;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.UserType;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tables, views and types that a plan rests on. The binder fills it, and afterwards any thread may read it. */
public final class UsedDefinitions {
    private final SqlCatalog catalog;
    private final Map<String, SqlTable> tables = new HashMap<>();
    private final Map<String, View> views = new HashMap<>();
    private final Map<String, UserType> types = new HashMap<>();

    private final Set<String> keys = new TreeSet<>();
    private boolean hasDocumentTable;
    private boolean hasStoredView;

    public UsedDefinitions(SqlCatalog catalog) {
        this.catalog = catalog;
    }

    /** All that a plan without views and types uses. */
    public record OfTables(List<SqlTable> tables, Set<String> keys) {}

    public static UsedDefinitions of(SqlCatalog catalog, OfTables given) {
        UsedDefinitions used = new UsedDefinitions(catalog);
        given.tables().forEach(used::add);
        used.keys.addAll(given.keys());
        return used;
    }

    public OfTables ofTables() {
        return new OfTables(List.copyOf(tables.values()), Set.copyOf(keys));
    }

    public void add(SqlTable table) {
        tables.put(table.name(), table);
        hasDocumentTable |= !table.isSqlTable();
    }

    /** Notes that the statement is valid only while a table has its primary key. */
    public void addKey(SqlTable table) {
        keys.add(table.name());
    }

    public boolean hasDocumentTable() {
        return hasDocumentTable;
    }

    public Set<String> tableNames() {
        return new TreeSet<>(tables.keySet());
    }

    /** All of them, as nodes of the graph of dependencies. */
    public Stream<SchemaObject> objects() {
        return Stream.of(
                        tables.keySet().stream().map(SchemaObject::table),
                        keys.stream().map(SchemaObject::key),
                        views.keySet().stream().map(SchemaObject::view),
                        types.keySet().stream().map(SchemaObject::type))
                .flatMap(Function.identity());
    }

    public Stream<SqlTable> materialized() {
        return tables.values().stream().filter(SqlTable::isMaterialized);
    }

    public Collection<View> views() {
        return List.copyOf(views.values());
    }

    public void add(View view) {
        hasStoredView |= !RelationLookup.isTemporary(view, catalog);
        views.put(view.name(), view);
    }

    public void add(UserType type) {
        types.put(type.name(), type);
    }

    /** Asks an endpoint for all of them again. The version of the catalog changes if one differs. */
    public void refresh() {
        if (!catalog.cache().watch().isInProcess()) {
            tables.values().forEach(catalog.cache()::forgetIfChanged);
            refreshViewsAndTypes();
        }
    }

    /** Asks an endpoint for the views and types, whose versions no write carries. */
    public void refreshViewsAndTypes() {
        if (hasStoredView && !catalog.cache().watch().isInProcess()) {
            catalog.views();
        }
        if (!types.isEmpty() && !catalog.cache().watch().isInProcess()) {
            catalog.types().refresh();
        }
    }

    /** Checks the schema versions of the tables at an endpoint that leaves this to its clients. A recent check costs no request. */
    void checkVersions() {
        for (SqlTable table : tables.values()) {
            try {
                if (!table.fence().delay().isZero()) {
                    catalog.latest(table).fence().check();
                }
            } catch (StoreException failure) {
                if (!failure.isSchemaChanged()) {
                    throw QueryException.of(failure);
                }
                catalog.invalidate(table.name());
            }
        }
    }

    /** Returns the name of a definition by which a new plan could give another result. */
    Optional<String> findChanged() {
        return findRewritten()
                .or(() -> find(
                        tables,
                        table -> !catalog.table(table.name())
                                .definition()
                                .columns()
                                .equals(table.definition().columns())))
                .or(() -> find(
                        views,
                        view -> !view.isMaterialized()
                                && !(RelationLookup.find(exactly(view.name()), catalog) instanceof View now
                                        && now.statement().equals(view.statement()))))
                .or(() -> find(types, type -> !type.equals(catalog.types().find(exactly(type.name())))));
    }

    /** Whether the commit would refuse what the plan writes. */
    public boolean outdateWrites() {
        return find(
                        tables,
                        table -> !(catalog.exactly(table.name()) instanceof SqlTable now)
                                || !SchemaKinship.areAkin(table.description(), now.description()))
                .isPresent();
    }

    /** Returns the name of a table whose rows the plan would misread. */
    Optional<String> findRewritten() {
        return find(tables, table -> !keepsRows(table, catalog.cache().find(table.name())));
    }

    private static boolean keepsRows(SqlTable planned, @Nullable SqlTable now) {
        if (now == null || now.isFilling() || (now.isUnpopulated() && !planned.isUnpopulated())) {
            return false;
        }
        PendingChange change = now.rules().change();
        boolean isRewriting = change != null && change.steps().hidesRows();
        List<ColumnDefinition> before = planned.definition().columns();
        List<ColumnDefinition> after = isRewriting
                ? change.steps().schema().columns()
                : now.definition().columns();
        return (!isRewriting || (change.steps().staged().isEmpty() && change.draft() == null))
                && now.description().created().equals(planned.description().created())
                && after.size() >= before.size()
                && IntStream.range(0, before.size())
                        .allMatch(i -> before.get(i).name().equals(after.get(i).name())
                                && Objects.equals(
                                        before.get(i).typeName(), after.get(i).typeName()));
    }

    private static <T> Optional<String> find(Map<String, T> definitions, Predicate<T> differs) {
        return definitions.keySet().stream()
                .filter(name -> differs.test(definitions.get(name)))
                .findFirst();
    }

    private static Identifier exactly(String name) {
        return new Identifier(name, true, Position.NONE);
    }
}
