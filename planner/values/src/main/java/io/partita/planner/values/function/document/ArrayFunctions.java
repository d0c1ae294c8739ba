package io.partita.planner.values.function.document;

import static io.partita.planner.values.function.declaration.NamedFunction.lenient;
import static io.partita.planner.values.function.declaration.NamedFunction.strict;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.function.declaration.Theme;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.type.ArrayText;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's functions of arrays, and those that its operators call. Places count from 1. */
public final class ArrayFunctions {
    private static final AttributeValue NULL = AttributeValue.nullValue();

    private static final Map<String, ScalarFunctions> TESTS = Map.of(
            "=",
            ScalarFunctions.EQUAL,
            "<>",
            ScalarFunctions.NOT_EQUAL,
            "<",
            ScalarFunctions.LESS,
            "<=",
            ScalarFunctions.LESS_OR_EQUAL,
            ">",
            ScalarFunctions.GREATER,
            ">=",
            ScalarFunctions.GREATER_OR_EQUAL,
            "LIKE",
            ScalarFunctions.LIKE,
            "ILIKE",
            ScalarFunctions.ILIKE);

    public static final List<NamedFunction> ALL = List.of(
            strict(
                    Theme.DOCUMENT,
                    "ARRAY_CONTAINS_ALL(list LIST|SET, other LIST|SET) BOOLEAN",
                    "`@>`: whether it has every element of the other",
                    in -> AttributeValue.of(known(in).containsAll(ArrayOperator.leaves(in.value(1))))),
            strict(
                    Theme.DOCUMENT,
                    "ARRAY_OVERLAPS(list LIST|SET, other LIST|SET) BOOLEAN",
                    "`&&`: whether they have an element in common",
                    in -> AttributeValue.of(!Collections.disjoint(known(in), ArrayOperator.leaves(in.value(1))))),
            lenient(
                    Theme.DOCUMENT,
                    "ARRAY_ANY(element ANY, operator STRING, list LIST|SET) BOOLEAN",
                    "`x < ANY (list)`, with a comparison, LIKE or ILIKE",
                    in -> quantified(in, ScalarFunctions.OR)),
            lenient(
                    Theme.DOCUMENT,
                    "ARRAY_ALL(element ANY, operator STRING, list LIST|SET) BOOLEAN",
                    "`x < ALL (list)`",
                    in -> quantified(in, ScalarFunctions.AND)),
            lenient(
                    Theme.DOCUMENT,
                    "ARRAY_APPEND(list LIST, element ANY) LIST",
                    "with one more element at its end",
                    in -> joined(orEmpty(in, 0), List.of(in.value(1)))),
            lenient(
                    Theme.DOCUMENT,
                    "ARRAY_PREPEND(element ANY, list LIST) LIST",
                    "with one more element at its beginning",
                    in -> joined(List.of(in.value(0)), orEmpty(in, 1))),
            lenient(
                    Theme.DOCUMENT,
                    "ARRAY_CAT(list LIST, other LIST) LIST",
                    "as ARRAY_CONCAT, and NULL counts as empty",
                    in -> in.isNull(0) ? in.value(1) : joined(in.elements(0), orEmpty(in, 1))),
            lenient(
                    Theme.DOCUMENT,
                    "ARRAY_REMOVE(list LIST, element ANY) LIST",
                    "without the equal elements",
                    in -> in.isNull(0)
                            ? NULL
                            : AttributeValue.of(in.elements(0).stream()
                                    .filter(each -> !each.equals(in.value(1)))
                                    .toList())),
            lenient(
                    Theme.DOCUMENT,
                    "ARRAY_REPLACE(list LIST, element ANY, new_element ANY) LIST",
                    "with the new element for each equal one",
                    in -> in.isNull(0)
                            ? NULL
                            : Elements.list(in.elements(0).stream()
                                    .map(each -> each.equals(in.value(1)) ? in.value(2) : each)
                                    .toList())),
            lenient(
                    Theme.DOCUMENT,
                    "ARRAY_SET(list LIST, place NUMBER, element ANY [, inner NUMBER, ...]) LIST",
                    "with the element at a place from 1; NULL fills a gap",
                    SubscriptWrites::element),
            lenient(
                    Theme.DOCUMENT,
                    "ARRAY_SET_SLICE(list LIST, other LIST, first NUMBER, last NUMBER) LIST",
                    "with the elements of the other between two places from 1",
                    SubscriptWrites::slice),
            lenient(
                    Theme.DOCUMENT,
                    "ARRAY_INDEX(list LIST|SET, element ANY [, start NUMBER]) INTEGER",
                    "the place of the first equal element from 1, or NULL",
                    in -> in.has(2) && in.isNull(2)
                            ? NULL
                            : places(in, in.integer(2, 1)).findFirst().orElse(NULL)),
            lenient(
                    Theme.DOCUMENT,
                    "ARRAY_POSITIONS(list LIST, element ANY) LIST",
                    "the places of all equal elements",
                    in -> in.isNull(0) ? NULL : AttributeValue.of(places(in, 1).toList())),
            strict(
                    Theme.DOCUMENT,
                    "ARRAY_SLICE(list LIST, first NUMBER [, last NUMBER]) LIST",
                    "the elements between two places from 1, both included",
                    in -> AttributeValue.of(in.elements(0).stream()
                            .limit(Math.max(0, in.integer(2, Integer.MAX_VALUE)))
                            .skip(Math.max(1, in.integer(1)) - 1L)
                            .toList())),
            strict(
                    Theme.DOCUMENT,
                    "ARRAY_UPPER(list LIST, dimension NUMBER) INTEGER",
                    "the length of a dimension, or NULL if it is empty; also ARRAY_LENGTH(list, dimension)",
                    in -> positive(length(in))),
            strict(
                    Theme.DOCUMENT,
                    "ARRAY_LOWER(list LIST, dimension NUMBER) INTEGER",
                    "1, or NULL if the dimension is empty",
                    in -> positive(Math.min(1, length(in)))),
            strict(
                    Theme.DOCUMENT,
                    "ARRAY_NDIMS(list LIST) INTEGER",
                    "how many dimensions, or NULL if it is empty",
                    in -> positive(ArrayText.lengths(in.value(0)).size())));

