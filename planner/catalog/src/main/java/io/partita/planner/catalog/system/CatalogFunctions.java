package io.partita.planner.catalog.system;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.catalog.system.CatalogFunction.Call;
import io.partita.planner.catalog.system.CatalogFunction.Definition;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.session.PostgresqlSettings;
import io.partita.planner.values.type.CatalogForm;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueJson;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The functions of {@code pg_catalog} that clients use to describe objects. */
final class CatalogFunctions {
    private static final ValueForm TEXTS = ValueForm.NONE.array(SqlType.STRING);
    private static final List<String> SIZE_UNITS = List.of("bytes", "kB", "MB", "GB", "TB", "PB");

    static final Map<String, Definition> BY_NAME = Stream.of(
                    conversions(), definitions(), facts(), ofModifiers(), ofAbsentObjects(), SessionFunctions.all())
            .flatMap(functions -> functions)
            .collect(Collectors.toUnmodifiableMap(
                    function -> function.signature().name(), function -> function));

    private CatalogFunctions() {}

    private static Stream<Definition> conversions() {
        Stream<Definition> ofOids = Stream.of(CatalogForm.values())
                .filter(form -> form != CatalogForm.VECTOR)
                .flatMap(form -> Stream.of(
                        of(form + "(object ANY) BIGINT", form.form(), call -> call.oid(0, form)),
                        of(
                                "TO_" + form + "(name STRING) BIGINT",
                                form.form(),
                                call -> call.objects().names().find(form, call.text(0))),
                        // An array that is computed holds the names, since only a single value has a catalog form.
                        of(
                                form + "NAMES(objects LIST) LIST",
                                TEXTS,
                                call -> names(call, form).toList()),
                        of(
                                form + "OUT(oid NUMBER) STRING",
                                call -> call.objects().names().text(form, call.number(0)))));
        return Stream.concat(
                ofOids,
                Stream.of(
                        of("VECTORIN(numbers ANY) LIST", CatalogForm.VECTOR.form(), CatalogFunctions::vector),
                        of(
                                "VECTOROUT(vector LIST) STRING",
                                call -> Spread.elements(call.values().get(0)).stream()
                                        .map(ValueJson::of)
                                        .collect(Collectors.joining(" "))),
                        // The binder passes the name of the value's type.
                        of(
                                "PG_TYPEOF(value ANY) BIGINT",
                                CatalogForm.REGTYPE.form(),
                                call -> call.oid(0, CatalogForm.REGTYPE)),
                        of("PARSE_IDENT(name STRING) LIST", TEXTS, CatalogFunctions::nameParts),
                        of(
                                "NAMECONCATOID(name STRING, oid NUMBER) STRING",
                                call -> call.text(0) + "_" + call.number(1)),
                        of("PG_SIZE_PRETTY(bytes NUMBER) STRING", call -> size(call.number(0))),
                        of(
                                "PG_ENCODING_TO_CHAR(encoding NUMBER) STRING",
                                call -> call.number(0) == DatabaseViews.UTF8 ? "UTF8" : "")));
    }

