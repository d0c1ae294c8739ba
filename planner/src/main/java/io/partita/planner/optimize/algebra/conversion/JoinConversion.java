package io.partita.planner.optimize.algebra.conversion;

import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.constraint.KeyPart;
import io.partita.planner.model.constraint.KeyParts;
import io.partita.planner.model.constraint.TableConstraint;
import io.partita.planner.model.expression.IndexBuckets;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunctions;
import io.partita.planner.model.path.AccessChoice;
import io.partita.planner.model.path.AccessPath;
import io.partita.planner.model.path.Estimate;
import io.partita.planner.model.path.PackedTerms;
import io.partita.planner.model.path.Reach;
import io.partita.planner.model.plan.JoinKind;
import io.partita.planner.model.plan.RowNode;
import io.partita.planner.model.predicate.ComputedKey;
import io.partita.planner.model.predicate.KnownValues;
import io.partita.planner.optimize.algebra.conversion.JoinCondition.Equality;
import io.partita.planner.optimize.path.ItemSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cheapest way of one join: looking up the rows of one side by the keys of the other, or reading both and
 * holding one of them.
 */
final class JoinConversion {
    private final LeafAccess leaves;
    private final LookedUpSubtrees subtrees;

    /**
     * A way of looking rows up.
     *
     * @param right yields the tuples that are found
     * @param lookups over the columns of the side that is there already
     * @param units for all rows of that side
     * @param partners that one row has
     */
    private record Lookup(RowNode right, List<Scalar> lookups, double units, double partners) {}

    JoinConversion(LeafAccess leaves, LookedUpSubtrees subtrees) {
        this.leaves = leaves;
        this.subtrees = subtrees;
    }

    ConvertedRelation.Rows convert(
            JoinKind kind, ConvertedRelation left, ConvertedRelation right, JoinCondition condition) {
        if (kind == JoinKind.RIGHT) {
            int width = left.fields().size();
            return turned(
                    convert(JoinKind.LEFT, right, left, condition.swapped(width)),
                    right.fields().size());
        }
        ConvertedRelation.Rows leftRows = leaves.rows(left);
        ConvertedRelation.Rows ahead = lookedUp(kind, leftRows, right, condition, false);
        if (kind == JoinKind.INNER) {
            ConvertedRelation.Rows back = lookedUp(
                    kind,
                    leaves.rows(right),
                    left,
                    condition.swapped(left.fields().size()),
                    false);
            if (back != null && (ahead == null || back.units() < ahead.units())) {
                ahead = turned(back, right.fields().size());
            }
        }
        ConvertedRelation.Rows hashed = hashed(kind, leftRows, leaves.rows(right), condition);
        return ahead != null && ahead.units() <= hashed.units() ? ahead : hashed;
    }

    /** The columns behind the first so many, and then those: as they are if the sides had not been swapped. */
    static ConvertedRelation.Rows turned(ConvertedRelation.Rows rows, int first) {
        return rows.withFields(JoinCondition.rotated(rows.fields(), first));
    }

    // ---- looking up ----

    /** The join in the order of the left rows, or null if the right side cannot be looked up. */
    ConvertedRelation.@Nullable Rows inOrder(
            JoinKind kind, ConvertedRelation.Rows left, ConvertedRelation right, JoinCondition condition) {
        return lookedUp(kind, left, right, condition, true);
    }

    private ConvertedRelation.@Nullable Rows lookedUp(
            JoinKind kind,
            ConvertedRelation.Rows there,
            ConvertedRelation sought,
            JoinCondition condition,
            boolean keepsOrder) {
        Lookup lookup = kind == JoinKind.FULL ? null : lookup(there, sought, condition);
        if (lookup == null) {
            return null;
        }
        ConvertedRelation.Rows left = there.tuples();
        int width = left.fields().size();
        int found = sought.fields().size();
        RowNode node = new RowNode.LookupJoin(
                kind,
                left.node(),
                width,
                lookup.lookups(),
                lookup.right(),
                found,
                condition.keys(left.fields(), ConvertedRelation.columns(found)),
                further(condition, width + found),
                keepsOrder);
        double rows = Math.max(1, there.rows() * lookup.partners());
        return joined(kind, node, width, found, rows, there.units() + lookup.units());
    }

