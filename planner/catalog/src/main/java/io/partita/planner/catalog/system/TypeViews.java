package io.partita.planner.catalog.system;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The views of {@code pg_catalog} that describe types, functions and casts. */
final class TypeViews {
    private record EnumLabel(long oid, PgType type, int number, String text) {}

    private static final long INTERNAL_LANGUAGE = 12;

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
                    .with(
                            "typinput",
                            type -> PgProc.named(type.routine("in")).get(0).oid())
                    .with(
                            "typreceive",
                            type -> PgProc.named(type.routine("recv")).get(0).oid())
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
            CatalogView.keyed(
                            "pg_proc",
                            "proname",
                            (objects, only) -> only instanceof AttributeValue.StringValue name
                                    ? PgProc.named(name.value()).stream()
                                    : PgProc.all())
                    .with("oid", PgProc::oid)
                    .with("proname prosrc", PgProc::name)
                    .with("pronamespace", function -> PgNamespace.PG_CATALOG.oid())
                    .with("proowner", function -> Oids.USER)
                    .with("prokind", function -> switch (function.kind()) {
                        case AGGREGATE -> "a";
                        case WINDOW -> "w";
                        default -> "f";
                    })
                    .with("proretset", function -> function.kind() == PgProc.Kind.ROWS)
                    .with("prorettype", PgProc::result)
                    .with("pronargs", function -> function.arguments().size())
                    .with("proargtypes", PgProc::arguments)
                    .with(
                            "provariadic",
                            function -> function.repeats()
                                    ? function.arguments()
                                            .get(function.arguments().size() - 1)
                                    : 0)
                    .with("prolang", function -> INTERNAL_LANGUAGE)
                    .with("provolatile", function -> switch (function.kind()) {
                        case IMMUTABLE -> "i";
                        case VOLATILE -> "v";
                        default -> "s";
                    })
                    .with("proparallel", function -> "s"),
            CatalogView.of("pg_cast", objects -> PgCast.all())
                    .with(
                            "oid",
                            cast -> new Oids("cast")
                                    .next(cast.source().name(), cast.target().name()))
                    .with("castsource", cast -> cast.source().oid())
                    .with("casttarget", cast -> cast.target().oid())
                    .with("castcontext", PgCast::context)
                    .with("castmethod", cast -> "i"),
            // Rails writes this row into each schema file, which would otherwise differ between the two databases.
            CatalogView.of(
                            "pg_extension",
                            objects -> Stream.of("plpgsql")
                                    .filter(name ->
                                            objects.execution().options().has(Meaning.USUAL_EXTENSION)))
                    .with("oid", name -> new Oids("extension").next(name))
                    .with("extname", name -> name)
                    .with("extversion", name -> "1.0")
                    .with("extowner", name -> Oids.USER)
                    .with("extnamespace", name -> PgNamespace.PG_CATALOG.oid()),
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
