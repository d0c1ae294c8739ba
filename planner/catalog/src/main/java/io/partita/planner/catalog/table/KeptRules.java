package io.partita.planner.catalog.table;

import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.scope.TablePrefix;
import io.partita.engine.api.table.TableDefinition;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The rules of a table: as they are stored, and bound when they are first needed. Safe to share between threads. */
public final class KeptRules {
    static final KeptRules NONE = new KeptRules(TableRules.NONE, () -> RowRules.NONE);

    private final TableRules stored;
    private final Supplier<RowRules> binding;
    private volatile @Nullable RowRules bound;
    private final Map<Object, Object> derived = new ConcurrentHashMap<>();

    /** Why this connection cannot keep the rules, or null if it can. */
    private final @Nullable String obstacle;

    /** Null unless a statement writes the table through such a view. */
    private final @Nullable Entity entity;

    /** The sampled forms of each timestamp in the primary key that has several. Only the table of a write has any. */
    private final Map<String, List<StringValue>> keySpellings;

    private KeptRules(String obstacle) {
        this.keySpellings = Map.of();
        this.entity = null;
        this.stored = TableRules.NONE;
        this.binding = () -> RowRules.NONE;
        this.obstacle = obstacle;
    }

    private KeptRules(TableRules stored, Supplier<RowRules> binding) {
        this(stored, binding, null, Map.of());
    }

    private KeptRules(
            TableRules stored,
            Supplier<RowRules> binding,
            @Nullable Entity entity,
            Map<String, List<StringValue>> keySpellings) {
        this.keySpellings = keySpellings;
        this.entity = entity;
        this.obstacle = null;
        this.stored = stored;
        this.binding = binding;
    }

    /** A table whose rules cannot be read can be queried and dropped, but not written. */
    public static KeptRules of(TableDefinition table, Function<KeptRules, RowRules> binding) {
        String prefix = table.tags().get(TablePrefix.OPTION);
        if (prefix != null) {
            return new KeptRules("the constraints and sequences of table \"" + table.name()
                    + "\" belong to a prefix; connect with tablePrefix=" + prefix + " to write it");
        } else if (table.rules().isEmpty() && !table.key().contains(PackedKey.ROW_ID)) {
            return NONE;
        }
        try {
            TableRules stored = TableRules.of(table.schema());
            return new KeptRules(stored, () -> binding.apply(new KeptRules(stored, () -> RowRules.NONE)));
        } catch (QueryException unreadable) {
            return new KeptRules(String.valueOf(unreadable.getMessage()));
        }
    }

    /** Whether the rules were decoded from a record. They are not if they belong to a prefix, or to a later release. */
    @SuppressWarnings("ReferenceEquality")
    boolean isDecoded() {
        return stored != TableRules.NONE;
    }

    KeptRules with(Scalar.Call check) {
        return new KeptRules(stored, () -> bound().with(check), entity, keySpellings);
    }

    KeptRules through(Entity view) {
        return new KeptRules(stored, this::bound, view, Map.of());
    }

    KeptRules spelt(Map<String, List<StringValue>> spellings) {
        return new KeptRules(stored, this::bound, null, spellings);
    }

    Map<String, List<StringValue>> keySpellings() {
        return keySpellings;
    }

    @Nullable
    Entity entity() {
        return entity;
    }

    /** Returns what statements derive from these rules again and again. It is computed anew only if the last value does not fit. */
    @SuppressWarnings("unchecked") // Each key has values of one type.
    public <T> T derived(Object key, Predicate<T> fits, Supplier<T> computing) {
        T value = (T) derived.get(key);
        if (value == null || !fits.test(value)) {
            value = computing.get();
            if (isDecoded()) {
                derived.put(key, value);
            }
        }
        return value;
    }

    TableRules stored() {
        return stored;
    }

    void requireUsable(Position position) {
        if (obstacle != null) {
            throw new QueryException(QueryErrorCode.INVALID_DEFINITION, obstacle, position);
        }
    }

    RowRules bound() {
        RowRules known = bound;
        if (known == null) {
            requireUsable(Position.NONE);
            known = binding.get();
            bound = known;
        }
        return known;
    }
}
