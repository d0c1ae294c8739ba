package io.partita.planner.values.type;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An enum. A value is stored as its label, and sorts by the place of that label. */
public record EnumType(String name, List<String> labels) implements UserType {
    /** Each table of an enum has a copy of it in its schema record. */
    public static final int MOST_LABELS = 1_000;

    private static final int SHOWN_LABELS = 10;

    public EnumType {
        labels = List.copyOf(labels);
    }

    @Override
    public String base() {
        return "TEXT";
    }

    @Override
    public EnumType named(String newName) {
        return new EnumType(newName, labels);
    }

    /**
     * Returns a value if it is NULL, a label, or a list of such values.
     *
     * @throws QueryException INVALID_LABEL otherwise
     */
    public AttributeValue require(AttributeValue value) {
        if (value instanceof AttributeValue.ListValue list) {
            list.elements().forEach(this::require);
        } else if (value instanceof StringValue text
                ? !labels.contains(text.value())
                : value.type() != AttributeType.NULL) {
            throw new QueryException(
                    QueryErrorCode.INVALID_LABEL,
                    "the enum \"" + name + "\" has no label "
                            + (value instanceof StringValue text ? "'" + text.value() + "'" : ValueJson.of(value))
                            + "; its labels are ("
                            + labels.stream()
                                    .limit(SHOWN_LABELS)
                                    .map(label -> "'" + label + "'")
                                    .collect(Collectors.joining(", "))
                            + (labels.size() > SHOWN_LABELS ? ", …" : "") + "), and ALTER TYPE .. ADD VALUE adds one");
        }
        return value;
    }

    /** The enum with a label, if it lacks that. Without its neighbour, the label comes last. */
    public EnumType with(String label, boolean isBefore, @Nullable String neighbour) {
        List<String> more = new ArrayList<>(labels);
        int place = more.indexOf(neighbour);
        more.add(place < 0 ? more.size() : isBefore ? place : place + 1, label);
        return labels.contains(label) ? this : new EnumType(name, more);
    }

    public EnumType renaming(String label, String newLabel) {
        return new EnumType(
                name,
                labels.stream()
                        .map(each -> each.equals(label) ? newLabel : each)
                        .distinct()
                        .toList());
    }
}
