package io.partita.planner.binder.write;

import io.partita.engine.api.table.KeySchema;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.bound.BoundHints;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.plans.WritePlan.Guard;
import io.partita.planner.plans.WritePlan.ItemKey;
import io.partita.planner.plans.path.KeyEquality;
import io.partita.planner.plans.path.PackedTerms;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.predicate.Pushable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The WHERE of an UPDATE or DELETE.
 *
 * @param conjuncts what it says, simplified; empty if there is none
 */
public record WritePredicate(SqlTable table, List<Scalar> conjuncts) {

    /** A condition of more values and paths does not fit the 4 KB of an expression, and would be sent with each item. */
    private static final int MAX_LEAVES = 500;

    public WritePredicate {
        conjuncts = List.copyOf(conjuncts);
    }

    /**
     * The key of the one item that is meant.
     *
     * @param condition beside the key, or null
     * @param guard of the same
     */
    record Keyed(ItemKey key, @Nullable Scalar condition, Guard guard) {}

    static WritePredicate of(SqlTable table, Optional<Scalar> where) {
        PredicateSimplifier simplifier = new PredicateSimplifier(keyNames(table));
        return new WritePredicate(table, where.map(simplifier::conjuncts).orElse(List.of()));
    }

    private static Set<String> keyNames(SqlTable table) {
        Set<String> names = new HashSet<>();
        schema(table).attributes().forEach(attribute -> names.add(attribute.name()));
        return names;
    }

    private static KeySchema schema(SqlTable table) {
        return table.description().definition().key();
    }

    /** The key that it says by equality, if the store can check everything else. */
    Optional<Keyed> keyed() {
        Optional<KeyEquality> equality = KeyEquality.find(
                schema(table),
                new PackedTerms(conjuncts, KnownValues.CONSTANTS).with(PackedTerms.of(table, schema(table))));
        return equality.filter(key -> key.rest().stream().allMatch(Pushable::test))
                .filter(key -> leaves(key.rest()) <= MAX_LEAVES)
                .map(key -> keyed(key, PredicateSimplifier.conjunction(key.rest())));
    }

    private static Keyed keyed(KeyEquality key, @Nullable Scalar condition) {
        return new Keyed(
                new ItemKey(key.partition(), key.sort()), condition, new Guard(key.rest(), condition, List.of()));
    }

    /**
     * The write of all items that satisfy this predicate.
     *
     * @param assignments empty for a DELETE
     */
    public BoundStatement search(
            BoundHints hints, List<Assignment> assignments, WritePlan.@Nullable Returned returned, Position position) {
        return new BoundStatement.Searching(table, hints, guard(assignments), assignments, returned, position);
    }

    /** What must still hold as an item is written. Its key does not change, so what is said of the key alone does. */
    Guard guard(List<Assignment> assignments) {
        Set<String> keys = keyNames(table);
        List<Scalar> checked = new ArrayList<>();
        List<Scalar> evaluated = new ArrayList<>(ComputedValues.of(assignments));
        for (Scalar conjunct : conjuncts) {
            AttributePaths paths = AttributePaths.of(List.of(conjunct));
            if (paths.isWhole() || !keys.containsAll(paths.attributes())) {
                (Pushable.test(conjunct) && leaves(checked) + leaves(List.of(conjunct)) <= MAX_LEAVES
                                ? checked
                                : evaluated)
                        .add(conjunct);
            }
        }
        Set<String> unchanged = new TreeSet<>(AttributePaths.of(evaluated).attributes());
        unchanged.removeAll(keys);
        unchanged.removeIf(WriteScope::isSubquery);
        return new Guard(conjuncts, PredicateSimplifier.conjunction(checked), List.copyOf(unchanged));
    }

    private static int leaves(List<Scalar> scalars) {
        return scalars.stream()
                .mapToInt(scalar -> scalar instanceof Scalar.Call call ? leaves(call.operands()) : 1)
                .sum();
    }
}
