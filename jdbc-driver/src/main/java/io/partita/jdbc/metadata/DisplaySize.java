package io.partita.jdbc.metadata;

import io.partita.jdbc.value.JdbcType;
import io.partita.jdbc.value.TypeMapping;
import io.partita.planner.values.type.SqlType;

/** The width of a column in a grid, in characters. A declaration makes it narrower than the stored type allows. */
final class DisplaySize {
    private static final JdbcType ANY_NUMBER = JdbcType.of(SqlType.NUMBER, TypeMapping.DEFAULT);

    private DisplaySize() {}

    static int of(JdbcType type) {
        if (type.isDecimal() && (type.precision() != ANY_NUMBER.precision() || type.scale() != ANY_NUMBER.scale())) {
            int signAndInteger = 1 + Math.max(1, type.precision() - type.scale());
            return type.scale() > 0 ? signAndInteger + 1 + type.scale() : signAndInteger;
        }
        return switch (type.name()) {
            case "TINYINT" -> "-128".length();
            case "SMALLINT", "int2" -> "-32768".length();
            default -> type.displaySize();
        };
    }
}
