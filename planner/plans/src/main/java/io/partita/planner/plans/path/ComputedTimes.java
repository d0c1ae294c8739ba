package io.partita.planner.plans.path;

import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.SessionClock;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.TimeKeys;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.KnownValues;
import java.util.ArrayList;
import java.util.List;

/** Lets {@code =} find a key that holds a computed date or time, such as {@code DATE(at)}. The key has its text. */
public final class ComputedTimes {
    private ComputedTimes() {}

    /** The conjuncts, and after them what they imply of that text. */
    public static List<Scalar> with(List<Scalar> conjuncts, AccessTarget target, boolean isInUtc, KnownValues known) {
        List<Scalar> all = new ArrayList<>(conjuncts);
        KeyParts key = PackedTerms.of(target.table(), target.key())
                .get(target.key().partition().name());
        for (KeyPart part : key == null ? List.<KeyPart>of() : key.parts()) {
            if (part.column() == null
                    && part.type().isTemporal()
                    && (isInUtc || !SessionClock.isReadBy(part.value(), target.table()::isTimestamp))) {
                new PackedTerms(conjuncts, known)
                        .terms(KeyColumn.compared(part))
                        .filter(KeyTerm.Equality.class::isInstance)
                        .forEach(term -> all.add(amongSpellings(part, (KeyTerm.Equality) term)));
            }
        }
        return all;
    }

    private static Scalar amongSpellings(KeyPart part, KeyTerm.Equality equality) {
        List<Scalar> operands = new ArrayList<>(List.of(part.value()));
        equality.values()
                .forEach(value ->
                        operands.add(TimeKeys.SPELLINGS.of(value, part.type().general())));
        return new Scalar.Call(ScalarFunctions.IN, operands);
    }
}
