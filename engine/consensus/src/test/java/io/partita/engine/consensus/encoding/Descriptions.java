package io.partita.engine.consensus.encoding;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.Reducer;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.keyspace.Keyspace;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Records as text that is the same if and only if their content is, arrays included. */
final class Descriptions {
    /** Without ordered keys and vector indexes, a record has the text that the files of earlier releases have for it. */
    private static final Set<String> UNORDERED =
            Set.of("ordered=false", "nullable={}", "skipsNulls=false", "vectorIndexes=[]");

    private Descriptions() {}

    static String of(@Nullable Object object) {
        if (object instanceof KeySchema key && !key.isMultiAttribute() && !key.ordered()) {
            return "KeySchema[partition=" + of(key.partition()) + ", sort=" + of(key.sort()) + "]";
        } else if (object instanceof HashRange range
                && !range.start().hasKey()
                && !range.storedEnd().hasKey()) {
            return "HashRange[first=" + range.first() + ", last=" + range.last() + "]";
        } else if (object instanceof Record value) {
            return Arrays.stream(value.getClass().getRecordComponents())
                    .map(component -> member(component.getName(), component(value, component)))
                    .filter(member -> !UNORDERED.contains(member))
                    .collect(Collectors.joining(", ", value.getClass().getSimpleName() + "[", "]"));
        } else if (object instanceof Keyspace keyspace) {
            return "Keyspace[" + keyspace.space() + ", id=" + keyspace.id() + ", key=" + of(keyspace.key())
                    + ", attributes=" + of(keyspace.attributes()) + "]";
        } else if (object instanceof Table table) {
            return "Table[id=" + table.id() + ", version=" + table.version() + ", created=" + table.created()
                    + ", definition=" + of(table.definition()) + ", partitions=" + of(table.partitions()) + ", indexes="
                    + of(table.indexes()) + (table.draft().isEmpty() ? "" : ", forkState=" + table.forkState()) + "]";
        } else if (object instanceof StoreException e) {
            return "StoreException[" + e.code() + ", message=" + of(e.getMessage()) + ", item=" + of(e.item()) + "]";
        } else if (object instanceof Item item) {
            return "Item" + of(item.attributes());
        } else if (object instanceof Reducer reducer) {
            return of(reducer.encoded());
        } else if (object instanceof byte[] bytes) {
            return HexFormat.of().formatHex(bytes);
        } else if (object instanceof List<?> list) {
            return list.stream().map(Descriptions::of).collect(Collectors.joining(", ", "[", "]"));
        } else if (object instanceof Set<?> set) {
            return sorted(set);
        } else if (object instanceof Map<?, ?> map) {
            Map<String, String> entries = new TreeMap<>();
            map.forEach((key, value) -> entries.put(of(key), of(value)));
            return entries.toString();
        } else if (object instanceof String text) {
            return '"' + text + '"';
        }
        return String.valueOf(object);
    }

    private static String member(String name, @Nullable Object value) {
        if (name.equals("at") && value instanceof KeyPosition position && !position.hasKey()) {
            return "hash=" + position.hash();
        } else if (name.equals("ranges") && value instanceof List<?> ranges && ranges.size() == 1) {
            return "range=" + of(ranges.get(0));
        }
        return name + "=" + of(value);
    }

    private static String sorted(Collection<?> elements) {
        return elements.stream().map(Descriptions::of).sorted().collect(Collectors.joining(", ", "{", "}"));
    }

    private static @Nullable Object component(Record value, RecordComponent component) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(value);
        } catch (InvocationTargetException | IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
