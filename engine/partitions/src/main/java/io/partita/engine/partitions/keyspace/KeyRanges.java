package io.partita.engine.partitions.keyspace;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.storage.key.KeyOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A set of storage keys, as ranges that do not touch each other. Immutable. */
public final class KeyRanges {

    public static final KeyRanges NONE = of(List.of());

    private final List<KeyRange> ranges;

    private KeyRanges(List<KeyRange> ranges) {
        this.ranges = ranges;
    }

    /** The union of some ranges. */
    public static KeyRanges of(Collection<KeyRange> ranges) {
        List<KeyRange> sorted = new ArrayList<>(ranges);
        sorted.removeIf(KeyRange::isEmpty);
        sorted.sort((one, other) -> KeyOrder.compare(one.from(), other.from()));
        List<KeyRange> merged = new ArrayList<>(sorted.size());
        for (KeyRange range : sorted) {
            KeyRange last = merged.isEmpty() ? null : merged.get(merged.size() - 1);
            if (last == null || KeyOrder.compare(last.to(), range.from()) < 0) {
                merged.add(range);
            } else if (KeyOrder.compare(last.to(), range.to()) < 0) {
                merged.set(merged.size() - 1, new KeyRange(last.from(), range.to()));
            }
        }
        return new KeyRanges(Collections.unmodifiableList(merged));
    }

    public KeyRanges union(KeyRanges other) {
        List<KeyRange> both = new ArrayList<>(ranges);
        both.addAll(other.ranges);
        return of(both);
    }

    /** The bytes of all its bounds. */
    public long keyBytes() {
        long bytes = 0;
        for (KeyRange range : ranges) {
            bytes += range.from().length + range.to().length;
        }
        return bytes;
    }

    /** The ranges, in order. */
    public List<KeyRange> list() {
        return ranges;
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    public boolean contains(byte[] key) {
        return around(key) != null;
    }

    public boolean containsAny(List<byte[]> keys) {
        for (byte[] key : keys) {
            if (contains(key)) {
                return true;
            }
        }
        return false;
    }

    /** Whether it has every key of a range. */
    public boolean covers(KeyRange range) {
        KeyRange around = around(range.from());
        return range.isEmpty() || (around != null && KeyOrder.compare(range.to(), around.to()) <= 0);
    }

    public boolean overlaps(KeyRange range) {
        return contains(range.from()) || ranges.stream().anyMatch(each -> range.contains(each.from()));
    }

    private @Nullable KeyRange around(byte[] key) {
        int low = 0;
        int high = ranges.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (KeyOrder.compare(ranges.get(middle).to(), key) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < ranges.size() && ranges.get(low).contains(key) ? ranges.get(low) : null;
    }

    @Override
    public String toString() {
        HexFormat hex = HexFormat.of();
        return ranges.stream()
                .map(range -> hex.formatHex(range.from()) + ".." + hex.formatHex(range.to()))
                .toList()
                .toString();
    }

    public void write(ByteWriter writer) {
        writer.writeVariable(ranges.size());
        for (KeyRange range : ranges) {
            writer.writeBytes(range.from());
            writer.writeBytes(range.to());
        }
    }

    public static KeyRanges read(ByteReader reader) {
        return of(reader.readList(each -> new KeyRange(each.readBytes(), each.readBytes())));
    }
}
