package io.partita.planner.values.type;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A built-in type with rules. A new column of it takes its NOT NULL and its default.
 *
 * @param alias the declared type for which the base, or that of its elements, stands in; or null
 * @param byDefault an expression as SQL text, or null
 * @param checks conditions over the column {@link #VALUE} as SQL text, by name
 */
public record Domain(
        String name,
        String base,
        @Nullable String alias,
        boolean isRequired,
        @Nullable String byDefault,
        Map<String, String> checks)
        implements UserType {
    public static final String VALUE = "value";

    public Domain {
        checks = Map.copyOf(checks);
    }

    @Override
    public Domain named(String newName) {
        return new Domain(newName, base, alias, isRequired, byDefault, checks);
    }
}
