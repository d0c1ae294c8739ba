package io.partita.planner.values.function.document;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.function.declaration.Concatenation;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.limit.ValueSize;
import io.partita.planner.values.type.Jsonb;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** A change at the end of a path into JSON. It changes nothing if an earlier step is absent. */
record JsonEdit(Kind kind, List<AttributeValue> path, AttributeValue value) {
    enum Kind {
        SET,
        REPLACE,
        BEFORE,
        AFTER,
        DELETE
    }

    static AttributeValue set(Inputs in) {
        return new JsonEdit(
                        !in.has(3) || Truth.isTrue(in.value(3)) ? Kind.SET : Kind.REPLACE,
                        in.elements(1),
                        Jsonb.member(in.value(2)))
                .apply(in.value(0));
    }

    static AttributeValue insert(Inputs in) {
        return new JsonEdit(
                        in.has(3) && Truth.isTrue(in.value(3)) ? Kind.AFTER : Kind.BEFORE,
                        in.elements(1),
                        Jsonb.member(in.value(2)))
                .apply(in.value(0));
    }

    static AttributeValue deletePath(Inputs in) {
        return new JsonEdit(Kind.DELETE, in.elements(1), AttributeValue.nullValue()).apply(in.value(0));
    }

    static AttributeValue delete(Inputs in) {
        if (in.value(1) instanceof NumberValue) {
            if (!(Jsonb.shown(in.value(0)) instanceof ListValue)) {
                throw JsonMembers.unfit("array", in.value(0));
            }
            return deletePath(in);
        }
        Predicate<AttributeValue> isDeleted = JsonMembers.keyTest(in.value(1));
        if (Jsonb.shown(in.value(0)) instanceof ListValue array) {
            return AttributeValue.of(
                    array.elements().stream().filter(isDeleted.negate()).toList());
        }
        Map<String, AttributeValue> entries =
                new LinkedHashMap<>(JsonMembers.object(in.value(0)).entries());
        entries.keySet().removeIf(key -> isDeleted.test(AttributeValue.of(key)));
        return AttributeValue.of(entries);
    }

    private AttributeValue apply(AttributeValue document) {
        if (JsonMembers.isScalar(document)) {
            throw JsonMembers.unfit("object or array", document);
        }
        boolean findsNothing = (kind == Kind.DELETE || kind == Kind.REPLACE)
                && Spread.elements(document).isEmpty();
        return path.isEmpty() || findsNothing ? document : ValueSize.checked(edited(document, 0));
    }

    private AttributeValue edited(AttributeValue member, int step) {
        return member instanceof MapValue object
                ? inObject(object, step)
                : Jsonb.shown(member) instanceof ListValue array ? inArray(array, step) : member;
    }

    private AttributeValue inObject(MapValue object, int step) {
        String key = Concatenation.printed(path.get(step));
        Map<String, AttributeValue> entries = new LinkedHashMap<>(object.entries());
        if (key == null) {
            throw refused(step, "is no key");
        } else if (step < path.size() - 1) {
            entries.computeIfPresent(key, (name, member) -> edited(member, step + 1));
        } else if (kind == Kind.DELETE) {
            entries.remove(key);
        } else if (kind == Kind.REPLACE) {
            entries.replace(key, value);
        } else if (entries.put(key, value) != null && kind != Kind.SET) {
            throw refused(step, "exists already; replace it with JSONB_SET");
        }
        return AttributeValue.of(entries);
    }

    private AttributeValue inArray(ListValue array, int step) {
        List<AttributeValue> elements = new ArrayList<>(array.elements());
        Integer found = JsonMembers.place(path.get(step), elements.size());
        if (found == null) {
            throw refused(step, "leads into an array, so it must be an integer");
        }
        int place = found;
        boolean isLast = step == path.size() - 1;
        if (place < 0 || place >= elements.size()) {
            if (isLast && kind != Kind.DELETE && kind != Kind.REPLACE) {
                elements.add(place < 0 ? 0 : elements.size(), value);
            }
        } else if (!isLast) {
            elements.set(place, edited(elements.get(place), step + 1));
        } else {
            switch (kind) {
                case SET, REPLACE -> elements.set(place, value);
                case BEFORE -> elements.add(place, value);
                case AFTER -> elements.add(place + 1, value);
                case DELETE -> elements.remove(place);
            }
        }
        return AttributeValue.of(elements);
    }

    private QueryException refused(int step, String reason) {
        return new QueryException(
                QueryErrorCode.INVALID_VALUE,
                "step " + (step + 1) + " of the path, " + ScalarText.of(path.get(step)) + ", " + reason);
    }
}
