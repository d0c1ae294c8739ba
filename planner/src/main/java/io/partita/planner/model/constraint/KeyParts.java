package io.partita.planner.model.constraint;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.predicate.AttributePaths;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of a row that a hidden attribute packs, or that a constraint keeps unique.
 *
 * @param condition of a partial index, or null
 */
public record KeyParts(List<KeyPart> parts, @Nullable Scalar condition) {
    public KeyParts {
        parts = List.copyOf(parts);
    }

    /** Whether a row meets the condition. */
    public boolean covers(Item row) {
        return condition == null || condition.isTrue(row, KeyPart.arguments());
    }

    /** The values of a row, or null if there is no row, it does not meet the condition, or one of them is NULL. */
    public @Nullable List<@Nullable AttributeValue> known(@Nullable Item row) {
        List<@Nullable AttributeValue> values = row == null || !covers(row) ? null : KeyPart.values(parts, row);
        return values == null || values.contains(null) ? null : values;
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
