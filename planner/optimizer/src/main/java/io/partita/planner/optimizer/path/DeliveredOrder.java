package io.partita.planner.optimizer.path;

import io.partita.engine.api.packed.PackedBytes;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.entity.SolvedKey;
import io.partita.planner.catalog.entity.StoredConditions;
import io.partita.planner.catalog.entity.TimeSearch;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.KeyMatch;
import io.partita.planner.plans.path.PackedTerms;
import io.partita.planner.plans.path.QueryRange;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.predicate.Presence;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The order in which queries deliver their items.
 *
 * @param wanted whether it is the wanted one
 * @param presorted by how many of the first wanted terms the key sorts the items
 * @param ascending the direction by sort key
 * @param merged whether the branches of a fan-out are merged for it
 */
record DeliveredOrder(boolean wanted, int presorted, boolean ascending, boolean merged) {

    private static final DeliveredOrder OTHER = new DeliveredOrder(false, 0, true, false);

    /** Of at most one item: any order. */
    static DeliveredOrder any() {
        return new DeliveredOrder(true, 0, true, false);
    }

    static DeliveredOrder none(AccessRequest request) {
        return new DeliveredOrder(!request.sorted(), 0, true, false);
    }

    /**
     * Of queries by the key of a target.
     *
     * @param several whether more than one range is read
     */
    static DeliveredOrder ofQueries(
            AccessTarget target,
            AccessRequest request,
            List<QueryRange> ranges,
            boolean several,
            List<SolvedKey> equations) {
        Set<String> fixed = fixed(request.conjuncts());
        List<OrderTerm> terms = request.order().stream()
                .filter(term -> !fixed.contains(term.attribute()))
                .toList();
        if (terms.isEmpty()) {
            return any();
        }
        List<KeyAttribute> sorts = ordering(target.key(), ranges);
        KeyParts packed = sorts.isEmpty()
                ? null
                : PackedTerms.of(target.table(), target.key()).get(sorts.get(0).name());
        int sorted =
                packed == null ? followed(terms, sorts, target, several) : followed(terms, packed, target, request);
        if (sorted == 0
                && !sorts.isEmpty()
                && equations.stream()
                        .anyMatch(each -> each.orders(sorts.get(0), terms.get(0).value()))) {
            sorted = 1;
        }
        if (packed == null) {
            sorted = (int) terms.stream()
                    .limit(sorted)
                    .takeWhile(term -> !isOfMisplacedTimes(term, request))
                    .count();
        }
        if (sorted < terms.size() || (packed != null && several)) {
            sorted = (int) terms.stream()
                    .limit(sorted)
                    .takeWhile(term -> sortsByValue(term, request))
                    .count();
        }
        return sorted == 0
                ? OTHER
                : new DeliveredOrder(
                        sorted == terms.size(),
                        request.order().indexOf(terms.get(sorted - 1)) + 1,
                        terms.get(0).ascending(),
                        several);
    }

    /** Whether a key sorts a term by its value. Local times lie apart from instants outside UTC, and document tables have further spellings. */
    private static boolean sortsByValue(OrderTerm term, AccessRequest request) {
        return request.table().hasOwnTimes()
                ? !request.table().mayMixTimestamps(term.attribute())
                        || request.rules().isInUtc()
                : !request.table().isTimestamp(term.attribute());
    }

    /** Whether a limit ends the read early. */
    boolean stopsEarly() {
        return wanted || presorted > 0;
    }

    /** The attributes of the sort key, without the leading ones for which all ranges have the same values. */
    private static List<KeyAttribute> ordering(KeySchema key, List<QueryRange> ranges) {
        List<List<Scalar>> prefixes =
                ranges.stream().map(range -> range.sortPrefix(key)).distinct().toList();
        return key.sorts()
                .subList(
                        prefixes.size() == 1 ? prefixes.get(0).size() : 0,
                        key.sorts().size());
    }

    /** How many of the terms are these attributes, in one direction. Times have several spellings, which lie apart. */
    private static int followed(List<OrderTerm> terms, List<KeyAttribute> sorts, AccessTarget target, boolean several) {
        int followed = leading(
                terms,
                sorts.size(),
                i -> sorts.get(i).name().equals(terms.get(i).attribute()));
        if (followed > 0 && !several && target.index() == null) {
            // In one item collection of a table no two items have one sort key, so that further terms decide nothing.
            return terms.size();
        }
        boolean hasTime = target.table().columns().stream()
                .anyMatch(column ->
                        target.key().contains(column.name()) && column.type().isTemporal());
        return several || hasTime ? Math.min(1, followed) : followed;
    }

    /** How many of the terms are the next columns of a packed key, which is never cut off and has NULL at their place. */
    private static int followed(List<OrderTerm> terms, KeyParts key, AccessTarget target, AccessRequest request) {
        PackedTerms conditions = new PackedTerms(request.conjuncts(), KnownValues.CONSTANTS);
        List<KeyPart> open =
                key.parts().stream().filter(part -> !conditions.isFixed(part)).toList();
        boolean isExact = target.index() == null
                || key.parts().stream().mapToInt(KeyPart::mostBytes).sum() <= PackedBytes.LIMIT;
        return leading(terms, isExact ? open.size() : 0, i -> {
            KeyPart part = open.get(i);
            return part.column() != null
                    && part.column().equals(terms.get(i).attribute())
                    && !part.ignoresCase()
                    && (part.isRequired()
                            || (terms.get(i).hasNullsAbove() && sortsByValue(terms.get(i), request))
                            || Presence.isImplied(request.conjuncts(), part.column()));
        });
    }

    /** How many of the first terms have one direction and match their column. */
    private static int leading(List<OrderTerm> terms, int columns, IntPredicate matches) {
        return (int) IntStream.range(0, Math.min(terms.size(), columns))
                .takeWhile(i -> terms.get(i).ascending() == terms.get(0).ascending() && matches.test(i))
                .count();
    }

    /** The attributes that have one value in all items that qualify. */
    static Set<String> fixed(List<Scalar> conjuncts) {
        Set<String> fixed = new HashSet<>();
        for (Scalar conjunct : conjuncts) {
            if (KeyTerm.of(StoredConditions.asStored(conjunct)) instanceof KeyTerm.Equality equality
                    && KeyMatch.isOne(equality.values())
                    && !UntypedText.isMarked(equality.values().get(0))) {
                fixed.add(equality.attribute());
            }
        }
        return fixed;
    }

    /** Whether the store sorts the texts of a column in another order than that of their times. */
    private static boolean isOfMisplacedTimes(OrderTerm term, AccessRequest request) {
        if (term.value().has(part -> request.rules().searchOf(part) != TimeSearch.BY_FORMS)) {
            return true;
        }
        String attribute = term.attribute();
        return attribute != null
                && ((request.rules().distrustsTimes() && request.table().isTimestamp(attribute))
                        || (request.table()
                                        .column(attribute)
                                        .filter(column -> column.type().isTemporal())
                                        .isPresent()
                                && request.rules().hasUnsortedTimes(attribute)));
    }
}
