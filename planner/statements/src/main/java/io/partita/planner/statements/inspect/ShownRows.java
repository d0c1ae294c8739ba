package io.partita.planner.statements.inspect;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.api.capacity.NodeReport;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableDescription.IndexDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TimeToLive;
import io.partita.engine.api.table.VectorIndex;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.ListedRows;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.inspect.entity.EntityRows;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.LikePattern;
import io.partita.planner.values.expression.StoredTimeText;
import io.partita.planner.values.function.ListedFunction;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.writes.schema.StoredTexts;
import io.partita.planner.writes.schema.change.TableChanges;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of SHOW and DESCRIBE. */
public final class ShownRows {
    private final SqlCatalog catalog;
    private final ItemStore store;
    private final List<List<@Nullable AttributeValue>> rows = new ArrayList<>();

    private ShownRows(SqlCatalog catalog, ItemStore store) {
        this.store = store;
        this.catalog = catalog;
    }

    public static RowCursor of(
            Plan.Showing plan,
            SqlCatalog catalog,
            ItemStore store,
            StoredTexts texts,
            SessionOptions.Dialect dialect,
            Instant now) {
        ShownRows shown = new ShownRows(catalog, store);
        String argument = plan.argument();
        return switch (plan.subject()) {
            case TABLES -> shown.tables(argument);
            case INDEXES -> shown.indexes(argument);
            case CREATE_TABLE -> shown.definition(required(argument), texts, dialect);
            case SEQUENCES -> shown.sequences();
            case BACKUPS -> shown.backups(argument);
            case CAPACITY -> new CapacityRows(catalog, store, argument).capacity();
            case HOT_KEYS -> new CapacityRows(catalog, store, argument).hotKeys();
            case PARTITIONS -> new CapacityRows(catalog, store, argument).partitions();
            case STATISTICS -> StatisticsRows.of(argument, catalog);
            case ENTITIES -> EntityRows.of(catalog.table(required(argument)), store);
            case JOBS -> argument == null ? JobRows.jobs(store) : JobRows.conflicts(argument, store);
            case NODES -> shown.nodes();
            case SCALING -> new CapacityRows(catalog, store, argument).scaling();
            case REPLICAS -> ReplicaRows.of(argument, catalog, store);
            case MIRRORS -> MirrorRows.of(argument, catalog, store, now);
            case VIEWS -> shown.views(argument);
            case CREATE_VIEW -> shown.view(required(argument), texts, dialect);
            case COLUMNS ->
                shown.columns(catalog.samples()
                        .describe(catalog.fresh(catalog.table(required(argument))))
                        .columns());
            case FUNCTIONS -> shown.functions(argument);
        };
    }

    public static RowCursor of(Plan.Describing plan, SqlCatalog catalog, ItemStore store) {
        return new ShownRows(catalog, store).columns(plan.columns());
    }

    public static RowCursor of(List<TableChanges.Violation> violations) {
        return new ListedRows(
                Plan.CheckingTable.COLUMNS,
                violations.stream()
                        .map(each -> row(each.rule(), each.message()))
                        .toList());
    }

    private static String required(@Nullable String argument) {
        if (argument == null) {
            throw new IllegalArgumentException("there is nothing to show without a table");
        }
        return argument;
    }

    private RowCursor tables(@Nullable String pattern) {
        LikePattern like = LikePattern.of(pattern == null ? "%" : pattern, "");
        for (String name : catalog.tableNames()) {
            TableDescription description = like.matches(StoredNames.shown(name))
                            && !name.equals(SystemTable.SAMPLES.tableName())
                            && !name.equals(TableSchema.SYSTEM_TABLE)
                    ? listed(name).orElse(null)
                    : null;
            if (description != null) {
                KeySchema key = description.definition().key();
                add(
                        StoredNames.shown(name),
                        names(description, key.partitions()),
                        names(description, key.sorts()),
                        TableKeys.declaredIndexes(description.definition()).size()
                                + description.definition().vectorIndexes().size(),
                        description.size().items(),
                        description.size().bytes(),
                        description.status().name().toLowerCase(Locale.ROOT));
            }
        }
        return new ListedRows(
                List.of(
                        text("table_name"),
                        text("partition_key"),
                        text("sort_key"),
                        number("indexes"),
                        number("items"),
                        number("bytes"),
                        text("status")),
                rows);
    }

    /** By name and by alias, with a pattern in any case. */
    private RowCursor functions(@Nullable String pattern) {
        LikePattern like = LikePattern.of(pattern == null ? "%" : pattern.toUpperCase(Locale.ROOT), "");
        for (ListedFunction function : ListedFunction.all()) {
            if (like.matches(function.name())) {
                add(function.name(), function.arguments(), function.result(), function.theme(), function.description());
            }
        }
        return new ListedRows(
                List.of(text("function_name"), text("arguments"), text("result"), text("theme"), text("description")),
                rows);
    }

