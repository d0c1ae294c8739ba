package io.partita.planner.model.system;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.planner.model.catalog.Column;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A column of a relation, with its place from 1. */
record PgAttribute(PgRelation relation, int number, Column column) {
    static Stream<PgAttribute> of(PgRelation relation, List<Column> columns) {
        return IntStream.range(0, columns.size())
                .mapToObj(place -> new PgAttribute(relation, place + 1, columns.get(place)));
    }

    /** The declared columns of all tables. They need no sample. */
    static Stream<PgAttribute> declared(SchemaObjects objects) {
        return objects.all(PgTable.class).flatMap(table -> of(table, table.columns()));
    }

    /** Its enum or domain if the user may read the types, and otherwise its built-in type. */
    PgType type(SchemaObjects objects) {
        PgType builtIn = PgType.of(column);
        if (column.userType() == null) {
            return builtIn;
        }
        boolean isArray = builtIn.isArray() && column.enumType() != null;
        return objects.types().stream()
                .filter(type -> type.user() != null
                        && type.user().name().equals(column.userType().name())
                        && type.isArray() == isArray)
                .findFirst()
                .orElse(builtIn);
    }

    int modifier() {
        return column.userType() == null ? PgType.modifier(column.declaredType()) : -1;
    }

    /** Its default or the expression that generates it, or null. */
    @Nullable
    String expression() {
        return column.byDefault() instanceof ColumnDefault.Value value ? value.expression() : column.generated();
    }

    /** The letter of its {@code attidentity}. */
    String identity() {
        return column.byDefault() instanceof ColumnDefault.Identity identity ? (identity.always() ? "a" : "d") : "";
    }
}
