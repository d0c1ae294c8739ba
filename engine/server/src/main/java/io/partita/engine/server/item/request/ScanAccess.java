package io.partita.engine.server.item.request;

import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.policy.Action;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a scan means to policies. A range within one item collection is a Query of that partition key, and all else is a
 * Scan. The methods take null for a table that does not exist.
 */
public record ScanAccess(@Nullable String index, @Nullable OrderedRange range) {

    Action action(@Nullable TableDefinition table) {
        return Action.of(collection(table) == null ? "Scan" : "Query");
    }

    public Facts leadingKey(@Nullable TableDefinition table, Facts facts) {
        KeyCondition collection = collection(table);
        if (table == null || collection == null) {
            return facts;
        }
        String name = key(table).partition().name();
        return facts.leadingKeys(name, List.of(Map.of(name, collection.partition())));
    }

    /** The attributes that the bounds compare. */
    public List<String> attributes(@Nullable TableDefinition table) {
        return table == null || range == null
                ? List.of()
                : key(table).orderOf(table.key()).stream()
                        .limit(Math.max(
                                range.from().values().size(),
                                range.to().values().size()))
                        .map(KeySchema.KeyAttribute::name)
                        .toList();
    }

    private @Nullable KeyCondition collection(@Nullable TableDefinition table) {
        return table == null || range == null ? null : range.collection(key(table));
    }

    /** The request for an unknown index is refused later. */
    private KeySchema key(TableDefinition table) {
        return index == null
                ? table.key()
                : table.index(index).map(IndexDefinition::key).orElse(table.key());
    }
}
