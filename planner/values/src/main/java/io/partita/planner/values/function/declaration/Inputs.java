package io.partita.planner.values.function.declaration;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Moments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.interval.Interval;
import io.partita.planner.values.row.Row;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The arguments of one call, known and of the types that the signature declares, by their places from 0. */
public final class Inputs {
    private static final BigDecimal LEAST = BigDecimal.valueOf(Integer.MIN_VALUE);
    private static final BigDecimal MOST = BigDecimal.valueOf(Integer.MAX_VALUE);

    private final Arguments arguments;
    private final AttributeValue[] values;

    /** Keeps the array itself. */
    public Inputs(Arguments arguments, AttributeValue... values) {
        this.arguments = arguments;
        this.values = values;
    }

    public Arguments arguments() {
        return arguments;
    }

    public int count() {
        return values.length;
    }

    public boolean has(int place) {
        return place < values.length;
    }

    public AttributeValue value(int place) {
        return values[place];
    }

    public String text(int place) {
        return ((StringValue) values[place]).value();
    }

    /** The text, or another one if the argument was left out. */
    public String text(int place, String otherwise) {
        return has(place) ? text(place) : otherwise;
    }

    public BigDecimal number(int place) {
        return ((NumberValue) values[place]).value();
    }

    /** The number cut off at the point, and to the range of an int. */
    public int integer(int place) {
        return number(place).max(LEAST).min(MOST).setScale(0, RoundingMode.DOWN).intValueExact();
    }

    public int integer(int place, int otherwise) {
        return has(place) ? integer(place) : otherwise;
    }

    public Interval interval(int place) {
        return Interval.of(values[place]);
    }

    /** The elements of a list or set. */
    public List<AttributeValue> elements(int place) {
        return List.copyOf(Spread.elements(values[place]));
    }

    /**
     * The date or time of ISO-8601 text, or of a number of seconds or milliseconds since 1970; what names a moment comes in
     * the zone of the session.
     */
    public Temporal moment(int place) {
        return Moments.of(values[place], arguments);
    }

    /** The zone in which a time is read that names no moment. */
    public ZoneId timeZone() {
        return arguments.timeZone();
    }

    /** The day on which the statement began. */
    public LocalDate today() {
        return LocalDate.ofInstant(arguments.now(), arguments.timeZone());
    }

    /** See {@link Arguments#spend}. */
    public void spend(long steps) {
        arguments.spend(steps);
    }

    /** Only a lenient function gets NULL. */
    public boolean isNull(int place) {
        return values[place].type() == AttributeType.NULL;
    }

    /** The arguments from a place on. */
    public List<AttributeValue> from(int place) {
        return List.of(values).subList(place, values.length);
    }

    public @Nullable AttributeValue evaluate(Scalar constant) {
        return constant.evaluate(Row.EMPTY, arguments);
    }
}
