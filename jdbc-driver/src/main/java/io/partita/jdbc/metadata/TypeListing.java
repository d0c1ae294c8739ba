package io.partita.jdbc.metadata;

import io.partita.jdbc.value.JdbcType;
import io.partita.jdbc.value.TypeMapping;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import java.sql.DatabaseMetaData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The types of the language: what {@code getTypeInfo} lists, by their JDBC types. */
public final class TypeListing {
    private TypeListing() {}

    public static Listing of(TypeMapping mapping) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        Arrays.stream(SqlType.values())
                .filter(type -> type != SqlType.ANY
                        && type != SqlType.INTERVAL
                        && type != SqlType.JSON
                        && type == type.general())
                .forEach(type -> rows.add(row(type, JdbcType.of(type, mapping))));
        for (String name : JdbcType.OTHER_NAMES) {
            SqlType type = Objects.requireNonNull(TypeNames.find(name));
            rows.add(row(type, JdbcType.of(type, mapping, DeclaredType.of(name), false)));
        }
        // The dialect postgresql calls STRING text, and so would lack this one.
        rows.add(row(SqlType.STRING, JdbcType.of(SqlType.STRING, mapping, DeclaredType.of("VARCHAR"), false)));
        // A dialect may have one name for several types.
        Set<Object> names = new HashSet<>();
        rows.removeIf(row -> !names.add(row[0]));
        // The sort is stable, so the closest type of each code stays first.
        rows.sort(Comparator.comparing(row -> (Integer) row[1]));
        return Listing.of(ListingColumns.TYPE_INFO, rows);
    }

    private static @Nullable Object[] row(SqlType type, JdbcType jdbc) {
        return new @Nullable Object[] {
            jdbc.name(),
            jdbc.code(),
            jdbc.precision(),
            literalPrefix(type),
            literalPrefix(type) == null ? null : "'",
            createParameters(jdbc),
            DatabaseMetaData.typeNullable,
            type == SqlType.STRING,
            type.stored() != null && type.stored().isOrdered()
                    ? DatabaseMetaData.typeSearchable
                    : DatabaseMetaData.typePredBasic,
            false,
            false,
            false,
            null,
            0,
            type == SqlType.NUMBER ? 130 : 0,
            null,
            null,
            jdbc.isNumeric() ? 10 : null
        };
    }

    private static @Nullable String createParameters(JdbcType type) {
        return switch (type.name().toUpperCase(Locale.ROOT)) {
            case "VARCHAR", "CHAR", "BPCHAR", "NVARCHAR", "VARBINARY" -> "length";
            case "DECIMAL", "NUMERIC" -> "precision,scale";
            default -> null;
        };
    }

    private static @Nullable String literalPrefix(SqlType type) {
        return switch (type.general()) {
            case STRING -> "'";
            case BINARY -> "X'";
            case DATE -> "DATE '";
            case TIME -> "TIME '";
            case TIMESTAMP -> "TIMESTAMP '";
            default -> null;
        };
    }
}
