package io.partita.planner.model.system;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.model.catalog.Column;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.TableKeys;
import io.partita.planner.model.constraint.TableConstraint;
import io.partita.planner.model.session.PostgresqlSettings;
import io.partita.planner.model.type.PostgresqlType;
import io.partita.planner.model.type.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The views of {@code pg_catalog} that describe relations and their columns. */
final class RelationViews {
    /** The values of {@code pg_am}. An ordered index counts as a B-tree, and any other as a hash index. */
    enum AccessMethod {
        HEAP(2),
        BTREE(403),
        HASH(405),
        GIST(783),
        GIN(2742),
        SPGIST(4000);

        private final long oid;

        AccessMethod(long oid) {
            this.oid = oid;
        }

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record TypedAttribute(PgAttribute attribute, Column column, PgType type) {}

    private record Remark(long oid, long catalog, int column, String text) {}

    private record OwnedSequence(long oid, PgTable table, Column column) {}

    private static final int PAGE_BYTES = 8192;

    static final List<CatalogView.Definition<?>> ALL = List.of(
            CatalogView.of("pg_class", objects -> objects.all(PgRelation.class))
                    .bigint("oid", PgRelation::oid)
                    .text("relname", PgRelation::name)
                    .bigint("relnamespace", relation -> relation.namespace().oid())
                    .text("relkind", PgRelation::kind)
                    .bigint("relowner", relation -> Oids.USER)
                    .bigint(
                            "relam",
                            relation -> relation instanceof PgIndex index
                                    ? index.method().oid
                                    : ofTable(relation, table -> AccessMethod.HEAP.oid))
                    .bigint(
                            "reltuples",
                            relation -> ofTable(
                                    relation instanceof PgIndex index ? index.owner() : relation,
                                    table -> table.description().size().items()))
                    .bigint("relpages", relation -> (bytes(relation) + PAGE_BYTES - 1) / PAGE_BYTES)
                    .integer(
                            "relchecks",
                            relation -> ofTable(
                                    relation,
                                    table -> table.rules()
                                            .all(TableConstraint.Check.class)
                                            .size()))
                    .flag("relhasindex", relation -> relation instanceof PgTable table && table.hasIndex())
                    .flag("relhastriggers", relation -> relation instanceof PgTable table && table.hasTriggers())
                    .flag("relhasrules", relation -> relation instanceof PgRelation.OfView)
                    .text("relpersistence", relation -> "p")
                    .text("relreplident", relation -> relation instanceof PgTable ? "d" : "n")
                    .bigint("reltype reloftype reltablespace reltoastrelid", relation -> 0)
                    .flag(
                            "relisshared relhassubclass relrowsecurity relforcerowsecurity relispartition",
                            relation -> false)
                    .nulls(SqlType.LIST, "relacl reloptions")
                    .nulls(SqlType.STRING, "relpartbound"),
            CatalogView.keyed("pg_attribute", "attrelid", RelationViews::attributes)
                    .bigint("attrelid", row -> row.attribute().relation().oid())
                    .text("attname", row -> row.column().name())
                    .bigint("atttypid", row -> row.type().oid())
                    .integer("attlen", row -> row.type().length())
                    .integer("attnum", row -> row.attribute().number())
                    .integer("attndims", row -> row.type().isArray() ? 1 : 0)
                    .integer("atttypmod", row -> row.attribute().modifier())
                    .flag("attnotnull", row -> !row.column().isNullable())
                    .flag("atthasdef", row -> row.attribute().expression() != null)
                    .text("attidentity", row -> row.attribute().identity())
                    .text("attgenerated", row -> row.column().generated() == null ? "" : "s")
                    .bigint("attcollation", row -> row.type().collation())
                    .text("attstorage", row -> row.type().storage())
                    .text("attcompression", row -> "")
                    .integer("attstattarget", row -> -1)
                    .flag("attisdropped", row -> false)
                    .flag("attislocal", row -> true)
                    .nulls(SqlType.LIST, "attacl attoptions"),
            CatalogView.of(
                            "pg_attrdef",
                            objects -> PgAttribute.declared(objects).filter(column -> column.expression() != null))
                    .bigint("adrelid", column -> column.relation().oid())
                    .integer("adnum", PgAttribute::number)
                    .text("adbin", PgAttribute::expression),
            CatalogView.of("pg_description", RelationViews::remarks)
                    .bigint("objoid", Remark::oid)
                    .bigint("classoid", Remark::catalog)
                    .integer("objsubid", Remark::column)
                    .text("description", Remark::text),
            CatalogView.of("pg_am", objects -> Stream.of(AccessMethod.values()))
                    .bigint("oid", method -> method.oid)
                    .text("amname", AccessMethod::text)
                    .text("amtype", method -> method == AccessMethod.HEAP ? "t" : "i"),
            CatalogView.of("pg_sequence", objects -> objects.all(PgRelation.OfSequence.class))
                    .bigint("seqrelid", row -> row.oid())
                    .bigint("seqtypid", row -> PostgresqlType.INT8.oid())
                    .bigint("seqstart", row -> row.sequence().limits().first())
                    .bigint("seqincrement", row -> row.sequence().increment())
                    .bigint("seqmax", row -> row.sequence().limits().max())
                    .bigint("seqmin", row -> row.sequence().limits().min())
                    .bigint("seqcache", row -> 1)
                    .flag("seqcycle", row -> row.sequence().limits().cycles()),
            CatalogView.of("pg_depend", RelationViews::ownedSequences)
                    .bigint("classid refclassid", row -> CatalogView.PG_CLASS)
                    .bigint("objid", OwnedSequence::oid)
                    .integer("objsubid", row -> 0)
                    .bigint("refobjid", row -> row.table().oid())
                    .integer(
                            "refobjsubid",
                            row -> row.table().number(row.column().name()))
                    .text(
                            "deptype",
                            row -> new PgAttribute(row.table(), 0, row.column())
                                            .identity()
                                            .isEmpty()
                                    ? "a"
                                    : "i"),
            CatalogView.of("pg_tables", objects -> objects.all(PgTable.class))
                    .text("schemaname", table -> PostgresqlSettings.SCHEMA)
                    .text("tablename", PgTable::name)
                    .text("tableowner", (objects, table) -> objects.user())
                    .nulls(SqlType.STRING, "tablespace")
                    .flag("hasindexes", PgTable::hasIndex)
                    .flag("hasrules", table -> false)
                    .flag("hastriggers", PgTable::hasTriggers)
                    .flag("rowsecurity", table -> false),
            CatalogView.of("pg_views", objects -> objects.all(PgRelation.OfView.class))
                    .text("schemaname", row -> PostgresqlSettings.SCHEMA)
                    .text("viewname", row -> row.name())
                    .text("viewowner", (objects, row) -> objects.user())
                    .text("definition", row -> row.view().writtenQuery()),
            CatalogView.of("pg_stat_user_tables", objects -> objects.all(PgTable.class))
                    .bigint("relid", PgTable::oid)
                    .text("schemaname", table -> PostgresqlSettings.SCHEMA)
                    .text("relname", PgTable::name)
                    .bigint(
                            "n_live_tup",
                            row -> row.table().description().size().items()));