    private ArrayFunctions() {}

    private static Set<AttributeValue> known(Inputs in) {
        return ArrayOperator.leaves(in.value(0)).stream().filter(Truth::isKnown).collect(Collectors.toSet());
    }

    static List<AttributeValue> orEmpty(Inputs in, int place) {
        return in.isNull(place) ? List.of() : in.elements(place);
    }

    private static AttributeValue joined(List<AttributeValue> head, List<AttributeValue> tail) {
        return Elements.list(Stream.concat(head.stream(), tail.stream()).toList());
    }

    private static AttributeValue positive(int number) {
        return number > 0 ? AttributeValue.of(number) : NULL;
    }

    public static int length(Inputs in) {
        List<Integer> lengths = ArrayText.lengths(in.value(0));
        return in.integer(1) < 1 || in.integer(1) > lengths.size() ? 0 : lengths.get(in.integer(1) - 1);
    }

    private static Stream<AttributeValue> places(Inputs in, int start) {
        List<AttributeValue> elements = orEmpty(in, 0);
        return IntStream.rangeClosed(Math.max(1, start), elements.size())
                .filter(place -> elements.get(place - 1).equals(in.value(1)))
                .mapToObj(AttributeValue::of);
    }

    private static @Nullable AttributeValue quantified(Inputs in, ScalarFunctions junction) {
        ScalarFunctions test = in.isNull(1) ? null : TESTS.get(in.text(1));
        if (test == null) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE, "the operator is one of =, <>, <, <=, >, >=, LIKE and ILIKE");
        }
        // The rules of a table and the dialect partiql convert nothing.
        boolean converts = in.arguments().execution() != null;
        Scalar value = new Scalar.Constant(in.value(0));
        List<Scalar> tests = ArrayOperator.leaves(in.value(2)).stream()
                .map(Scalar.Constant::new)
                .<Scalar>map(element -> in.text(1).endsWith("LIKE")
                        ? test.of(
                                converts ? StoredValue.TEXT.of(value) : value,
                                element,
                                new Scalar.Constant(AttributeValue.of("\\")))
                        : test.of(value, converts ? UntypedText.converting(element) : element))
                .toList();
        return in.evaluate(new Scalar.Call(junction, tests));
    }

    /** For each place, the list of the elements that the arrays have there. NULL fills the shorter arrays. */
    public static List<AttributeValue> zipped(Inputs in) {
        List<List<AttributeValue>> arrays = IntStream.range(0, in.count())
                .mapToObj(place -> orEmpty(in, place))
                .toList();
        return IntStream.range(0, arrays.stream().mapToInt(List::size).max().orElse(0))
                .<AttributeValue>mapToObj(place -> AttributeValue.of(arrays.stream()
                        .map(array -> place < array.size() ? array.get(place) : NULL)
                        .toList()))
                .toList();
    }
}
