package io.partita.planner.model.type;

import java.util.Locale;
import java.util.Objects;

/** The types of PostgreSQL that stand for those of the language. Each constant is spelt as the type is in PostgreSQL's catalog. */
public enum PostgresqlType {
    BOOL("boolean"),
    INT4("integer"),
    INT2("smallint"),
    INT8("bigint"),
    NUMERIC("numeric"),
    FLOAT8("double precision"),
    FLOAT4("real"),
    VARCHAR("character varying"),
    TEXT("text"),
    BPCHAR("character"),
    UUID("uuid"),
    BYTEA("bytea"),
    DATE("date"),
    TIME("time without time zone"),
    TIMESTAMP("timestamp without time zone"),
    TIMESTAMPTZ("timestamp with time zone"),
    INTERVAL("interval"),
    JSONB("jsonb"),
    JSON("json");

    private static final String ARRAY = "[]";

    private final String standardName;

    PostgresqlType(String standardName) {
        this.standardName = standardName;
    }

    /** @param declared the name of the type in a declaration or cast, without its length; empty if there is none */
    private static PostgresqlType of(SqlType type, String declared) {
        return switch (declared) {
            case "SMALLINT", "TINYINT", "INT2" -> INT2;
            case "REAL", "FLOAT4" -> FLOAT4;
            case "VARCHAR", "CHARACTER VARYING", "NVARCHAR" -> VARCHAR;
            case "CHAR", "CHARACTER", "BPCHAR" -> BPCHAR;
            case "UUID" -> UUID;
            case "JSON" -> JSON;
            default -> of(type);
        };
    }

    private static PostgresqlType of(SqlType type) {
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
        return (type == SqlType.LIST ? "_" : "") + of(type, declared).name().toLowerCase(Locale.ROOT);
    }

    /** The name of a type in {@code information_schema}: {@code integer}. */
    public static String standardName(SqlType type, String declared) {
        return type == SqlType.LIST ? "ARRAY" : of(type, declared).standardName;
    }
}
