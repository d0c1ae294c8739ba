package io.partita.planner.catalog.column;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.catalog.SequenceFunction;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Meaning;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What fills the columns that an inserted row leaves out.
 *
 * @param values by column
 */
public record RowDefaults(
        Map<String, Scalar> values, @Nullable IdentityColumn identity) {
    public static final RowDefaults NONE = new RowDefaults(Map.of(), null);

    /** The sequences, as a statement uses them. */
    public interface Numbering {
        long next(String sequence);

        long next(IdentityColumn column);

        /** Notes a number that a row has, and that its sequence is to go on after. */
        void given(String sequence, long number);
    }

    public RowDefaults {
        values = Map.copyOf(values);
    }

    /** Whether a row may leave an attribute out and still gets a value for it. */
    public boolean fills(String attribute) {
        return values.containsKey(attribute) || isIdentity(attribute);
    }

    /** The same for rows that name these columns, also where they have no value. The identity column stays. */
    public RowDefaults without(List<String> columns) {
        Map<String, Scalar> others = new HashMap<>(values);
        columns.forEach(others::remove);
        return new RowDefaults(others, identity);
    }

    public boolean isIdentity(String attribute) {
        return identity != null && identity.name().equals(attribute);
    }

    /**
     * A row with its defaults. NULL stays, except in the identity column if the dialect draws a number for it.
     *
     */
    public Map<String, AttributeValue> fill(Map<String, AttributeValue> row, Arguments arguments, Numbering numbers) {
        if (values.isEmpty() && identity == null) {
            return row;
        }
        Map<String, AttributeValue> filled = new HashMap<>(row);
        values.forEach((column, value) -> filled.computeIfAbsent(column, absent -> {
            String sequence = SequenceFunction.numbering(value, arguments);
            return sequence == null ? value.evaluate(Row.EMPTY, arguments) : AttributeValue.of(numbers.next(sequence));
        }));
        if (identity != null) {
            AttributeValue given = row.get(identity.name());
            if (given == null
                    || (given.type() == AttributeType.NULL
                            && (identity.follows() || !arguments.has(Meaning.STRICT_INSERTS)))) {
                filled.put(identity.name(), AttributeValue.of(numbers.next(identity)));
            } else if (identity.identity().always()) {
                throw identity.takesNoValue();
            } else if (identity.follows()) {
                AttributeValue number =
                        given instanceof AttributeValue.StringValue text ? TextReadings.number(text.value()) : given;
                if (number instanceof AttributeValue.NumberValue whole
                        && whole.value().abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) < 0
                        && identity.mayGive(whole.value().longValue())) {
                    numbers.given(identity.sequence(), whole.value().longValue());
                }
            }
        }
        return filled;
    }
}
