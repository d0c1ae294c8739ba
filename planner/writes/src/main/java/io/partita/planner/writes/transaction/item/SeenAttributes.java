package io.partita.planner.writes.transaction.item;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.request.ReadOptions;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The top-level attributes of an item on which depends what a transaction has done or shown.
 *
 * @param all whether those are all that the item has; the names may have others, which it lacks
 */
public record SeenAttributes(boolean all, Set<String> names) {
    public static final SeenAttributes NONE = new SeenAttributes(false, Set.of());
    public static final SeenAttributes ALL = new SeenAttributes(true, Set.of());

    public SeenAttributes {
        // Set.copyOf would first copy them into another hash set.
        names = Set.of(names.toArray(String[]::new));
    }

    public static SeenAttributes of(Set<String> names) {
        return new SeenAttributes(false, names);
    }

    /** What a read with this filter and projection looks at. */
    public static SeenAttributes of(@Nullable Condition filter, Projection projection) {
        Set<String> names = new HashSet<>(filter == null ? Set.of() : NamedAttributes.of(filter));
        for (Path path : projection.paths()) {
            names.add(path.attribute());
        }
        return new SeenAttributes(projection.isAll(), names);
    }

    /** What a query or scan looks at. */
    public static SeenAttributes of(ReadOptions options) {
        Condition filter = options.filter();
        return options.countOnly()
                ? of(filter == null ? Set.of() : NamedAttributes.of(filter))
                : of(filter, options.projection());
    }

    boolean isEmpty() {
        return !all && names.isEmpty();
    }

    boolean contains(SeenAttributes others) {
        return (all || !others.all) && names.containsAll(others.names);
    }

    SeenAttributes plus(SeenAttributes others) {
        if (isEmpty()) {
            return others;
        } else if (others.isEmpty() || contains(others)) {
            return this;
        }
        Set<String> union = new HashSet<>(names);
        union.addAll(others.names);
        return new SeenAttributes(all || others.all, union);
    }
}