    private RowCursor indexes(@Nullable String table) {
        List<String> tables = table == null ? catalog.tableNames() : List.of(table);
        for (String name : tables) {
            Optional<TableDescription> found = table == null ? listed(name) : Optional.of(existing(name));
            found.ifPresent(description -> {
                TableKeys.declaredIndexes(description.definition()).forEach(index -> addIndex(description, index));
                description.definition().vectorIndexes().forEach(index -> addIndex(description, index));
            });
        }
        return new ListedRows(
                List.of(
                        text("table_name"),
                        text("index_name"),
                        text("scope"),
                        text("partition_key"),
                        text("sort_key"),
                        text("projection"),
                        number("items"),
                        number("bytes"),
                        text("status")),
                rows);
    }

    private void addIndex(TableDescription table, IndexDefinition index) {
        IndexDescription entries = table.indexes().get(index.name());
        add(
                table.name(),
                index.name(),
                index.scope().name().toLowerCase(Locale.ROOT),
                names(table, index.key().partitions()),
                names(table, index.key().sorts()),
                words(index.projection()),
                entries == null ? null : entries.size().items(),
                entries == null ? null : entries.size().bytes(),
                entries == null ? null : entries.status().name().toLowerCase(Locale.ROOT));
    }

    /** The vector stands in the place of the sort key, since it orders the results of a search. */
    private void addIndex(TableDescription table, VectorIndex index) {
        IndexDescription entries = table.indexes()
                .getOrDefault(
                        index.name(), new IndexDescription(TableDescription.Status.ACTIVE, TableDescription.Size.ZERO));
        add(
                table.name(),
                index.name(),
                "vector",
                index.partitionKey() == null ? null : index.partitionKey().name(),
                index.attribute(),
                words(index.projection()),
                entries.size().items(),
                entries.size().bytes(),
                entries.status().name().toLowerCase(Locale.ROOT));
    }

    private static String words(IndexProjection projection) {
        String included = projection.included().isEmpty()
                ? ""
                : " ("
                        + String.join(
                                ", ", projection.included().stream().sorted().toList()) + ")";
        return projection.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ') + included;
    }

    private RowCursor definition(String name, StoredTexts texts, SessionOptions.Dialect dialect) {
        SqlTable table = catalog.fresh(catalog.table(name));
        RecoveryWindow window = window(table.name());
        String text = DefinitionText.of(
                catalog.withCapacity(table.description().definition()),
                timeToLive(table.name()),
                window == null ? 0 : window.days(),
                dialect,
                texts.spelling(table, dialect),
                catalog.capabilities().hasGate());
        add(
                StoredNames.shown(name),
                catalog.queryOf(table)
                        .filter(catalog::shows)
                        .map(view -> texts.printed(view).statement(dialect) + (text.isEmpty() ? "" : ";\n" + text))
                        .orElse(text));
        return new ListedRows(List.of(text("table_name"), text("statement")), rows);
    }

    /** A user who may not ask for it still sees the rest of the table. */
    private TimeToLive timeToLive(String table) {
        try {
            return catalog.timeToLive(table);
        } catch (QueryException failure) {
            if (failure.isDenial()) {
                return TimeToLive.NONE;
            }
            throw failure;
        }
    }

    /** Null also where the user may not ask, the store has no backups, or the table has just been dropped. */
    private @Nullable RecoveryWindow window(String table) {
        try {
            return store.backups().window(table);
        } catch (StoreException failure) {
            if (EnumSet.of(ErrorCode.ACCESS_DENIED, ErrorCode.NOT_SUPPORTED, ErrorCode.RESOURCE_NOT_FOUND)
                    .contains(failure.code())) {
                return null;
            }
            throw QueryException.of(failure);
        }
    }

