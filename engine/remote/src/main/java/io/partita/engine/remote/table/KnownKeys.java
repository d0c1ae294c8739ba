package io.partita.engine.remote.table;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;

/**
 * The keys of tables and indexes, which requests name and callers do not. What is known may be out of date, because
 * others make and drop tables too: a refusal leads to another look. Safe to share between threads.
 */
public final class KnownKeys {
    private static final int MANY_TABLES = 4_096;

    private final ConcurrentMap<String, Shape> known = new ConcurrentHashMap<>();
    private final Function<String, TableDefinition> describe;

    /**
     * Knows no table yet.
     *
     * @param describe looks at a table; throws RESOURCE_NOT_FOUND if there is none
     */
    public KnownKeys(Function<String, TableDefinition> describe) {
        this.describe = describe;
    }

    /**
     * The keys of a table.
     *
     * @param indexes the keys of its indexes, by name
     */
    public record Shape(String table, KeySchema key, Map<String, KeySchema> indexes, Set<String> localIndexes) {
        public Shape {
            indexes = Map.copyOf(indexes);
            localIndexes = Set.copyOf(localIndexes);
        }

        static Shape of(TableDefinition definition) {
            Map<String, KeySchema> indexes = new HashMap<>();
            Set<String> local = new HashSet<>();
            for (IndexDefinition index : definition.indexes()) {
                indexes.put(index.name(), index.key());
                if (!index.isGlobal()) {
                    local.add(index.name());
                }
            }
            return new Shape(definition.name(), definition.key(), indexes, local);
        }

        /**
         * The key of an index.
         *
         * @throws StoreException VALIDATION if the table has none of this name
         */
        public KeySchema index(String name) {
            KeySchema index = indexes.get(name);
            if (index == null) {
                throw StoreException.validation("The table does not have the specified index: " + name);
            }
            return index;
        }
    }

    /**
     * What the call answers, told the keys of the table. It is made again if it is refused and the table turns out to be
     * another one.
     *
     * @param call fails with VALIDATION or RESOURCE_NOT_FOUND only if nothing was done
     */
    public <T> T call(String table, Function<Shape, T> call) {
        Shape shape = known.get(table);
        if (shape == null) {
            return call.apply(look(table));
        }
        try {
            return call.apply(shape);
        } catch (StoreException refused) {
            if (refused.code() != ErrorCode.VALIDATION && refused.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw refused;
            }
            Shape now = look(table);
            if (now.equals(shape)) {
                throw refused;
            }
            return call.apply(now);
        }
    }

    /** The keys as they are known; looked at if they are not. */
    public Shape of(String table) {
        Shape shape = known.get(table);
        return shape == null ? look(table) : shape;
    }

    /** Whether a table has still the keys that it had; false as well if there is none any more. */
    public boolean isCurrent(Shape shape) {
        Shape now = known.get(shape.table());
        if (now != null && !now.equals(shape)) {
            return false;
        }
        try {
            return look(shape.table()).equals(shape);
        } catch (StoreException gone) {
            return false;
        }
    }

    private Shape look(String table) {
        // Before the look, so that a table that is gone is not known any more.
        known.remove(table);
        Shape shape = Shape.of(describe.apply(table));
        if (known.size() >= MANY_TABLES && ForkName.isFork(table)) {
            // A session ends its drafts without a request.
            known.keySet()
                    .removeIf(other -> ForkName.isFork(other)
                            && !other.contains(ForkName.parse(table).draft()));
        }
        known.put(table, shape);
        return shape;
    }

    /** Takes the keys from a description that was read for another purpose. */
    void note(TableDefinition table) {
        if (!ForkName.isFork(table.name())) {
            known.put(table.name(), Shape.of(table));
        }
    }

    /** Forgets a table that is changed or dropped here. */
    public void forget(String table) {
        known.remove(table);
    }

    /** Forgets the forks of a draft. */
    public void forgetForks(String draft) {
        known.keySet().removeIf(table -> table.contains('$' + draft));
    }
}
