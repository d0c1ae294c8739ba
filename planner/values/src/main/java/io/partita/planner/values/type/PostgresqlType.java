package io.partita.planner.values.type;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The types of PostgreSQL that stand for those of the language. Each constant is spelt as the type is in PostgreSQL's catalog. */
public enum PostgresqlType {
    BOOL("boolean", 16, 1000, 1, 'B'),
    INT4("integer", 23, 1007, 4, 'N'),
    INT2("smallint", 21, 1005, 2, 'N'),
    INT8("bigint", 20, 1016, 8, 'N'),
    NUMERIC("numeric", 1700, 1231, -1, 'N'),
    FLOAT8("double precision", 701, 1022, 8, 'N'),
    FLOAT4("real", 700, 1021, 4, 'N'),
    VARCHAR("character varying", 1043, 1015, -1, 'S'),
    TEXT("text", 25, 1009, -1, 'S'),
    BPCHAR("character", 1042, 1014, -1, 'S'),
    UUID("uuid", 2950, 2951, 16, 'U'),
    BYTEA("bytea", 17, 1001, -1, 'U'),
    DATE("date", 1082, 1182, 4, 'D'),
    TIME("time without time zone", 1083, 1183, 8, 'D'),
    TIMESTAMP("timestamp without time zone", 1114, 1115, 8, 'D'),
    TIMESTAMPTZ("timestamp with time zone", 1184, 1185, 8, 'D'),
    INTERVAL("interval", 1186, 1187, 16, 'T'),
    JSONB("jsonb", 3802, 3807, -1, 'U'),
    JSON("json", 114, 199, -1, 'U'),
    VECTOR("vector", 9002, 9003, -1, 'U'),
    // No column of a table has these. They occur in queries of the catalog.
    OID("oid", 26, 1028, 4, 'N'),
    INT2VECTOR("int2vector", 22, 1006, -1, 'A'),
    NAME("name", 19, 1003, 64, 'S'),
    CHAR("\"char\"", 18, 1002, 1, 'Z'),
    // These only name the columns that were declared so. Their values have another type.
    INET("inet", 869, 1041, -1, 'I'),
    CIDR("cidr", 650, 651, -1, 'I'),
    MACADDR("macaddr", 829, 1040, 6, 'U'),
    XML("xml", 142, 143, -1, 'U'),
    MONEY("money", 790, 791, 8, 'N'),
    TIMETZ("time with time zone", 1266, 1270, 12, 'D'),
    BIT("bit", 1560, 1561, -1, 'V'),
    VARBIT("bit varying", 1562, 1563, -1, 'V'),
    CITEXT("citext", 9000, 9001, -1, 'S');

    private static final String ARRAY = "[]";

    private final String standardName;
    private final int oid;
    private final int arrayOid;
    private final int length;
    private final char category;

    PostgresqlType(String standardName, int oid, int arrayOid, int length, char category) {
        this.standardName = standardName;
        this.oid = oid;
        this.arrayOid = arrayOid;
        this.length = length;
        this.category = category;
    }

    /** The type that has an OID, or whose array has it. */
    public static Optional<PostgresqlType> ofOid(long oid) {
        return Stream.of(values())
                .filter(type -> type.oid == oid || type.arrayOid == oid)
                .findFirst();
    }

    /** The number by which the protocol and the catalog name it. It is the same in every PostgreSQL. */
    public int oid() {
        return oid;
    }

    /** Whether results and parameters can have it. */
    public boolean hasValues() {
        return compareTo(INET) < 0;
    }

    public int arrayOid() {
        return arrayOid;
    }

    /** The bytes of a binary value, or -1 if they vary. */
    public int length() {
        return length;
    }

    /** Its {@code typcategory}: N for numbers, S for strings, D for dates and times. */
    public char category() {
        return category;
    }

    /** The length, or precision and scale, of a declaration as one {@code atttypmod}; -1 if there is none. */
    public int modifier(List<Integer> sizes) {
        if (sizes.isEmpty()) {
            return -1;
        }
        return switch (this) {
            case VARCHAR, BPCHAR -> sizes.get(0) + Integer.BYTES;
            case NUMERIC -> (sizes.get(0) << Short.SIZE) + (sizes.size() > 1 ? sizes.get(1) : 0) + Integer.BYTES;
            case TIME, TIMETZ, TIMESTAMP, TIMESTAMPTZ, BIT, VARBIT, VECTOR -> sizes.get(0);
            default -> -1;
        };
    }

    /** Its standard name with the sizes of a {@link #modifier}: {@code numeric(8,2)}. */
    public String text(int modifier) {
        if (modifier < 0) {
            return standardName;
        }
        int size = modifier - Integer.BYTES;
        return switch (this) {
            case VARCHAR, BPCHAR -> standardName + "(" + size + ")";
            case NUMERIC -> standardName + "(" + (size >> Short.SIZE) + "," + (short) size + ")";
            case BIT, VARBIT, VECTOR -> standardName + "(" + modifier + ")";
            case TIME, TIMETZ, TIMESTAMP, TIMESTAMPTZ -> standardName.replaceFirst(" ", "(" + modifier + ") ");
            default -> standardName;
        };
    }

    /** Its name in {@code pg_type}: {@code int4}. */
    public String typeName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The type that a declaration or cast names, without its length. The name is empty if there is none. */
    public static PostgresqlType of(SqlType type, String declared) {
        return switch (declared) {
            case "SMALLINT", "TINYINT", "INT2" -> INT2;
            case "REAL", "FLOAT4" -> FLOAT4;
            case "VARCHAR", "CHARACTER VARYING", "NVARCHAR" -> VARCHAR;
            case "CHAR", "CHARACTER", "BPCHAR" -> BPCHAR;
            case "UUID" -> UUID;
            case "JSON" -> JSON;
            case VectorValues.TYPE -> VECTOR;
            default -> of(type);
        };
    }

    public static PostgresqlType of(SqlType type) {
        return switch (type) {
            case BOOLEAN -> BOOL;
            case INTEGER -> INT4;
            case BIGINT -> INT8;
            case NUMBER -> NUMERIC;
            case DOUBLE -> FLOAT8;
            case BINARY -> BYTEA;
            case DATE -> DATE;
            case TIME -> TIME;
            case TIMESTAMP, LOCAL_TIMESTAMP -> TIMESTAMP;
            case TIMESTAMPTZ -> TIMESTAMPTZ;
            case INTERVAL -> INTERVAL;
            case MAP, JSON, STRING_SET, NUMBER_SET, BINARY_SET -> JSONB;
            default -> TEXT;
        };
    }

    /** The name of a type in JDBC's metadata and in labels: {@code int4}, and {@code _int4} for an array of it. */
    public static String shortName(SqlType type, String declared) {
        if (declared.endsWith(ARRAY)) {
            String element = declared.replace(ARRAY, "");
            return "_" + shortName(Objects.requireNonNullElse(TypeNames.ofCast(element), SqlType.ANY), element);
        }
        return (type == SqlType.LIST && !declared.equals(VectorValues.TYPE) ? "_" : "")
                + of(type, declared).typeName();
    }
}
