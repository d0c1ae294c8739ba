package io.partita.engine.storage;

import io.partita.engine.api.column.RowBatch;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The items of a range in the state of a reader: those of a chunk, with later changes in the places of the rows that they mask. For one thread. */
public final class ChunkRows {

    private final ChunkMask mask;
    private final ChunkShape shape;
    private long @Nullable [] sizes;

    ChunkRows(ChunkMask mask, ChunkShape shape) {
        this.mask = mask;
        this.shape = shape;
    }

    /** @param limit at which the range ends, unless the chunk ends earlier */
    static ChunkRows of(ColumnChunk chunk, ChunkShape shape, byte[] from, byte[] limit) {
        return new ChunkRows(new ChunkMask(chunk, shape, from, limit, List.of()), shape);
    }

    /** The first items of a range that has an end, without a cache. */
    public static ChunkRows read(OrderedReads state, byte[] from, byte[] to, ChunkShape shape) {
        return of(ColumnChunk.read(state, from, to, shape, path -> false), shape, from, to);
    }

    /** The same range after further puts and deletes. */
    public ChunkRows after(Collection<WriteBatch.Change> later) {
        if (later.isEmpty()) {
            return this;
        }
        List<WriteBatch.Change> all =
                Stream.concat(mask.changes.stream(), later.stream()).toList();
        return new ChunkRows(new ChunkMask(mask.chunk, shape, mask.from, mask.to, all), shape);
    }

    /** Where the range ends, and the next one begins. */
    public byte[] end() {
        return mask.to;
    }

    public int size() {
        return mask.rows == null ? mask.size() : mask.rows.length;
    }

    /** The size of all items. */
    public long bytes() {
        return mask.bytes;
    }

    /** The size of each item. */
    public long[] sizes() {
        if (sizes == null) {
            sizes = mask.sizes();
        }
        return sizes;
    }

    public byte[] key(int row) {
        return mask.key(mask.rows == null ? row : mask.rows[row]);
    }

    public RowBatch batch() {
        RowBatch all = RowBatch.of(
                mask.size(), shape.paths().stream().map(mask::column).toList());
        return mask.rows == null ? all : all.select(mask.rows);
    }
}
