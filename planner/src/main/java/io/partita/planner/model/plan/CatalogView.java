package io.partita.planner.model.plan;

import io.partita.planner.model.type.ColumnDescription;
import io.partita.planner.model.type.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The views of {@code information_schema}. */
public enum CatalogView {
    TABLES(text("table_type")),
    COLUMNS(
            text("column_name"),
            number("ordinal_position"),
            text("column_default"),
            text("is_nullable"),
            text("data_type"),
            number("character_maximum_length"),
            number("numeric_precision"),
            number("numeric_scale"),
            text("is_identity"));

    public static final String SCHEMA = "information_schema";

    /** The place of {@code table_name} among the columns of every view. */
    public static final int TABLE_NAME = 2;

    @SuppressWarnings("ImmutableEnumChecker") // The list cannot be changed.
    private final List<ColumnDescription> columns;

    CatalogView(ColumnDescription... own) {
        this.columns = Stream.concat(
                        Stream.of(text("table_catalog"), text("table_schema"), text("table_name")), Stream.of(own))
                .toList();
    }

    private static ColumnDescription text(String label) {
        return new ColumnDescription(label, SqlType.STRING, null, null);
    }

    private static ColumnDescription number(String label) {
        return new ColumnDescription(label, SqlType.BIGINT, null, null);
    }

    public List<ColumnDescription> columns() {
        return columns;
    }

    /** Its name in a statement. */
    public String text() {
        return SCHEMA + "." + name().toLowerCase(Locale.ROOT);
    }
}