    private static Stream<Definition> definitions() {
        return Stream.of(
                of(
                        "FORMAT_TYPE(type NUMBER, modifier NUMBER) STRING",
                        call -> call.objects()
                                .names()
                                .typeText(call.number(0), (int) call.number(1))
                                .orElse(call.number(0) == 0 ? "-" : "???")),
                of(
                        "PG_GET_EXPR(expression STRING, relation NUMBER [, pretty BOOLEAN]) STRING",
                        call -> new PgDefault(call.objects()).ofNode(call.text(0), call.flag(2))),
                of(
                        "PG_GET_INDEXDEF(index NUMBER [, column NUMBER, pretty BOOLEAN]) STRING",
                        call -> call.relation(PgIndex.class)
                                .map(index -> call.number(1) > 0
                                        ? index.part(call.number(1))
                                        : index.definition(call.flag(2)))),
                of(
                        "PG_GET_CONSTRAINTDEF(constraint NUMBER [, pretty BOOLEAN]) STRING",
                        call -> Optional.ofNullable(call.objects().constraints().get(call.number(0)))
                                .map(constraint -> constraint.definition(call.flag(1)))),
                of(
                        "PG_GET_VIEWDEF(view ANY [, pretty ANY]) STRING",
                        call -> call.relation(PgRelation.class)
                                .flatMap(call.objects()::queryOf)
                                .map(query -> " " + query + ";")),
                of(
                        "OIDVECTORTYPES(types LIST) STRING",
                        call -> names(call, CatalogForm.REGTYPE).collect(Collectors.joining(", "))),
                of("PG_GET_FUNCTION_ARGUMENTS(function NUMBER [, pretty BOOLEAN]) STRING", CatalogFunctions::arguments),
                of(
                        "PG_GET_FUNCTION_IDENTITY_ARGUMENTS(function NUMBER [, pretty BOOLEAN]) STRING",
                        CatalogFunctions::arguments),
                of(
                        "PG_GET_FUNCTION_RESULT(function NUMBER [, pretty BOOLEAN]) STRING",
                        call -> PgProc.find(call.number(0))
                                .map(function -> (function.kind() == PgProc.Kind.ROWS ? "SETOF " : "")
                                        + call.objects().names().text(CatalogForm.REGTYPE, function.result()))),
                of("PG_GET_SERIAL_SEQUENCE(table STRING, column STRING) STRING", CatalogFunctions::serialSequence),
                of("OBJ_DESCRIPTION(object NUMBER [, catalog STRING]) STRING", call -> switch (call.has(1)
                        ? call.text(1)
                        : "pg_class") {
                    case "pg_class" -> comment(call, 0);
                    case "pg_namespace" ->
                        call.number(0) == PgNamespace.PUBLIC.oid() ? PgNamespace.PUBLIC_COMMENT : null;
                    case "pg_constraint" ->
                        Optional.ofNullable(call.objects().constraints().get(call.number(0)))
                                .map(PgConstraint::comment)
                                .orElse(null);
                    default -> null;
                }),
                // Databases and roles have no comments.
                of("SHOBJ_DESCRIPTION(object NUMBER, catalog STRING) STRING", call -> null),
                of("COL_DESCRIPTION(table NUMBER, column NUMBER) STRING", call -> comment(call, (int) call.number(1))));
    }

    private static Stream<Definition> facts() {
        return Stream.of(
                of(
                        "CURRENT_SCHEMAS(implicit BOOLEAN) LIST",
                        TEXTS,
                        call -> call.flag(0)
                                ? List.of(PgNamespace.PG_CATALOG.text(), PostgresqlSettings.SCHEMA)
                                : List.of(PostgresqlSettings.SCHEMA)),
                of(
                        "PG_GET_USERBYID(role NUMBER) STRING",
                        call -> call.number(0) == Oids.USER
                                ? call.objects().user()
                                : "unknown (OID=" + call.number(0) + ")"),
                of(
                        "PG_TABLE_IS_VISIBLE(relation NUMBER) BOOLEAN",
                        call -> call.relation(PgRelation.class).map(relation -> isVisible(relation, call.objects()))),
                of(
                        "PG_TYPE_IS_VISIBLE(type NUMBER) BOOLEAN",
                        call -> call.objects().type(call.number(0)).map(type -> true)),
                of(
                        "PG_COLLATION_IS_VISIBLE(collation NUMBER) BOOLEAN",
                        call -> call.number(0) == PgType.DEFAULT_COLLATION),
                of(
                        "PG_FUNCTION_IS_VISIBLE(function NUMBER) BOOLEAN",
                        call -> PgProc.find(call.number(0)).isPresent()),
                of(
                        "PG_RELATION_IS_PUBLISHABLE(relation ANY) BOOLEAN",
                        call -> call.relation(PgRelation.class).map(relation -> false)),
                of(
                        "PG_RELATION_SIZE(relation ANY) BIGINT",
                        call -> call.relation(PgRelation.class).map(RelationViews::bytes)),
                of(
                        "PG_TABLE_SIZE(relation ANY) BIGINT",
                        call -> call.relation(PgRelation.class).map(RelationViews::bytes)),
                of(
                        "PG_TOTAL_RELATION_SIZE(relation ANY) BIGINT",
                        call -> call.relation(PgRelation.class).map(CatalogFunctions::totalBytes)),
                of(
                        "PG_DATABASE_SIZE(database ANY) BIGINT",
                        call -> means(
                                        call.text(0),
                                        call.objects().catalog().databases().current())
                                ? call.objects()
                                        .all(PgTable.class)
                                        .mapToLong(CatalogFunctions::totalBytes)
                                        .sum()
                                : null),
                // No server is a standby that replays a log.
                of("PG_IS_IN_RECOVERY() BOOLEAN", call -> false),
                of(
                        "PG_INDEXES_SIZE(relation ANY) BIGINT",
                        call -> call.relation(PgRelation.class)
                                .map(relation -> totalBytes(relation) - RelationViews.bytes(relation))),
                of(
                        "PG_SEQUENCE_LAST_VALUE(sequence ANY) BIGINT",
                        call -> call.relation(PgRelation.OfSequence.class)
                                .map(found -> RelationViews.lastValue(found.sequence()))),
                of("PG_INDEXAM_HAS_PROPERTY(method NUMBER, property STRING) BOOLEAN", call -> switch (call.text(1)) {
                    case "can_order" -> call.number(0) == RelationViews.AccessMethod.BTREE.oid;
                    case "can_unique", "can_multi_col", "can_include" -> true;
                    case "can_exclude" -> false;
                    default -> null;
                }),
                of(
                        "PG_INDEX_COLUMN_HAS_PROPERTY(index ANY, column NUMBER, property STRING) BOOLEAN",
                        call -> call.relation(PgIndex.class).map(index -> index.has(call.number(1), call.text(2)))),
                of("PG_IDENTIFY_OBJECT(catalog ANY, object NUMBER, column NUMBER) MAP", CatalogFunctions::identity),
                of("PG_TABLESPACE_LOCATION(tablespace NUMBER) STRING", call -> ""),
                // A session sees only its own temporary objects, and scans are not counted.
                of("PG_IS_OTHER_TEMP_SCHEMA(schema NUMBER) BOOLEAN", call -> false),
                of(
                        "PG_MY_TEMP_SCHEMA() BIGINT",
                        call -> call.objects().hasTemporarySchema() ? PgNamespace.PG_TEMP_1.oid() : 0),
                of("PG_STAT_GET_NUMSCANS(relation NUMBER) BIGINT", call -> null),
                of(
                        "PG_HAS_ROLE(userOrRole ANY, roleOrPrivilege ANY [, privilege STRING]) BOOLEAN",
                        call -> isUser(call, 0) && isUser(call, call.values().size() - 2)),
                privilege("SEQUENCE", CatalogFunctions::isRelation),
                privilege("TABLE", CatalogFunctions::isRelation),
                privilege("ANY_COLUMN", CatalogFunctions::isRelation),
                privilege("SCHEMA", CatalogFunctions::isSchema),
                privilege("DATABASE", CatalogFunctions::isDatabase));
    }

