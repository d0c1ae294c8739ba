package io.partita.jdbc.result;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.planner.queries.memory.PackedValues;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Packed rows, numbered from 1, in a bounded part of the heap. When it is full, the oldest rows make room. */
final class RowBuffer {
    /** The part of what a statement may hold that the buffer takes. */
    private static final int SHARE = 4;

    /** The header of an array and the reference to it. */
    private static final int ROW_OVERHEAD = 32;

    private final long maxBytes;
    private final List<byte[]> rows = new ArrayList<>();
    private long dropped;
    private long bytes;

    RowBuffer(long maxIntermediateBytes) {
        this.maxBytes = maxIntermediateBytes / SHARE;
    }

    boolean isFull() {
        return bytes > maxBytes;
    }

    /** The number of the last row. */
    long count() {
        return dropped + rows.size();
    }

    void add(List<@Nullable AttributeValue> values) {
        if (isFull()) {
            // Many at a time, because dropping moves all others. The last row stays: it may be the current one.
            int count = 0;
            while (count < rows.size() - 1 && bytes > maxBytes - maxBytes / 8) {
                bytes -= size(rows.get(count++));
            }
            rows.subList(0, count).clear();
            dropped += count;
        }
        byte[] packed = PackedValues.pack(values);
        rows.add(packed);
        bytes += size(packed);
    }

    /** @throws SQLException 54P03 if the row was dropped */
    List<@Nullable AttributeValue> get(long row) throws SQLException {
        if (row <= dropped) {
            throw SqlErrors.of(
                    SqlState.BUFFER_FULL,
                    "row " + row + " has left the buffer of the result set, which holds " + maxBytes
                            + " bytes and now begins at row " + (dropped + 1)
                            + "; ask for fewer rows or columns, or raise maxIntermediateBytes");
        }
        return PackedValues.unpack(rows.get(index(row)));
    }

    void set(long row, List<@Nullable AttributeValue> values) {
        if (row > dropped) {
            byte[] packed = PackedValues.pack(values);
            bytes += size(packed) - size(rows.set(index(row), packed));
        }
    }

    void remove(long row) {
        if (row > dropped) {
            bytes -= size(rows.remove(index(row)));
        } else {
            dropped--;
        }
    }

    private int index(long row) {
        return (int) (row - dropped - 1);
    }

    private static long size(byte[] row) {
        return (long) ROW_OVERHEAD + row.length;
    }
}
