package io.partita.planner.model.system;

import io.partita.planner.model.type.CatalogForm;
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

    /** The routines that {@code pg_type} names, with their OIDs. There are no others in {@code pg_proc}. */
    static final Map<String, Long> ROUTINES = routines();

    static final List<CatalogView.Definition<?>> ALL = List.of(
            CatalogView.of("pg_type", objects -> objects.types().stream())
                    .bigint("oid", PgType::oid)
                    .text("typname", PgType::name)
                    .bigint("typnamespace", type -> type.namespace().oid())
                    .bigint("typowner", type -> Oids.USER)
                    .integer("typlen", PgType::length)
                    .text("typtype", type -> type.isEnum() ? "e" : type.domain() == null ? "b" : "d")
                    .text(
                            "typcategory",
                            type -> type.isArray()
                                    ? "A"
                                    : type.isEnum()
                                            ? "E"
                                            : String.valueOf(type.base().category()))
                    .flag("typisdefined", type -> true)
                    .text("typdelim", type -> ",")
                    .bigint("typrelid", type -> 0)
                    .bigint("typelem", PgType::elementOid)
                    .bigint("typarray", PgType::arrayOid)
                    .as(CatalogForm.REGPROC, "typinput", type -> ROUTINES.get(type.routine("in")))
                    .as(CatalogForm.REGPROC, "typreceive", type -> ROUTINES.get(type.routine("recv")))
                    .text("typstorage", PgType::storage)
                    .flag(
                            "typnotnull",
                            type -> type.domain() != null && type.domain().isRequired())
                    .bigint(
                            "typbasetype",
                            type -> type.domain() == null
                                    ? 0
                                    : PgType.declared(type.domain().base()).oid())
                    .integer(
                            "typtypmod",
                            type -> type.domain() == null
                                    ? -1
                                    : PgType.modifier(type.domain().base()))
                    .bigint("typcollation", PgType::collation)
                    .text(
                            "typdefault",
                            type -> type.domain() == null ? null : type.domain().byDefault())
                    .nulls(SqlType.LIST, "typacl"),
            CatalogView.of("pg_enum", TypeViews::labels)
                    .bigint("oid", EnumLabel::oid)
                    .bigint("enumtypid", label -> label.type().oid())
                    .integer("enumsortorder", EnumLabel::number)
                    .text("enumlabel", EnumLabel::text),
            CatalogView.of("pg_proc", objects -> ROUTINES.keySet().stream())
                    .bigint("oid", name -> ROUTINES.get(name))
                    .text("proname", name -> name)
                    .bigint("pronamespace", name -> PgNamespace.PG_CATALOG.oid())
                    .bigint("proowner", name -> Oids.USER)
                    .text("prokind", name -> "f")
                    .flag("proretset", name -> false)
                    .nulls(SqlType.BIGINT, "prorettype pronargs")
                    .nulls(SqlType.LIST, "proargtypes proallargtypes proargmodes proargnames"),
            CatalogView.of("pg_collation", objects -> Stream.of("default"))
                    .bigint("oid", name -> PgType.DEFAULT_COLLATION)
                    .text("collname", name -> name)
                    .bigint("collnamespace", name -> PgNamespace.PG_CATALOG.oid()));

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
