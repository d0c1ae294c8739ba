package io.partita.pgwire.value;

import io.partita.jdbc.value.JdbcType;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A type of PostgreSQL, or an array of it. */
public record WireType(PostgresqlType base, boolean isArray) {
    /** The OID of a literal whose type is still open. */
    public static final int UNKNOWN_OID = 705;

    public static final WireType TEXT = new WireType(PostgresqlType.TEXT, false);
    private static final WireType JSONB = new WireType(PostgresqlType.JSONB, false);
    private static final Map<Integer, WireType> BY_OID = all().collect(Collectors.toMap(WireType::oid, type -> type));
    private static final Map<String, WireType> BY_NAME = all().collect(Collectors.toMap(WireType::name, type -> type));

    private static Stream<WireType> all() {
        return Stream.of(PostgresqlType.values())
                .filter(PostgresqlType::hasValues)
                .flatMap(base -> Stream.of(new WireType(base, false), new WireType(base, true)));
    }

    /** The type with an OID, or null if there is none. */
    public static @Nullable WireType of(int oid) {
        return BY_OID.get(oid);
    }

    /** The same, but also for the types for which others stand in. */
    public static @Nullable WireType declared(int oid) {
        return PostgresqlType.ofOid(oid)
                .map(base -> new WireType(base, base.arrayOid() == oid))
                .orElse(null);
    }

    /** The type of a name such as {@code int4} or {@code _text}. An enum travels as text. */
    public static WireType named(String name) {
        return BY_NAME.getOrDefault(name, TEXT);
    }

    public static WireType of(SqlType type) {
        return type == SqlType.LIST ? JSONB : named(PostgresqlType.shortName(type, ""));
    }

    /** The type of a column, given the one that JDBC reports. A list that is no SQL array is JSON. */
    public static WireType of(ColumnDescription column, JdbcType reported) {
        WireType type = column.origin() == ValueOrigin.VECTOR_TEXT
                ? new WireType(PostgresqlType.INT2VECTOR, false)
                : named(reported.name());
        SqlType element = column.form().element();
        if (column.form().equals(ValueForm.VECTOR)) {
            return new WireType(PostgresqlType.VECTOR, false);
        } else if (column.form().equals(ValueForm.LETTER)) {
            return new WireType(PostgresqlType.CHAR, false);
        } else if (column.form().equals(ValueForm.OID)) {
            return new WireType(PostgresqlType.OID, false);
        } else if (element == null) {
            return type.isArray || (column.origin() == ValueOrigin.JSON_MEMBER && column.type() == SqlType.ANY)
                    ? JSONB
                    : column.form().equals(ValueForm.REAL) ? new WireType(PostgresqlType.FLOAT4, false) : type;
        }
        if (column.form().ofElement().equals(ValueForm.NAME)) {
            return new WireType(PostgresqlType.NAME, true);
        } else if (column.form().ofElement().equals(ValueForm.OID)) {
            return new WireType(PostgresqlType.OID, true);
        }
        return type.isArray && type.base != PostgresqlType.TEXT
                ? type
                : of(column.form().isWhole() ? column.form().type() : element).array();
    }

    public int oid() {
        return isArray ? base.arrayOid() : base.oid();
    }

    /** The bytes of a value, or -1 if they vary. */
    public int length() {
        return isArray ? -1 : base.length();
    }

    public String name() {
        return (isArray ? "_" : "") + base.typeName();
    }

    public WireType array() {
        return new WireType(base, true);
    }

    WireType element() {
        return new WireType(base, false);
    }

    /** The type of the language that has its values, or those of its elements. */
    public SqlType sqlType() {
        return switch (base) {
            case BOOL -> SqlType.BOOLEAN;
            case INT2, INT4 -> SqlType.INTEGER;
            case INT8, OID -> SqlType.BIGINT;
            case NUMERIC, MONEY -> SqlType.NUMBER;
            case FLOAT4, FLOAT8 -> SqlType.DOUBLE;
            case BYTEA -> SqlType.BINARY;
            case DATE -> SqlType.DATE;
            case TIME -> SqlType.TIME;
            case TIMESTAMP -> SqlType.LOCAL_TIMESTAMP;
            case TIMESTAMPTZ -> SqlType.TIMESTAMPTZ;
            case INTERVAL -> SqlType.INTERVAL;
            case JSON, JSONB -> SqlType.JSON;
            default -> SqlType.STRING;
        };
    }
}
