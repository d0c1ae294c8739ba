package io.partita.planner.plans.path;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Packing;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.predicate.Presence;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a conjunction implies of packed key attributes. The conjuncts themselves stay, because a packed key may be cut off,
 * and a range of it may hold more than they ask for.
 */
public final class PackedTerms {
    private static final int MOST_KEYS = 1_000;
    private static final Scalar PART = new Scalar.Attribute(Path.of(Hidden.PREFIX));
    private static final Scalar NULL = new Scalar.Constant(AttributeValue.nullValue());
    private static final Scalar TRUE = new Scalar.Constant(AttributeValue.of(true));
    private static final Scalar FALSE = new Scalar.Constant(AttributeValue.of(false));

    private final List<Scalar> conjuncts;
    private final KnownValues known;

    public PackedTerms(List<Scalar> conjuncts, KnownValues known) {
        this.conjuncts = conjuncts;
        this.known = known;
    }

    /** The packed attributes of a key of a table. */
    public static Map<String, KeyParts> of(SqlTable table, KeySchema key) {
        if (table.rules().packed().isEmpty()) {
            return Map.of();
        }
        Map<String, KeyParts> packed = new TreeMap<>(table.rowRules().packed());
        packed.keySet().removeIf(attribute -> !key.contains(attribute));
        return packed;
    }

    /** The conjuncts, and after them what they imply of some attributes. */
    public List<Scalar> with(Map<String, KeyParts> packed) {
        if (packed.isEmpty()) {
            return conjuncts;
        }
        List<Scalar> all = new ArrayList<>(conjuncts);
        packed.forEach(
                (attribute, key) -> Optional.ofNullable(implied(new Scalar.Attribute(Path.of(attribute)), key.parts()))
                        .ifPresent(all::add));
        return all;
    }

    /** The conjuncts of which the condition on a packed attribute is made. */
    List<Scalar> narrowing(List<KeyPart> parts) {
        List<List<Scalar>> choices = choices(parts);
        int equal = areKeys(choices, parts)
                ? parts.size()
                : (int) choices.stream().takeWhile(KeyMatch::isOne).count();
        List<Scalar> narrowing = new ArrayList<>();
        for (int place = 0; place <= equal && place < parts.size(); place++) {
            for (Scalar conjunct : conjuncts) {
                PackedTerms alone = new PackedTerms(List.of(conjunct), known);
                KeyPart part = parts.get(place);
                if (place < equal
                        ? alone.values(part).equals(choices.get(place))
                        : alone.bound(part, List.of(), true) != null || alone.bound(part, List.of(), false) != null) {
                    narrowing.add(conjunct);
                }
            }
        }
        return narrowing;
    }

    /** The values of the leading parts that have some. */
    private List<List<Scalar>> choices(List<KeyPart> parts) {
        return parts.stream()
                .map(this::values)
                .takeWhile(values -> !values.isEmpty())
                .toList();
    }

    /** Whether the values make a list of whole keys. */
    private static boolean areKeys(List<List<Scalar>> choices, List<KeyPart> parts) {
        return choices.size() == parts.size()
                && (parts.size() == 1
                        || (choices.stream().flatMap(List::stream).noneMatch(Spread::isSpread)
                                && Combinations.count(choices) <= MOST_KEYS));
    }

    /** Equalities from the left, and then a range. */
    private @Nullable Scalar implied(Scalar attribute, List<KeyPart> parts) {
        List<List<Scalar>> choices = choices(parts);
        if (areKeys(choices, parts)) {
            List<Scalar> operands = new ArrayList<>(List.of(attribute));
            Combinations.of(choices).forEach(values -> operands.add(Packing.KEY.of(values)));
            return new Scalar.Call(
                    KeyMatch.isOne(operands.subList(1, operands.size())) ? ScalarFunctions.EQUAL : ScalarFunctions.IN,
                    operands);
        }
        List<Scalar> fixed = choices.stream()
                .takeWhile(KeyMatch::isOne)
                .map(values -> values.get(0))
                .toList();
        KeyPart next = parts.get(fixed.size());
        Scalar low = bound(next, fixed, true);
        Scalar high = bound(next, fixed, false);
        if (fixed.isEmpty() && low == null && high == null) {
            return null;
        }
        return ScalarFunctions.BETWEEN.of(
                attribute, low == null ? Packing.LOW.of(fixed) : low, high == null ? Packing.HIGH.of(fixed) : high);
    }

    /** The values of which a part equals one; none if that is unknown. A timestamp has two spellings, and so is a range. */
    private List<Scalar> values(KeyPart part) {
        return part.type().isTimestamp() ? List.of() : equalValues(part, true);
    }

    /**
     * The same with timestamps, as the clocks of the session show them.
     *
     * @param hasNulls whether the key has the rows for which IS NULL asks
     */
    public List<Scalar> equalValues(KeyPart part, boolean hasNulls) {
        return terms(part)
                .filter(KeyTerm.Equality.class::isInstance)
                .map(term -> ((KeyTerm.Equality) term).values())
                .filter(values -> hasNulls || !values.contains(NULL))
                .min(Comparator.comparingInt(KeyMatch::count))
                .orElse(List.of());
    }

    /** Whether a part has one value in all rows that qualify. */
    public boolean isFixed(KeyPart part) {
        return KeyMatch.isOne(values(part));
    }