    /** The histories, and then the backups from the oldest on. The table may have been dropped. */
    private RowCursor backups(@Nullable String table) {
        for (String name : table == null ? catalog.tableNames() : List.of(table)) {
            RecoveryWindow window = table == null && SystemTable.contains(name) ? null : window(name);
            if (window != null) {
                add(name, null, "continuous", window.earliest(), window.latest(), "available", null, null, null);
            }
        }
        try {
            for (Backup backup : store.backups().list(table)) {
                add(
                        backup.id().table(),
                        backup.name(),
                        backup.expires() == null ? "on demand" : "dropped table",
                        backup.created(),
                        backup.created(),
                        backup.state().name().toLowerCase(Locale.ROOT),
                        backup.bytes(),
                        backup.expires(),
                        backup.id().label());
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
        return new ListedRows(
                List.of(
                        text("table_name"),
                        text("name"),
                        text("kind"),
                        time("earliest"),
                        time("latest"),
                        text("status"),
                        number("bytes"),
                        time("expires"),
                        text("id")),
                rows);
    }

    private RowCursor nodes() {
        try {
            for (NodeReport node : store.capacity().nodes()) {
                add(
                        node.name(),
                        node.zone(),
                        node.state(),
                        node.address(),
                        commaList(node.leads()),
                        commaList(node.follows()),
                        node.problem().isEmpty() ? null : node.problem());
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
        return new ListedRows(
                Stream.of("node", "zone", "state", "address", "leads", "follows", "problem")
                        .map(ShownRows::text)
                        .toList(),
                rows);
    }

    private static String commaList(List<Integer> replicaSets) {
        return replicaSets.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private RowCursor views(@Nullable String pattern) {
        LikePattern like = LikePattern.of(pattern == null ? "%" : pattern, "");
        for (View view : catalog.allViews().values()) {
            if (like.matches(view.name()) && catalog.shows(view)) {
                add(view.name(), String.join(", ", view.tables()), view.query());
            }
        }
        return new ListedRows(List.of(text("view_name"), text("tables"), text("query")), rows);
    }

    private RowCursor sequences() {
        catalog.sequences().all().forEach(each -> add(each.name(), each.start(), each.increment(), each.taken()));
        return new ListedRows(
                List.of(text("sequence_name"), number("start_value"), number("increment"), number("taken")), rows);
    }

    private RowCursor view(String name, StoredTexts texts, SessionOptions.Dialect dialect) {
        View view = catalog.allViews().get(name);
        if (view == null || !catalog.shows(view)) {
            throw new QueryException(QueryErrorCode.UNKNOWN_TABLE, "there is no view \"" + name + "\"");
        }
        add(name, texts.printed(view).statement(dialect));
        return new ListedRows(List.of(text("view_name"), text("statement")), rows);
    }

    private RowCursor columns(List<Column> columns) {
        for (Column column : columns) {

            add(
                    column.name(),
                    column.typeText(),
                    switch (column.origin()) {
                        case PARTITION_KEY -> "partition key";
                        case SORT_KEY -> "sort key";
                        case INDEX_KEY -> "index key";
                        case DECLARED, SAMPLED, VIEW -> null;
                    },
                    column.isNullable() ? "yes" : "no",
                    switch (column.origin()) {
                        case SAMPLED -> "sampled";
                        case VIEW -> "view";
                        default -> "declared";
                    });
        }
        return new ListedRows(
                List.of(text("column_name"), text("type"), text("key"), text("nullable"), text("origin")), rows);
    }

    /** Only a packed key needs the schema record. */
    private @Nullable String names(TableDescription table, List<KeyAttribute> attributes) {
        String names = attributes.stream()
                .filter(attribute -> !attribute.name().equals(PackedKey.ROW_ID))
                .map(attribute -> Hidden.isName(attribute.name())
                        ? TableKeys.shown(catalog.table(table.name()), attribute)
                        : attribute.name())
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? null : names;
    }

    /** Partita's engine counts with each write. Amazon's sizes are hours old whenever they are asked for. */
    private Optional<TableDescription> withSizes(String name) {
        return catalog.isOnPartita() ? catalog.freshKeysOf(name) : catalog.keysOf(name);
    }

    private TableDescription existing(String name) {
        return withSizes(name).orElseThrow(() -> QueryException.unknownTable(name));
    }

    /** A listing leaves out the tables that the user may not describe. */
    private Optional<TableDescription> listed(String name) {
        try {
            return withSizes(name);
        } catch (QueryException failure) {
            if (failure.isDenial()) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private void add(@Nullable Object... values) {
        rows.add(row(values));
    }

    /** The values are texts, whole numbers, decimals, times or null. */
    static List<@Nullable AttributeValue> row(@Nullable Object... values) {
        List<@Nullable AttributeValue> row = new ArrayList<>();
        for (Object value : values) {
            if (value instanceof BigDecimal decimal) {
                row.add(AttributeValue.of(decimal));
            } else if (value instanceof Number number) {
                row.add(AttributeValue.of(number.longValue()));
            } else if (value instanceof Boolean truth) {
                row.add(AttributeValue.of(truth));
            } else if (value instanceof Instant time) {
                row.add(AttributeValue.of(StoredTimeText.of(time.atOffset(ZoneOffset.UTC))));
            } else {
                row.add(value == null ? AttributeValue.nullValue() : AttributeValue.of((String) value));
            }
        }
        return row;
    }

    static ColumnDescription text(String label) {
        return new ColumnDescription(label, SqlType.STRING, null, null);
    }

    static ColumnDescription number(String label) {
        return new ColumnDescription(label, SqlType.BIGINT, null, null);
    }

    static ColumnDescription time(String label) {
        return new ColumnDescription(label, SqlType.TIMESTAMP, null, null);
    }
}
