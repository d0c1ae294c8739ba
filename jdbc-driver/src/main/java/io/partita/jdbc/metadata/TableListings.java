package io.partita.jdbc.metadata;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.jdbc.value.JdbcType;
import io.partita.jdbc.value.TypeMapping;
import io.partita.planner.binder.ViewDefinitionBinder;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.sample.TableSamples;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.NameCase;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.SqlType;
import java.sql.DatabaseMetaData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tables, views and columns of a store, without their catalog and schema, which {@link ReportedProduct} adds.
 */
public final class TableListings {

    private static final String SYSTEM_TABLE = "SYSTEM TABLE";
    private static final String TABLE = "TABLE";
    private static final String VIEW = "VIEW";
    private static final String MATERIALIZED_VIEW = "MATERIALIZED VIEW";

    private final SqlCatalog catalog;
    private final DescribedTypes columnTypes;
    private final ReportedProduct product;
    private final Consumer<String> warnings;

    /**
     * The listings of a catalog.
     *
     * @param warnings takes a message for each table whose columns the caller may not read
     */
    public TableListings(SqlCatalog catalog, TypeMapping mapping, Consumer<String> warnings) {
        this.catalog = catalog;
        this.columnTypes = new DescribedTypes(() -> catalog, mapping);
        this.warnings = warnings;
        this.product = ReportedProduct.of(mapping);
    }

    public static Listing tableTypes() {
        return Listing.of(
                ListingColumns.TABLE_TYPES,
                List.<@Nullable Object[]>of(
                        new Object[] {MATERIALIZED_VIEW},
                        new Object[] {SYSTEM_TABLE},
                        new Object[] {TABLE},
                        new Object[] {VIEW}));
    }

    /**
     * The tables and views, by type and name.
     *
     * @param types null for all
     */
    public Listing tables(@Nullable String namePattern, @Nullable String @Nullable [] types) {
        List<String> wanted =
                types == null ? List.of(MATERIALIZED_VIEW, SYSTEM_TABLE, TABLE, VIEW) : Arrays.asList(types);
        SearchPattern names = new SearchPattern(namePattern);
        List<@Nullable Object[]> rows = new ArrayList<>();
        List<String> tables = Stream.of(MATERIALIZED_VIEW, SYSTEM_TABLE, TABLE).anyMatch(wanted::contains)
                ? tables(names)
                : List.of();
        // Other endpoints bill and throttle the requests for a comment, so there only a table that is named has one.
        boolean hasRemarks = (tables.size() == 1 && tables.get(0).equals(names.asName())) || catalog.isOnPartita();
        Set<String> materialized = tables.stream()
                .filter(name -> catalog.isOnEngine()
                        && described(name).filter(SqlTable::isMaterialized).isPresent())
                .collect(Collectors.toSet());
        add(rows, MATERIALIZED_VIEW, wanted, tables.stream().filter(materialized::contains), true);
        add(rows, SYSTEM_TABLE, wanted, tables.stream().filter(SystemTable::contains), false);
        add(
                rows,
                TABLE,
                wanted,
                tables.stream().filter(name -> !SystemTable.contains(name) && !materialized.contains(name)),
                hasRemarks);
        add(rows, VIEW, wanted, wanted.contains(VIEW) ? views(names).map(View::name) : Stream.empty(), false);
        return Listing.of(ListingColumns.TABLES, rows);
    }

    /** Empty also if the user may not describe it. */
    private Optional<SqlTable> described(String name) {
        try {
            return find(name);
        } catch (QueryException failure) {
            if (!failure.isDenial()) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    private void add(
            List<@Nullable Object[]> rows,
            String type,
            List<@Nullable String> wanted,
            Stream<String> names,
            boolean hasRemarks) {
        if (wanted.contains(type)) {
            names.forEach(name -> rows.add(new @Nullable Object[] {
                null,
                null,
                StoredNames.shown(name),
                type,
                hasRemarks
                        ? described(name)
                                .map(table -> table.definition().comment())
                                .orElse(null)
                        : null,
                null,
                null,
                null,
                null,
                null
            }));
        }
    }

    /**
     * Declared columns and sampled attributes of the tables, and the columns of views, by name and in order.
     *
     * @param mayWrite whether samples may be stored for other clients
     */
    public Listing columns(@Nullable String tablePattern, @Nullable String columnPattern, boolean mayWrite) {
        SearchPattern names = new SearchPattern(tablePattern);
        SearchPattern columnNames = new SearchPattern(columnPattern);
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (TableSamples.Listed listed : catalog.samples().list(described(tables(names)), mayWrite)) {
            SqlTable table = listed.table();
            table.schemaWarning().ifPresent(warnings);
            if (listed.isDenied()) {
                warnings.accept(
                        "undeclared columns of \"" + table.name()
                                + "\" are not listed, because this user may not scan it; allow dynamodb:Scan, or declare the columns");
            }
            rows.addAll(rows(
                    StoredNames.shown(table.name()),
                    table.columns(),
                    table.description().definition().columns(),
                    columnNames));
        }
        views(names).forEach(view -> rows.addAll(rows(view.name(), columns(view), List.of(), columnNames)));
        rows.sort(Comparator.comparing(row -> String.valueOf(row[2])));
        return Listing.of(ListingColumns.COLUMNS, rows);
    }

    /** One forbidden table among several does not hide the others. */
    private List<SqlTable> described(List<String> names) {
        List<SqlTable> tables = new ArrayList<>();
        for (String name : names) {
            try {
                find(name).ifPresent(tables::add);
            } catch (QueryException failure) {
                if (names.size() == 1 || !failure.isDenial()) {
                    throw failure;
                }
                warnings.accept("the columns of \"" + name + "\" are not listed; allow dynamodb:DescribeTable");
            }
        }
        return tables;
    }

    private List<@Nullable Object[]> rows(
            String table, List<Column> columns, List<ColumnDefinition> declarations, SearchPattern names) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            Column column = columns.get(i);
            if (names.matches(column.name())
                    || (column.origin() != Column.Origin.SAMPLED && matchesFolded(names, column.name()))) {
                rows.add(column(table, column, declarations, i + 1));
            }
        }
        return rows;
    }

