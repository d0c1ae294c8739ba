package io.partita.planner.values.function.document;

import static io.partita.planner.values.function.declaration.NamedFunction.strict;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.function.declaration.Theme;
import io.partita.planner.values.row.ValueOrder;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** PartiQL's aggregates over the elements of one list or set. Like those of SQL, they skip NULL. */
public final class CollectionFunctions {
    public static final List<NamedFunction> ALL = List.of(
            strict(
                    Theme.DOCUMENT,
                    "COLL_COUNT(list LIST|SET) BIGINT",
                    "how many elements are not NULL",
                    in -> AttributeValue.of(known(in).count())),
            strict(
                    Theme.DOCUMENT,
                    "COLL_SUM(list LIST|SET) NUMBER",
                    "the sum of the elements; NULL if there are none",
                    CollectionFunctions::sum),
            strict(
                    Theme.DOCUMENT,
                    "COLL_AVG(list LIST|SET) NUMBER",
                    "their average",
                    in -> apply(
                            ScalarFunctions.DIVIDE,
                            sum(in),
                            AttributeValue.of(Math.max(1, known(in).count())),
                            in)),
            strict(
                    Theme.DOCUMENT,
                    "COLL_MIN(list LIST|SET) ANY",
                    "the least element",
                    in -> ordered(in).min(ValueOrder.ASCENDING).orElse(AttributeValue.nullValue())),
            strict(
                    Theme.DOCUMENT,
                    "COLL_MAX(list LIST|SET) ANY",
                    "the greatest element",
                    in -> ordered(in).max(ValueOrder.ASCENDING).orElse(AttributeValue.nullValue())),
            strict(
                    Theme.DOCUMENT,
                    "COLL_EVERY(list LIST) BOOLEAN",
                    "whether all elements are true",
                    in -> folded(ScalarFunctions.AND, AttributeType.BOOL, in)),
            strict(
                    Theme.DOCUMENT,
                    "COLL_ANY(list LIST) BOOLEAN",
                    "whether an element is true",
                    in -> folded(ScalarFunctions.OR, AttributeType.BOOL, in),
                    "COLL_SOME"));

    private CollectionFunctions() {}

    private static Stream<AttributeValue> known(Inputs in) {
        return in.elements(0).stream().filter(Truth::isKnown);
    }

    /** Beside a number, the text of a number is one too. */
    private static Stream<AttributeValue> ordered(Inputs in) {
        boolean converts =
                in.arguments().execution() != null && known(in).anyMatch(element -> element.type() == AttributeType.N);
        return known(in)
                .map(element -> converts && element.type() == AttributeType.S
                        ? Objects.requireNonNullElse(StoredValue.read(element, AttributeType.N), element)
                        : element);
    }

    private static AttributeValue sum(Inputs in) {
        return folded(ScalarFunctions.PLUS, AttributeType.N, in);
    }

    private static AttributeValue folded(ScalarFunctions operator, AttributeType type, Inputs in) {
        return known(in)
                .map(element -> converted(element, type, in))
                .reduce((left, right) -> apply(operator, left, right, in))
                .orElse(AttributeValue.nullValue());
    }

    /** The rules of a table and the dialect {@code partiql} convert nothing. */
    private static AttributeValue converted(AttributeValue element, AttributeType type, Inputs in) {
        boolean converts = element.type() == type || in.arguments().execution() != null;
        AttributeValue converted = converts ? StoredValue.read(element, type) : null;
        if (converted == null) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "an element is a " + element.type().words() + ", not a " + type.words()
                            + "; filter or cast the elements in a subquery");
        }
        return converted;
    }

    private static AttributeValue apply(
            ScalarFunctions operator, AttributeValue left, AttributeValue right, Inputs in) {
        return Objects.requireNonNullElse(
                in.evaluate(operator.of(new Scalar.Constant(left), new Scalar.Constant(right))),
                AttributeValue.nullValue());
    }
}
