package io.partita.planner.writes.constraint;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.gate.GuardItems;
import io.partita.engine.api.gate.LinkIndexes;
import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the guards and links of a table for which the engine lets an index answer, so that writing them would store nothing. That holds only in a draft, where no other client can drop the index. */
final class IndexedPlaces {
    private final SqlTable table;
    private final Map<String, Integer> packedCounts;

    /** The keys of the indexes, by the ids of their constraints. */
    private final Map<AttributeValue, KeySchema> keys = new HashMap<>();

    private final Set<AttributeValue> foreignKeys = new HashSet<>();

    IndexedPlaces(SqlTable table, ItemStore store) {
        this.table = table;
        this.packedCounts = UniqueIndexes.packedCounts(table.definition());
        if (table.rules().guards() == null
                || table.rules().change() != null
                || !store.catalogWatch().indexesAnswerForGuards()) {
            return;
        }
        TableDescription now = store.describeTable(table.name());
        for (IndexDefinition index : now.definition().indexes()) {
            TableDescription.IndexDescription state = now.indexes().get(index.name());
            if (state != null && state.status() == TableDescription.Status.ACTIVE) {
                UniqueIndexes.servedBy(now.definition(), index).forEach(id -> keys.putIfAbsent(id, index.key()));
                LinkIndexes.servedBy(now.definition(), index).forEach(id -> {
                    keys.putIfAbsent(id, index.key());
                    foreignKeys.add(id);
                });
            }
        }
    }

    /** Whether a write is one of such a guard or link. Stamps are always stored. */
    boolean isIdle(WriteRequest write) {
        if (keys.isEmpty() || !write.table().equals(Guards.of(table).table())) {
            return false;
        }
        PrimaryKey key = ItemId.of(Guards.KEY, write).key();
        List<AttributeValue> parts = UniqueIndexes.unpack(key.partition());
        return isIndexed(parts) && !(foreignKeys.contains(parts.get(0)) && GuardItems.NO_ROW.equals(key.sort()));
    }

    /** Whether an index answers for some values of a constraint. Null stands for none, which need no item. */
    boolean covers(TableConstraint constraint, @Nullable List<@Nullable AttributeValue> values) {
        return values == null || (!keys.isEmpty() && isIndexed(UniqueIndexes.unpack(constraint.pack(values))));
    }

    private boolean isIndexed(List<AttributeValue> parts) {
        KeySchema key = parts.isEmpty() ? null : keys.get(parts.get(0));
        return key != null && UniqueIndexes.keyOf(key, parts, packedCounts) != null;
    }
}
