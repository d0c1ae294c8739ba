package io.partita.engine.api.statistics;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A uniform sample of the rows of a table. Frequent values, histograms and distinct counts follow from it, also for columns that depend on each other.
 *
 * @param rows of the whole table
 * @param takenAt in milliseconds; it tells two samples of a table apart
 * @param columns for each attribute that the sample has room for, its value in each sampled row, or NULL
 */
public record TableStatistics(long rows, long takenAt, Map<String, List<AttributeValue>> columns) {
    private static final int VERSION = 1;

    public TableStatistics {
        columns = Map.copyOf(columns);
        if (columns.values().stream().map(List::size).distinct().count() > 1) {
            throw new IllegalArgumentException("the columns of a sample differ in length");
        }
    }

    /** The number of rows in the sample. */
    public int sampled() {
        return columns.values().stream().findAny().map(List::size).orElse(0);
    }

    /** Whether so many writes call for a new sample. They do from a fifth of the rows on. */
    public boolean isOutdatedBy(long changes) {
        return changes * 5 > rows;
    }

    public byte[] encode() {
        Map<String, AttributeValue> lists = new TreeMap<>();
        columns.forEach((name, values) -> lists.put(name, AttributeValue.of(values)));
        return ItemEncoding.encode(Item.of(Map.of(
                "format",
                AttributeValue.of(VERSION),
                "rows",
                AttributeValue.of(rows),
                "takenAt",
                AttributeValue.of(takenAt),
                "columns",
                AttributeValue.of(lists))));
    }

    /** Returns null for another format, because a new sample can take its place. */
    public static @Nullable TableStatistics decode(byte[] bytes) {
        StoredMap stored = new StoredMap(ItemEncoding.decode(bytes).attributes());
        if (stored.number("format") != VERSION) {
            return null;
        }
        StoredMap lists = stored.document("columns");
        return new TableStatistics(
                stored.number("rows"),
                stored.number("takenAt"),
                lists.entries().keySet().stream().collect(Collectors.toMap(name -> name, lists::list)));
    }
}
