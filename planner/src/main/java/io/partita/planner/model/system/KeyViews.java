package io.partita.planner.model.system;

import io.partita.parser.syntax.ConstraintClause;
import io.partita.planner.model.constraint.TableConstraint;
import io.partita.planner.model.session.PostgresqlSettings;
import io.partita.planner.model.type.CatalogForm;
import io.partita.planner.model.type.SqlType;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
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

    static final List<CatalogView.Definition<?>> ALL = List.of(
            CatalogView.of("pg_index", objects -> objects.all(PgIndex.class))
                    .bigint("indexrelid", PgIndex::oid)
                    .bigint("indrelid", index -> index.owner().oid())
                    .integer("indnatts indnkeyatts", index -> index.parts().size())
                    .flag("indisunique", PgIndex::isUnique)
                    .flag("indnullsnotdistinct", PgIndex::nullsAreEqual)
                    .flag("indisprimary", PgIndex::isPrimary)
                    .flag("indimmediate indisvalid indisready indislive", index -> true)
                    .flag("indisexclusion indisclustered indisreplident", index -> false)
                    .as(CatalogForm.VECTOR, "indkey", PgIndex::numbers)
                    .as(
                            CatalogForm.VECTOR,
                            "indcollation indclass",
                            index -> Collections.nCopies(index.parts().size(), 0))
                    .as(CatalogForm.VECTOR, "indoption", PgIndex::options)
                    .text("indexprs", PgIndex::expressions)
                    .text("indpred", PgIndex::condition),
            CatalogView.of("pg_indexes", objects -> objects.all(PgIndex.class))
                    .text("schemaname", index -> PostgresqlSettings.SCHEMA)
                    .text("tablename", index -> index.owner().name())
                    .text("indexname", PgIndex::name)
                    .nulls(SqlType.STRING, "tablespace")
                    .text("indexdef", index -> index.definition(false)),
            CatalogView.of("pg_constraint", objects -> objects.constraints().values().stream())
                    .bigint("oid", PgConstraint::oid)
                    .text("conname", PgConstraint::name)
                    .bigint("connamespace", row -> PgNamespace.PUBLIC.oid())
                    .text("contype", row -> row.kind().substring(0, 1).toLowerCase(Locale.ROOT))
                    .flag("condeferrable", PgConstraint::isDeferrable)
                    .flag("condeferred", PgConstraint::isDeferred)
                    .flag("convalidated", PgConstraint::isEnforced)
                    .bigint(
                            "conrelid",
                            row -> row.owner() == null ? 0 : row.owner().oid())
                    .bigint("contypid", PgConstraint::domain)
                    .bigint(
                            "conindid",
                            row -> row.index() == null ? 0 : row.index().oid())
                    .bigint("conparentid", row -> 0)
                    .bigint("confrelid", row -> row.parent().map(PgTable::oid).orElse(0L))
                    .text("confupdtype", row -> ofKey(row, key -> letter(key.onUpdate())))
                    .text("confdeltype", row -> ofKey(row, key -> letter(key.onDelete())))
                    .text("confmatchtype", row -> ofKey(row, key -> key.matchesFull() ? "f" : "s"))
                    .numbers(
                            "conkey",
                            row -> row.owner() == null ? null : row.owner().numbers(row.columns()))
                    .numbers(
                            "confkey",
                            row -> row.parent()
                                    .map(parent -> parent.numbers(row.usedColumns()))
                                    .orElse(null))
                    .text("conbin", PgConstraint::condition),
            CatalogView.of("table_constraints", KeyViews::ofTables)
                    .qualified("constraint", PgConstraint::name)
                    .qualified("table", row -> row.owner().name())
                    .text("constraint_type", PgConstraint::kind)
                    .text("is_deferrable", row -> InformationSchema.yesOrNo(row.isDeferrable()))
                    .text("initially_deferred", row -> InformationSchema.yesOrNo(row.isDeferred()))
                    .text("enforced", row -> InformationSchema.yesOrNo(row.isEnforced())),
            CatalogView.of(
                            "referential_constraints",
                            objects -> ofTables(objects)
                                    .filter(row -> row.foreignKey().isPresent()))
                    .qualified("constraint", PgConstraint::name)
                    .qualified(
                            "unique_constraint",
                            row -> row.index() == null ? null : row.index().name())
                    .text("match_option", row -> ofKey(row, key -> key.matchesFull() ? "FULL" : "NONE"))
                    .text("update_rule", row -> ofKey(row, TableConstraint.ForeignKey::updateAction))
                    .text("delete_rule", row -> ofKey(row, TableConstraint.ForeignKey::deleteAction)),
            CatalogView.of(
                            "key_column_usage",
                            objects -> usages(objects)
                                    .filter(row -> row.constraint().condition() == null))
                    .qualified("constraint", row -> row.constraint().name())
                    .qualified("table", row -> row.constraint().owner().name())
                    .text("column_name", row -> row.constraint().columns().get(row.place()))
                    .integer("ordinal_position", row -> row.place() + 1)
                    .integer("position_in_unique_constraint", KeyViews::placeInParent),
            CatalogView.of("constraint_column_usage", KeyViews::usages)
                    .qualified(
                            "table",
                            row -> row.constraint()
                                    .foreignKey()
                                    .map(TableConstraint.ForeignKey::parent)
                                    .orElse(row.constraint().owner().name()))
                    .text("column_name", Usage::usedColumn)
                    .qualified("constraint", row -> row.constraint().name()));

    private KeyViews() {}

    private static Stream<PgConstraint> ofTables(SchemaObjects objects) {
        return objects.constraints().values().stream().filter(constraint -> constraint.owner() != null);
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
