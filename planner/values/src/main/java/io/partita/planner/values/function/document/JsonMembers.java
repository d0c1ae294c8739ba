package io.partita.planner.values.function.document;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.function.declaration.CodePoints;
import io.partita.planner.values.function.declaration.Concatenation;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.type.Jsonb;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Looks into JSON values. */
public final class JsonMembers {
    private JsonMembers() {}

    /** As in PostgreSQL, a scalar is its own only element. */
    static @Nullable AttributeValue at(AttributeValue document, AttributeValue key) {
        if (key instanceof NumberValue && !(document instanceof MapValue)) {
            return element(
                    Jsonb.shown(document) instanceof ListValue array ? array.elements() : List.of(document), key);
        }
        return (document instanceof MapValue object && key instanceof StringValue name)
                ? object.entries().get(name.value())
                : null;
    }

    /** In a path, the text of a number is a place too. */
    static @Nullable AttributeValue below(AttributeValue document, List<AttributeValue> path) {
        AttributeValue value = document;
        for (int i = 0; i < path.size() && value != null; i++) {
            value = Jsonb.shown(value) instanceof ListValue array
                    ? element(array.elements(), path.get(i))
                    : at(value, path.get(i));
        }
        return value;
    }

    private static @Nullable AttributeValue element(List<AttributeValue> array, AttributeValue key) {
        Integer place = place(key, array.size());
        return place == null || place < 0 || place >= array.size() ? null : array.get(place);
    }

    /** The place from 0, which may lie outside the array; null if the key is no integer. */
    static @Nullable Integer place(AttributeValue key, int size) {
        try {
            int place = Integer.parseInt(Concatenation.printed(key));
            return place < 0 ? size + place : place;
        } catch (NumberFormatException noInteger) {
            return null;
        }
    }

    /** A string has no quotes, and null is NULL. */
    public static AttributeValue text(@Nullable AttributeValue member) {
        if (!Truth.isKnown(member) || member.equals(Jsonb.NULL)) {
            return AttributeValue.nullValue();
        }
        return Jsonb.shown(member) instanceof StringValue text ? text : CodePoints.of(Jsonb.text(member));
    }

    /** Only the outermost array contains a bare scalar. */
    static AttributeValue contains(AttributeValue document, AttributeValue part, Inputs in) {
        return AttributeValue.of(covers(
                document,
                kind(document).equals("array") && isScalar(part)
                        ? AttributeValue.of(List.of(Jsonb.member(part)))
                        : part,
                in));
    }

    private static boolean covers(@Nullable AttributeValue stored, AttributeValue storedPart, Inputs in) {
        in.spend(1);
        AttributeValue value = stored == null ? null : Jsonb.shown(stored);
        AttributeValue part = Jsonb.shown(storedPart);
        if (value instanceof MapValue object && part instanceof MapValue wanted) {
            return wanted.entries().entrySet().stream()
                    .allMatch(entry -> covers(object.entries().get(entry.getKey()), entry.getValue(), in));
        } else if (value instanceof ListValue array && part instanceof ListValue wanted) {
            return wanted.elements().stream()
                    .allMatch(each -> array.elements().stream().anyMatch(element -> covers(element, each, in)));
        }
        return part.equals(value);
    }

    static boolean isScalar(AttributeValue value) {
        return !(value instanceof MapValue) && !kind(value).equals("array");
    }

    static Predicate<AttributeValue> keyTest(AttributeValue document) {
        if (document instanceof MapValue) {
            return key -> at(document, key) != null;
        }
        Set<AttributeValue> elements = new HashSet<>(Spread.elements(Jsonb.shown(document)));
        return key -> key instanceof StringValue && elements.contains(key);
    }

    static String kind(AttributeValue value) {
        return switch (Jsonb.member(value).type()) {
            case M -> "object";
            case L, SS, NS, BS -> "array";
            case S, B -> "string";
            case N -> "number";
            case BOOL -> "boolean";
            case NULL -> "null";
        };
    }

    public static Collection<AttributeValue> array(AttributeValue value) {
        if (!kind(value).equals("array")) {
            throw unfit("array", value);
        }
        return Spread.elements(Jsonb.shown(value));
    }

    public static MapValue object(AttributeValue value) {
        if (value instanceof MapValue object) {
            return object;
        }
        throw unfit("object", value);
    }

    static QueryException unfit(String wanted, AttributeValue value) {
        return new QueryException(
                QueryErrorCode.INVALID_VALUE,
                "a JSON " + wanted + " is expected, not a JSON " + kind(value) + "; test the value with JSONB_TYPEOF");
    }

    /** @param margin a line break and the indentation of the value */
    static String pretty(AttributeValue value, String margin) {
        String inner = margin + "    ";
        if (value instanceof MapValue object) {
            return Jsonb.keys(object).stream()
                    .map(key -> inner + Jsonb.text(AttributeValue.of(key)) + ": "
                            + pretty(object.entries().get(key), inner))
                    .collect(Collectors.joining(",", "{", margin + "}"));
        }
        return Jsonb.shown(value) instanceof ListValue array
                ? array.elements().stream()
                        .map(element -> inner + pretty(element, inner))
                        .collect(Collectors.joining(",", "[", margin + "]"))
                : Jsonb.text(value);
    }
}
