package io.partita.planner.catalog.system;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.dependency.TableSequences;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
        SPGIST(4000),
        HNSW(9004);

        final long oid;

        AccessMethod(long oid) {
            this.oid = oid;
        }

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record TypedAttribute(PgAttribute attribute, Column column, PgType type) {}

    private record Remark(long oid, long catalog, int column, String text) {}

    private record Dependency(long catalog, long oid, long neededCatalog, long needed, int column, String kind) {}

    private static final int PAGE_BYTES = 8192;

    static final List<CatalogView.Definition<?>> ALL = List.of(
            CatalogView.of("pg_class", objects -> objects.all(PgRelation.class))
                    .with("oid", PgRelation::oid)
                    .with("relname", PgRelation::name)
                    .with("relnamespace", relation -> relation.namespace().oid())
                    .with("relkind", PgRelation::kind)
                    .with("relowner", relation -> Oids.USER)
                    .with(
                            "relam",
                            relation -> relation instanceof PgIndex index
                                    ? index.method().oid
                                    : ofTable(relation, table -> AccessMethod.HEAP.oid))
                    .with(
                            "reltuples",
                            relation -> ofTable(
                                    relation instanceof PgIndex index ? index.owner() : relation,
                                    table -> table.description().size().items()))
                    .with("relpages", relation -> (bytes(relation) + PAGE_BYTES - 1) / PAGE_BYTES)
                    .with(
                            "relchecks",
                            relation -> ofTable(
                                    relation,
                                    table -> table.rules()
                                            .all(TableConstraint.Check.class)
                                            .size()))
                    .with("relhasindex", relation -> relation instanceof PgTable table && table.hasIndex())
                    .with("relhastriggers", relation -> relation instanceof PgTable table && table.hasTriggers())
                    .with("relhasrules", relation -> relation instanceof PgRelation.OfView || relation.isMaterialized())
                    .with("relpersistence", relation -> relation.namespace() == PgNamespace.PG_TEMP_1 ? "t" : "p")
                    .with("relreplident", relation -> relation instanceof PgTable ? "d" : "n")
                    .typed(SqlType.BIGINT, "reltuples relpages")
                    .with(
                            "relnatts",
                            relation -> relation instanceof PgRelation.OfView
                                    ? 0
                                    : relation.columns().size())
                    .with(
                            "relispopulated",
                            relation -> !(relation instanceof PgTable own
                                    && own.table().isUnpopulated())),
            CatalogView.keyed("pg_attribute", "attrelid", RelationViews::attributes)
                    .with("attrelid", row -> row.attribute().relation().oid())
                    .with("attname", row -> row.column().name())
                    .with("atttypid", row -> row.type().oid())
                    .with("attlen", row -> row.type().length())
                    .with("attnum", row -> row.attribute().number())
                    .with("attndims", row -> row.type().isArray() ? 1 : 0)
                    .with("atttypmod", row -> row.attribute().modifier())
                    .with("attnotnull", row -> !row.column().isNullable())
                    .with("atthasdef", (objects, row) -> new PgDefault(objects).exists(row.attribute()))
                    .with("attidentity", row -> row.attribute().identity())
                    .with("attgenerated", row -> row.column().generated() == null ? "" : "s")
                    .with("attcollation", row -> row.type().collation())
                    .with("attstorage", row -> row.type().storage())
                    .with("attstattarget attcacheoff", row -> -1)
                    .with("attislocal", row -> true),
            CatalogView.of(
                            "pg_attrdef",
                            objects -> PgAttribute.declared(objects).filter(new PgDefault(objects)::exists))
                    .with(
                            "oid",
                            column -> new Oids("default")
                                    .next(
                                            column.relation().name(),
                                            column.column().name()))
                    .with("adrelid", column -> column.relation().oid())
                    .with("adnum", PgAttribute::number)
                    .with("adbin", (objects, column) -> new PgDefault(objects).node(column)),
            CatalogView.of(
                            "pg_description",
                            objects -> Stream.concat(
                                    Stream.of(new Remark(
                                            PgNamespace.PUBLIC.oid(),
                                            CatalogView.PG_NAMESPACE,
                                            0,
                                            PgNamespace.PUBLIC_COMMENT)),
                                    remarks(objects)))
                    .with("objoid", Remark::oid)
                    .with("classoid", Remark::catalog)
                    .with("objsubid", Remark::column)
                    .with("description", Remark::text),
            CatalogView.of("pg_am", objects -> Stream.of(AccessMethod.values()))
                    .with("oid", method -> method.oid)
                    .with("amname", AccessMethod::text)
                    .with("amtype", method -> method == AccessMethod.HEAP ? "t" : "i"),
            CatalogView.of("pg_sequence", objects -> objects.all(PgRelation.OfSequence.class))
                    .with("seqrelid", row -> row.oid())
                    .with("seqtypid", row -> PostgresqlType.INT8.oid())
                    .with("seqstart", row -> row.sequence().limits().first())
                    .with("seqincrement", row -> row.sequence().increment())
                    .with("seqmax", row -> row.sequence().limits().max())
                    .with("seqmin", row -> row.sequence().limits().min())
                    .with("seqcache", row -> 1)
                    .with("seqcycle", row -> row.sequence().limits().cycles()),
            CatalogView.of(
                            "pg_depend",
                            objects -> Stream.concat(ownedSequences(objects), indexesOfConstraints(objects)))
                    .with("classid", Dependency::catalog)
                    .with("objid", Dependency::oid)
                    .with("refclassid", Dependency::neededCatalog)
                    .with("refobjid", Dependency::needed)
                    .with("refobjsubid", Dependency::column)
                    .with("deptype", Dependency::kind),
            CatalogView.of("pg_matviews", objects -> objects.all(PgTable.class).filter(PgTable::isMaterialized))
                    .with("schemaname", table -> table.namespace().text())
                    .with("matviewname", PgTable::name)
                    .with("matviewowner", (objects, table) -> objects.user())
                    .with(
                            "definition",
                            (objects, table) -> objects.queryOf(table).orElse(null))
                    .with("hasindexes", PgTable::hasIndex)
                    .with("ispopulated", table -> !table.table().isUnpopulated()),
            CatalogView.of("pg_tables", objects -> objects.all(PgTable.class).filter(table -> !table.isMaterialized()))
                    .with("schemaname", table -> table.namespace().text())
                    .with("tablename", PgTable::name)
                    .with("tableowner", (objects, table) -> objects.user())
                    .with("hasindexes", PgTable::hasIndex)
                    .with("hasrules", table -> false)
                    .with("hastriggers", PgTable::hasTriggers)
                    .with("rowsecurity", table -> false),
            CatalogView.of("pg_views", objects -> objects.all(PgRelation.OfView.class))
                    .with("schemaname", row -> row.namespace().text())
                    .with("viewname", row -> row.name())
                    .with("viewowner", (objects, row) -> objects.user())
                    .with("definition", row -> row.view().writtenQuery()),
            CatalogView.of("pg_sequences", SchemaObjects::sequences)
                    .with(
                            "schemaname",
                            sequence -> PgNamespace.of(sequence.name()).text())
                    .with("sequencename", SchemaObjects::nameOf)
                    .with("sequenceowner", (objects, sequence) -> objects.user())
                    .with("data_type", sequence -> PostgresqlType.INT8.oid())
                    .with("start_value", sequence -> sequence.limits().first())
                    .with("min_value", sequence -> sequence.limits().min())
                    .with("max_value", sequence -> sequence.limits().max())
                    .with("increment_by", Sequence::increment)
                    .with("cycle", sequence -> sequence.limits().cycles())
                    .with("cache_size", sequence -> 1)
                    .with("last_value", RelationViews::lastValue));

    private RelationViews() {}

    static @Nullable Long lastValue(Sequence sequence) {
        return sequence.taken() == 0 ? null : sequence.last();
    }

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

    private static Stream<Dependency> ownedSequences(SchemaObjects objects) {
        Map<String, Long> oids = objects.all(PgRelation.OfSequence.class)
                .collect(Collectors.toMap(row -> row.sequence().name(), PgRelation::oid));
        return objects.all(PgTable.class)
                .flatMap(table -> table.columns().stream()
                        .flatMap(column -> new TableSequences(table.table())
                                .ownedBy(column.name()).stream()
                                        .filter(oids::containsKey)
                                        .map(sequence -> new Dependency(
                                                CatalogView.PG_CLASS,
                                                oids.get(sequence),
                                                CatalogView.PG_CLASS,
                                                table.oid(),
                                                table.number(column.name()),
                                                new PgAttribute(table, 0, column)
                                                                        .identity()
                                                                        .isEmpty()
                                                                || !sequence.equals(table.sequence(column))
                                                        ? "a"
                                                        : "i"))));
    }

    /** A foreign key needs the index of its parent, and the index of any other key belongs to its constraint. */
    private static Stream<Dependency> indexesOfConstraints(SchemaObjects objects) {
        return objects.constraints().values().stream()
                .filter(key -> key.index() != null)
                .map(key -> key.foreignKey().isPresent()
                        ? new Dependency(
                                CatalogView.PG_CONSTRAINT,
                                key.oid(),
                                CatalogView.PG_CLASS,
                                key.index().oid(),
                                0,
                                "n")
                        : new Dependency(
                                CatalogView.PG_CLASS, key.index().oid(), CatalogView.PG_CONSTRAINT, key.oid(), 0, "i"));
    }
}
