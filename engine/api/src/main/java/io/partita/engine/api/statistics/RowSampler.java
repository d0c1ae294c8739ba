package io.partita.engine.api.statistics;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Draws a sample of bounded size from the items of a table. It keeps those whose keys have the least hashes (bottom-k sampling), so the result
 * depends neither on the order of a scan nor on the partitions. For one thread.
 */
public final class RowSampler {
    public static final int MOST_ROWS = 2_000;

    /** A sample fits into one item. */
    public static final int MOST_BYTES = 320_000;

    /** Wide rows first make the sample shorter, down to this number. Then its widest attributes go. */
    private static final int LEAST_ROWS = 1_000;

    private static final int MOST_ATTRIBUTES = 100;
    private static final int MOST_CHARACTERS = 100;
    private static final int MOST_VALUE_BYTES = 400;

    /** The driver computes the attributes with this prefix from the others. */
    private static final String OF_DRIVER = "partita$";

    private final KeySchema key;
    private final Set<String> indexed = new TreeSet<>();
    private final Set<String> attributes = new TreeSet<>();
    private final Set<String> tooWide = new HashSet<>();
    private final NavigableMap<Long, Map<String, AttributeValue>> kept = new TreeMap<>();
    private long seen;

    public RowSampler(TableDefinition table) {
        this.key = table.key();
        Stream.concat(Stream.of(key), table.indexes().stream().map(IndexDefinition::key))
                .flatMap(each -> each.attributes().stream())
                .map(KeySchema.KeyAttribute::name)
                .filter(name -> !name.startsWith(OF_DRIVER))
                .forEach(indexed::add);
        attributes.addAll(indexed);
    }

    public void add(Item item) {
        seen++;
        long hash = hash(item);
        if (kept.size() < MOST_ROWS || hash < kept.lastKey()) {
            kept.put(hash, trimmed(item));
        }
        if (kept.size() > MOST_ROWS) {
            kept.pollLastEntry();
        }
    }

    /** How many items were added. */
    public long seen() {
        return seen;
    }

    /** FNV-1a, and then the mixing of SplitMix64. */
    private long hash(Item item) {
        long hash = 0xcbf29ce484222325L;
        for (KeySchema.KeyAttribute attribute : key.attributes()) {
            for (byte each : ItemEncoding.encode(Item.of(Map.of("k", item.get(attribute.name()))))) {
                hash = (hash ^ (each & 0xff)) * 0x100000001b3L;
            }
        }
        hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
        return (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
    }

    private Map<String, AttributeValue> trimmed(Item item) {
        Map<String, AttributeValue> row = new HashMap<>();
        item.attributes().forEach((name, value) -> {
            if (attributes.size() < MOST_ATTRIBUTES
                    && name.length() <= MOST_CHARACTERS
                    && !name.startsWith(OF_DRIVER)) {
                attributes.add(name);
            }
            if (attributes.contains(name)) {
                AttributeValue cut = cut(value);
                if (ItemSize.of(cut) > MOST_VALUE_BYTES) {
                    tooWide.add(name);
                } else {
                    row.put(name, cut);
                }
            }
        });
        return row;
    }

    /** A value as a sample has it. */
    public static AttributeValue cut(AttributeValue value) {
        if (value instanceof AttributeValue.StringValue text && text.value().length() > MOST_CHARACTERS) {
            boolean splitsPair = Character.isLowSurrogate(text.value().charAt(MOST_CHARACTERS));
            return AttributeValue.of(text.value().substring(0, MOST_CHARACTERS - (splitsPair ? 1 : 0)));
        }
        return value;
    }

    /** The statistics of a table of so many rows. */
    public TableStatistics statistics(long rows, long takenAt) {
        Map<String, List<AttributeValue>> columns = new TreeMap<>();
        attributes.stream()
                .filter(name -> !tooWide.contains(name))
                .forEach(name -> columns.put(
                        name,
                        kept.values().stream()
                                .map(row -> row.getOrDefault(name, AttributeValue.nullValue()))
                                .toList()));
        Map<String, Integer> sizes = sizes(columns);
        int length = kept.size();
        while (sizes.values().stream().mapToInt(Integer::intValue).sum() > MOST_BYTES) {
            Optional<String> widest = sizes.keySet().stream()
                    .filter(name -> !indexed.contains(name))
                    .max(Comparator.comparing(sizes::get));
            if (length <= LEAST_ROWS && widest.isPresent()) {
                columns.remove(widest.get());
                sizes.remove(widest.get());
            } else {
                int half = length > LEAST_ROWS ? LEAST_ROWS : length / 2;
                columns.replaceAll((name, values) -> List.copyOf(values.subList(0, half)));
                sizes = sizes(columns);
                length = half;
            }
        }
        return new TableStatistics(rows, takenAt, columns);
    }

    private static Map<String, Integer> sizes(Map<String, List<AttributeValue>> columns) {
        Map<String, Integer> sizes = new TreeMap<>();
        columns.forEach((name, values) ->
                sizes.put(name, ItemEncoding.encode(Item.of(Map.of(name, AttributeValue.of(values)))).length));
        return sizes;
    }
}
