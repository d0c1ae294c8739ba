package io.partita.planner.model.system;

import io.partita.planner.model.type.EnumType;
import io.partita.planner.model.type.PostgresqlType;
import io.partita.planner.model.type.SqlType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The views of {@code pg_catalog} that describe types. */
final class TypeViews {
    private record EnumLabel(long oid, PgType type, int number, String text) {}

    private static final long INTERNAL_LANGUAGE = 12;

    /** The routines that {@code pg_type} names, with their OIDs. There are no others in {@code pg_proc}. */
    static final Map<String, Long> ROUTINES = routines();

    static final List<CatalogView.Definition<?>> ALL = List.of(
            CatalogView.of("pg_type", objects -> objects.types().stream())
                    .with("oid", PgType::oid)
                    .with("typname", PgType::name)
                    .with("typnamespace", type -> type.namespace().oid())
                    .with("typowner", type -> Oids.USER)
                    .with("typlen", PgType::length)
                    .with("typtype", type -> type.isEnum() ? "e" : type.domain() == null ? "b" : "d")
                    .with(
                            "typcategory",
                            type -> type.isArray()
                                    ? "A"
                                    : type.isEnum()
                                            ? "E"
                                            : String.valueOf(type.base().category()))
                    .with("typisdefined", type -> true)
                    .with("typdelim", type -> ",")
                    .with("typelem", PgType::elementOid)
                    .with("typarray", PgType::arrayOid)
                    .with("typinput", type -> ROUTINES.get(type.routine("in")))
                    .with("typreceive", type -> ROUTINES.get(type.routine("recv")))
                    .with("typstorage", PgType::storage)
                    .with(
                            "typnotnull",
                            type -> type.domain() != null && type.domain().isRequired())
                    .with(
                            "typbasetype",
                            type -> type.domain() == null
                                    ? 0
                                    : PgType.declared(type.domain().base()).oid())
                    .with(
                            "typtypmod",
                            type -> type.domain() == null
                                    ? -1
                                    : PgType.modifier(type.domain().base()))
                    .with("typcollation", PgType::collation)
                    .with(
                            "typdefault",
                            (objects, type) -> type.domain() == null ? null : new PgDefault(objects).of(type.domain())),
            CatalogView.of("pg_enum", TypeViews::labels)
                    .with("oid", EnumLabel::oid)
                    .with("enumtypid", label -> label.type().oid())
                    .with("enumsortorder", EnumLabel::number)
                    .typed(SqlType.INTEGER, "enumsortorder")
                    .with("enumlabel", EnumLabel::text),
            CatalogView.of("pg_proc", objects -> ROUTINES.keySet().stream())
                    .with("oid", name -> ROUTINES.get(name))
                    .with("proname", name -> name)
                    .with("pronamespace", name -> PgNamespace.PG_CATALOG.oid())
                    .with("proowner", name -> Oids.USER)
                    .with("prokind", name -> "f")
                    .with("prolang", name -> INTERNAL_LANGUAGE)
                    .with("prosrc", name -> name)
                    .with("provolatile", name -> "i")
                    .with("proparallel", name -> "s"),
            CatalogView.of("pg_language", objects -> Stream.of("internal"))
                    .with("oid", name -> INTERNAL_LANGUAGE)
                    .with("lanname", name -> name)
                    .with("lanowner", name -> Oids.USER),
            CatalogView.of("pg_collation", objects -> Stream.of("default"))
                    .with("oid", name -> PgType.DEFAULT_COLLATION)
                    .with("collname", name -> name)
                    .with("collowner", name -> Oids.USER)
                    .with("collprovider", name -> "d")
                    .with("collisdeterministic", name -> true)
                    .with("collencoding", name -> -1)
                    .with("collnamespace", name -> PgNamespace.PG_CATALOG.oid()));

    private TypeViews() {}

    private static Map<String, Long> routines() {
        Oids oids = new Oids("routine");
        Map<String, Long> routines = new TreeMap<>();
        Stream.concat(
                        Stream.of("array", "enum", "domain"),
                        Stream.of(PostgresqlType.values()).map(PostgresqlType::typeName))
                .flatMap(type -> Stream.of(type + "_in", type + "_recv"))
                .forEach(name -> routines.put(name, oids.next(name)));
        return Collections.unmodifiableMap(routines);
    }

    /** The labels of an enum have ascending OIDs, because SQLAlchemy sorts by them. */
    private static Stream<EnumLabel> labels(SchemaObjects objects) {
        Oids oids = new Oids("label");
        List<EnumLabel> labels = new ArrayList<>();
        for (PgType type : objects.types()) {
            List<String> texts = type.isEnum() ? ((EnumType) type.user()).labels() : List.of();
            for (int i = 0; i < texts.size(); i++) {
                labels.add(new EnumLabel(oids.next(type.name()), type, i + 1, texts.get(i)));
            }
        }
        return labels.stream();
    }
}
