package io.partita.planner.statements.service.read;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.KeyCondition.SortCondition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.binder.partiql.ReadBinder;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Takes WHERE apart into reads of item collections, none of which overlap: every combination of the key values that it
 * names is one.
 */
final class KeyDecomposition {

    private final KeySchema key;
    private final KeyConditionTerms terms;

    KeyDecomposition(KeySchema key) {
        this.key = key;
        this.terms = new KeyConditionTerms(key);
    }

    /**
     * The reads in the order of the text; none if the condition does not pin the partition key, so that everything has
     * to be read.
     *
     * @throws StoreException VALIDATION if two can find the same item, and DynamoDB refuses that
     */
    List<KeyedRead> reads(Condition where) {
        if (!terms.pinsPartition(where)) {
            return List.of();
        }
        Set<KeyedRead> reads = new LinkedHashSet<>();
        for (Alternative alternative : expanded(where, List.of(Alternative.ANY))) {
            AttributeValue partition = alternative.partition();
            if (partition == null) {
                throw new IllegalStateException("an alternative that does not pin the partition key");
            }
            reads.add(new KeyedRead(partition, alternative.sort(), alternative.rest()));
        }
        return distinct(List.copyOf(reads), where);
    }

    private List<Alternative> expanded(Condition condition, List<Alternative> bases) {
        List<Alternative> expanded = new ArrayList<>();
        if (condition instanceof Condition.And and) {
            expanded.addAll(bases);
            for (Condition each : and.conditions()) {
                expanded = expanded(each, expanded);
            }
        } else if (condition instanceof Condition.Or or && terms.concerns(or)) {
            for (Condition each : or.conditions()) {
                expanded.addAll(expanded(each, bases));
                ReadBinder.checkReadCount(expanded.size());
            }
        } else {
            for (Alternative base : bases) {
                addRefined(base, condition, expanded);
            }
        }
        ReadBinder.checkReadCount(expanded.size());
        return expanded;
    }

    private void addRefined(Alternative base, Condition condition, List<Alternative> refined) {
        List<AttributeValue> partitions = KeyConditionTerms.equalities(key.partition(), condition);
        for (AttributeValue partition : partitions) {
            KeyConditionTerms.checked(key.partition(), partition);
            refined.add(base.withPartition(partition, equal(key.partition(), partition)));
        }
        KeyAttribute sortKey = key.sort();
        List<AttributeValue> sorts = sortKey == null ? List.of() : KeyConditionTerms.equalities(sortKey, condition);
        for (AttributeValue value : sorts) {
            SortCondition sort = new KeyCondition.Compare(Comparator.EQUAL, KeyConditionTerms.checked(sortKey, value));
            refined.add(base.withSort(sort, equal(sortKey, value)));
        }
        if (partitions.isEmpty() && sorts.isEmpty()) {
            SortCondition sort = terms.sort(condition);
            refined.add(sort == null ? base.with(condition) : base.withSort(sort, condition));
        }
    }

    private static Condition equal(KeyAttribute attribute, AttributeValue value) {
        return Condition.equal(Path.of(attribute.name()), value);
    }

    /** Replaces the reads of each item collection in which some overlap by one read that tests the whole condition. */
    private List<KeyedRead> distinct(List<KeyedRead> reads, Condition where) {
        Set<KeyedRead> distinct = new LinkedHashSet<>();
        for (KeyedRead read : reads) {
            List<KeyedRead> siblings = reads.stream()
                    .filter(other -> other.partition().equals(read.partition()))
                    .toList();
            if (!overlap(siblings)) {
                distinct.add(read);
            } else if (mayOverlap(reads)) {
                boolean sameRange = siblings.stream().allMatch(other -> Objects.equals(other.sort(), read.sort()));
                distinct.add(new KeyedRead(read.partition(), sameRange ? read.sort() : null, List.of(where)));
            } else {
                throw StoreException.validation(
                        "Overlapping conditions with range keys are not supported in where clause");
            }
        }
        return List.copyOf(distinct);
    }

    private static boolean overlap(List<KeyedRead> reads) {
        for (int i = 0; i < reads.size(); i++) {
            for (int j = 0; j < i; j++) {
                if (SortRange.overlap(reads.get(i).sort(), reads.get(j).sort())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** DynamoDB compares ranges only if each alternative is one range: with no negated or second condition on the sort key. */
    private boolean mayOverlap(List<KeyedRead> reads) {
        return !key.hasSort()
                || reads.stream().flatMap(read -> read.rest().stream()).anyMatch(terms::comparesSortKey);
    }
}
