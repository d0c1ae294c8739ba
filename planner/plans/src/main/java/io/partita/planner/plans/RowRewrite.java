package io.partita.planner.plans;

import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Hidden;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a change of a table does to each row, and what it checks in it. The keys of the maps are the columns afterwards.
 *
 * @param renamed the former names of columns that keep their values
 * @param computed the values of columns, over the row as it was
 * @param filled the defaults of new columns, for rows that lack them
 * @param numbered the new identity column, or null
 * @param removed the attributes that go
 * @param required the columns that become NOT NULL
 * @param checked the constraints that existing rows must keep
 * @param referenced the computed columns that foreign keys refer to, so that no value of them may change
 * @param unvalidated the new indexes whose keys the rows need not fit
 */
public record RowRewrite(
        Map<String, String> renamed,
        Map<String, Scalar> computed,
        Map<String, Scalar> filled,
        @Nullable String numbered,
        Set<String> removed,
        Set<String> required,
        Set<String> checked,
        Set<String> referenced,
        Set<String> unvalidated) {
    public static final RowRewrite NONE =
            new RowRewrite(Map.of(), Map.of(), Map.of(), null, Set.of(), Set.of(), Set.of(), Set.of());

    public RowRewrite {
        renamed = Map.copyOf(renamed);
        computed = Map.copyOf(computed);
        filled = Map.copyOf(filled);
        removed = Set.copyOf(removed);
        required = Set.copyOf(required);
        checked = Set.copyOf(checked);
        referenced = Set.copyOf(referenced);
        unvalidated = Set.copyOf(unvalidated);
    }

    /** A change whose new indexes all have to fit the rows. */
    public RowRewrite(
            Map<String, String> renamed,
            Map<String, Scalar> computed,
            Map<String, Scalar> filled,
            @Nullable String numbered,
            Set<String> removed,
            Set<String> required,
            Set<String> checked,
            Set<String> referenced) {
        this(renamed, computed, filled, numbered, removed, required, checked, referenced, Set.of());
    }

    public RowRewrite withUnvalidated(Set<String> indexes) {
        return new RowRewrite(renamed, computed, filled, numbered, removed, required, checked, referenced, indexes);
    }

    /** The names that stand for other values after the change, or for none. */
    public Set<String> altered() {
        return Stream.of(renamed.values(), renamed.keySet(), computed.keySet(), removed)
                .flatMap(Collection::stream)
                .filter(attribute -> !Hidden.isName(attribute))
                .collect(Collectors.toSet());
    }

    /** The same with further constraints that the rows must keep. */
    public RowRewrite checking(Set<String> more) {
        return new RowRewrite(
                renamed,
                computed,
                filled,
                numbered,
                removed,
                required,
                Stream.concat(checked.stream(), more.stream()).collect(Collectors.toSet()),
                referenced,
                unvalidated);
    }

    /** Whether rows get new values in a column. */
    public boolean fills(String column) {
        return filled.containsKey(column) || computed.containsKey(column) || column.equals(numbered);
    }

    /** Whether a row may be refused, or gets a value of its own. */
    public boolean dependsOnRows() {
        return dependsOnRows(Set.of());
    }

    /** The same once some columns are known to get a default that is not NULL. */
    public boolean dependsOnRows(Set<String> defaulted) {
        return !renamed.isEmpty()
                || !computed.isEmpty()
                || numbered != null
                || !defaulted.containsAll(required)
                || !checked.isEmpty()
                || !filled.values().stream().allMatch(Scalar::isConstant);
    }

    /**
     * Whether a change gives rows other keys, or other local indexes, so that they have to be copied into a new table.
     *
     * @param key with {@code indexes} and {@code packed}, as the table has them afterwards
     */
    public static boolean movesRows(
            SqlTable before,
            KeySchema key,
            List<IndexDefinition> indexes,
            Map<String, PackedKey> packed,
            Map<String, String> renamed,
            Set<String> computed) {
        return !hasKeys(before.definition(), key, indexes)
                || changesPlaces(before, key, indexes, packed, renamed, computed);
    }

    /** Whether it does so by more than new names. */
    public static boolean changesPlaces(
            SqlTable before,
            KeySchema key,
            List<IndexDefinition> indexes,
            Map<String, PackedKey> packed,
            Map<String, String> renamed,
            Set<String> computed) {
        List<String> placing = TableKeys.parts(key.attributes(), packed).stream()
                .map(RuleText::column)
                .toList();
        return !hasKeys(Conversion.reversing(renamed).apply(before.definition()), key, indexes)
                || placing.stream().anyMatch(computed::contains)
                || !placing.stream()
                        .map(column -> renamed.getOrDefault(column, column))
                        .toList()
                        .equals(TableKeys.placing(before));
    }

    private static boolean hasKeys(TableDefinition table, KeySchema key, List<IndexDefinition> indexes) {
        return key.equals(table.key()) && local(indexes).equals(local(table.indexes()));
    }

    private static List<IndexDefinition> local(List<IndexDefinition> indexes) {
        return indexes.stream().filter(index -> !index.isGlobal()).toList();
    }
}
