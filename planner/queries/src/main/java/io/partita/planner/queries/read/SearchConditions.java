package io.partita.planner.queries.read;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.VectorIndex;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns a filter into a condition that a vector index takes. An attribute of the index is absent or of its one type, which decides the tests of
 * types. What the index cannot test is left out, so the condition may keep more items than the filter.
 */
record SearchConditions(VectorIndex index) {

    static final Condition ALWAYS = new Condition.And(List.of());
    static final Condition NEVER = new Condition.Or(List.of());

    static Condition of(Condition filter, VectorIndex index) {
        return new SearchConditions(index).of(filter, false);
    }

    /** The equalities that a condition requires. Some accounts at Amazon take no other tests in a search. */
    static Condition equalities(Condition condition) {
        if (condition instanceof Condition.And and) {
            List<Condition> parts = and.conditions().stream()
                    .map(SearchConditions::equalities)
                    .filter(each -> !each.equals(ALWAYS))
                    .toList();
            return parts.size() == 1 ? parts.get(0) : new Condition.And(parts);
        }
        return condition instanceof Condition.Comparison test && test.comparator() == Condition.Comparator.EQUAL
                ? condition
                : ALWAYS;
    }

    /** @param isNegated whether the negation of the filter is wanted */
    private Condition of(Condition filter, boolean isNegated) {
        if (filter instanceof Condition.Not not) {
            return of(not.condition(), !isNegated);
        } else if (filter instanceof Condition.And and) {
            return joined(and.conditions(), !isNegated, isNegated);
        } else if (filter instanceof Condition.Or or) {
            return joined(or.conditions(), isNegated, isNegated);
        }
        Condition test = test(filter);
        if (test == null) {
            return ALWAYS;
        }
        return !isNegated ? test : test.equals(ALWAYS) ? NEVER : test.equals(NEVER) ? ALWAYS : new Condition.Not(test);
    }

    private Condition joined(List<Condition> filters, boolean needsAll, boolean isNegated) {
        List<Condition> parts = filters.stream()
                .map(each -> of(each, isNegated))
                .filter(each -> !each.equals(needsAll ? ALWAYS : NEVER))
                .distinct()
                .toList();
        if (parts.contains(needsAll ? NEVER : ALWAYS)) {
            return needsAll ? NEVER : ALWAYS;
        }
        return parts.size() == 1 ? parts.get(0) : needsAll ? new Condition.And(parts) : new Condition.Or(parts);
    }

    /** Returns null if the index cannot make the test. */
    private @Nullable Condition test(Condition filter) {
        if (filter instanceof Condition.Comparison test
                && typeOf(test.left()) != null
                && test.right() instanceof Operand.Constant) {
            boolean isUnequal = test.comparator() == Condition.Comparator.NOT_EQUAL;
            if (!fits(test.right(), test.left())) {
                return isUnequal ? ALWAYS : NEVER;
            }
            return isUnequal
                            || test.comparator() == Condition.Comparator.EQUAL
                            || typeOf(test.left()) == AttributeType.N
                    ? test
                    : null;
        } else if (filter instanceof Condition.Between test && typeOf(test.operand()) == AttributeType.N) {
            return fits(test.low(), test.operand()) && fits(test.high(), test.operand()) ? test : null;
        } else if (filter instanceof Condition.In test
                && typeOf(test.operand()) != null
                && test.candidates().stream().allMatch(Operand.Constant.class::isInstance)) {
            List<Operand> values = test.candidates().stream()
                    .filter(each -> fits(each, test.operand()))
                    .toList();
            return values.isEmpty()
                    ? NEVER
                    : values.size() == 1
                            ? new Condition.Comparison(Condition.Comparator.EQUAL, test.operand(), values.get(0))
                            : new Condition.In(test.operand(), values);
        } else if (filter instanceof Condition.HasType test
                && test.path() instanceof Path path
                && typeOf(path) != null) {
            return test.attributeType() == typeOf(path) ? present(path) : NEVER;
        } else if (filter instanceof Condition.Exists test && typeOf(test.path()) != null) {
            return present(test.path());
        }
        return filter instanceof Condition.NotExists test && typeOf(test.path()) != null
                ? of(new Condition.Exists(test.path()), true)
                : null;
    }

    /** Every entry has the partition key, and a search may name that only once. */
    private Condition present(Path path) {
        return index.partitionKey() != null && index.partitionKey().name().equals(path.attribute())
                ? ALWAYS
                : new Condition.Exists(path);
    }

    private boolean fits(Operand value, Operand attribute) {
        return value instanceof Operand.Constant constant && constant.value().type() == typeOf(attribute);
    }

    private @Nullable AttributeType typeOf(Operand operand) {
        return index.searchSchema().stream()
                .filter(each -> operand.equals(Path.of(each.name())))
                .map(KeySchema.KeyAttribute::type)
                .findFirst()
                .orElse(null);
    }
}
