package io.partita.planner.values.type;

import io.partita.engine.api.table.VectorDistance;
import java.util.Locale;
import java.util.stream.Stream;

/** pgvector's operators. Each puts the nearest vector first, and a vector index can serve it. */
public enum VectorOperator {
    L2("L2_DISTANCE", "<->", VectorDistance.EUCLIDEAN),
    COSINE("COSINE_DISTANCE", "<=>", VectorDistance.COSINE),
    IP("VECTOR_NEGATIVE_INNER_PRODUCT", "<#>", VectorDistance.DOT_PRODUCT);

    private final String function;
    private final String sign;
    private final VectorDistance distance;

    VectorOperator(String function, String sign, VectorDistance distance) {
        this.function = function;
        this.sign = sign;
        this.distance = distance;
    }

    public static VectorOperator of(VectorDistance distance) {
        return Stream.of(values())
                .filter(each -> each.distance == distance)
                .findFirst()
                .orElseThrow();
    }

    /** The name of the function that it calls. */
    public String function() {
        return function;
    }

    public String sign() {
        return sign;
    }

    public VectorDistance distance() {
        return distance;
    }

    /** The name by which CREATE INDEX chooses it, such as {@code vector_l2_ops}. */
    public String operatorClass() {
        return "vector_" + name().toLowerCase(Locale.ROOT) + "_ops";
    }
}
