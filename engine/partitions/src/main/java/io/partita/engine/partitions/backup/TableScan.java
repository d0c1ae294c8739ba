package io.partita.engine.partitions.backup;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.partitions.archive.ArchiveFiles;
import io.partita.engine.partitions.archive.Segment;
import io.partita.engine.partitions.archive.SegmentWriter;
import io.partita.engine.partitions.archive.VersionCursor;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.partitions.routing.snapshot.Cut;
import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The items of a table in a snapshot, in the order of their keys. It follows the table if that is renamed. */
final class TableScan implements VersionCursor {
    private final BackupContext context;
    private final Table table;
    private final Cut cut;
    private Iterator<Item> page = Collections.emptyIterator();
    private @Nullable Item lastKey;
    private boolean hasMore = true;

    TableScan(BackupContext context, Table table, Cut cut) {
        this.context = context;
        this.table = table;
        this.cut = cut;
    }

    /** Copies a table into a base, with its manifest. */
    static Segment copy(
            BackupContext context, Table table, Cut cut, SegmentWriter base, ArchiveFiles archive, Runnable afterItem) {
        Segment segment;
        try {
            TableScan items = new TableScan(context, table, cut);
            for (Version item = items.next(); item != null; item = items.next()) {
                base.add(item.key(), 0, item.bytes());
                afterItem.run();
            }
            segment = base.endBase(BackupContext.source(table, base.count()));
        } catch (RuntimeException failure) {
            context.attempt("deleting an incomplete copy", base::discard);
            throw failure;
        }
        segment.write(archive);
        return segment;
    }

    @Override
    public @Nullable Version next() {
        while (!page.hasNext()) {
            if (!hasMore) {
                return null;
            }
            read();
        }
        Item item = page.next();
        return new Version(
                Journal.itemKey(Objects.requireNonNull(table.items().keyOf(item))),
                cut.time(),
                ItemEncoding.encode(item));
    }

    private void read() {
        context.checkOpen();
        Table now = context.catalog().table(table.id());
        if (now == null) {
            throw new StoreException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "Table " + table.name() + " was dropped or truncated while it was read");
        }
        // Replica sets that are not read for a long time would end their views.
        context.store().renew(cut.snapshot());
        Page next = context.store().scan(now, cut, lastKey);
        page = next.items().iterator();
        lastKey = next.lastKey();
        hasMore = lastKey != null;
    }
}
