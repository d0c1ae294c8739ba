package io.partita.planner.values.function.number;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.VectorDistance;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.function.declaration.Theme;
import io.partita.planner.values.type.VectorOperator;
import io.partita.planner.values.type.VectorValues;
import java.math.BigDecimal;
import java.util.List;

/** The distances of vectors. An operand is a vector, an array of numbers, or the text of a vector. */
public final class VectorFunctions {

    public static final List<NamedFunction> ALL = List.of(
            distance(
                    VectorOperator.L2.function(),
                    "`<->`: the Euclidean distance of two vectors",
                    VectorDistance.EUCLIDEAN,
                    1),
            distance(
                    VectorOperator.COSINE.function(),
                    "`<=>`: one minus the cosine of their angle, and 1 if a vector has only zeros",
                    VectorDistance.COSINE,
                    1),
            distance("INNER_PRODUCT", "the sum of the products of their elements", VectorDistance.DOT_PRODUCT, 1),
            distance(
                    VectorOperator.IP.function(),
                    "`<#>`: the same with the other sign",
                    VectorDistance.DOT_PRODUCT,
                    -1),
            NamedFunction.strict(
                    Theme.DOCUMENT,
                    "VECTOR_DIMS(vector ANY) INTEGER",
                    "the number of dimensions of a vector",
                    in -> AttributeValue.of(VectorValues.floats(in.value(0)).length)),
            NamedFunction.strict(
                    Theme.DOCUMENT, "VECTOR_NORM(vector ANY) DOUBLE", "the Euclidean length of a vector", in -> {
                        float[] vector = VectorValues.floats(in.value(0));
                        return number(VectorDistance.EUCLIDEAN.score(vector, new float[vector.length]));
                    }));

    private VectorFunctions() {}

    private static NamedFunction distance(String name, String description, VectorDistance distance, int sign) {
        return NamedFunction.strict(Theme.DOCUMENT, name + "(a ANY, b ANY) DOUBLE", description, in -> {
            if (distance == VectorDistance.COSINE && !(mayBeVector(in.value(0)) && mayBeVector(in.value(1)))) {
                throw new QueryException(
                        QueryErrorCode.TYPE_MISMATCH,
                        "COSINE_DISTANCE and <=> compare two vectors, such as '[1,2,3]'; if you mean the <=> of MySQL, write IS NOT DISTINCT FROM");
            }
            float[] one = VectorValues.floats(in.value(0));
            float[] other = VectorValues.floats(in.value(1));
            VectorValues.requireSameLength(one.length, other.length);
            return number(sign * distance.score(one, other));
        });
    }

    private static boolean mayBeVector(AttributeValue value) {
        return value instanceof AttributeValue.ListValue
                || (value instanceof AttributeValue.StringValue text
                        && text.value().contains("["));
    }

    private static AttributeValue number(double value) {
        return AttributeValue.of(BigDecimal.valueOf(value));
    }
}
