package io.partita.planner.catalog.constraint;

import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds expressions whose value depends on the time zone of the session, such as the day of an instant. An index has their value in UTC. */
public final class SessionClock {
    /** These give the same result for an instant in every session. */
    private static final Set<String> WITHOUT_CLOCK = Set.of(
            "AT_TIME_ZONE",
            "TIMEZONE",
            "UNIX_TIMESTAMP",
            ScalarFunctions.IS_NULL.symbol(),
            ScalarFunctions.IS_MISSING.symbol());

    private SessionClock() {}

    /** Whether a scalar reads the clock at the instant of a column; the predicate tests the names of columns. */
    public static boolean isReadBy(@Nullable Scalar value, Predicate<String> holdsInstants) {
        if (value instanceof Scalar.Call call) {
            return !WITHOUT_CLOCK.contains(call.function().symbol())
                    && call.operands().stream().anyMatch(operand -> isReadBy(operand, holdsInstants));
        }
        return value instanceof Scalar.Attribute attribute
                && holdsInstants.test(attribute.path().attribute());
    }

    /** The same for the expressions and the condition of a key. */
    public static boolean isReadBy(KeyParts key, Predicate<String> holdsInstants) {
        return isReadBy(key.condition(), holdsInstants)
                || key.parts().stream()
                        .anyMatch(part -> part.column() == null && isReadBy(part.value(), holdsInstants));
    }
}
