package io.partita.planner.plans.path;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableDescription.IndexDescription;
import io.partita.engine.api.table.TableDescription.Size;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.Presence;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a path reads: a table, or one of its indexes.
 *
 * @param index null for the table itself
 * @param named whether the statement reads the index as if it were a table: its whole items are its entries then
 */
public record AccessTarget(SqlTable table, @Nullable IndexDefinition index, boolean named) {

    public static AccessTarget of(SqlTable table) {
        return new AccessTarget(table, null, false);
    }

    public static AccessTarget of(SqlTable table, IndexDefinition index) {
        return new AccessTarget(table, index, false);
    }

    public KeySchema key() {
        return index == null ? table.description().definition().key() : index.key();
    }

    public KeySchema tableKey() {
        return table.description().definition().key();
    }

    public String name() {
        return index == null ? table.name() : index.name();
    }

    public boolean isGlobalIndex() {
        return index != null && index.isGlobal();
    }

    public Size size() {
        TableDescription description = table.description();
        IndexDescription known = index == null ? null : description.indexes().get(index.name());
        return known == null ? description.size() : known.size();
    }

    /** Whether at most one item has given values, none of them NULL, in so many leading attributes of the key. */
    public boolean isUniqueBy(int attributes) {
        return attributes >= key().attributes().size()
                && (index == null
                        || TableKeys.uniqueOf(index, table.rules().constraints())
                                .filter(TableConstraint::isEnforced)
                                .isPresent());
    }

    /** Whether its size may count entries with NULL in their key, which only ranges read. */
    public boolean mayHoldNulls() {
        return !key().nullable().stream().allMatch(this::isInEveryItem);
    }

    /** Whether it can be read: an index that is being filled cannot. */
    public boolean isReadable() {
        IndexDescription known =
                index == null ? null : table.description().indexes().get(index.name());
        return known == null || known.status() == Status.ACTIVE || known.status() == Status.UPDATING;
    }

    /** Whether an entry has everything that these paths read. */
    public boolean covers(AttributePaths paths) {
        if (index == null || index.projection().kind() == IndexProjection.Kind.ALL) {
            return true;
        }
        return (named || !paths.isWhole()) && projected(index).containsAll(paths.attributes());
    }

    private Set<String> projected(IndexDefinition entries) {
        Set<String> projected = new HashSet<>(entries.projection().included());
        entries.key().attributes().forEach(attribute -> projected.add(attribute.name()));
        tableKey().attributes().forEach(attribute -> projected.add(attribute.name()));
        return projected;
    }

    /** Whether the conjunct says no more than that a key attribute is there, which it is in every entry. */
    public boolean grants(Scalar conjunct) {
        return index != null
                && index.key().attributes().stream().anyMatch(key -> Presence.isMere(conjunct, key.name()));
    }

    /** The key attributes that an item may lack, so that it is not in the index, and no conjunct asks for. */
    public List<String> sparseBeyond(List<Scalar> conjuncts) {
        if (index == null) {
            return List.of();
        }
        return index.key().attributes().stream()
                .map(KeySchema.KeyAttribute::name)
                .filter(attribute -> !isInEveryItem(attribute) && !Presence.isImplied(conjuncts, attribute))
                .toList();
    }

    /** The conjuncts that a row meets if it has an entry. */
    public List<Scalar> conditionOfEntries() {
        Stream<Scalar> present = sparseBeyond(List.of()).stream()
                .filter(attribute -> !key().nullable().contains(attribute))
                .map(attribute ->
                        ScalarFunctions.NOT.of(ScalarFunctions.IS_NULL.of(new Scalar.Attribute(Path.of(attribute)))));
        return Stream.concat(
                        present,
                        PackedTerms.of(table, key()).values().stream()
                                .map(KeyParts::condition)
                                .filter(Objects::nonNull))
                .toList();
    }

    /** Whether it is a sparse or partial index. */
    public boolean leavesRowsOut() {
        return leavesRowsOut(List.of());
    }

    /** Whether it may lack rows that meet some conjuncts. */
    public boolean leavesRowsOut(List<Scalar> conjuncts) {
        return !sparseBeyond(conjuncts).isEmpty()
                || key().attributes().stream()
                        .map(attribute -> table.rules().packed().get(attribute.name()))
                        .anyMatch(packed -> packed != null && packed.condition() != null);
    }

    /** Only the planner knows whether it may read a partial index. */
    private boolean isInEveryItem(String attribute) {
        return tableKey().contains(attribute)
                || table.rules().packed().containsKey(attribute)
                || (table.isSqlTable()
                        && table.column(attribute).filter(Column::isRequired).isPresent());
    }
}