    /** The columns of a view; none if what it reads is gone, so that a tool can show everything else. */
    private List<Column> columns(View view) {
        try {
            return ViewDefinitionBinder.columns(view, catalog);
        } catch (QueryException unreadable) {
            return List.of();
        }
    }

    private @Nullable Object[] column(String table, Column column, List<ColumnDefinition> declarations, int position) {
        JdbcType type = columnTypes.listed(column, declarations);
        boolean required = isPrimaryKey(column) || column.isRequired();
        return new @Nullable Object[] {
            null,
            null,
            table,
            column.name(),
            type.code(),
            column.enumType() != null && column.type() == SqlType.STRING
                    ? column.enumType().name()
                    : type.name(),
            type.precision(),
            null,
            type.isNumeric() ? type.scale() : null,
            type.isNumeric() ? 10 : null,
            required ? DatabaseMetaData.columnNoNulls : DatabaseMetaData.columnNullable,
            declarations.stream()
                    .filter(declared -> declared.name().equals(column.name()))
                    .findFirst()
                    .map(ColumnDefinition::comment)
                    .orElse(remarks(column)),
            column.byDefault() instanceof ColumnDefault.Value value ? value.expression() : null,
            null,
            null,
            type.precision(),
            position,
            required ? "NO" : "YES",
            null,
            null,
            null,
            null,
            type.isIdentity() ? "YES" : "NO",
            column.generated() == null ? "NO" : "YES"
        };
    }

    private static boolean isPrimaryKey(Column column) {
        return column.origin() == Column.Origin.PARTITION_KEY || column.origin() == Column.Origin.SORT_KEY;
    }

    private static @Nullable String remarks(Column column) {
        return switch (column.origin()) {
            case PARTITION_KEY -> "partition key";
            case SORT_KEY -> "sort key";
            case INDEX_KEY -> "key of an index";
            case DECLARED -> null;
            case SAMPLED -> "seen in a sample of the items";
            case VIEW -> null;
        };
    }

    /** The columns that name an item for as long as it exists: the primary key. */
    public Listing rowIdentifiers(@Nullable String tableName) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        find(tableName).ifPresent(table -> {
            for (Column column : table.columns()) {
                if (table.primaryKey().contains(column.name())) {
                    JdbcType type = columnTypes.of(
                            column, table.description().definition().columns());
                    rows.add(new @Nullable Object[] {
                        DatabaseMetaData.bestRowSession,
                        column.name(),
                        type.code(),
                        type.name(),
                        type.precision(),
                        null,
                        type.scale(),
                        DatabaseMetaData.bestRowNotPseudo
                    });
                }
            }
        });
        return Listing.of(ListingColumns.ROW_IDENTIFIERS, rows);
    }

    /** Primary keys, indexes and foreign keys. */
    public KeyListings keys() {
        return new KeyListings(catalog, this::find, product.foldsNames());
    }

    /** A user who may not list tables still finds a table by its name. */
    private List<String> tables(SearchPattern names) {
        try {
            return catalog.tableNames().stream()
                    .filter(name -> names.matches(StoredNames.shown(name))
                            || names.matches(name)
                            || (matchesFolded(names, name)
                                    && find(name)
                                            .filter(TableListings::ignoresCase)
                                            .isPresent()))
                    .toList();
        } catch (QueryException failure) {
            String name = names.asName();
            if (name == null || !failure.isDenial()) {
                throw failure;
            }
            return find(name).map(SqlTable::name).stream().toList();
        }
    }

    private Stream<View> views(SearchPattern names) {
        return catalog.views().values().stream()
                .filter(view -> names.matches(view.name()) || (matchesFolded(names, view.name()) && ignoresCase(view)));
    }

    /** Names are stored as they were written, and programs look for them in the case to which their usual database folds them. */
    private static boolean matchesFolded(SearchPattern names, String name) {
        return names.matches(name.toLowerCase(Locale.ROOT)) || names.matches(name.toUpperCase(Locale.ROOT));
    }

    private static boolean ignoresCase(Named named) {
        return named.nameCase() == NameCase.INSENSITIVE;
    }

    /** The table of exactly this name; it may be dropped between its listing and its description. */
    private Optional<SqlTable> find(@Nullable String name) {
        try {
            return name == null ? Optional.empty() : Optional.of(catalog.table(catalog.storedName(name)));
        } catch (QueryException refused) {
            if (refused.code() == QueryErrorCode.UNKNOWN_TABLE) {
                return Optional.empty();
            }
            throw refused;
        } catch (StoreException refused) {
            if (refused.code() == ErrorCode.RESOURCE_NOT_FOUND || refused.code() == ErrorCode.VALIDATION) {
                return Optional.empty();
            }
            throw refused;
        }
    }
}