    private @Nullable Scalar bound(KeyPart part, List<Scalar> fixed, boolean isLower) {
        for (KeyTerm term : terms(part).toList()) {
            Scalar value = term instanceof KeyTerm.Bound bound
                    ? (bound.isLower() == isLower ? bound.value() : null)
                    : term instanceof KeyTerm.Interval interval
                            ? (isLower ? interval.low() : interval.high())
                            : term instanceof KeyTerm.Prefix prefix
                                    ? prefix.prefix()
                                    : KeyMatch.isOne(((KeyTerm.Equality) term).values())
                                            ? ((KeyTerm.Equality) term).values().get(0)
                                            : null;
            if (value != null) {
                List<Scalar> values = new ArrayList<>(fixed);
                values.add(
                        part.type().isTimestamp()
                                ? (isLower ? Packing.EARLIER : Packing.LATER).of(List.of(value))
                                : value);
                return (term instanceof KeyTerm.Prefix
                                ? (isLower ? Packing.LOW_OF_PREFIX : Packing.HIGH_OF_PREFIX)
                                : isLower ? Packing.LOW : Packing.HIGH)
                        .of(values);
            }
        }
        return null;
    }

    Stream<KeyTerm> terms(KeyPart part) {
        return conjuncts.stream()
                .map(conjunct -> testOf(part, conjunct))
                .filter(Objects::nonNull)
                .map(KeyTerm::of)
                .filter(Objects::nonNull);
    }

    /** A conjunct with a stand-in for the part that it tests, or null if it tests something else. */
    @Nullable
    Scalar testOf(KeyPart part, Scalar written) {
        Scalar conjunct = explicit(written);
        if (!(conjunct instanceof Scalar.Call call) || call.operands().isEmpty()) {
            return null;
        } else if (call.function() == ScalarFunctions.OR) {
            List<Scalar> alternatives =
                    call.operands().stream().map(each -> testOf(part, each)).toList();
            return alternatives.contains(null) ? null : new Scalar.Call(ScalarFunctions.OR, alternatives);
        } else if (part.column() != null
                && call.function() == ScalarFunctions.IS_NULL
                && Presence.isAbsence(conjunct, part.column())) {
            return ScalarFunctions.EQUAL.of(PART, NULL);
        }
        Scalar subject = call.operands().get(0);
        boolean followsParameter =
                subject instanceof Scalar.Call coerced && coerced.function() == Coercion.AS_PARAMETER;
        if (!isSame(part.value(), followsParameter ? Coercion.AS_PARAMETER.strip(subject) : subject)
                || call.operands().stream().anyMatch(UntypedText::isMarked)) {
            return null;
        }
        List<Scalar> operands = new ArrayList<>(List.of(PART));
        call.operands().stream()
                .skip(1)
                .forEach(value -> operands.add(
                        followsParameter && !Spread.isSpread(value)
                                ? ScalarFunctions.CAST.of(
                                        value, new Scalar.Constant(AttributeValue.of(SqlType.STRING.name())))
                                : value));
        return new Scalar.Call(call.function(), operands);
    }

    /** A boolean column by itself, or its negation, as a comparison. */
    private static Scalar explicit(Scalar conjunct) {
        Scalar operand = conjunct instanceof Scalar.Call call
                        && (call.function() == ScalarFunctions.NOT || call.function() == ScalarFunctions.IS_TRUE)
                ? call.operands().get(0)
                : conjunct;
        boolean isNegated = conjunct instanceof Scalar.Call call && call.function() == ScalarFunctions.NOT;
        return bare(operand) instanceof Scalar.Attribute
                ? ScalarFunctions.EQUAL.of(operand, isNegated ? FALSE : TRUE)
                : conjunct;
    }

    /** Whether every row that qualifies meets the condition of a partial index. */
    public boolean implies(Scalar condition) {
        return new PredicateSimplifier(Set.of())
                .conjuncts(condition).stream()
                        .allMatch(needed ->
                                conjuncts.stream().anyMatch(given -> isSame(explicit(needed), explicit(given)))
                                        || AttributePaths.of(List.of(needed)).attributes().stream()
                                                .anyMatch(column -> Presence.isMere(needed, column)
                                                        && Presence.isImplied(conjuncts, column)));
    }

    /** Whether a scalar of a statement is that of a rule. A literal of the statement may have become an argument. */
    public boolean isSame(Scalar ofRule, Scalar ofStatement) {
        Scalar rule = bare(ofRule);
        Scalar given = bare(ofStatement);
        if (rule instanceof Scalar.Constant constant) {
            return constant.value().equals(known.value(given))
                    || (given.isConstant() && folded(ofRule).equals(folded(ofStatement)));
        }
        return (rule instanceof Scalar.Call one && given instanceof Scalar.Call other)
                ? one.function().equals(other.function())
                        && one.operands().size() == other.operands().size()
                        && IntStream.range(0, one.operands().size())
                                .allMatch(i -> isSame(
                                        one.operands().get(i), other.operands().get(i)))
                : rule.equals(given);
    }

    /** Computes a call of literals, as that in a rule has been computed. */
    private Scalar folded(Scalar constant) {
        if (constant instanceof Scalar.Call call) {
            return PredicateSimplifier.evaluated(new Scalar.Call(
                    call.function(), call.operands().stream().map(this::folded).toList()));
        }
        AttributeValue literal = constant instanceof Scalar.Argument ? known.value(constant) : null;
        return literal == null ? constant : new Scalar.Constant(literal);
    }

    /** Without the calls that change no value of a declared column, and without conversions of constants. */
    private static Scalar bare(Scalar scalar) {
        return scalar instanceof Scalar.Call call
                        && (call.function() instanceof SourceName
                                || call.function() instanceof IdleCast
                                || call.function() == Coercion.FLAG
                                || call.function() == DialectFunction.IN_RANGE
                                || (call.function().isImplicit() && call.isConstant()))
                ? bare(call.operands().get(0))
                : scalar;
    }
}
