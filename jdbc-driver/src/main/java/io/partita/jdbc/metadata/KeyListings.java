package io.partita.jdbc.metadata;

import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDescription.IndexDescription;
import io.partita.planner.binder.ViewDefinitionBinder;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.constraint.TableConstraint.Unique;
import io.partita.planner.catalog.table.Ordering;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.catalog.table.View;
import java.sql.DatabaseMetaData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The primary keys, indexes and foreign keys of tables, by the columns that SQL declares. */
public final class KeyListings {

    private final SqlCatalog catalog;
    private final Function<@Nullable String, Optional<SqlTable>> tables;

    /** Whether a primary key without a name of its own is called as in SQL, {@code t_pkey}. */
    private final boolean namesAllKeys;

    KeyListings(SqlCatalog catalog, Function<@Nullable String, Optional<SqlTable>> tables, boolean namesAllKeys) {
        this.catalog = catalog;
        this.namesAllKeys = namesAllKeys;
        this.tables = tables;
    }

    public Listing primaryKeys(@Nullable String tableName) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        SqlTable table = tables.apply(tableName).orElse(null);
        View view = table == null && tableName != null ? catalog.views().get(tableName) : null;
        List<String> key = table != null
                ? table.primaryKey()
                : view == null ? List.of() : ViewDefinitionBinder.primaryKey(view, catalog);
        for (int i = 0; i < key.size(); i++) {
            rows.add(new @Nullable Object[] {
                null,
                null,
                table == null ? tableName : StoredNames.shown(table.name()),
                key.get(i),
                i + 1,
                table == null ? tableName + "_pkey" : keyName(table)
            });
        }
        rows.sort(Comparator.comparing(row -> String.valueOf(row[3])));
        return Listing.of(ListingColumns.PRIMARY_KEYS, rows);
    }

    private String keyName(SqlTable table) {
        return namesAllKeys || table.definition().tags().containsKey(TableTraits.KEY_NAME_TAG)
                ? TableKeys.keyName(table.definition())
                : TableKeys.UNNAMED_KEY;
    }

    /** The primary key, the unique constraints, and then the other indexes; counts are the store's estimates. */
    public Listing indexes(@Nullable String tableName, boolean uniqueOnly) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        tables.apply(tableName).ifPresent(table -> {
            long items = table.description().size().items();
            List<String> key = table.primaryKey().stream().map(RuleText::ofName).toList();
            new ListedIndex(keyName(table), true, key, Ordering.hasOrderedKey(table.definition()) ? 0 : 1, null, items)
                    .addTo(rows, table);
            table.rules().all(Unique.class).stream()
                    .sorted(Comparator.comparing(Unique::name))
                    .forEach(unique -> new ListedIndex(
                                    unique.name(),
                                    true,
                                    unique.parts(),
                                    hashed(table, unique),
                                    unique.condition(),
                                    items)
                            .addTo(rows, table));
            TableKeys.declaredIndexes(table.definition()).stream()
                    .filter(index -> !uniqueOnly
                            && TableKeys.uniqueOf(index, table.rules().constraints())
                                    .isEmpty())
                    .sorted(Comparator.comparing(IndexDefinition::name))
                    .forEach(index -> listed(table, index).addTo(rows, table));
            table.definition().vectorIndexes().stream()
                    .filter(index -> !uniqueOnly)
                    .forEach(index -> new ListedIndex(
                                    index.name(),
                                    false,
                                    index.attributes().stream()
                                            .map(RuleText::ofName)
                                            .toList(),
                                    index.attributes().size(),
                                    null,
                                    items)
                            .addTo(rows, table));
        });
        return Listing.of(ListingColumns.INDEX_INFO, rows);
    }

    private static ListedIndex listed(SqlTable table, IndexDefinition index) {
        Map<String, PackedKey> packed = table.rules().packed();
        IndexDescription described = table.description().indexes().get(index.name());
        return new ListedIndex(
                index.name(),
                false,
                TableKeys.parts(index.key().attributes(), packed),
                hashed(index),
                TableKeys.condition(index.key(), packed),
                described == null ? 0 : described.size().items());
    }

    private static int hashed(IndexDefinition index) {
        return Ordering.isOrdered(index.key()) ? 0 : index.key().partitions().size();
    }

    private static int hashed(SqlTable table, Unique unique) {
        return table.definition()
                .index(TableKeys.indexName(unique.name()))
                .map(KeyListings::hashed)
                .orElse(1);
    }

    /** @param hashed how many of its first parts have no order */
    private record ListedIndex(
            String name,
            boolean unique,
            List<String> parts,
            int hashed,
            @Nullable String condition,
            long items) {
        ListedIndex {
            parts = parts.stream().map(RuleText::bare).toList();
            condition = RuleText.bare(condition);
        }

        void addTo(List<@Nullable Object[]> rows, SqlTable table) {
            for (int i = 0; i < parts.size(); i++) {
                String column = Objects.requireNonNullElse(RuleText.column(parts.get(i)), parts.get(i));
                rows.add(new @Nullable Object[] {
                    null,
                    null,
                    StoredNames.shown(table.name()),
                    !unique,
                    null,
                    name,
                    hashed == 0 ? DatabaseMetaData.tableIndexOther : DatabaseMetaData.tableIndexHashed,
                    i + 1,
                    column,
                    i < hashed ? null : "A",
                    items,
                    0,
                    condition
                });
            }
        }
    }

    /** The foreign keys of a table, by parent. */
    public Listing importedKeys(@Nullable String child) {
        return foreignKeys(tables.apply(child).stream(), key -> true);
    }

    /** The foreign keys to a table, by child. */
    public Listing exportedKeys(@Nullable String parent) {
        // Another client may have added one since the table was described.
        Stream<SqlTable> children = tables.apply(parent).map(catalog::fresh).stream()
                .flatMap(table -> Stream.concat(Stream.of(table.name()), table.rules().referrers().stream()))
                .distinct()
                .flatMap(name -> tables.apply(name).stream());
        return foreignKeys(children, key -> key.parent().equals(parent));
    }

    public Listing crossReference(@Nullable String parent, @Nullable String child) {
        return foreignKeys(tables.apply(child).stream(), key -> key.parent().equals(parent));
    }

    private Listing foreignKeys(Stream<SqlTable> children, Predicate<ForeignKey> wanted) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        children.sorted(Comparator.comparing(SqlTable::name))
                .forEach(child -> child.rules().all(ForeignKey.class).stream()
                        .filter(wanted)
                        .sorted(Comparator.comparing(ForeignKey::parent).thenComparing(ForeignKey::name))
                        .forEach(key -> add(rows, child, key)));
        return Listing.of(ListingColumns.FOREIGN_KEYS, rows);
    }

    private void add(List<@Nullable Object[]> rows, SqlTable child, ForeignKey key) {
        String target = tables.apply(key.parent())
                .map(parent -> targetName(parent, key))
                .orElse(null);
        for (int i = 0; i < key.columns().size(); i++) {
            rows.add(new @Nullable Object[] {
                null,
                null,
                StoredNames.shown(key.parent()),
                key.referenced().get(i),
                null,
                null,
                StoredNames.shown(child.name()),
                key.columns().get(i),
                i + 1,
                rule(key.updateAction()),
                rule(key.deleteAction()),
                key.name(),
                target,
                key.isInitiallyDeferred()
                        ? DatabaseMetaData.importedKeyInitiallyDeferred
                        : key.isDeferrable()
                                ? DatabaseMetaData.importedKeyInitiallyImmediate
                                : DatabaseMetaData.importedKeyNotDeferrable
            });
        }
    }

    /** The name of the primary key or unique constraint that a foreign key refers to. */
    private String targetName(SqlTable parent, ForeignKey key) {
        Set<String> referenced = key.referenced().stream().map(RuleText::ofName).collect(Collectors.toSet());
        return parent.rules().all(Unique.class).stream()
                .filter(unique -> referenced.equals(Set.copyOf(unique.parts()))
                        && !Set.copyOf(key.referenced()).equals(Set.copyOf(parent.primaryKey())))
                .map(Unique::name)
                .findFirst()
                .orElse(keyName(parent));
    }

    private static int rule(String action) {
        return switch (action) {
            case "RESTRICT" -> DatabaseMetaData.importedKeyRestrict;
            case "CASCADE" -> DatabaseMetaData.importedKeyCascade;
            case "SET NULL" -> DatabaseMetaData.importedKeySetNull;
            case "SET DEFAULT" -> DatabaseMetaData.importedKeySetDefault;
            default -> DatabaseMetaData.importedKeyNoAction;
        };
    }
}
