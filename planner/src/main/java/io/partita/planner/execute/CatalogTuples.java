package io.partita.planner.execute;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.planner.execute.operator.tuples.ListedTuples;
import io.partita.planner.execute.read.Cursor;
import io.partita.planner.model.catalog.Column;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.View;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Tuple;
import io.partita.planner.model.plan.CatalogView;
import io.partita.planner.model.plan.RowNode;
import io.partita.planner.model.type.DeclaredType;
import io.partita.planner.model.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of the views of {@code information_schema}. */
final class CatalogTuples {
    private static final String SCHEMA = "public";

    private final SqlCatalog catalog;
    private final List<Tuple> rows = new ArrayList<>();

    private CatalogTuples(SqlCatalog catalog) {
        this.catalog = catalog;
    }

    static Cursor<Row> open(RowNode.Catalog node, SqlCatalog catalog, Arguments arguments) {
        AttributeValue only = node.table() == null ? null : node.table().evaluate(Row.EMPTY, arguments);
        Predicate<String> isWanted =
                name -> !SystemTable.contains(name) && (only == null || only.equals(AttributeValue.of(name)));
        CatalogTuples tuples = new CatalogTuples(catalog);
        for (String name : catalog.tableNames().stream().filter(isWanted).toList()) {
            arguments.stopCheck().run();
            if (node.view() == CatalogView.TABLES) {
                tuples.add(name, "BASE TABLE");
            } else {
                tuples.addColumns(name, tuples.columns(name));
            }
        }
        for (View view : catalog.views().values().stream()
                .filter(view -> isWanted.test(view.name()))
                .toList()) {
            if (node.view() == CatalogView.TABLES) {
                tuples.add(view.name(), "VIEW");
            } else {
                tuples.addColumns(view.name(), tuples.columns(view));
            }
        }
        return new ListedTuples(tuples.rows);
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
                    type.name().toLowerCase(Locale.ROOT),
                    column.type() == SqlType.STRING ? size : null,
                    isDecimal ? size : null,
                    !isDecimal
                            ? null
                            : type.arguments().size() > 1 ? type.arguments().get(1) : Integer.valueOf(0),
                    column.byDefault() instanceof ColumnDefault.Identity ? "YES" : "NO");
        }
    }

    private void add(String table, @Nullable Object... values) {
        rows.add(new Tuple(Stream.concat(ShownRows.row(null, SCHEMA, table).stream(), ShownRows.row(values).stream())
                .toArray(AttributeValue[]::new)));
    }
}