    private @Nullable Lookup lookup(ConvertedRelation.Rows there, ConvertedRelation sought, JoinCondition condition) {
        if (sought instanceof ConvertedRelation.Leaf leaf) {
            return lookup(there, leaf, condition);
        }
        return sought instanceof ConvertedRelation.Subtree subtree ? lookup(there, subtree, condition) : null;
    }

    private @Nullable Lookup lookup(
            ConvertedRelation.Rows there, ConvertedRelation.Subtree subtree, JoinCondition condition) {
        List<Integer> columns = new ArrayList<>();
        List<Scalar> lookups = new ArrayList<>();
        for (Equality equality : condition.equalities()) {
            if (!equality.nullsMatch() && !columns.contains(equality.right())) {
                columns.add(equality.right());
                lookups.add(new Scalar.Column(equality.left()));
            }
        }
        return columns.isEmpty()
                ? null
                : subtrees.rows(subtree.node(), columns)
                        .map(rows -> new Lookup(
                                rows.node(),
                                lookups,
                                there.rows() * rows.units() / Estimate.SPREAD_VALUES,
                                rows.rows() / Estimate.SPREAD_VALUES))
                        .orElse(null);
    }

    /** The way by the cheapest key whose partition key is compared with something, or null. */
    private @Nullable Lookup lookup(
            ConvertedRelation.Rows there, ConvertedRelation.Leaf leaf, JoinCondition condition) {
        List<List<Equality>> ways = new ArrayList<>();
        for (KeySchema key : keys(leaf.items().source())) {
            KeyParts packed = PackedTerms.of(leaf.items().source().table(), key)
                    .get(IndexBuckets.leading(key).name());
            List<Equality> compared = new ArrayList<>(
                    packed == null ? List.of() : comparedWith(packed.parts().get(0), leaf, condition));
            for (KeyAttribute attribute : packed == null ? key.attributes() : List.<KeyAttribute>of()) {
                Equality equality = comparedWith(attribute.name(), leaf, condition);
                if (equality != null && compared.size() == key.attributes().indexOf(attribute)) {
                    compared.add(equality);
                }
            }
            ways.add(compared);
        }
        SqlTable table = leaf.items().source().table();
        for (TableConstraint.Unique unique : table.unindexedUniques()) {
            table.rowRules()
                    .uniques()
                    .get(unique.name())
                    .parts()
                    .forEach(part -> ways.add(comparedWith(part, leaf, condition)));
        }
        Lookup best = null;
        for (List<Equality> compared : ways) {
            Lookup found = compared.isEmpty() ? null : lookup(there, leaf, compared);
            best = found != null && (best == null || found.units() < best.units()) ? found : best;
        }
        return best;
    }

    private static List<KeySchema> keys(ItemSource source) {
        List<KeySchema> keys = new ArrayList<>();
        if (source.index() == null) {
            keys.add(source.table().description().definition().key());
        }
        for (IndexDefinition index : source.table().description().definition().indexes()) {
            if (source.index() == null || index.name().equals(source.index())) {
                keys.add(index.key());
            }
        }
        return keys;
    }

    /** The comparison with the one part of a packed partition key, if there is one. */
    private static List<Equality> comparedWith(KeyPart part, ConvertedRelation.Leaf leaf, JoinCondition condition) {
        PackedTerms terms = new PackedTerms(List.of(), KnownValues.CONSTANTS);
        return condition.equalities().stream()
                .filter(equality -> !equality.nullsMatch()
                        && terms.isSame(part.value(), leaf.fields().get(equality.right())))
                .limit(1)
                .toList();
    }

