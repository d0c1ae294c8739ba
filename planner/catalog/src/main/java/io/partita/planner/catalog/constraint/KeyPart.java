package io.partita.planner.catalog.constraint;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.type.SqlType;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A column or expression of a key, of an index or of a unique constraint, bound.
 *
 * @param text as messages and plans show it
 * @param value what rows are compared by: a time by its order, and text without case in small letters
 * @param column the column that it is, or null
 * @param mostBytes the most bytes that it takes in a packed key, or {@link PackedBytes#LIMIT} if that is unknown
 */
public record KeyPart(
        String text, Scalar value, @Nullable String column, SqlType type, boolean isRequired, int mostBytes) {
    /** Stored keys depend on no session. */
    private static final ZoneId ZONE = ZoneOffset.UTC;

    public boolean ignoresCase() {
        return value instanceof Scalar.Call call && call.function() == FoldedCase.FOLD;
    }

    /** Those with which the values of keys are computed. */
    public static Arguments arguments() {
        return new Arguments(List.of(), Instant.EPOCH, ZONE);
    }

    /** The values of some parts in a row, with null for NULL. */
    public static List<@Nullable AttributeValue> values(List<KeyPart> parts, Item row) {
        Arguments arguments = arguments();
        List<@Nullable AttributeValue> values = new ArrayList<>(parts.size());
        for (KeyPart part : parts) {
            AttributeValue value = part.value().evaluate(row, arguments);
            values.add(value == null || value.type() == AttributeType.NULL ? null : value);
        }
        return values;
    }

    /** Its value in a row, as a message shows it. */
    public AttributeValue shownIn(Item row) {
        return Objects.requireNonNullElse(
                column() == null ? value().evaluate(row, arguments()) : row.get(column()), AttributeValue.nullValue());
    }

    /** Some parts and their values as messages have them: {@code (shop, code) = (1, 'a')}. */
    public static String describe(List<KeyPart> parts, Item row) {
        return parts.stream().map(KeyPart::text).collect(Collectors.joining(", ", "(", ") = "))
                + parts.stream()
                        .map(part -> part.shownIn(row))
                        .map(KeyPart::describe)
                        .collect(Collectors.joining(", ", "(", ")"));
    }

    static String describe(@Nullable AttributeValue value) {
        return ScalarText.of(value == null ? AttributeValue.nullValue() : value);
    }
}
