package io.partita.planner.catalog.constraint;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.predicate.AttributePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of a row that a hidden attribute packs, or that a constraint keeps unique.
 *
 * @param condition of a partial index, or null
 * @param nullsAreEqual whether NULL counts as a value
 */
public record KeyParts(List<KeyPart> parts, @Nullable Scalar condition, boolean nullsAreEqual) {
    public KeyParts(List<KeyPart> parts, @Nullable Scalar condition) {
        this(parts, condition, false);
    }

    public KeyParts {
        parts = List.copyOf(parts);
    }

    /** Whether a row meets the condition. */
    public boolean covers(Item row) {
        return condition == null || condition.isTrue(row, KeyPart.arguments());
    }

    /** The values of a row, or null if there is no row, it does not meet the condition, or one of them is a NULL that does not count. */
    public @Nullable List<@Nullable AttributeValue> known(@Nullable Item row) {
        List<@Nullable AttributeValue> values = row == null ? null : stored(row);
        return values == null || (values.contains(null) && !nullsAreEqual) ? null : values;
    }

    /**
     * The values of a row, or null if it does not meet the condition. SQL refuses a row for which an expression fails, but the protocol
     * stores it. The expression then counts as NULL.
     */
    public @Nullable List<@Nullable AttributeValue> stored(Item row) {
        Arguments arguments = KeyPart.arguments();
        try {
            if (!covers(row)) {
                return null;
            }
        } catch (QueryException unfit) {
            return null;
        }
        List<@Nullable AttributeValue> values = new ArrayList<>(parts.size());
        parts.forEach(part -> values.add(orNull(part.value(), row, arguments)));
        return values;
    }

    /**
     * Refuses a row for which an expression fails.
     *
     * @throws QueryException the failure of that expression
     */
    public void requireValues(Item row) {
        if (covers(row)) {
            List<@Nullable AttributeValue> unused = KeyPart.values(parts, row);
        }
    }

    /** The value of an expression, or null if it is NULL or fails. */
    public static @Nullable AttributeValue orNull(Scalar expression, Item row, Arguments arguments) {
        try {
            AttributeValue value = expression.evaluate(row, arguments);
            return Truth.isKnown(value) ? value : null;
        } catch (QueryException unfit) {
            return null;
        }
    }

    /** The attributes that it depends on. */
    public Set<String> attributes() {
        return AttributePaths.of(Stream.concat(parts.stream().map(KeyPart::value), Stream.ofNullable(condition))
                        .toList())
                .attributes();
    }

    /** The columns that its parts are, with null for an expression. */
    public List<@Nullable String> columns() {
        return parts.stream().map(KeyPart::column).toList();
    }
}
