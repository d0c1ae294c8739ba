package io.partita.planner.optimizer.path;

import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.sample.SampledOffsets;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps {@code =} from looking up a time in a key whose items have offsets. A range can be widened by the possible offsets, but a lookup cannot try them all. */
final class EqualTimes {
    private EqualTimes() {}

    /** The conjuncts that the key may follow. The equality with one time becomes a range, and that with several is left out. */
    static List<Scalar> asRanges(List<Scalar> conjuncts, KeySchema key, @Nullable SampledOffsets offsets) {
        return offsets == null
                ? conjuncts
                : conjuncts.stream()
                        .flatMap(conjunct -> asRanges(conjunct, key, offsets))
                        .toList();
    }

    private static Stream<Scalar> asRanges(Scalar conjunct, KeySchema key, SampledOffsets offsets) {
        if (!hasLookup(conjunct, key, offsets)) {
            return Stream.of(conjunct);
        }
        Scalar.Call call = (Scalar.Call) conjunct;
        List<Scalar> operands = call.operands();
        if (call.function() == ScalarFunctions.OR) {
            // A key can follow the alternatives one by one.
            List<List<Scalar>> alternatives = operands.stream()
                    .map(alternative -> asRanges(PredicateSimplifier.conjunctsOf(alternative), key, offsets))
                    .toList();
            return alternatives.contains(List.of())
                    ? Stream.empty()
                    : Stream.of(new Scalar.Call(
                            ScalarFunctions.OR,
                            alternatives.stream()
                                    .map(PredicateSimplifier::conjunction)
                                    .toList()));
        }
        return operands.size() == 2 && !Spread.isSpread(operands.get(1))
                ? Stream.of(ScalarFunctions.BETWEEN.of(operands.get(0), operands.get(1), operands.get(1)))
                : Stream.empty();
    }

    private static boolean hasLookup(Scalar conjunct, KeySchema key, SampledOffsets offsets) {
        if (KeyTerm.of(conjunct) instanceof KeyTerm.Equality equality) {
            return KeyTerm.time(conjunct) == SqlType.TIMESTAMP
                    && key.contains(equality.attribute())
                    && offsets.areIn(equality.attribute());
        }
        return conjunct instanceof Scalar.Call call
                && call.function() == ScalarFunctions.OR
                && call.operands().stream()
                        .flatMap(alternative -> PredicateSimplifier.conjunctsOf(alternative).stream())
                        .anyMatch(part -> hasLookup(part, key, offsets));
    }
}
