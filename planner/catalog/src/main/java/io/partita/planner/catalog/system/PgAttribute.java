package io.partita.planner.catalog.system;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.PostgresqlType;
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
        DeclaredType alias = alias();
        if (alias != null) {
            PgType named = PgType.of(PostgresqlType.valueOf(alias.name()));
            return builtIn.isArray() ? named.array() : named;
        } else if (column.userType() == null) {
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

    /** The declared type for which its own stands in, or null. */
    @Nullable
    DeclaredType alias() {
        String alias =
                relation instanceof PgTable table ? table.notes().aliases().get(column.name()) : null;
        return alias == null ? null : DeclaredType.of(alias);
    }

    private boolean isSerial() {
        return relation instanceof PgTable own
                && own.table().definition().tags().containsKey(TableTraits.SERIAL_TAG);
    }

    int modifier() {
        DeclaredType alias = alias();
        if (alias != null) {
            return PostgresqlType.valueOf(alias.name()).modifier(alias.arguments());
        }
        return column.userType() == null ? PgType.modifier(column.declaredType()) : -1;
    }

    /** Its default or the expression that generates it, or null. */
    @Nullable
    String expression() {
        if (column.byDefault() instanceof ColumnDefault.Identity identity && isSerial()) {
            return "nextval('" + PgText.name(identity.sequence()).replace("'", "''") + "'::regclass)";
        }
        return column.byDefault() instanceof ColumnDefault.Value value ? value.expression() : column.generated();
    }

    /** The letter of its {@code attidentity}. */
    String identity() {
        return column.byDefault() instanceof ColumnDefault.Identity identity && !isSerial()
                ? (identity.always() ? "a" : "d")
                : "";
    }
}
