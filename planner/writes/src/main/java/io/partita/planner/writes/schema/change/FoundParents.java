package io.partita.planner.writes.schema.change;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The values of foreign keys whose parent a check has found, in bounded memory. Their further children need no read. */
final class FoundParents {
    private static final long MOST_BYTES =
            Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 32);
    private static final int BYTES_OF_ENTRY = 160;

    private final Set<List<@Nullable Object>> found = new HashSet<>();
    private long bytes;

    boolean has(ForeignKey key, Item child) {
        return found.contains(values(key, child));
    }

    /** Whether a child has its parent. The search runs unless that is known. */
    boolean test(ForeignKey key, Item child, BooleanSupplier search) {
        List<@Nullable Object> values = values(key, child);
        if (found.contains(values)) {
            return true;
        } else if (!search.getAsBoolean()) {
            return false;
        }
        if (bytes > MOST_BYTES) {
            found.clear();
            bytes = 0;
        }
        found.add(values);
        bytes += key.columns().stream()
                .mapToLong(column -> BYTES_OF_ENTRY + ItemSize.of(child.get(column)))
                .sum();
        return true;
    }

    private static List<@Nullable Object> values(ForeignKey key, Item child) {
        List<@Nullable Object> values = new ArrayList<>(key.columns().size() + 1);
        values.add(key.name());
        key.columns().forEach(column -> values.add(child.get(column)));
        return values;
    }
}