    /** The comparison with this attribute, or with what is computed of it; or null. */
    private static @Nullable Equality comparedWith(
            String attribute, ConvertedRelation.Leaf leaf, JoinCondition condition) {
        for (Equality equality : condition.equalities()) {
            if (!equality.nullsMatch()
                    && attribute.equals(ComputedKey.attributeOf(leaf.fields().get(equality.right())))) {
                return equality;
            }
        }
        return null;
    }

    private @Nullable Lookup lookup(
            ConvertedRelation.Rows there, ConvertedRelation.Leaf leaf, List<Equality> compared) {
        if (leaf.items().source().hints().access().only() != null) {
            // Rows that a key finds belong to segment 0, so estimates would decide which segment has a row.
            return null;
        }
        List<Scalar> one = new ArrayList<>();
        List<Scalar> batch = new ArrayList<>();
        List<Scalar> lookups = new ArrayList<>();
        for (Equality equality : compared) {
            Scalar attribute = leaf.fields().get(equality.right());
            lookups.add(new Scalar.Column(equality.left()));
            int slot = subtrees.slot(lookups.size() - 1);
            one.add(new Scalar.Call(ScalarFunctions.EQUAL, List.of(attribute, new Scalar.Argument(slot, false))));
            batch.add(new Scalar.Call(ScalarFunctions.IN, List.of(attribute, new Scalar.Argument(slot, true))));
        }
        AccessChoice ofOne = leaves.choose(leaf, one);
        AccessChoice ofBatch = leaves.choose(leaf, batch);
        if (!isKeyed(ofOne) || !isKeyed(ofBatch)) {
            return null;
        }
        return new Lookup(
                new RowNode.Compute(leaves.rows(leaf, ofBatch).node(), leaf.fields()),
                lookups,
                there.rows() * ofOne.estimate().readUnits(),
                ofOne.estimate().rows());
    }

    private static boolean isKeyed(AccessChoice choice) {
        return choice.path().reach() == Reach.EQUALITY && !(choice.path() instanceof AccessPath.Nothing);
    }

    // ---- holding one side ----

    private ConvertedRelation.Rows hashed(
            JoinKind kind, ConvertedRelation.Rows left, ConvertedRelation.Rows right, JoinCondition condition) {
        boolean swaps = (kind == JoinKind.INNER || kind == JoinKind.FULL) && right.rows() > 2 * left.rows();
        return swaps
                ? turned(
                        held(kind, right, left, condition.swapped(left.fields().size())),
                        right.fields().size())
                : held(kind, left, right, condition);
    }

    private ConvertedRelation.Rows held(
            JoinKind kind, ConvertedRelation.Rows one, ConvertedRelation.Rows other, JoinCondition condition) {
        ConvertedRelation.Rows left = one.tuples();
        ConvertedRelation.Rows right = other.tuples();
        int leftWidth = left.fields().size();
        int rightWidth = right.fields().size();
        RowNode node = new RowNode.HashJoin(
                kind,
                left.node(),
                right.node(),
                leftWidth,
                rightWidth,
                condition.keys(left.fields(), right.fields()),
                further(condition, leftWidth + rightWidth));
        double rows =
                condition.equalities().isEmpty() ? left.rows() * right.rows() : Math.max(left.rows(), right.rows());
        return joined(kind, node, leftWidth, rightWidth, rows, one.units() + other.units());
    }

    private static @Nullable Scalar further(JoinCondition condition, int width) {
        return condition.further() == null ? null : condition.further().apply(ConvertedRelation.columns(width));
    }

    private static ConvertedRelation.Rows joined(
            JoinKind kind, RowNode node, int leftWidth, int rightWidth, double rows, double units) {
        boolean leftOnly = kind == JoinKind.SEMI || kind == JoinKind.ANTI;
        return new ConvertedRelation.Rows(
                node, ConvertedRelation.columns(leftOnly ? leftWidth : leftWidth + rightWidth), rows, units);
    }
}