    private RelationViews() {}

    /** The store's estimate for a table or an index. */
    static long bytes(PgRelation relation) {
        if (relation instanceof PgIndex index) {
            TableDescription.IndexDescription stored =
                    index.owner().table().description().indexes().get(TableKeys.indexName(index.name()));
            return stored == null ? 0 : stored.size().bytes();
        }
        return ofTable(relation, table -> table.description().size().bytes());
    }

    private static long ofTable(PgRelation relation, Function<SqlTable, Number> value) {
        return relation instanceof PgTable own ? value.apply(own.table()).longValue() : 0;
    }

    private static Stream<TypedAttribute> attributes(SchemaObjects objects, @Nullable AttributeValue only) {
        Stream<PgRelation> relations = only instanceof AttributeValue.NumberValue oid
                ? objects.find(PgRelation.class, oid.value().longValue()).stream()
                : objects.all(PgRelation.class);
        return objects.attributes(relations.toList())
                .map(attribute -> new TypedAttribute(attribute, attribute.column(), attribute.type(objects)));
    }

    private static Stream<Remark> remarks(SchemaObjects objects) {
        Stream<Remark> ofTables = objects.all(PgTable.class)
                .flatMap(table -> table.comments().entrySet().stream()
                        .map(comment ->
                                new Remark(table.oid(), CatalogView.PG_CLASS, comment.getKey(), comment.getValue())));
        if (objects.all(PgTable.class)
                .allMatch(table -> table.notes().comments().isEmpty())) {
            return ofTables;
        }
        return Stream.concat(
                ofTables,
                objects.constraints().values().stream()
                        .filter(constraint -> constraint.comment() != null)
                        .map(constraint ->
                                new Remark(constraint.oid(), CatalogView.PG_CONSTRAINT, 0, constraint.comment())));
    }

    private static Stream<OwnedSequence> ownedSequences(SchemaObjects objects) {
        Map<String, Long> oids =
                objects.all(PgRelation.OfSequence.class).collect(Collectors.toMap(PgRelation::name, PgRelation::oid));
        return objects.all(PgTable.class)
                .flatMap(table -> table.columns().stream()
                        .flatMap(column -> Optional.ofNullable(table.sequence(column))
                                .map(oids::get)
                                .map(oid -> new OwnedSequence(oid, table, column))
                                .stream()));
    }
}
