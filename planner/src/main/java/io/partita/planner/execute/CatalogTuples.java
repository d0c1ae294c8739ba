package io.partita.planner.execute;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.planner.execute.operator.tuples.ListedTuples;
import io.partita.planner.execute.read.Cursor;
import io.partita.planner.model.catalog.Column;
import io.partita.planner.model.catalog.Sequence;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.View;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Tuple;
import io.partita.planner.model.plan.CatalogView;
import io.partita.planner.model.plan.RowNode;
import io.partita.planner.model.session.Meaning;
import io.partita.planner.model.session.PostgresqlSettings;
import io.partita.planner.model.session.SessionOptions;
import io.partita.planner.model.type.DeclaredType;
import io.partita.planner.model.type.Domain;
import io.partita.planner.model.type.PostgresqlType;
import io.partita.planner.model.type.SqlType;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of the views of {@code information_schema} and {@code pg_catalog}. */
final class CatalogTuples {
    private static final String SCHEMA = PostgresqlSettings.SCHEMA;

    private final SqlCatalog catalog;
    private final boolean isOfPostgresql;
    private final String user;
    private final Predicate<String> isWanted;
    private final List<Tuple> rows = new ArrayList<>();

    /** @param only the name of the one table that is wanted, or null for all */
    private CatalogTuples(SqlCatalog catalog, SessionOptions options, @Nullable AttributeValue only) {
        this.catalog = catalog;
        this.isOfPostgresql = options.dialect().has(Meaning.POSTGRESQL_METADATA);
        this.user = options.user();
        this.isWanted = name -> !SystemTable.contains(name) && (only == null || only.equals(AttributeValue.of(name)));
    }

    static Cursor<Row> open(RowNode.Catalog node, SqlCatalog catalog, Arguments arguments) {
        CatalogTuples tuples = new CatalogTuples(
                catalog,
                arguments.execution() == null
                        ? SessionOptions.DEFAULT
                        : arguments.execution().options(),
                node.table() == null ? null : node.table().evaluate(Row.EMPTY, arguments));
        tuples.list(node.view(), arguments);
        return new ListedTuples(tuples.rows);
    }

    private void list(CatalogView listed, Arguments arguments) {
        switch (listed) {
            case TABLES -> {
                tables().forEach(name -> add(name, "BASE TABLE"));
                views().forEach(view -> add(view.name(), "VIEW"));
            }
            case COLUMNS -> {
                for (String name : tables()) {
                    arguments.stopCheck().run();
                    addColumns(name, columns(name));
                }
                views().forEach(view -> addColumns(view.name(), columns(view)));
            }
            case SEQUENCES -> catalog.sequences().all().forEach(this::addSequence);
            case PG_TABLES -> tables().forEach(name -> addRow(SCHEMA, name, user, null, false, false, false));
            case PG_VIEWS -> views().forEach(view -> addRow(SCHEMA, view.name(), user, view.query()));
            case PG_TIMEZONE_NAMES ->
                ZoneId.getAvailableZoneIds().stream().sorted().forEach(zone -> addRow(zone));
            case PG_SETTINGS ->
                PostgresqlSettings.in(arguments.timeZone())
                        .forEach(setting -> addRow(setting.name(), setting.value(), setting.description()));
        }
    }

    private List<String> tables() {
        return catalog.tableNames().stream().filter(isWanted).toList();
    }

    private List<View> views() {
        return catalog.views().values().stream()
                .filter(view -> isWanted.test(view.name()))
                .toList();
    }

    private void addSequence(Sequence sequence) {
        Sequence.Limits limits = sequence.limits();
        add(
                sequence.name(),
                "bigint",
                String.valueOf(limits.first()),
                String.valueOf(limits.min()),
                String.valueOf(limits.max()),
                String.valueOf(sequence.increment()),
                limits.cycles() ? "YES" : "NO");
    }

    /** None if the table is gone, or the user may not describe it. */
    private List<Column> columns(String table) {
        try {
            return catalog.samples().describe(catalog.table(table)).columns();
        } catch (QueryException failure) {
            if (failure.code() == QueryErrorCode.UNKNOWN_TABLE
                    || (failure.getCause() instanceof StoreException refusal
                            && refusal.code() == ErrorCode.ACCESS_DENIED)) {
                return List.of();
            }
            throw failure;
        }
    }

    /** None if what it reads is gone or forbidden. */
    private List<Column> columns(View view) {
        try {
            return catalog.columns(view);
        } catch (QueryException broken) {
            return List.of();
        }
    }

    private void addColumns(String table, List<Column> columns) {
        for (int i = 0; i < columns.size(); i++) {
            Column column = columns.get(i);
            DeclaredType type = DeclaredType.of(column.declaredType());
            Integer size = type.arguments().isEmpty() ? null : type.arguments().get(0);
            boolean isDecimal = column.type() == SqlType.NUMBER && size != null;

            add(
                    table,
                    column.name(),
                    i + 1,
                    column.byDefault() instanceof ColumnDefault.Value value ? value.expression() : null,
                    column.isNullable() ? "YES" : "NO",
                    column.enumType() != null && column.type() != SqlType.LIST
                            ? "USER-DEFINED"
                            : isOfPostgresql
                                    ? PostgresqlType.standardName(column.type(), type.name())
                                    : type.name().toLowerCase(Locale.ROOT),
                    column.type() == SqlType.STRING ? size : null,
                    isDecimal ? size : null,
                    !isDecimal
                            ? null
                            : type.arguments().size() > 1 ? type.arguments().get(1) : Integer.valueOf(0),
                    column.byDefault() instanceof ColumnDefault.Identity ? "YES" : "NO",
                    column.enumType() == null
                            ? PostgresqlType.shortName(column.type(), type.name())
                            : (column.type() == SqlType.LIST ? "_" : "")
                                    + column.enumType().name(),
                    column.userType() instanceof Domain domain ? domain.name() : null,
                    column.generated() == null ? "NEVER" : "ALWAYS",
                    column.generated());
        }
    }

    /** Adds a row that begins with the catalog, the schema and the name of an object. */
    private void add(String name, @Nullable Object... values) {
        addRow(Stream.concat(
                        Stream.of(isOfPostgresql ? PostgresqlSettings.DATABASE : null, SCHEMA, name), Stream.of(values))
                .toArray());
    }

    private void addRow(@Nullable Object... values) {
        rows.add(new Tuple(ShownRows.row(values).toArray(AttributeValue[]::new)));
    }
}
