package io.partita.planner.catalog.entity;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.implicit.TypedColumn;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Puts the columns that show members of a map into that map of a new row. */
final class MapMembers {
    private MapMembers() {}

    static boolean isMember(Path path) {
        return !path.isTopLevel() && path.steps().stream().allMatch(Path.Name.class::isInstance);
    }

    /** Makes the maps that are missing. A row may give a member twice, as a copy of a row does, but not with two values. */
    static void put(
            Map<String, AttributeValue> attributes,
            Path path,
            @Nullable AttributeValue value,
            @Nullable TypedColumn type,
            Arguments arguments) {
        if (!Truth.isKnown(value)) {
            return;
        }
        AttributeValue inMap = path.in(Item.of(Map.copyOf(attributes)));
        if (!Truth.isKnown(inMap)) {
            attributes.put(path.attribute(), with(attributes.get(path.attribute()), path, 0, value));
        } else if (!inMap.equals(value)
                && (type == null
                        || !Objects.equals(type.tryConvert(inMap, arguments), type.tryConvert(value, arguments)))) {
            throw twice(path, inMap, value);
        }
    }

    private static AttributeValue with(@Nullable AttributeValue holder, Path path, int depth, AttributeValue value) {
        if (depth == path.steps().size()) {
            return value;
        } else if (Truth.isKnown(holder) && !(holder instanceof AttributeValue.MapValue)) {
            throw twice(path, holder, value);
        }
        Map<String, AttributeValue> entries =
                new LinkedHashMap<>(holder instanceof AttributeValue.MapValue map ? map.entries() : Map.of());
        entries.compute(
                ((Path.Name) path.steps().get(depth)).name(), (name, inner) -> with(inner, path, depth + 1, value));
        return AttributeValue.of(entries);
    }

    private static QueryException twice(Path path, AttributeValue inMap, AttributeValue value) {
        return new QueryException(
                QueryErrorCode.INVALID_VALUE,
                "the row has " + ScalarText.of(value) + " for " + path + ", but " + ScalarText.of(inMap) + " in "
                        + path.attribute() + "; make them agree, or leave one of the two columns out");
    }
}
