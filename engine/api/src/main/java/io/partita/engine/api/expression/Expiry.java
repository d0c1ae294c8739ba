package io.partita.engine.api.expression;

import io.partita.engine.api.item.AttributeValue;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;

/** Says which items of a table with a time to live have expired. */
public final class Expiry {
    /** An older time is taken for a number of another meaning. */
    private static final Duration OLDEST = Duration.ofDays(5 * 365 + 1);

    private Expiry() {}

    /** The condition that an attribute is a number of seconds since 1970 in the five years before a time. */
    public static Condition at(String attribute, Instant now) {
        return new Condition.Between(Path.of(attribute), seconds(now.minus(OLDEST)), seconds(now.minusMillis(1)));
    }

    private static Operand seconds(Instant time) {
        return Operand.of(AttributeValue.of(BigDecimal.valueOf(time.toEpochMilli(), 3)));
    }
}
