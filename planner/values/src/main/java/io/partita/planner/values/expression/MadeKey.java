package io.partita.planner.values.expression;

import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.ItemSize;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes keys, or their beginnings, of the values that a statement compares with their inputs. A value that makes no key matches no item.
 *
 * @param template reads each input as a column
 * @param counts how many operands each input has, all of which it may equal
 */
public record MadeKey(Scalar template, List<Integer> counts, AttributeType type, int maxBytes, Result result)
        implements ScalarFunction {
    /** A list of all keys, which spreads, or one key, which is NULL if there is none. */
    public enum Result {
        ALL,
        LEAST,
        GREATEST
    }

    public static boolean isIn(Scalar scalar) {
        return scalar.has(part -> part instanceof Scalar.Call call && call.function() instanceof MadeKey);
    }

    @Override
    public String symbol() {
        return "key_of";
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        List<List<AttributeValue>> choices = new ArrayList<>();
        int next = 0;
        for (int count : counts) {
            choices.add(operands.subList(next, next + count).stream()
                    .flatMap(operand -> values(operand, row, arguments))
                    .toList());
            next += count;
        }
        Set<AttributeValue> keys = new LinkedHashSet<>();
        add(keys, choices, new AttributeValue[choices.size()], 0, arguments.unnoticed());
        return switch (result) {
            case ALL -> AttributeValue.of(List.copyOf(keys));
            case LEAST -> keys.stream().min(Values::compare).orElse(AttributeValue.nullValue());
            case GREATEST -> keys.stream().max(Values::compare).orElse(AttributeValue.nullValue());
        };
    }

    /** All stored values that an operand equals. */
    static Stream<AttributeValue> values(Scalar operand, Row row, Arguments arguments) {
        AttributeValue value = operand.evaluate(row, arguments);
        return (Spread.isSpread(operand) ? Spread.elements(value).stream() : Stream.ofNullable(value))
                .filter(Truth::isKnown)
                .flatMap(each -> UntypedText.equalValues(operand, each, arguments).stream());
    }

    private void add(
            Set<AttributeValue> keys,
            List<List<AttributeValue>> choices,
            AttributeValue[] inputs,
            int place,
            Arguments arguments) {
        if (place < inputs.length) {
            for (AttributeValue choice : choices.get(place)) {
                inputs[place] = choice;
                add(keys, choices, inputs, place + 1, arguments);
            }
            return;
        }
        arguments.spend(template.size());
        try {
            AttributeValue key = template.evaluate(new Tuple(inputs.clone()), arguments);
            if (key != null && key.type() == type && ItemSize.of(key) <= maxBytes) {
                keys.add(key);
            }
        } catch (QueryException failure) {
            if (failure.code() != QueryErrorCode.TYPE_MISMATCH
                    && !failure.code().sqlState().startsWith("22")) {
                throw failure;
            }
        }
    }
}
