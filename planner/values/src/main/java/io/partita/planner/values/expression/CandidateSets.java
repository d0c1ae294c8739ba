package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.ItemSize;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The candidates of long IN lists as hash sets, made once in an execution, so that a row costs one lookup. Safe to
 * share between threads.
 */
public final class CandidateSets {
    /** Keeps no sets. */
    static final CandidateSets NONE = new CandidateSets(0);

    private static final int MIN_OPERANDS = 16;
    private static final int MAX_SETS = 64;
    private static final int MAX_RESULT_BYTES = 256;

    private final int maxSets;

    /** The list is immutable. Threads may overwrite each other's additions, which are then made again. */
    private List<Known> known = List.of();

    private record Known(List<Scalar> operands, @Nullable Set<AttributeValue> candidates) {}

    CandidateSets() {
        this(MAX_SETS);
    }

    private CandidateSets(int maxSets) {
        this.maxSets = maxSets;
    }

    /** The values of all operands of an IN but the first; null if they have to be compared one by one. */
    @Nullable
    Set<AttributeValue> of(List<Scalar> operands, Arguments arguments) {
        if (operands.size() < MIN_OPERANDS && !Spread.isSpread(operands.get(operands.size() - 1))) {
            return null;
        }
        return remembered(operands, () -> evaluate(operands.subList(1, operands.size()), arguments));
    }

    /**
     * The value of a long OR whose alternatives all equate the same scalars with values, as {@code (a, b) IN ((1, 2), ...)}
     * is bound; null if the alternatives have to be evaluated one by one.
     */
    @Nullable
    AttributeValue anyOf(List<Scalar> alternatives, Row row, Arguments arguments) {
        Set<AttributeValue> rows = alternatives.size() < MIN_OPERANDS
                ? null
                : remembered(alternatives, () -> rows(alternatives, arguments));
        if (rows == null) {
            return null;
        }
        AttributeValue sought = row(sides(alternatives.get(0), 0), row, arguments);
        return sought == null ? null : Truth.of(rows.contains(sought));
    }

    private static @Nullable Set<AttributeValue> rows(List<Scalar> alternatives, Arguments arguments) {
        List<Scalar> subjects = sides(alternatives.get(0), 0);
        if (subjects.isEmpty()
                || !subjects.stream()
                        .allMatch(each -> each instanceof Scalar.Attribute || each instanceof Scalar.Column)) {
            return null;
        }
        Set<AttributeValue> rows = new HashSet<>();
        for (Scalar alternative : alternatives) {
            List<Scalar> values = sides(alternative, 1);
            boolean fits =
                    sides(alternative, 0).equals(subjects) && values.stream().allMatch(CandidateSets::isFixed);
            AttributeValue row = fits ? row(values, Row.EMPTY, arguments) : null;
            if (row == null) {
                return null;
            }
            rows.add(row);
        }
        return rows;
    }

    /** The left (0) or right (1) operands of an equality or a conjunction of equalities; none of anything else. */
    private static List<Scalar> sides(Scalar alternative, int side) {
        List<Scalar> conjuncts = alternative instanceof Scalar.Call and && and.function() == ScalarFunctions.AND
                ? and.operands()
                : List.of(alternative);
        List<Scalar> sides = new ArrayList<>(conjuncts.size());
        for (Scalar conjunct : conjuncts) {
            if (!(conjunct instanceof Scalar.Call call) || call.function() != ScalarFunctions.EQUAL) {
                return List.of();
            }
            sides.add(call.operands().get(side));
        }
        return sides;
    }

    /** The list of the values, or null if one is unknown. */
    private static @Nullable AttributeValue row(List<Scalar> scalars, Row row, Arguments arguments) {
        List<AttributeValue> values = new ArrayList<>(scalars.size());
        for (Scalar scalar : scalars) {
            AttributeValue value = scalar.evaluate(row, arguments);
            if (!Truth.isKnown(value) || isLongResult(scalar, value) || UntypedText.standsForSeveral(scalar, value)) {
                return null;
            }
            values.add(value);
        }
        return AttributeValue.of(values);
    }

    @SuppressWarnings("ReferenceEquality")
    private @Nullable Set<AttributeValue> remembered(
            List<Scalar> operands, Supplier<@Nullable Set<AttributeValue>> evaluation) {
        List<Known> before = known;
        for (Known each : before) {
            if (each.operands() == operands) {
                return each.candidates();
            }
        }
        if (before.size() >= maxSets) {
            return null;
        }
        Set<AttributeValue> candidates;
        try {
            candidates = evaluation.get();
        } catch (QueryException refused) {
            // A candidate fails the statement only for a row that equals none before it.
            candidates = null;
        }
        List<Known> after = new ArrayList<>(before);
        after.add(new Known(operands, candidates));
        known = List.copyOf(after);
        return candidates;
    }

    private static @Nullable Set<AttributeValue> evaluate(List<Scalar> operands, Arguments arguments) {
        Set<AttributeValue> candidates = new HashSet<>();
        AttributeType first = null;
        boolean converts = false;
        boolean isMixed = false;
        for (Scalar operand : operands) {
            AttributeValue value = isFixed(operand) ? operand.evaluate(Row.EMPTY, arguments) : null;
            if (value == null || isLongResult(operand, value)) {
                return null;
            }
            for (AttributeValue each : Spread.isSpread(operand) ? Spread.elements(value) : List.of(value)) {
                first = first == null ? each.type() : first;
                converts |= UntypedText.converts(operand, each);
                isMixed |= each.type() != first && Truth.isKnown(each);
                candidates.addAll(UntypedText.equalValues(operand, each, arguments));
            }
        }
        return converts && isMixed ? null : candidates;
    }

    /** Literals and parameters are on the heap anyway; what functions make of them could fill it. */
    private static boolean isLongResult(Scalar operand, AttributeValue value) {
        return operand instanceof Scalar.Call call
                && (call.function().isImplicit()
                        ? isLongResult(call.operands().get(0), value)
                        : ItemSize.of(value) > MAX_RESULT_BYTES);
    }

    /** Whether the value is the same throughout the execution; the slots below zero change. */
    private static boolean isFixed(Scalar scalar) {
        if (scalar instanceof Scalar.Call call) {
            return call.function().isDeterministic() && call.operands().stream().allMatch(CandidateSets::isFixed);
        }
        return scalar instanceof Scalar.Argument argument ? argument.slot() >= 0 : scalar.isConstant();
    }
}
