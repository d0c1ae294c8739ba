package io.partita.jdbc.result;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.system.StoredNames;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.statement.Quoting;
import io.partita.planner.binder.ViewDefinitionBinder;
import io.partita.planner.catalog.RelationLookup;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowTree;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.ColumnDescription;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The table behind an updatable result set. A row is written by a statement on its primary key, so transactions, column
 * checks and read-only connections apply as they do to any other. The statements are valid in both dialects.
 */
public final class EditedTable {

    private final Statement origin;
    private final String table;

    /** The attribute of each column of the result; null for a computed one. */
    private final List<@Nullable String> attributes;

    private final List<String> stored;
    private final List<String> key;

    /** The attributes of the key that SQL compares as times. Two items may spell one time differently. */
    private final List<String> times;

    private final boolean isView;

    private EditedTable(
            Statement origin, Named relation, boolean isInPublic, List<@Nullable String> attributes, List<String> key) {
        this.origin = origin;
        // A temporary table or view may hide the name, also after the query.
        this.table = (isInPublic ? "public." : "") + quoted(relation.name());
        this.attributes = attributes;
        this.stored = attributes.stream().filter(Objects::nonNull).distinct().toList();
        this.key = key;
        this.isView = relation instanceof View;
        this.times = key.stream()
                .filter(name -> relation instanceof SqlTable own
                        && own.column(name).orElseThrow().type().isTemporal())
                .toList();
    }

    /** The table of a query whose rows are items with their whole primary key; null for any other plan. */
    public static @Nullable EditedTable of(
            PreparedQuery prepared,
            List<ColumnDescription> columns,
            SqlCatalog catalog,
            SessionOptions options,
            Statement origin) {
        Plan plan = prepared.lastPlan();
        Plan query = plan instanceof Plan.Locking locking ? locking.query() : plan;
        RowNode node = query instanceof Plan.Reading reading ? reading.root() : null;
        while (node instanceof RowNode.Project
                || node instanceof RowNode.AllAttributes
                || node instanceof RowNode.Limit
                || node instanceof RowNode.Sort
                || node instanceof RowNode.Compute
                || node instanceof RowNode.Qualify) {
            node = RowTree.inputs(node).get(0);
        }
        if (!(node instanceof RowNode.Access)) {
            return null;
        }
        return ofEntityView(columns, catalog, prepared.source().text(), origin)
                .filter(view -> options.dialect() != SessionOptions.Dialect.PARTIQL && view.hasKey())
                .or(() -> ofTable(columns, catalog, options, origin).filter(EditedTable::hasKey))
                .orElse(null);
    }

    private static Optional<EditedTable> ofTable(
            List<ColumnDescription> columns, SqlCatalog catalog, SessionOptions options, Statement origin) {
        return columns.stream()
                .map(ColumnDescription::table)
                .filter(Objects::nonNull)
                .findFirst()
                .filter(catalog::hasTable)
                .map(catalog::table)
                .map(table -> new EditedTable(
                        origin,
                        table,
                        options.dialect().isSql() && !StoredNames.isTemporary(table.name()),
                        columns.stream()
                                .map(column -> table.name().equals(column.table()) ? column.attribute() : null)
                                .toList(),
                        table.primaryKey()));
    }

    /** Only a write through such a view keeps the keys of its items right. */
    private static Optional<EditedTable> ofEntityView(
            List<ColumnDescription> columns, SqlCatalog catalog, String query, Statement origin) {
        List<ColumnDescription.@Nullable Source> sources =
                columns.stream().map(ColumnDescription::source).toList();
        return sources.stream()
                .filter(source -> source != null && source.view() != null)
                .findFirst()
                .map(source -> RelationLookup.viewIn(query, source.view(), catalog))
                .map(view -> new EditedTable(
                        origin,
                        view,
                        !RelationLookup.isTemporary(view, catalog),
                        sources.stream()
                                .map(source ->
                                        source != null && view.name().equals(source.view()) ? source.name() : null)
                                .toList(),
                        ViewDefinitionBinder.primaryKey(view, catalog)));
    }

    private boolean hasKey() {
        return !key.isEmpty() && stored.containsAll(key);
    }

    void requireStored(int column) throws SQLException {
        if (attributes.get(column) == null) {
            throw SqlErrors.unsupported("changing column " + (column + 1) + ", which the query computes,");
        }
    }

