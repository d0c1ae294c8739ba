package io.partita.engine.partitions.partition.pages;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.ItemColumns;
import io.partita.engine.api.column.NumberCoding;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.ValueSource;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.BatchPage;
import io.partita.engine.api.reduction.Reducer;
import io.partita.engine.storage.ChunkRows;
import io.partita.engine.storage.ChunkShape;
import io.partita.engine.storage.OrderedReads;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A page of a reducer, or of counts, that is evaluated on columns. It has the entries, the counts and the size that {@link PageEvaluation} gives it. */
final class ChunkPage implements BatchPage {

    private static final int STRIDE = 4 * RowBatch.ROWS;

    /** Each place at which a page may end cuts a batch in two. So strides grow with the page, up to this factor. */
    private static final int MOST_GROWTH = 16;

    private final PageRequest request;
    private final OrderedReads state;
    private final ChunkShape shape;
    private final BatchFilter filter;
    private final BatchArrays arrays;
    private final List<Path> asked;

    private int count;
    private int scannedCount;
    private long bytes;

    /** The page may end after a stride of entries, or of a megabyte. These count from the last such place. */
    private int strideEntries;

    private long strideBytes;
    private int growth = 1;

    private @Nullable ChunkRows rows;

    /** How many of those rows the page has. */
    private int taken;

    private boolean isRangeDone;

    /**
     * A page.
     *
     * @param asked by its reducer
     * @param shape has {@link #withFilter those and the paths of the filter}
     */
    ChunkPage(PageRequest request, OrderedReads state, List<Path> asked, ChunkShape shape, BatchArrays arrays) {
        this.arrays = arrays;
        this.request = request;
        this.state = state;
        this.shape = shape;
        this.asked = asked;
        this.filter = new BatchFilter(request.evaluation().filter(), shape.paths());
    }

    /** The columns that the reducer of a request gets, or null if it has to be evaluated on rows. */
    static @Nullable List<Path> columns(PageRequest request) {
        PageRequest.Evaluation evaluation = request.evaluation();
        Projection projection = evaluation.projection();
        if (evaluation.fetchFrom() != null || evaluation.skipsNulls() || request.descending()) {
            return null;
        }
        Reducer reducer = evaluation.reducer();
        List<Path> asked = reducer == null ? List.of() : reducer.columns(projection);
        // Policies judge the projection, so a reducer must not see more.
        return asked != null
                        && (projection.isAll() || projection.paths().containsAll(asked))
                        && ItemColumns.suit(withFilter(asked, request))
                ? asked.stream().distinct().toList()
                : null;
    }

    static List<Path> withFilter(List<Path> asked, PageRequest request) {
        Condition filter = request.evaluation().filter();
        return Stream.concat(asked.stream(), filter == null ? Stream.empty() : NamedAttributes.paths(filter).stream())
                .distinct()
                .toList();
    }

    /** The page, or null if its reducer needs rows. */
    @Nullable
    PartialPage page() {
        Reducer reducer = request.evaluation().reducer();
        List<Item> items = reducer == null ? counted() : reducer.reduce(this);
        if (items == null) {
            return null;
        }
        Item lastKey = null;
        if (!isRangeDone) {
            lastKey = request.keyspace()
                    .keyAttributes(items(LongStream.of(taken - 1L)).get(0));
        }
        return new PartialPage(items, count, scannedCount, bytes, List.of(), lastKey);
    }

    private List<Item> counted() {
        while (next() != null) {
            // Each batch adds to the counts.
        }
        return List.of();
    }

    @Override
    public List<Path> paths() {
        return asked;
    }

    @Override
    public boolean hasWholeItems() {
        return request.evaluation().projection().isAll();
    }

    @Override
    public List<Item> items(ValueVector places) {
        if (!hasWholeItems()) {
            throw new IllegalStateException("the page has a projection");
        }
        return items(LongStream.of(places.codes()));
    }

    private List<Item> items(LongStream places) {
        List<byte[]> keys = places.mapToObj(row -> Objects.requireNonNull(rows).key((int) row))
                .toList();
        return state.multiGet(keys).stream()
                .map(stored -> shape.item(Objects.requireNonNull(stored)))
                .toList();
    }

    @Override
    public @Nullable RowBatch next() {
        arrays.nextBatch();
        if (scannedCount >= request.bounds().entries()
                || bytes >= request.bounds().bytes()) {
            return null;
        }
        while (rows == null || taken == rows.size()) {
            byte[] from = rows == null ? request.range().from() : rows.end();
            if (Arrays.equals(from, request.range().to())) {
                isRangeDone = true;
                return null;
            }
            rows = state.chunk(from, request.range().to(), shape);
            taken = 0;
        }
        int first = taken;
        take(rows);
        RowBatch all = rows.batch();
        int width = shape.paths().size();
        all = hasWholeItems() ? all.beside(RowBatch.of(all.size(), List.of(places(all.size())))) : all;
        RowBatch passing =
                filter.passing(taken - first == rows.size() ? all : all.select(RowBatch.range(first, taken)));
        count += passing.size();
        RowBatch columns = passing.columns(0, asked.size());
        return hasWholeItems() ? columns.beside(passing.columns(width, width + 1)) : columns;
    }

    private static ValueSource places(int size) {
        return some -> new ValueVector(
                IntStream.of(some == null ? RowBatch.range(0, size) : some)
                        .asLongStream()
                        .toArray(),
                new NumberCoding(0));
    }

    /** Takes rows up to the next place at which the page may end. */
    private void take(ChunkRows chunk) {
        if (mayEnd()) {
            growth = (int) Math.min(
                    MOST_GROWTH,
                    Math.max(1, Math.max(scannedCount / STRIDE, bytes / PageRequest.Bounds.PAGE_BYTES) / 2));
            strideEntries = 0;
            strideBytes = 0;
        }
        int mostEntries =
                Math.min(growth * STRIDE - strideEntries, request.bounds().entries() - scannedCount);
        long mostBytes = Math.min(
                (long) growth * PageRequest.Bounds.PAGE_BYTES - strideBytes,
                request.bounds().bytes() - bytes);
        int entries = 0;
        long size = 0;
        if (taken == 0 && chunk.size() <= mostEntries && chunk.bytes() < mostBytes) {
            entries = chunk.size();
            size = chunk.bytes();
        } else {
            long[] sizes = chunk.sizes();
            for (int most = Math.min(mostEntries, sizes.length - taken);
                    entries < most && size < mostBytes;
                    entries++) {
                size += sizes[taken + entries];
            }
        }
        taken += entries;
        scannedCount += entries;
        strideEntries += entries;
        bytes += size;
        strideBytes += size;
    }

    @Override
    public boolean mayEnd() {
        return strideEntries == growth * STRIDE || strideBytes >= (long) growth * PageRequest.Bounds.PAGE_BYTES;
    }
}
