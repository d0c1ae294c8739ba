package io.partita.planner.model.plan;

import io.partita.planner.model.type.ColumnDescription;
import io.partita.planner.model.type.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The views of {@code information_schema} and {@code pg_catalog}. A column is text, unless its name here ends in # for a number or ? for a truth value. */
public enum CatalogView {
    TABLES("table_catalog table_schema table_name table_type"),
    COLUMNS(
            "table_catalog table_schema table_name column_name ordinal_position# column_default is_nullable data_type character_maximum_length# numeric_precision# numeric_scale# is_identity udt_name domain_name is_generated generation_expression"),
    SEQUENCES(
            "sequence_catalog sequence_schema sequence_name data_type start_value minimum_value maximum_value increment cycle_option"),
    PG_TABLES("schemaname tablename tableowner tablespace hasrules? hastriggers? rowsecurity?"),
    PG_VIEWS("schemaname viewname viewowner definition"),
    PG_TIMEZONE_NAMES("name"),
    PG_SETTINGS("name setting short_desc");

    @SuppressWarnings("ImmutableEnumChecker") // The list cannot be changed.
    private final List<ColumnDescription> columns;

    CatalogView(String names) {
        this.columns = Stream.of(names.split(" ")).map(CatalogView::column).toList();
    }

    private static ColumnDescription column(String name) {
        SqlType type = name.endsWith("#") ? SqlType.BIGINT : name.endsWith("?") ? SqlType.BOOLEAN : SqlType.STRING;
        return new ColumnDescription(
                type == SqlType.STRING ? name : name.substring(0, name.length() - 1), type, null, null);
    }

    public List<ColumnDescription> columns() {
        return columns;
    }

    /** Whether a condition on this column spares the description of other tables. */
    public boolean isTableName(int column) {
        return columns.get(column).label().equals("table_name");
    }

    /** Whether it is found without its schema. */
    public boolean isOnSearchPath() {
        return name().startsWith("PG_");
    }

    public String schema() {
        return isOnSearchPath() ? "pg_catalog" : "information_schema";
    }

    public String viewName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Its name in a statement. */
    public String text() {
        return schema() + "." + viewName();
    }
}
