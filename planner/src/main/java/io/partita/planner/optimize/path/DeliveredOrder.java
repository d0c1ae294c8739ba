package io.partita.planner.optimize.path;

import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.model.constraint.KeyPart;
import io.partita.planner.model.constraint.KeyParts;
import io.partita.planner.model.expression.PackedBytes;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.UntypedText;
import io.partita.planner.model.path.AccessTarget;
import io.partita.planner.model.path.KeyMatch;
import io.partita.planner.model.path.PackedTerms;
import io.partita.planner.model.path.QueryRange;
import io.partita.planner.model.predicate.KeyTerm;
import io.partita.planner.model.predicate.KnownValues;
import io.partita.planner.model.predicate.Presence;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The order in which queries deliver their items.
 *
 * @param wanted whether it is the wanted one
 * @param ascending the direction by sort key
 * @param merged whether the branches of a fan-out are merged for it
 */
record DeliveredOrder(boolean wanted, boolean ascending, boolean merged) {

    private static final DeliveredOrder OTHER = new DeliveredOrder(false, true, false);

    /** Of at most one item: any order. */
    static DeliveredOrder any() {
        return new DeliveredOrder(true, true, false);
    }

    static DeliveredOrder none(AccessRequest request) {
        return new DeliveredOrder(!request.sorted(), true, false);
    }

    /**
     * Of queries by the key of a target.
     *
     * @param several whether more than one range is read
     */
    static DeliveredOrder ofQueries(
            AccessTarget target, AccessRequest request, List<QueryRange> ranges, boolean several) {
        if (!request.sorted()) {
            return new DeliveredOrder(true, true, false);
        }
        if (request.order().isEmpty()) {
            return OTHER;
        }
        Set<String> fixed = fixed(request.conjuncts());
        List<OrderTerm> terms = request.order().stream()
                .filter(term -> !fixed.contains(term.attribute()))
                .toList();
        if (terms.isEmpty()) {
            return new DeliveredOrder(true, true, false);
        }
        List<KeyAttribute> sorts = ordering(target.key(), ranges);
        KeyParts packed = sorts.isEmpty()
                ? null
                : PackedTerms.of(target.table(), target.key()).get(sorts.get(0).name());
        if (packed != null) {
            return !several && follows(terms, packed, target, request)
                    ? new DeliveredOrder(true, terms.get(0).ascending(), false)
                    : OTHER;
        } else if (sorts.isEmpty()
                || !terms.get(0).attribute().equals(sorts.get(0).name())) {
            return OTHER;
        }
        // In one item collection of a table no two items have one sort key, so that further terms decide nothing.
        boolean decides = terms.size() == 1 || (!several && (target.index() == null || follows(terms, sorts, target)));
        return decides ? new DeliveredOrder(true, terms.get(0).ascending(), several) : OTHER;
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

    /** Whether the terms are these attributes, in one direction. Times have several spellings, which lie apart. */
    private static boolean follows(List<OrderTerm> terms, List<KeyAttribute> sorts, AccessTarget target) {
        return terms.size() <= sorts.size()
                && IntStream.range(0, terms.size())
                        .allMatch(i ->
                                terms.get(i).attribute().equals(sorts.get(i).name())
                                        && terms.get(i).ascending()
                                                == terms.get(0).ascending())
                && target.table().columns().stream()
                        .noneMatch(column -> target.key().contains(column.name())
                                && column.type().isTemporal());
    }

    /** Whether the terms are the next columns of a packed key, which is never cut off and has no NULL in them. */
    private static boolean follows(List<OrderTerm> terms, KeyParts key, AccessTarget target, AccessRequest request) {
        PackedTerms conditions = new PackedTerms(request.conjuncts(), KnownValues.CONSTANTS);
        List<KeyPart> open =
                key.parts().stream().filter(part -> !conditions.isFixed(part)).toList();
        boolean isExact = target.index() == null
                || key.parts().stream().mapToInt(KeyPart::mostBytes).sum() <= PackedBytes.LIMIT;
        return isExact
                && terms.size() <= open.size()
                && IntStream.range(0, terms.size()).allMatch(i -> {
                    KeyPart part = open.get(i);
                    return terms.get(i).attribute().equals(part.column())
                            && terms.get(i).ascending() == terms.get(0).ascending()
                            && !part.ignoresCase()
                            && (part.isRequired() || Presence.isImplied(request.conjuncts(), part.column()));
                });
    }

    /** The attributes that have one value in all items that qualify. */
    private static Set<String> fixed(List<Scalar> conjuncts) {
        Set<String> fixed = new HashSet<>();
        for (Scalar conjunct : conjuncts) {
            if (KeyTerm.of(conjunct) instanceof KeyTerm.Equality equality
                    && KeyMatch.isOne(equality.values())
                    && !UntypedText.isMarked(equality.values().get(0))) {
                fixed.add(equality.attribute());
            }
        }
        return fixed;
    }
}
