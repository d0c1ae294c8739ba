package io.partita.planner.values.function.document;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.function.declaration.Concatenation;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.limit.ValueSize;
import io.partita.planner.values.type.Jsonb;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Makes JSON of other values. */
final class JsonConstructors {
    private JsonConstructors() {}

    /** Sets become arrays, and binaries their text. */
    static AttributeValue member(AttributeValue value) {
        return switch (Jsonb.member(value).type()) {
            case M -> {
                Map<String, AttributeValue> entries = new LinkedHashMap<>(((MapValue) value).entries());
                entries.replaceAll((key, inner) -> member(inner));
                yield AttributeValue.of(entries);
            }
            case L, SS, NS, BS ->
                AttributeValue.of(Spread.elements(value).stream()
                        .map(JsonConstructors::member)
                        .toList());
            case B -> AttributeValue.of("\\x" + HexFormat.of().formatHex(((BinaryValue) value).bytes()));
            case S, N, BOOL, NULL -> Jsonb.member(value);
        };
    }

    static AttributeValue object(List<AttributeValue> byTurns) {
        if (byTurns.size() % 2 == 1) {
            throw new QueryException(QueryErrorCode.INVALID_VALUE, "the last key of the JSON object has no value");
        }
        Map<String, AttributeValue> entries = new LinkedHashMap<>();
        for (int i = 0; i < byTurns.size(); i += 2) {
            String key = byTurns.get(i) instanceof AttributeValue.BooleanValue truth
                    ? String.valueOf(truth.value())
                    : Concatenation.printed(byTurns.get(i));
            if (key == null) {
                throw new QueryException(
                        QueryErrorCode.INVALID_VALUE,
                        "a key of a JSON object is a text or a number, not " + ScalarText.of(byTurns.get(i)));
            }
            entries.put(key, member(byTurns.get(i + 1)));
        }
        return ValueSize.checked(AttributeValue.of(entries));
    }

    static AttributeValue ofArrays(Inputs in) {
        if (in.has(1) && in.elements(0).size() != in.elements(1).size()) {
            throw PostgresqlState.ARRAY_DIMENSIONS.invalid("JSONB_OBJECT takes as many values as keys");
        }
        List<AttributeValue> pairs = in.has(1) ? ArrayFunctions.zipped(in) : in.elements(0);
        return object(
                pairs.stream().flatMap(pair -> Spread.elements(pair).stream()).toList());
    }

    static AttributeValue withoutNulls(AttributeValue value) {
        if (value instanceof MapValue object) {
            Map<String, AttributeValue> entries = new LinkedHashMap<>(object.entries());
            entries.values().removeIf(member -> !Truth.isKnown(member));
            entries.replaceAll((key, member) -> withoutNulls(member));
            return AttributeValue.of(entries);
        }
        return value instanceof ListValue array
                ? AttributeValue.of(array.elements().stream()
                        .map(JsonConstructors::withoutNulls)
                        .toList())
                : value;
    }
}