    boolean isKey(int column) {
        return key.contains(attributes.get(column));
    }

    /** Returns the row as it is stored afterwards. */
    List<@Nullable AttributeValue> update(List<@Nullable AttributeValue> row, Map<Integer, AttributeValue> changes)
            throws SQLException {
        String assignments = changes.keySet().stream()
                .map(column -> quoted(attributes.get(column)) + " = ?")
                .collect(Collectors.joining(", "));
        List<@Nullable AttributeValue> values = new ArrayList<>(changes.values());
        values.addAll(keyOf(row));
        return execute("UPDATE " + table + " SET " + assignments + whereKey() + returning(), values, row);
    }

    /** Returns the row as it is stored; its computed columns are NULL. */
    List<@Nullable AttributeValue> insert(Map<Integer, AttributeValue> values) throws SQLException {
        List<String> entries = new ArrayList<>();
        for (int column : values.keySet()) {
            entries.add(isView ? quoted(attributes.get(column)) : Quoting.literal(attributes.get(column)) + ": ?");
        }
        String row = isView
                ? " (" + String.join(", ", entries) + ") VALUES ("
                        + String.join(", ", Collections.nCopies(entries.size(), "?")) + ")"
                : " VALUE {" + String.join(", ", entries) + "}";
        return execute(
                "INSERT INTO " + table + row + returning(),
                new ArrayList<>(values.values()),
                Collections.nCopies(attributes.size(), null));
    }

    void delete(List<@Nullable AttributeValue> row) throws SQLException {
        execute("DELETE FROM " + table + whereKey() + returning(), keyOf(row), row);
    }

    List<@Nullable AttributeValue> read(List<@Nullable AttributeValue> row) throws SQLException {
        return execute("SELECT " + String.join(", ", storedNames()) + " FROM " + table + whereKey(), keyOf(row), row);
    }

    private List<@Nullable AttributeValue> execute(
            String sql, List<@Nullable AttributeValue> parameters, List<@Nullable AttributeValue> before)
            throws SQLException {
        try (PreparedStatement statement = isView
                ? origin.getConnection().prepareStatement(sql)
                : origin.getConnection().prepareStatement(sql, storedNames())) {
            statement.setQueryTimeout(origin.getQueryTimeout());
            for (int i = 0; i < parameters.size(); i++) {
                statement.setObject(i + 1, parameters.get(i));
            }
            ResultSet item = statement.execute() ? statement.getResultSet() : statement.getGeneratedKeys();
            if (!item.next()) {
                throw SqlErrors.of(
                        SqlState.NO_CURRENT_ROW,
                        "the item of this row is no longer in " + table + "; run the query again"
                                + (times.isEmpty()
                                        ? ""
                                        : ". If another key spells the same time, edit it with dialect=partiql"));
            }
            List<@Nullable AttributeValue> after = new ArrayList<>(before);
            for (int column = 0; column < after.size(); column++) {
                if (attributes.get(column) != null) {
                    after.set(column, item.unwrap(StoredRow.class).value(stored.indexOf(attributes.get(column))));
                }
            }
            return after;
        }
    }

    /** A result set that gives its current row without conversions. */
    public interface StoredRow {
        /** The value of a column, from 0; null for MISSING. */
        @Nullable
        AttributeValue value(int column);
    }

    /** Generated keys are attributes of a table, so the columns of a view are asked for in the statement. */
    private String returning() {
        return isView ? " RETURNING " + String.join(", ", storedNames()) : "";
    }

    private String[] storedNames() {
        return stored.stream().map(EditedTable::quoted).toArray(String[]::new);
    }

    private String whereKey() {
        return key.stream().map(name -> quoted(name) + " = ?").collect(Collectors.joining(" AND ", " WHERE ", ""))
                + times.stream()
                        .map(name -> " AND contains(" + quoted(name) + ", ?) AND size(" + quoted(name) + ") = ?")
                        .collect(Collectors.joining());
    }

    private List<@Nullable AttributeValue> keyOf(List<@Nullable AttributeValue> row) {
        List<@Nullable AttributeValue> values = new ArrayList<>();
        key.forEach(name -> values.add(row.get(attributes.indexOf(name))));
        for (String name : times) {
            AttributeValue.StringValue text = (AttributeValue.StringValue) row.get(attributes.indexOf(name));
            values.add(text);
            values.add(AttributeValue.of(text.value().length()));
        }
        return values;
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
