package io.partita.session.block;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Numbers;
import io.partita.parser.syntax.DeclaredParameter;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.implicit.PostgresqlText;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.Jsonb;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The value of an expression or a variable.
 *
 * @param column describes it as the query did that gave it
 * @param type which a statement gives it, or null if the place of its parameter decides, as it does for a quoted literal
 */
record BlockValue(
        @Nullable AttributeValue value,
        ColumnDescription column,
        @Nullable String type) {
    private static final Pattern WITH_OFFSET = Pattern.compile(".*:.*(Z|[-+][\\d:]+)");

    static final BlockValue NULL = of(null, SqlType.ANY);

    static BlockValue of(@Nullable AttributeValue value, SqlType type) {
        return new BlockValue(value, new ColumnDescription("", type, null, null), typeOf(type));
    }

    /** The NULL of a column of a result, with the type that its table declares if it comes from one. */
    static BlockValue of(ColumnDescription described, SqlCatalog catalog) {
        Optional<Column> declared = described.table() == null
                        || described.attribute() == null
                        || described.source() != null
                        || !catalog.hasTable(described.table())
                ? Optional.empty()
                : Optional.of(catalog.table(described.table()))
                        .filter(SqlTable::isSqlTable)
                        .flatMap(table -> table.column(described.attribute()));
        ColumnDescription column = declared.map(own -> described.withForm(own.form()))
                .orElse(described)
                .inItsForm();
        ValueForm form = column.form();
        String type = form.enumType() != null
                ? '"' + form.enumType().name().replace("\"", "\"\"") + '"'
                : form.element() == null
                        ? typeOf(column.certainType(), form)
                        : typeOf(form.element(), form.ofElement());
        if (form.element() != null) {
            type = Objects.requireNonNullElse(type, form.element() == SqlType.BINARY ? "BYTEA" : "TEXT") + "[]";
        }
        boolean saysMore =
                form.enumType() == null && (column.type() == SqlType.STRING || column.type() == SqlType.NUMBER);
        return new BlockValue(
                null,
                column,
                declared.filter(own -> saysMore && own.userType() == null)
                        .map(Column::declaredType)
                        .orElse(type));
    }

    /** Another value of the same type. */
    BlockValue with(@Nullable AttributeValue other) {
        if (other instanceof AttributeValue.NumberValue number && column.form().scale() > 0) {
            // The scale of a product grows with each round of a loop, but a number has no more digits than these.
            int most = Math.max(
                    0,
                    Numbers.MAX_DIGITS
                            - (number.value().precision() - number.value().scale()));
            return new BlockValue(
                    other,
                    column.withForm(ValueForm.decimal(Math.min(column.form().scale(), most))),
                    type);
        }
        return new BlockValue(Truth.isKnown(other) ? other : null, column, type);
    }

    private static @Nullable String typeOf(SqlType type, ValueForm form) {
        if (form.type() == SqlType.STRING && form.size() > 0) {
            return "CHAR(" + form.size() + ")";
        }
        return Optional.ofNullable(form.declaration())
                .or(() -> Optional.ofNullable(form.shownType()))
                .orElseGet(() -> typeOf(type));
    }

    private static @Nullable String typeOf(SqlType type) {
        return switch (type) {
            case INTEGER, BIGINT, BOOLEAN, DATE, TIME, LOCAL_TIMESTAMP, TIMESTAMPTZ, INTERVAL -> type.sqlName();
            case TIMESTAMP -> "TIMESTAMP";
            case NUMBER -> "NUMERIC";
            case DOUBLE -> "DOUBLE PRECISION";
            case JSON -> "JSONB";
            default -> null;
        };
    }

    /** Declares the parameter that stands for it in a statement. */
    DeclaredParameter declared(String name) {
        boolean showsScale =
                value instanceof AttributeValue.NumberValue && column.type() == SqlType.NUMBER && type != null;
        return new DeclaredParameter(
                name,
                isInstant()
                        ? "TIMESTAMPTZ"
                        : Objects.requireNonNullElse(
                                type,
                                value != null && column.certainType() == SqlType.ANY ? DeclaredParameter.STORED : ""),
                showsScale ? column.form().scale() : 0);
    }

    /** A time of a document table may be of either kind. */
    private boolean isInstant() {
        return column.type() == SqlType.TIMESTAMP
                && (value instanceof AttributeValue.NumberValue
                        || (value instanceof AttributeValue.StringValue text
                                && WITH_OFFSET.matcher(text.value()).matches()));
    }

    long heapSize() {
        return HeapSize.of(value);
    }

    /** JSON travels as text, because a cast would read the content of a JSON string as JSON again. */
    @Nullable
    AttributeValue parameter() {
        return value != null && column.type() == SqlType.JSON ? AttributeValue.of(Jsonb.text(value)) : value;
    }

    /** Its text as PostgreSQL prints it, or null for NULL. */
    @Nullable
    String text(ZoneId zone) {
        AttributeValue shown = parameter();
        String text = shown == null ? null : PostgresqlText.of(shown, column.type(), column.form(), () -> zone);
        if (text != null || shown == null) {
            return text;
        }
        return shown instanceof AttributeValue.StringValue plain ? plain.value() : Jsonb.text(shown);
    }
}
