package io.partita.jdbc.value;

import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.VectorValues;
import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * What JDBC's metadata says of a type of the language.
 *
 * @param name the standard name, or that of the language where SQL has no such type
 * @param code of {@link Types}
 * @param javaClass what {@code getObject} gives
 * @param precision digits of a number, characters of a text, bytes of a binary; never 0, because tools make columns
 *     of it
 * @param scale digits behind the point
 * @param isIdentity whether a sequence fills the column
 */
public record JdbcType(String name, int code, Class<?> javaClass, int precision, int scale, boolean isIdentity) {
    /** An item has at most 400 KB, so a text in it has at most as many characters. */
    private static final int ITEM_BYTES = 400 * 1024;
    /** As JSON a character needs at most six. */
    private static final int JSON_CHARACTERS = 6 * ITEM_BYTES;
    /** A number floats: it has 38 digits, of which any number may be behind the point. Tools that must fix it get 18. */
    private static final int NUMBER_SCALE = 18;

    private static final int UUID_CHARACTERS = 36;

    /** Declared names that metadata keeps, because tools know them and compare them with what they have declared. */
    public static final List<String> OTHER_NAMES = List.of(
            "CHAR",
            "NVARCHAR",
            "CLOB",
            "UUID",
            "JSON",
            "NUMERIC",
            "SMALLINT",
            "TINYINT",
            "DOUBLE PRECISION",
            "FLOAT",
            "REAL",
            "BLOB",
            "TIMESTAMP WITH TIME ZONE");

    private JdbcType(String name, int code, Class<?> javaClass, int precision, int scale) {
        this(name, code, javaClass, precision, scale, false);
    }

    /** The type as metadata reports it. */
    public static JdbcType of(SqlType type, TypeMapping mapping) {
        return standard(type, mapping).named(type, "", mapping);
    }

    /** The type of a declared column. */
    public static JdbcType of(SqlType type, TypeMapping mapping, DeclaredType declared, boolean generated) {
        int dimensions = VectorValues.dimensionsOf(declared);
        if (dimensions >= 0) {
            return new JdbcType(
                            VectorValues.TYPE,
                            Types.OTHER,
                            float[].class,
                            dimensions == VectorValues.ANY_DIMENSIONS ? VectorValues.MAX_DIMENSIONS : dimensions,
                            0,
                            false)
                    .named(type, VectorValues.TYPE, mapping);
        }
        return standard(type, mapping)
                .declaredAs(declared, generated)
                .named(
                        type,
                        declared.element() == null
                                ? declared.name()
                                : declared.element().name() + "[]",
                        mapping);
    }

    /** The type with what only the form of its values says: the name of an enum, or that the text is a UUID or padded. */
    public JdbcType inForm(ValueForm form, TypeMapping mapping) {
        if (form.equals(ValueForm.UUID)) {
            return new JdbcType(name, code, UUID.class, precision, scale, isIdentity);
        } else if (!mapping.dialect().has(Meaning.POSTGRESQL_METADATA)) {
            return this;
        } else if (form.enumType() != null) {
            return new JdbcType(
                    (code == Types.ARRAY ? "_" : "") + form.enumType().name(),
                    code,
                    javaClass,
                    precision,
                    scale,
                    isIdentity);
        }
        return form.type() == SqlType.STRING && form.element() == null
                ? new JdbcType("bpchar", Types.CHAR, javaClass, form.size(), 0)
                : this;
    }

    /** The type of a column whose elements have no declared type. Such a list is JSON, as in PostgreSQL's catalog and on its port. */
    public JdbcType withoutElementType(TypeMapping mapping) {
        return code == Types.ARRAY && !mapping.nativeDocuments() ? of(SqlType.JSON, mapping) : this;
    }

    private JdbcType named(SqlType type, String declared, TypeMapping mapping) {
        if (!mapping.dialect().has(Meaning.POSTGRESQL_METADATA)) {
            return this;
        }
        String shown = PostgresqlType.shortName(type, declared);
        int shownCode = isDecimal() ? Types.NUMERIC : shown.equals("bpchar") ? Types.CHAR : code;
        return new JdbcType(shown, shownCode, javaClass, precision, scale, isIdentity);
    }