    /** The helpers of {@code information_schema}, which take the OID of a type and its modifier. */
    private static Stream<Definition> ofModifiers() {
        return Stream.of(
                ofModifier("CHAR_MAX_LENGTH", (objects, column) -> ColumnTypeViews.size(column, SqlType.STRING, 0)),
                ofModifier("NUMERIC_PRECISION", ColumnTypeViews::precision),
                ofModifier("NUMERIC_SCALE", ColumnTypeViews::scale),
                ofModifier("DATETIME_PRECISION", (objects, column) -> ColumnTypeViews.secondDigits(column)));
    }

    private static Definition ofModifier(String name, BiFunction<SchemaObjects, PgAttribute, @Nullable Integer> size) {
        return of(
                "_PG_" + name + "(type NUMBER, modifier NUMBER) INTEGER",
                call -> call.objects()
                        .type(call.number(0))
                        .filter(type -> type.user() == null && !type.isArray())
                        .map(type -> size.apply(
                                call.objects(),
                                ColumnTypeViews.ofDeclaration(
                                        type.text((int) call.number(1)).toUpperCase(Locale.ROOT)))));
    }

    /** No OID is that of a trigger, a rule, a stored function and so on. PostgreSQL gives NULL for such an OID too. */
    private static Stream<Definition> ofAbsentObjects() {
        return Stream.of(
                        "TRIGGERDEF",
                        "RULEDEF",
                        "PARTKEYDEF",
                        "STATISTICSOBJDEF_COLUMNS",
                        "STATISTICSOBJDEF",
                        "PARTITION_CONSTRAINTDEF",
                        "FUNCTIONDEF",
                        "FUNCTION_SQLBODY")
                .map(subject -> of("PG_GET_" + subject + "(object NUMBER [, pretty BOOLEAN]) STRING", call -> null));
    }

    static Definition of(String signature, Function<Call, ?> body) {
        return of(signature, ValueForm.NONE, body);
    }

    static Definition of(String signature, ValueForm form, Function<Call, ?> body) {
        return new Definition(Signature.of(signature), form, body);
    }

    /** The user owns all that the catalog shows. Policies decide on each request, and a store does not say in advance how. */
    private static Definition privilege(String subject, BiFunction<Call, Integer, Boolean> isShown) {
        return of(
                "HAS_" + subject + "_PRIVILEGE(userOrObject ANY, objectOrPrivilege ANY [, privilege STRING]) BOOLEAN",
                call -> {
                    int object = call.values().size() - 2;
                    if (object > 0 && !isUser(call, 0)) {
                        throw new QueryException(
                                QueryErrorCode.UNKNOWN_INDEX,
                                "there is no role " + call.text(0) + "; the only one is CURRENT_USER");
                    }
                    return isShown.apply(call, object);
                });
    }

