package io.partita.engine.partitions.routing.units;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.VectorIndex;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The sizes by which writes of vectors are billed. An indexed vector counts four bytes a dimension, whatever digits it has. */
final class VectorBytes {

    private VectorBytes() {}

    static int ofItem(List<VectorIndex> indexes, @Nullable Item item) {
        if (item == null) {
            return 0;
        }
        int bytes = item.sizeBytes();
        for (String attribute :
                indexes.stream().map(VectorIndex::attribute).distinct().toList()) {
            if (item.get(attribute) instanceof AttributeValue.ListValue vector) {
                bytes += vector.elements().size() * Float.BYTES - ItemSize.of(vector);
            }
        }
        return bytes;
    }

    /** Returns 0 if the entry of the item stays as it is. An entry that gets another partition key is removed and put. */
    static long written(VectorIndex index, KeySchema tableKey, @Nullable Item before, @Nullable Item after) {
        Item former = entry(index, tableKey, before);
        Item next = entry(index, tableKey, after);
        if (Objects.equals(former, next)) {
            return 0;
        }
        long ofFormer = Math.max(SearchResponse.LEAST_BYTES, ofItem(List.of(index), former));
        long ofNext = Math.max(SearchResponse.LEAST_BYTES, ofItem(List.of(index), next));
        KeySchema.KeyAttribute key = index.partitionKey();
        boolean moves = key != null
                && former != null
                && next != null
                && !Objects.equals(former.get(key.name()), next.get(key.name()));
        return moves ? ofFormer + ofNext : Math.max(ofFormer, ofNext);
    }

    private static @Nullable Item entry(VectorIndex index, KeySchema tableKey, @Nullable Item item) {
        if (item == null || index.vectorOf(item) == null) {
            return null;
        }
        Map<String, AttributeValue> projected = new HashMap<>(item.attributes());
        projected.keySet().removeIf(name -> !index.projects(name, tableKey));
        return Item.of(projected);
    }
}
