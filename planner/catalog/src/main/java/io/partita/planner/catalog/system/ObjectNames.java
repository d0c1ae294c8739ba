package io.partita.planner.catalog.system;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.NameMatch;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.type.CatalogForm;
import io.partita.planner.values.type.NameLength;
import io.partita.planner.values.type.TypeNames;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts between the names of objects and their OIDs, for one execution. Safe to share between threads. */
final class ObjectNames {
    private static final Pattern CALL = Pattern.compile("(?s)([^(]++)\\((.*)\\)");

    private final SchemaObjects objects;

    /** A cast in a condition asks for the same name in every row. */
    private final Map<Map.Entry<CatalogForm, String>, Long> found = new HashMap<>();

    ObjectNames(SchemaObjects objects) {
        this.objects = objects;
    }

    /** As {@link #find}, but it throws a {@link QueryException} if there is no such object. */
    long require(CatalogForm form, String text) {
        return find(form, text).orElseThrow(() -> switch (form) {
            case REGCLASS ->
                new QueryException(
                        QueryErrorCode.UNKNOWN_TABLE,
                        "there is no relation " + text + "; pg_class lists them, and TO_REGCLASS gives NULL instead");
            case REGTYPE ->
                new QueryException(
                        QueryErrorCode.UNKNOWN_INDEX,
                        "there is no type " + text + "; pg_type lists them, and TO_REGTYPE gives NULL instead");
            case REGPROC, REGPROCEDURE ->
                new QueryException(
                        QueryErrorCode.UNKNOWN_FUNCTION,
                        "pg_proc has no function " + text + "; SHOW FUNCTIONS lists those of Partita");
            case REGROLE, REGOPER, REGOPERATOR ->
                new QueryException(
                        QueryErrorCode.UNKNOWN_INDEX,
                        "the catalog has no " + form + " " + text + "; TO_" + form + " gives NULL instead");
            default ->
                new QueryException(
                        QueryErrorCode.UNKNOWN_INDEX, "there is no schema " + text + "; all tables are in public");
        });
    }

    /** The OID of the object that a name means, which may have quotes and a schema. */
    synchronized Optional<Long> find(CatalogForm form, String text) {
        return Optional.ofNullable(found.computeIfAbsent(
                Map.entry(form, text),
                key -> search(form, text)
                        .or(() -> form == CatalogForm.REGCLASS ? sequence(text) : Optional.empty())
                        .orElse(null)));
    }

    /** PG_GET_SERIAL_SEQUENCE gives a name without quotes, whatever signs it has. */
    private Optional<Long> sequence(String name) {
        return objects.all(PgRelation.OfSequence.class)
                .filter(found -> found.sequence().name().equals(name))
                .map(PgRelation::oid)
                .findFirst();
    }

    private Optional<Long> search(CatalogForm form, String text) {
        List<Identifier> written = PgText.parts(text);
        List<Identifier> parts = written.size() == 3
                        && written.get(0)
                                .text()
                                .equals(objects.catalog().databases().current())
                ? written.subList(1, 3)
                : written;
        if (form == CatalogForm.REGTYPE) {
            return type(text).map(PgType::oid).or(() -> PseudoType.named(text).map(type -> type.oid));
        } else if (form == CatalogForm.REGPROCEDURE && text.contains("(")) {
            return function(text);
        } else if (parts.isEmpty() || parts.size() > 2) {
            return Optional.empty();
        }
        Identifier name = parts.get(parts.size() - 1);
        return switch (form) {
            case REGROLE -> Optional.of(Oids.USER).filter(user -> name.text().equals(objects.user()));
            case REGOPER, REGOPERATOR -> Optional.empty();
            case REGCLASS -> relation(parts.size() == 1 ? null : parts.get(0).text(), name);
            case REGPROC, REGPROCEDURE ->
                PgProc.named(name.text()).stream()
                        .filter(function ->
                                parts.size() == 1 || parts.get(0).text().equals(PgNamespace.PG_CATALOG.text()))
                        .map(PgProc::oid)
                        .findFirst();
            default ->
                Stream.of(PgNamespace.values())
                        .filter(schema -> schema.text().equals(name.text()))
                        .map(PgNamespace::oid)
                        .findFirst();
        };
    }

