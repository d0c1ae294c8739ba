package io.partita.planner.catalog.system;

import static io.partita.planner.values.type.PostgresqlType.BOOL;
import static io.partita.planner.values.type.PostgresqlType.BPCHAR;
import static io.partita.planner.values.type.PostgresqlType.CHAR;
import static io.partita.planner.values.type.PostgresqlType.CIDR;
import static io.partita.planner.values.type.PostgresqlType.CITEXT;
import static io.partita.planner.values.type.PostgresqlType.DATE;
import static io.partita.planner.values.type.PostgresqlType.FLOAT4;
import static io.partita.planner.values.type.PostgresqlType.FLOAT8;
import static io.partita.planner.values.type.PostgresqlType.INET;
import static io.partita.planner.values.type.PostgresqlType.INT2;
import static io.partita.planner.values.type.PostgresqlType.INT4;
import static io.partita.planner.values.type.PostgresqlType.INT8;
import static io.partita.planner.values.type.PostgresqlType.JSON;
import static io.partita.planner.values.type.PostgresqlType.JSONB;
import static io.partita.planner.values.type.PostgresqlType.NAME;
import static io.partita.planner.values.type.PostgresqlType.NUMERIC;
import static io.partita.planner.values.type.PostgresqlType.OID;
import static io.partita.planner.values.type.PostgresqlType.TEXT;
import static io.partita.planner.values.type.PostgresqlType.TIME;
import static io.partita.planner.values.type.PostgresqlType.TIMESTAMP;
import static io.partita.planner.values.type.PostgresqlType.TIMESTAMPTZ;
import static io.partita.planner.values.type.PostgresqlType.VARCHAR;
import static io.partita.planner.values.type.PostgresqlType.XML;

import io.partita.planner.values.type.PostgresqlType;
import java.util.List;
import java.util.stream.Stream;

/**
 * A cast between two built-in types. As in PostgreSQL, {@code pg_cast} leaves out most casts to and from text, which every type has.
 *
 * @param context i if it is implicit, a if an assignment makes it, and e if a statement has to name it
 */
record PgCast(PostgresqlType source, PostgresqlType target, String context) {
    private static final List<PostgresqlType> NUMBERS = List.of(INT2, INT4, INT8, NUMERIC, FLOAT4, FLOAT8);

    static Stream<PgCast> all() {
        return Stream.of(
                        widening(NUMBERS),
                        widening(List.of(DATE, TIMESTAMP, TIMESTAMPTZ)),
                        between(List.of(TEXT, VARCHAR, BPCHAR, NAME), List.of(TEXT, VARCHAR, BPCHAR, NAME), "i"),
                        between(List.of(CITEXT, CHAR), List.of(TEXT), "i"),
                        between(List.of(TEXT), List.of(CITEXT, CHAR), "a"),
                        between(List.of(BOOL, INET, CIDR, XML), List.of(TEXT, VARCHAR, BPCHAR), "a"),
                        between(List.of(TIMESTAMP, TIMESTAMPTZ), List.of(TIME), "a"),
                        between(List.of(INT2, INT4, INT8), List.of(OID), "i"),
                        between(List.of(OID), List.of(INT4, INT8), "a"),
                        between(List.of(JSON, JSONB), List.of(JSON, JSONB), "a"),
                        between(List.of(BOOL, INT4), List.of(BOOL, INT4), "e"),
                        between(List.of(JSONB), NUMBERS, "e"),
                        between(List.of(JSONB), List.of(BOOL), "e"))
                .flatMap(casts -> casts);
    }

    /** Each type becomes a later one implicitly, and an earlier one by assignment. */
    private static Stream<PgCast> widening(List<PostgresqlType> types) {
        return between(types, types, "a")
                .map(cast -> types.indexOf(cast.source) < types.indexOf(cast.target)
                        ? new PgCast(cast.source, cast.target, "i")
                        : cast);
    }

    private static Stream<PgCast> between(List<PostgresqlType> sources, List<PostgresqlType> targets, String context) {
        return sources.stream()
                .flatMap(source -> targets.stream()
                        .filter(target -> target != source)
                        .map(target -> new PgCast(source, target, context)));
    }
}
