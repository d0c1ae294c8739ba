package io.partita.planner.catalog.entity;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.predicate.LikeText;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the conjuncts of a read say about the values of which keys are made. */
record InputTerms(List<Scalar> conjuncts, TableDefinition table, KnownValues known) {
    /** The operands after the first of each conjunct that applies one of some functions to an input and constants. */
    private Stream<List<Scalar>> of(Scalar input, ScalarFunctions... functions) {
        return conjuncts.stream()
                .flatMap(conjunct -> conjunct instanceof Scalar.Call call
                                && Arrays.stream(functions).anyMatch(call.function()::equals)
                                && SourceName.strip(StoredValue.stripText(
                                                call.operands().get(0)))
                                        .equals(input)
                        ? Stream.of(call.operands().subList(1, call.operands().size()))
                        : Stream.empty())
                .filter(values -> values.stream().allMatch(Scalar::isConstant));
    }

    /** The fewest values of which an input equals one; empty if it has no such condition. */
    List<Scalar> values(Scalar input) {
        return of(input, ScalarFunctions.EQUAL, ScalarFunctions.IN)
                .min(Comparator.comparingInt(List::size))
                .orElse(List.of())
                .stream()
                .map(value -> typed(input, value))
                .toList();
    }

    Optional<Scalar> bound(Scalar input, boolean isLower) {
        Stream<List<Scalar>> compared = isLower
                ? of(input, ScalarFunctions.GREATER, ScalarFunctions.GREATER_OR_EQUAL)
                : of(input, ScalarFunctions.LESS, ScalarFunctions.LESS_OR_EQUAL);
        return Stream.concat(compared, of(input, ScalarFunctions.BETWEEN))
                .map(values -> typed(input, values.get(isLower ? 0 : values.size() - 1)))
                .findFirst();
    }

    /** The text with which an input begins. */
    Optional<Scalar> beginning(Scalar input) {
        Stream<Scalar> ofPatterns = of(input, ScalarFunctions.LIKE)
                .map(values -> LikeText.prefixTerm("", values))
                .filter(Objects::nonNull)
                .map(KeyTerm.Prefix::prefix);
        return Stream.concat(
                        of(input, ScalarFunctions.BEGINS_WITH).map(values -> UntypedText.strip(values.get(0))),
                        ofPatterns)
                .findFirst();
    }

    /** Untyped text stands for one value if the input is text, or if it spells nothing else. */
    private Scalar typed(Scalar input, Scalar value) {
        if (!(value instanceof Scalar.Call call
                && (call.function() == UntypedText.MARK || UntypedText.isConverting(call)))) {
            return value;
        }
        Scalar text = UntypedText.strip(value);
        return isText(input)
                        || text instanceof Scalar.Call
                        || (known.value(text) != null && !UntypedText.isAmbiguous(known.value(text)))
                ? text
                : value;
    }

    /** Whether an input is text in every item that qualifies. */
    boolean isText(Scalar input) {
        return KeyEquation.isPiece(input)
                || patternsOfText(input).findAny().isPresent()
                || of(input, ScalarFunctions.HAS_TYPE)
                        .anyMatch(type -> AttributeType.S.name().equals(literal(type.get(0))))
                || KeyEquation.keys(table)
                        .flatMap(key -> key.attributes().stream())
                        .anyMatch(key ->
                                key.type() == AttributeType.S && key.name().equals(KeyEquation.nameOf(input)))
                || KeyEquation.among(conjuncts, table).stream()
                        .anyMatch(copy -> copy.unless() == null
                                && copy.key().type() == AttributeType.S
                                && copy.parts().equals(List.of(input)));
    }

    /** Whether a pattern gives all values of an input one length. */
    boolean hasOneLength(Scalar input) {
        return patternsOfText(input)
                .map(InputTerms::literal)
                .anyMatch(pattern -> pattern != null && !pattern.contains("%"));
    }

    /** The patterns of an input that only text can match. A LIKE that converts its operand also matches numbers and booleans. */
    private Stream<Scalar> patternsOfText(Scalar input) {
        return of(input, ScalarFunctions.LIKE)
                .filter(values -> !conjuncts.contains(new Scalar.Call(
                                ScalarFunctions.LIKE,
                                Stream.concat(Stream.of(StoredValue.SEARCHED.of(input)), values.stream())
                                        .toList()))
                        || Optional.ofNullable(literal(values.get(0)))
                                .filter(pattern -> !pattern.matches("%*-?[0-9._%]*|[truefals_%]*"))
                                .isPresent())
                .map(values -> values.get(0));
    }

    static @Nullable String literal(Scalar scalar) {
        return UntypedText.strip(scalar) instanceof Scalar.Constant constant
                        && constant.value() instanceof AttributeValue.StringValue text
                ? text.value()
                : null;
    }
}
