package io.partita.planner.values.predicate;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.UntypedText;
import java.util.List;

/**
 * How large a filter of a read may become. The service takes 4 KB and 300 operators; what is larger is evaluated on what
 * comes back, which costs the same units.
 *
 * <p>How large a predicate becomes as an expression is only known when it has its arguments, so this is the most that it
 * can be: {@code x <> ?} also says that x is there and not NULL.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Constraints.html#limits-expression-parameters">Expression
 * parameters</a>.
 */
public final class FilterSize {
    private static final int MAX_BYTES = 4096;

    /**
     * {@code attribute_exists(x) AND NOT attribute_type(x, :1) AND NOT begins_with(x, :2)} without its paths. At so many
     * bytes a test, with seven operators in it, there are never 300 of them.
     */
    private static final int BYTES_OF_TEST = 84;

    private static final int PATHS_OF_TEST = 3;
    private static final int BYTES_OF_NAME = 6;
    private static final int BYTES_OF_CANDIDATE = 7;

    /** Of the operator before a test, with the parentheses around it. */
    private static final int BYTES_OF_CONNECTIVE = 8;

    private int bytes;

    /** Whether there is room for another conjunct; if so it is taken. */
    public boolean take(Scalar conjunct) {
        int more = BYTES_OF_CONNECTIVE + bytesOf(conjunct);
        if (bytes + more > MAX_BYTES) {
            return false;
        }
        bytes += more;
        return true;
    }

    private static int bytesOf(Scalar predicate) {
        if (!(predicate instanceof Scalar.Call call)) {
            return BYTES_OF_TEST + pathBytes(predicate);
        }
        if (Pushable.CONNECTIVES.contains(call.function())) {
            return sum(call.operands());
        }
        int total = BYTES_OF_TEST + readingBytes(call);
        for (Scalar operand : call.operands()) {
            total += pathBytes(operand) + candidates(operand) * BYTES_OF_CANDIDATE;
        }
        return total;
    }

    /** Tests whether the other readings of untyped text and of booleans take at most half of an expression. */
    static boolean hasRoomForReadings(Scalar predicate) {
        return readingBytes(predicate) <= MAX_BYTES / 2;
    }

    /** Untyped text adds up to three candidates to an equality, and up to six comparisons to an ordering. */
    private static int readingBytes(Scalar predicate) {
        if (!(predicate instanceof Scalar.Call call)) {
            return 0;
        } else if (call.function() == Coercion.FLAG || call.function() == StoredValue.SEARCHED) {
            return BYTES_OF_TEST / 2 + pathBytes(call);
        }
        boolean equates = call.function() == ScalarFunctions.EQUAL
                || call.function() == ScalarFunctions.NOT_EQUAL
                || call.function() == ScalarFunctions.IN;
        int total =
                call.operands().stream().anyMatch(UntypedText::isConverting) ? BYTES_OF_TEST / 2 + pathBytes(call) : 0;
        for (Scalar operand : call.operands()) {
            if (UntypedText.isMarked(operand)) {
                total += equates ? 3 * BYTES_OF_CANDIDATE : BYTES_OF_TEST + 2 * pathBytes(call);
            } else {
                total += readingBytes(operand);
            }
        }
        return total;
    }

    /** For how many values an operand stands, at most. */
    private static int candidates(Scalar operand) {
        if (Spread.isLookedUp(operand)) {
            return BatchGetRequest.MAX_KEYS;
        }
        // What a caller binds to one parameter may have any number of elements.
        return Spread.isSpread(operand) ? MAX_BYTES / BYTES_OF_CANDIDATE : 1;
    }

    private static int sum(List<Scalar> predicates) {
        long total = 0;
        for (Scalar predicate : predicates) {
            total += BYTES_OF_CONNECTIVE + bytesOf(predicate);
        }
        return (int) Math.min(total, MAX_BYTES + 1);
    }

    private static int pathBytes(Scalar operand) {
        if (operand instanceof Scalar.Attribute attribute) {
            Path path = attribute.path();
            return PATHS_OF_TEST * BYTES_OF_NAME * (1 + path.steps().size());
        } else if (operand instanceof Scalar.Call call) {
            return call.operands().stream().mapToInt(FilterSize::pathBytes).sum();
        }
        return 0;
    }
}
