package io.partita.planner.catalog.system;

import io.partita.planner.catalog.AdvisoryFunction;
import io.partita.planner.catalog.SequenceFunction;
import io.partita.planner.values.function.ListedFunction;
import io.partita.planner.values.function.RowFunction;
import io.partita.planner.values.function.declaration.Parameter;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.function.number.RandomValue;
import io.partita.planner.values.implicit.ClockReading;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A built-in function with one list of argument types, as {@code pg_proc} has it.
 *
 * @param repeats whether the last argument may be given again and again
 */
record PgProc(long oid, String name, List<Long> arguments, boolean repeats, long result, Kind kind) {
    /** What a function reads and gives. */
    enum Kind {
        IMMUTABLE,
        STABLE,
        VOLATILE,
        ROWS,
        AGGREGATE,
        WINDOW
    }

    private static final Map<String, List<PgProc>> BY_NAME = numbered(Stream.of(
                    ofTypes(),
                    ListedFunction.all().stream().flatMap(PgProc::of),
                    CatalogFunctions.BY_NAME.values().stream()
                            .map(CatalogFunction.Definition::signature)
                            .flatMap(signature -> of(
                                    signature,
                                    SessionFunctions.VOLATILE.contains(signature.name())
                                            ? Kind.VOLATILE
                                            : Kind.STABLE)),
                    RowFunction.all().flatMap(PgProc::of),
                    Stream.of(RandomValue.signatures(), SequenceFunction.signatures(), AdvisoryFunction.signatures())
                            .flatMap(texts -> texts)
                            .flatMap(text -> of(Signature.of(text), Kind.VOLATILE)))
            .flatMap(functions -> functions));
    private static final Map<Long, PgProc> BY_OID =
            all().collect(Collectors.toUnmodifiableMap(PgProc::oid, function -> function));

    static Stream<PgProc> all() {
        return BY_NAME.values().stream().flatMap(List::stream);
    }

    static List<PgProc> named(String name) {
        return BY_NAME.getOrDefault(name, List.of());
    }

    static Optional<PgProc> find(long oid) {
        return Optional.ofNullable(BY_OID.get(oid));
    }

    /** The function with these argument types, or else one that takes them. Partita has one ABS, where PostgreSQL has one for each type of number. */
    static Optional<PgProc> find(String name, List<Long> types) {
        return Stream.concat(
                        named(name).stream().filter(function -> function.arguments.equals(types)),
                        named(name).stream().filter(function -> function.takes(types)))
                .findFirst();
    }

    private boolean takes(List<Long> types) {
        return types.size() == arguments.size()
                && IntStream.range(0, types.size()).allMatch(place -> takes(arguments.get(place), types.get(place)));
    }

    private static boolean takes(long parameter, long given) {
        PostgresqlType type = PostgresqlType.ofOid(given).orElse(null);
        if (parameter == given || parameter == PseudoType.ANY.oid || parameter == PseudoType.ANYELEMENT.oid) {
            return true;
        } else if (type == null || type.arrayOid() == given) {
            return type != null && parameter == PseudoType.ANYARRAY.oid;
        }
        return (parameter == PostgresqlType.NUMERIC.oid() && type.category() == 'N')
                || (parameter == PostgresqlType.TIMESTAMPTZ.oid() && type.category() == 'D')
                || (parameter == PostgresqlType.JSONB.oid() && type == PostgresqlType.JSON);
    }

    private static Map<String, List<PgProc>> numbered(Stream<PgProc> functions) {
        Oids oids = new Oids("routine");
        return functions
                .sorted(Comparator.comparing(PgProc::name))
                .map(each -> new PgProc(
                        oids.next(each.name), each.name, each.arguments, each.repeats, each.result, each.kind))
                .collect(Collectors.groupingBy(PgProc::name, LinkedHashMap::new, Collectors.toUnmodifiableList()));
    }

    /** The routines that {@code pg_type} names. */
    private static Stream<PgProc> ofTypes() {
        long oid = PostgresqlType.OID.oid();
        long modifier = PostgresqlType.INT4.oid();
        return Stream.concat(
                        Stream.of(
                                ofType("array", PseudoType.ANYARRAY.oid, List.of(oid, modifier)),
                                ofType("enum", PseudoType.ANYENUM.oid, List.of(oid)),
                                ofType("domain", PseudoType.ANY.oid, List.of(oid, modifier))),
                        Stream.of(PostgresqlType.values())
                                .map(type -> ofType(
                                        type.typeName(),
                                        type.oid(),
                                        type.modifier(List.of(1)) < 0 && type != PostgresqlType.INTERVAL
                                                ? List.of()
                                                : List.of(oid, modifier))))
                .flatMap(routines -> routines);
    }

    private static Stream<PgProc> ofType(String type, long result, List<Long> more) {
        return Stream.of(PseudoType.CSTRING, PseudoType.INTERNAL)
                .map(input -> new PgProc(
                        0,
                        type + (input == PseudoType.CSTRING ? "_in" : "_recv"),
                        Stream.concat(Stream.of(input.oid), more.stream()).toList(),
                        false,
                        result,
                        Kind.IMMUTABLE));
    }

    /** Any function may read a setting of the session, so none of the library counts as immutable. */
    private static Stream<PgProc> of(ListedFunction function) {
        String arguments = function.arguments().replace(" [ORDER BY ...]", "").replaceFirst("\\* \\| (.*)", "[$1]");
        return of(
                Signature.of(function.name() + "(" + arguments + ") " + function.result()),
                switch (function.theme()) {
                    case "aggregate" -> Kind.AGGREGATE;
                    case "window" -> Kind.WINDOW;
                    default ->
                        function.name().equals(ClockReading.CLOCK_TIMESTAMP.name()) ? Kind.VOLATILE : Kind.STABLE;
                });
    }

    private static Stream<PgProc> of(RowFunction function) {
        SqlType result =
                function.columns().size() == 1 ? function.columns().get(0).type() : SqlType.ANY;
        return of(Signature.of(function.rows().signature().text().replaceFirst("LIST$", result.name())), Kind.ROWS);
    }

    /** One function for each number of arguments, and each choice of their types. */
    private static Stream<PgProc> of(Signature signature, Kind kind) {
        List<Parameter> parameters = signature.parameters();
        return IntStream.rangeClosed(signature.required(), parameters.size())
                .boxed()
                .flatMap(count -> choices(parameters.subList(0, count)))
                .map(types -> new PgProc(
                        0,
                        signature.name().toLowerCase(Locale.ROOT),
                        types,
                        signature.repeats() && types.size() == parameters.size(),
                        type(signature.result()),
                        kind));
    }

    private static Stream<List<Long>> choices(List<Parameter> parameters) {
        if (parameters.isEmpty()) {
            return Stream.of(List.of());
        }
        return Stream.of(parameters.get(0).type().split("\\|", -1))
                .map(PgProc::type)
                .distinct()
                .flatMap(first -> choices(parameters.subList(1, parameters.size()))
                        .map(rest ->
                                Stream.concat(Stream.of(first), rest.stream()).toList()));
    }

    private static long type(String name) {
        return switch (name) {
            case "ANY" -> PseudoType.ANY.oid;
            case "T" -> PseudoType.ANYELEMENT.oid;
            case "LIST", "SET" -> PseudoType.ANYARRAY.oid;
            case "UNIT" -> PostgresqlType.TEXT.oid();
            case "TIMESTAMP" -> PostgresqlType.TIMESTAMPTZ.oid();
            default -> PostgresqlType.of(SqlType.valueOf(name)).oid();
        };
    }
}
