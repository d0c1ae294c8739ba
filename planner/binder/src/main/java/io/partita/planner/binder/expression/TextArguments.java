package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.implicit.CaselessPart;
import io.partita.planner.values.session.Meaning;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Lets the functions that search in a text or in an array follow the rules of CITEXT and of addresses. */
record TextArguments(ExpressionBinder expressions) {
    private static final Set<String> FIND_ELEMENTS = Set.of(
            "ARRAY_CONTAINS_ALL",
            "ARRAY_OVERLAPS",
            "ARRAY_CONTAINS",
            "ARRAY_INDEX",
            "ARRAY_POSITION",
            "ARRAY_POSITIONS",
            "ARRAY_ANY",
            "ARRAY_ALL");
    private static final Set<String> CHANGE_ELEMENTS = Set.of("ARRAY_REMOVE", "ARRAY_REPLACE");
    private static final Set<String> FIND_PART = Set.of("REPLACE", "SPLIT_PART", "INSTR");

    /**
     * Returns the operands with which a function gives the result for their types.
     *
     * @param given the same operands before their conversions
     */
    List<Scalar> of(Signature function, List<Scalar> given, List<Scalar> operands) {
        String name = function.name();
        if (FIND_ELEMENTS.contains(name) || CHANGE_ELEMENTS.contains(name)) {
            return ofArray(function, given, operands);
        } else if (given.size() < 2
                || !expressions.binding().has(Meaning.STRICT_TYPES)
                || !expressions.ignoresCase(given.get(0))) {
            return operands;
        }
        List<Scalar> changed = new ArrayList<>(operands);
        int last = function.parameters().size() - 1;
        if (function.parameter(last).name().equals("flags")) {
            Scalar anyCase = new Scalar.Constant(AttributeValue.of("i"));
            changed.add(
                    operands.size() > last ? ScalarFunctions.CONCATENATE.of(anyCase, changed.remove(last)) : anyCase);
        } else if (name.equals("SIMILAR_TO")) {
            changed.replaceAll(FoldedCase::of);
        } else if (FIND_PART.contains(name)) {
            changed.set(0, CaselessPart.RESPELT.of(operands.get(0), operands.get(1)));
        } else if (name.equals("TRANSLATE")) {
            changed.set(0, call(name, operands.get(0), call("LOWER", operands.get(1)), operands.get(2)));
            changed.set(1, call("UPPER", operands.get(1)));
        }
        return changed;
    }

    private List<Scalar> ofArray(Signature function, List<Scalar> given, List<Scalar> operands) {
        TextOrders texts = expressions.types().texts();
        boolean ignoresCase = given.stream().anyMatch(texts::hasCaselessValues);
        if (ignoresCase && CHANGE_ELEMENTS.contains(function.name())) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    function.name() + " would tell texts apart by their case; cast its arguments to TEXT[] and TEXT");
        }
        return IntStream.range(0, operands.size())
                .mapToObj(place -> Set.of("operator", "start")
                                .contains(function.parameter(place).name())
                        ? operands.get(place)
                        : ignoresCase
                                ? FoldedCase.of(operands.get(place))
                                : texts.spelling(given).apply(operands.get(place)))
                .toList();
    }

    private static Scalar call(String name, Scalar... operands) {
        return new Scalar.Call(FunctionLibrary.get(name).operator(), List.of(operands));
    }
}