    private static boolean isVisible(PgRelation relation, SchemaObjects objects) {
        boolean isHidden = relation.namespace() == PgNamespace.PUBLIC
                && objects.hasTemporarySchema()
                && objects.all(PgRelation.class)
                        .anyMatch(other -> other.namespace() == PgNamespace.PG_TEMP_1
                                && other.name().equals(relation.name()));
        return relation.namespace() != PgNamespace.INFORMATION_SCHEMA && !isHidden;
    }

    private static boolean isUser(Call call, int place) {
        return List.of(call.objects().user(), String.valueOf(Oids.USER)).contains(call.text(place));
    }

    private static boolean isRelation(Call call, int place) {
        return call.objects()
                .find(PgRelation.class, call.oid(place, CatalogForm.REGCLASS))
                .isPresent();
    }

    private static boolean isSchema(Call call, int place) {
        return Stream.of(PgNamespace.values())
                .anyMatch(schema -> schema.oid() == call.oid(place, CatalogForm.REGNAMESPACE));
    }

    private static boolean isDatabase(Call call, int place) {
        return call.objects().databases().anyMatch(name -> means(call.text(place), name));
    }

    private static boolean means(String nameOrOid, String database) {
        return List.of(database, String.valueOf(Oids.ofDatabase(database))).contains(nameOrOid);
    }

    private static Optional<String> arguments(Call call) {
        return PgProc.find(call.number(0))
                .map(function -> call.objects().names().arguments(function, ", "));
    }

    /** Reads an array, its text, or numbers between spaces. */
    private static List<Long> vector(Call call) {
        Call elements = new Call(
                call.objects(),
                call.values().get(0) instanceof AttributeValue.ListValue list
                        ? list.elements()
                        : Stream.of(call.text(0).split("[\\s{},]+", -1))
                                .filter(word -> !word.isEmpty())
                                .<AttributeValue>map(AttributeValue::of)
                                .toList());
        if (!elements.values().stream().allMatch(Truth::isKnown)) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE, "an oidvector or int2vector cannot hold NULL; leave it out");
        }
        return IntStream.range(0, elements.values().size())
                .mapToObj(elements::number)
                .toList();
    }

    private static Optional<String> comment(Call call, int column) {
        return call.relation(PgTable.class).map(table -> table.comments().get(column));
    }

    private static Optional<String> serialSequence(Call call) {
        return call.relation(PgTable.class)
                .flatMap(owner -> owner.table().column(call.text(1)).map(owner::sequence))
                .map(name -> PostgresqlSettings.SCHEMA + "." + PgText.name(name));
    }

    private static List<String> nameParts(Call call) {
        List<Identifier> parts = PgText.parts(call.text(0));
        if (parts.isEmpty()) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE,
                    "'" + call.text(0) + "' is no name; put each of its parts in double quotes");
        }
        return parts.stream().map(Identifier::text).toList();
    }

    private static long totalBytes(PgRelation relation) {
        return RelationViews.bytes(relation)
                + (relation instanceof PgTable own
                        ? own.table().description().indexes().values().stream()
                                .mapToLong(index -> index.size().bytes())
                                .sum()
                        : 0);
    }

    /** The next unit is used from ten of it on. */
    private static String size(long bytes) {
        double amount = (double) bytes;
        int unit = 0;
        while (Math.round(Math.abs(amount)) >= 10 * 1024 && unit < SIZE_UNITS.size() - 1) {
            amount /= 1024;
            unit++;
        }
        return Math.round(amount) + " " + SIZE_UNITS.get(unit);
    }

    /** Only relations are identified. */
    private static Optional<AttributeValue> identity(Call call) {
        return call.objects()
                .find(PgRelation.class, call.number(1))
                .filter(relation -> call.oid(0, CatalogForm.REGCLASS) == CatalogView.PG_CLASS && call.number(2) == 0)
                .map(relation -> AttributeValue.of(Map.of(
                        "type",
                                AttributeValue.of(Map.of("r", "table", "v", "view", "i", "index", "S", "sequence")
                                        .get(relation.kind())),
                        "schema", AttributeValue.of(relation.namespace().text()),
                        "name", AttributeValue.of(PgText.name(relation.name())),
                        "identity",
                                AttributeValue.of(relation.namespace().text() + "." + PgText.name(relation.name())))));
    }

    private static Stream<@Nullable String> names(Call call, CatalogForm form) {
        return Spread.elements(call.values().get(0)).stream()
                .map(object -> Truth.isKnown(object)
                        ? call.objects().names().text(form, new Call(call.objects(), List.of(object)).oid(0, form))
                        : null);
    }
}
