package io.partita.planner.queries.reduction;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.PackedColumn;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.encoding.EncodedValues;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.BatchPage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of some items, whose batches are packed as chunks are. */
final class ListedBatches implements BatchPage {

    private final List<Item> items;
    private final List<Path> paths;
    private final int batchRows;
    private final BatchArrays arrays;
    private int taken;

    ListedBatches(List<Item> items, List<Path> paths, int batchRows, BatchArrays arrays) {
        this.arrays = arrays;
        this.items = items;
        this.paths = paths;
        this.batchRows = batchRows;
    }

    @Override
    public List<Path> paths() {
        return paths;
    }

    @Override
    public boolean hasWholeItems() {
        return false;
    }

    @Override
    public List<Item> items(ValueVector places) {
        throw new IllegalStateException("the page has a projection");
    }

    @Override
    public @Nullable RowBatch next() {
        arrays.nextBatch();
        List<Item> some = items.subList(taken, Math.min(items.size(), taken + batchRows)).stream()
                .map(ItemEncoding::withBytes)
                .toList();
        taken += some.size();
        return some.isEmpty()
                ? null
                : RowBatch.of(
                        some.size(),
                        EncodedValues.of(some, paths).stream()
                                .map(PackedColumn::of)
                                .toList());
    }

    @Override
    public boolean mayEnd() {
        return true;
    }
}
