package io.partita.planner.catalog.system;

import io.partita.engine.api.system.StoredNames;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.values.type.PostgresqlType;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The views that describe indexes and constraints. */
final class KeyViews {
    /** A column of a constraint, with its place from 0. */
    private record Usage(PgConstraint constraint, int place) {
        String usedColumn() {
            return constraint.usedColumns().get(place);
        }
    }

    /** Each type has one operator class for each method, which is its default. */
    private record OperatorClass(RelationViews.AccessMethod method, PostgresqlType type) {
        static Stream<OperatorClass> all() {
            return Stream.of(RelationViews.AccessMethod.values())
                    .filter(method -> method != RelationViews.AccessMethod.HEAP)
                    .flatMap(method -> Stream.of(PostgresqlType.values()).map(type -> new OperatorClass(method, type)));
        }

        long oid() {
            return new Oids("operator class").next(method.name(), type.name());
        }
    }

    static final List<CatalogView.Definition<?>> ALL = List.of(
            CatalogView.of("pg_index", objects -> objects.all(PgIndex.class))
                    .with("indexrelid", PgIndex::oid)
                    .with("indrelid", index -> index.owner().oid())
                    .with("indnatts indnkeyatts", index -> index.parts().size())
                    .with("indisunique", PgIndex::isUnique)
                    .with("indnullsnotdistinct", PgIndex::nullsAreEqual)
                    .with("indisprimary", PgIndex::isPrimary)
                    .with("indimmediate indisvalid indisready indislive", index -> true)
                    .with("indkey", index -> index.numbers())
                    .with(
                            "indcollation",
                            index -> Collections.nCopies(index.parts().size(), 0))
                    .with(
                            "indclass",
                            index -> index.columns().stream()
                                    .map(column -> new OperatorClass(
                                                    index.method(),
                                                    PgType.of(column).base())
                                            .oid())
                                    .toList())
                    .with("indoption", PgIndex::options)
                    .with("indexprs", PgIndex::expressions)
                    .with("indpred", PgIndex::condition),
            CatalogView.of("pg_opclass", objects -> OperatorClass.all())
                    .with("oid", OperatorClass::oid)
                    .with("opcmethod", row -> row.method().oid)
                    .with("opcname", row -> row.type().typeName() + "_ops")
                    .with("opcnamespace", row -> PgNamespace.PG_CATALOG.oid())
                    .with("opcowner", row -> Oids.USER)
                    .with("opcintype", row -> row.type().oid())
                    .with("opcdefault", row -> true),
            CatalogView.of("pg_indexes", objects -> objects.all(PgIndex.class))
                    .with("schemaname", index -> index.namespace().text())
                    .with("tablename", index -> index.owner().name())
                    .with("indexname", PgIndex::name)
                    .with("indexdef", index -> index.definition(false)),
            CatalogView.of("pg_constraint", objects -> objects.constraints().values().stream())
                    .with("oid", PgConstraint::oid)
                    .with("conname", PgConstraint::name)
                    .with(
                            "connamespace",
                            row -> (row.owner() == null
                                            ? PgNamespace.PUBLIC
                                            : row.owner().namespace())
                                    .oid())
                    .with("contype", row -> row.kind().substring(0, 1).toLowerCase(Locale.ROOT))
                    .with("condeferrable", PgConstraint::isDeferrable)
                    .with("condeferred", PgConstraint::isDeferred)
                    .with("convalidated", PgConstraint::isEnforced)
                    .with(
                            "conrelid",
                            row -> row.owner() == null ? 0 : row.owner().oid())
                    .with("contypid", PgConstraint::domain)
                    .with(
                            "conindid",
                            row -> row.index() == null ? 0 : row.index().oid())
                    .with("conislocal", row -> true)
                    .with("connoinherit", row -> row.condition() == null)
                    .with("confrelid", row -> row.parent().map(PgTable::oid).orElse(0L))
                    .with("confupdtype", row -> ofKey(row, key -> letter(key.onUpdate())))
                    .with("confdeltype", row -> ofKey(row, key -> letter(key.onDelete())))
                    .with("confmatchtype", row -> ofKey(row, key -> key.matchesFull() ? "f" : "s"))
                    .with(
                            "conkey",
                            row -> row.owner() == null ? null : row.owner().numbers(row.columns()))
                    .with(
                            "confkey",
                            row -> row.parent()
                                    .map(parent -> parent.numbers(row.usedColumns()))
                                    .orElse(null))
                    .with("conbin", PgConstraint::condition),
            CatalogView.of("table_constraints", KeyViews::ofTables)
                    .qualified("constraint", PgConstraint::name)
                    .ofRelation(row -> row.owner())
                    .with("constraint_type", PgConstraint::kind)
                    .with("is_deferrable", row -> InformationSchema.yesOrNo(row.isDeferrable()))
                    .with("initially_deferred", row -> InformationSchema.yesOrNo(row.isDeferred()))
                    .with("enforced", row -> InformationSchema.yesOrNo(row.isEnforced()))
                    .with(
                            "nulls_distinct",
                            row -> row.rule() instanceof TableConstraint.Unique
                                    ? InformationSchema.yesOrNo(!row.index().nullsAreEqual())
                                    : null),
            CatalogView.of(
                            "check_constraints",
                            objects -> objects.constraints().values().stream().filter(row -> row.condition() != null))
                    .qualified("constraint", PgConstraint::name)
                    .with("check_clause", row -> "(" + PgText.expression(row.condition(), false) + ")"),
            CatalogView.of(
                            "domain_constraints",
                            objects -> objects.constraints().values().stream()
                                    .filter(row -> row.owner() == null)
                                    .map(row -> Map.entry(
                                            row.name(),
                                            objects.type(row.domain())
                                                    .orElseThrow()
                                                    .name())))
                    .qualified("constraint", Map.Entry::getKey)
                    .qualified("domain", Map.Entry::getValue)
                    .with("is_deferrable initially_deferred", row -> "NO"),
            CatalogView.of(
                            "constraint_table_usage",
                            objects -> ofTables(objects).filter(row -> row.condition() == null))
                    .qualified("table", KeyViews::usedTable)
                    .qualified("constraint", PgConstraint::name),
            CatalogView.of(
                            "referential_constraints",
                            objects -> ofTables(objects)
                                    .filter(row -> row.foreignKey().isPresent()))
                    .qualified("constraint", PgConstraint::name)
                    .qualified(
                            "unique_constraint",
                            row -> row.index() == null ? null : row.index().name())
                    .with("match_option", row -> ofKey(row, key -> key.matchesFull() ? "FULL" : "NONE"))
                    .with("update_rule", row -> ofKey(row, TableConstraint.ForeignKey::updateAction))
                    .with("delete_rule", row -> ofKey(row, TableConstraint.ForeignKey::deleteAction)),
            CatalogView.of(
                            "key_column_usage",
                            objects -> usages(objects)
                                    .filter(row -> row.constraint().condition() == null))
                    .qualified("constraint", row -> row.constraint().name())
                    .ofRelation(row -> row.constraint().owner())
                    .with("column_name", row -> row.constraint().columns().get(row.place()))
                    .with("ordinal_position", row -> row.place() + 1)
                    .with("position_in_unique_constraint", KeyViews::placeInParent),
            CatalogView.of("constraint_column_usage", KeyViews::usages)
                    .qualified("table", row -> usedTable(row.constraint()))
                    .with("column_name", Usage::usedColumn)
                    .qualified("constraint", row -> row.constraint().name()));

