package io.partita.planner.queries.column;

import io.partita.engine.api.column.ItemColumns;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.BatchPage;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Makes items of the rows of a page's batches. For one thread. */
final class PageItems {

    private final BatchPage page;
    private final ItemColumns columns;
    private final int[] all;

    /** The whole items of one batch are read together. */
    private @Nullable RowBatch lastBatch;

    private List<Item> lastItems = List.of();

    PageItems(BatchPage page) {
        this.page = page;
        this.columns = new ItemColumns(page.paths());
        this.all = IntStream.range(0, page.paths().size()).toArray();
    }

    ItemColumns columns() {
        return columns;
    }

    /** All that the page has of an item. */
    Item whole(RowBatch batch, int row) {
        if (!page.hasWholeItems()) {
            return columns.item(batch, row, all);
        } else if (!batch.equals(lastBatch)) {
            lastItems = page.items(batch.vector(all.length));
            lastBatch = batch;
        }
        return lastItems.get(row);
    }
}
