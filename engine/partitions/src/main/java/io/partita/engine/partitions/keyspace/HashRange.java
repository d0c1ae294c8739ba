package io.partita.engine.partitions.keyspace;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.storage.key.KeyBuffer;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * A part of the space of 64-bit hashes, which are unsigned. In an ordered keyspace it may begin and end within a hash.
 *
 * @param end exclusive; null at the end of the space
 */
public record HashRange(KeyPosition start, @Nullable KeyPosition end) {
    private static final BigInteger HASHES = BigInteger.ONE.shiftLeft(64);

    /** In a message, these two hashes announce a range with keys. No range has them. */
    private static final long KEYED_FIRST = -1;

    private static final long KEYED_LAST = -2;

    /** All hashes. */
    public static final HashRange ALL = new HashRange(0, -1);

    public HashRange {
        if (end != null && start.compareTo(end) >= 0) {
            throw new IllegalArgumentException("a hash range ends before it begins");
        }
    }

    /** The hashes from one to another, both inclusive. */
    public HashRange(long first, long last) {
        this(KeyPosition.of(first), KeyPosition.after(last));
    }

    /** One of some ranges of equal size that are disjoint and together are all hashes; counted from 0. */
    public static HashRange part(int number, int total) {
        if (total == 1) {
            return ALL;
        }
        return new HashRange(boundary(number, total), boundary(number + 1, total) - 1);
    }

    private static long boundary(int number, int total) {
        return HASHES.multiply(BigInteger.valueOf(number))
                .divide(BigInteger.valueOf(total))
                .longValue();
    }

    /** The lowest hash of which it has keys. */
    public long first() {
        return start.hash();
    }

    /** The highest hash of which it has keys. */
    public long last() {
        return end == null ? -1 : end.hasKey() ? end.hash() : end.hash() - 1;
    }

    /** Whether it has the beginning of a hash. */
    public boolean contains(long hash) {
        return contains(KeyPosition.of(hash));
    }

    public boolean contains(KeyPosition position) {
        return start.compareTo(position) <= 0 && (end == null || position.compareTo(end) < 0);
    }

    public boolean contains(byte[] storageKey) {
        return !start.isAfter(storageKey) && (end == null || end.isAfter(storageKey));
    }

    /** Whether a position would leave something of it on both sides. */
    public boolean isDividedBy(KeyPosition position) {
        return contains(position) && !position.equals(start);
    }

    /** What both have in common, or null if nothing. */
    public @Nullable HashRange intersection(HashRange other) {
        KeyPosition low = start.compareTo(other.start) >= 0 ? start : other.start;
        KeyPosition high = end == null || (other.end != null && other.end.compareTo(end) < 0) ? other.end : end;
        return high == null || low.compareTo(high) < 0 ? new HashRange(low, high) : null;
    }

    /** Its storage keys in one keyspace. */
    KeyRange keys(Space space, int id) {
        byte[] prefix = space.prefix(id);
        return new KeyRange(
                start.in(prefix),
                end != null && end.hasKey()
                        ? end.in(prefix)
                        : KeyBuffer.behindPrefix(KeyPosition.of(last()).in(prefix)));
    }

    /** The last hash, with the key at which the range ends within it. It is how formats store the end. */
    public KeyPosition storedEnd() {
        return end != null && end.hasKey() ? end : KeyPosition.of(last());
    }

    /** The range of a start and a {@link #storedEnd}. */
    public static HashRange stored(KeyPosition start, KeyPosition storedEnd) {
        return new HashRange(start, storedEnd.hasKey() ? storedEnd : KeyPosition.after(storedEnd.hash()));
    }

    public void write(ByteWriter writer) {
        KeyPosition last = storedEnd();
        boolean hasKeys = start.hasKey() || last.hasKey();
        if (hasKeys) {
            writer.writeSigned(KEYED_FIRST);
            writer.writeSigned(KEYED_LAST);
        }
        start.write(writer, hasKeys);
        last.write(writer, hasKeys);
    }

    public static HashRange read(ByteReader reader) {
        long first = reader.readSignedLong();
        long last = reader.readSignedLong();
        try {
            return first == KEYED_FIRST && last == KEYED_LAST
                    ? stored(KeyPosition.read(reader, true), KeyPosition.read(reader, true))
                    : new HashRange(first, last);
        } catch (IllegalArgumentException empty) {
            throw reader.corrupt("a range of hashes ends before it begins");
        }
    }
}
