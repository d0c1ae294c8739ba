package io.partita.planner.queries.operator.tuples;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.form.TimeForm;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Fails a statement whose order or groups would depend on whether an application has stored a value as text. No declaration says which type is
 * meant there. Values of other types sort and group apart, so overloaded attributes pass. For one thread at a time.
 */
public final class MixedTypes {
    /** A key with more values in doubt counts as held, because each of them doubles the lookups. */
    private static final int MOST_DOUBTS = 8;

    /** For each column the first text in doubt, and the first value of a type that it could stand for. */
    private @Nullable AttributeValue[] texts;

    private @Nullable AttributeValue[] others;

    private int noted;

    /** Returns a check for the keys of one operator, or null if the statement needs none. */
    public static @Nullable MixedTypes of(Execution execution) {
        return execution.checksGroups() ? new MixedTypes(0) : null;
    }

    MixedTypes(int width) {
        this.texts = new AttributeValue[width];
        this.others = new AttributeValue[width];
    }

    /** Fails once a sort key has had both a number and the text of a number, or a time as text among what should be numbers. */
    void checkOrder(int column, Scalar source, @Nullable AttributeValue value) {
        if (others[column] == null && value instanceof NumberValue) {
            others[column] = value;
            noted++;
        } else if (texts[column] == null
                && value instanceof StringValue text
                && (TextReadings.number(text.value()) != null || (isOfNumbers(source) && TimeForm.isTime(text)))) {
            texts[column] = value;
            noted++;
        }
        AttributeValue text = texts[column];
        AttributeValue number = others[column];
        if (text != null && number != null) {
            throw StoredValue.unordered(source, text, number);
        }
    }

    private static boolean isOfNumbers(Scalar key) {
        return key instanceof Scalar.Call call && call.function() == StoredValue.NUMBER_IF_FIT;
    }

    /** How many values {@link #checkOrder} has noted. */
    int noted() {
        return noted;
    }

    /**
     * Fails if a new key equals one of the earlier keys only by a conversion, as 5 equals '5'.
     *
     * @param mayBeHeld tests whether a key may have come before
     */
    public void checkKey(TupleKey key, Predicate<TupleKey> mayBeHeld) {
        if (texts.length < key.width()) {
            texts = new AttributeValue[key.width()];
            others = new AttributeValue[key.width()];
        }
        boolean isMixed = false;
        for (int column = 0; column < texts.length; column++) {
            AttributeValue value = key.value(column);
            if (value instanceof StringValue) {
                texts[column] = value;
            } else if (value instanceof NumberValue || value.type() == AttributeType.BOOL) {
                others[column] = value;
            }
            isMixed |= isMixed(column);
        }
        if (isMixed) {
            seekTwins(key.values().toArray(AttributeValue[]::new), 0, 0, mayBeHeld);
        }
    }

    private boolean isMixed(int column) {
        return texts[column] != null && others[column] != null;
    }

    private void seekTwins(AttributeValue[] values, int from, int doubts, Predicate<TupleKey> mayBeHeld) {
        for (int column = from; column < values.length; column++) {
            AttributeValue twin = isMixed(column) ? StoredValue.twin(values[column]) : null;
            if (twin != null) {
                AttributeValue[] other = values.clone();
                other[column] = twin;
                if (doubts == MOST_DOUBTS || mayBeHeld.test(TupleKey.of(new Tuple(other)))) {
                    throw StoredValue.twins(values[column], twin);
                }
                seekTwins(other, column + 1, doubts + 1, mayBeHeld);
            }
        }
    }
}