    private KeyViews() {}

    private static Stream<PgConstraint> ofTables(SchemaObjects objects) {
        return objects.constraints().values().stream().filter(constraint -> constraint.owner() instanceof PgTable);
    }

    private static String usedTable(PgConstraint constraint) {
        return constraint
                .foreignKey()
                .map(TableConstraint.ForeignKey::parent)
                .map(StoredNames::shown)
                .orElse(constraint.owner().name());
    }

    private static Stream<Usage> usages(SchemaObjects objects) {
        return ofTables(objects)
                .flatMap(constraint -> IntStream.range(0, constraint.columns().size())
                        .mapToObj(place -> new Usage(constraint, place)));
    }

    private static @Nullable Integer placeInParent(Usage usage) {
        PgConstraint key = usage.constraint();
        return key.parent()
                .map(parent -> key.index().numbers().indexOf(parent.number(usage.usedColumn())) + 1)
                .orElse(null);
    }

    /** Other constraints have a space in the columns of foreign keys. */
    private static String ofKey(PgConstraint constraint, Function<TableConstraint.ForeignKey, String> value) {
        return constraint.foreignKey().map(value).orElse(" ");
    }

    private static String letter(ConstraintClause.Action action) {
        return switch (action) {
            case NO_ACTION -> "a";
            case RESTRICT -> "r";
            case CASCADE -> "c";
            case SET_NULL -> "n";
            case SET_DEFAULT -> "d";
        };
    }
}