    /** Finds a function by its name and the types of its arguments: {@code round(numeric(8,2), integer)}. */
    private Optional<Long> function(String text) {
        Matcher call = CALL.matcher(text.strip());
        if (!call.matches()) {
            return Optional.empty();
        }
        List<Long> types = call.group(2).isBlank()
                ? List.of()
                : Stream.of(call.group(2).replaceAll("\\([\\d\\s,]*+\\)", "").split(",", Signature.MOST))
                        .map(type -> search(CatalogForm.REGTYPE, type.strip()).orElse(0L))
                        .toList();
        return search(CatalogForm.REGPROC, call.group(1))
                .flatMap(PgProc::find)
                .flatMap(named -> PgProc.find(named.name(), types))
                .map(PgProc::oid);
    }

    /** The name of a type in a declaration. */
    Optional<String> typeText(long oid, int modifier) {
        return objects.type(oid)
                .map(type -> type.text(modifier))
                .or(() -> PseudoType.of(oid).map(PseudoType::text));
    }

    /** The types of the arguments of a function. */
    String arguments(PgProc function, String separator) {
        return function.arguments().stream()
                .map(type -> text(CatalogForm.REGTYPE, type))
                .collect(Collectors.joining(separator));
    }

    private Optional<Long> relation(@Nullable String schema, Identifier name) {
        return relationCalled(schema, name)
                .or(() -> NameLength.of(name.text()) > NameLength.LIMIT
                        ? relationCalled(
                                schema,
                                new Identifier(
                                        NameLength.cut(name.text(), NameLength.LIMIT), name.quoted(), name.position()))
                        : Optional.empty());
    }

    private Optional<Long> relationCalled(@Nullable String schema, Identifier name) {
        objects.lookFor(name);
        // An index may have the name of a table, and the table then goes first.
        Map<String, PgRelation> named = objects.all(PgRelation.class)
                .filter(relation -> relation.name().equalsIgnoreCase(name.text()))
                .filter(relation -> schema == null
                        ? relation.namespace() != PgNamespace.INFORMATION_SCHEMA
                        : relation.namespace()
                                .text()
                                .equals(schema.equals("pg_temp") ? PgNamespace.PG_TEMP_1.text() : schema))
                .sorted(Comparator.comparing(PgRelation::namespace))
                .collect(Collectors.toMap(
                        PgRelation::name,
                        relation -> relation,
                        (first, later) ->
                                later instanceof PgTable || later instanceof PgRelation.OfView ? later : first));
        return Optional.ofNullable(NameMatch.of(name, named.keySet()).found())
                .map(named::get)
                .map(PgRelation::oid);
    }

    private Optional<PgType> type(String text) {
        Optional<PgType> exact = typeCalled(text);
        try {
            if (exact.isPresent() || !(RuleText.parse("NULL::" + text) instanceof Expression.Cast cast)) {
                return exact;
            }
            TypeName single = cast.type().element().orElse(cast.type());
            return (TypeNames.find(single.name()) == null
                            ? typeCalled(single.identifier().text())
                            : Optional.of(PgType.declared(single.name())))
                    .map(type -> cast.type().element().isPresent() ? type.array() : type);
        } catch (QueryException noName) {
            return Optional.empty();
        }
    }

    private Optional<PgType> typeCalled(String name) {
        return objects.types().stream().filter(type -> type.name().equals(name)).findFirst();
    }

    /** The name of an object, or its number if there is no such object. */
    String text(CatalogForm form, long oid) {
        Optional<String> name = switch (form) {
            case REGCLASS ->
                objects.find(PgRelation.class, oid)
                        .map(relation -> relation instanceof CatalogView view && !view.isOnSearchPath()
                                ? view.text()
                                : PgText.name(relation.name()));
            case REGROLE -> Optional.of(PgText.name(objects.user())).filter(user -> oid == Oids.USER);
            case REGOPER, REGOPERATOR -> Optional.of(String.valueOf(oid));
            case REGTYPE -> typeText(oid, -1);
            case REGPROC -> PgProc.find(oid).map(PgProc::name);
            case REGPROCEDURE ->
                PgProc.find(oid).map(function -> function.name() + "(" + arguments(function, ",") + ")");
            default ->
                Stream.of(PgNamespace.values())
                        .filter(schema -> schema.oid() == oid)
                        .map(PgNamespace::text)
                        .findFirst();
        };
        return name.orElse(oid == 0 ? "-" : String.valueOf(oid));
    }
}