    private static JdbcType standard(SqlType type, TypeMapping mapping) {
        String name = switch (type) {
            case STRING, INTERVAL -> "VARCHAR";
            case NUMBER -> "DECIMAL";
            case BINARY -> "VARBINARY";

            default -> type.general().sqlName();
        };
        return switch (type) {
            // JDBC has no type for intervals, and a tool that copies a result needs one that a column can have.
            case STRING, INTERVAL -> new JdbcType(name, Types.VARCHAR, String.class, ITEM_BYTES, 0);
            case NUMBER ->
                new JdbcType(
                        name, mapping.numeric() ? Types.NUMERIC : Types.DECIMAL, BigDecimal.class, 38, NUMBER_SCALE);
            case INTEGER -> new JdbcType(name, Types.INTEGER, Integer.class, 10, 0);
            case BIGINT -> new JdbcType(name, Types.BIGINT, Long.class, 19, 0);
            case DOUBLE -> new JdbcType(name, Types.DOUBLE, Double.class, 17, 0);
            case BOOLEAN -> new JdbcType(name, Types.BOOLEAN, Boolean.class, 1, 0);
            case BINARY -> new JdbcType(name, Types.VARBINARY, byte[].class, ITEM_BYTES, 0);
            case DATE -> new JdbcType(name, Types.DATE, Date.class, 10, 0);
            case TIME -> new JdbcType(name, Types.TIME, Time.class, 18, 9);
            case TIMESTAMP, LOCAL_TIMESTAMP, TIMESTAMPTZ -> new JdbcType(name, Types.TIMESTAMP, Timestamp.class, 35, 9);

            case MAP, JSON ->
                mapping.nativeDocuments()
                        ? new JdbcType(name, Types.OTHER, Map.class, JSON_CHARACTERS, 0)
                        : document(name);
            case LIST, STRING_SET, NUMBER_SET, BINARY_SET ->
                mapping.nativeDocuments() || (type == SqlType.LIST && mapping.hasArrays())
                        ? new JdbcType(name, Types.ARRAY, Array.class, JSON_CHARACTERS, 0)
                        : document(name);
            // Text, because some tools refuse a column of type OTHER and every value can be read as text.
            case ANY -> new JdbcType(name, Types.VARCHAR, Object.class, JSON_CHARACTERS, 0);
        };
    }

    private static JdbcType document(String name) {
        return new JdbcType(name, Types.VARCHAR, String.class, JSON_CHARACTERS, 0);
    }

    /** With the name of a declaration if that is standard, and with its length or digits if writes keep them. */
    private JdbcType declaredAs(DeclaredType declared, boolean generated) {
        boolean isSized = declared.isKept() && (isDecimal() || code == Types.VARBINARY || name.equals("VARCHAR"));
        List<Integer> size = isSized ? declared.arguments() : List.of();
        String shown = OTHER_NAMES.contains(declared.name()) ? declared.name() : name;

        return size.isEmpty()
                ? new JdbcType(
                        shown, code, javaClass, shown.equals("UUID") ? UUID_CHARACTERS : precision, scale, generated)
                : new JdbcType(shown, code, javaClass, size.get(0), size.size() > 1 ? size.get(1) : 0, generated);
    }

    /** Whether it is an exact number that may have a fraction. */
    public boolean isDecimal() {
        return code == Types.DECIMAL || code == Types.NUMERIC;
    }

    public boolean isNumeric() {
        return switch (code) {
            case Types.DECIMAL, Types.NUMERIC, Types.INTEGER, Types.BIGINT, Types.DOUBLE -> true;
            default -> false;
        };
    }

    /** Characters that a value needs at most to be shown. */
    public int displaySize() {
        return switch (code) {
            // A sign, a point and the 126 digits that a number can have before it.
            case Types.DECIMAL, Types.NUMERIC -> 166;
            case Types.INTEGER, Types.BIGINT -> precision + 1;
            case Types.DOUBLE -> 25;
            case Types.BOOLEAN -> 5;
            case Types.VARBINARY -> 2 * precision;
            default -> precision;
        };
    }
}
