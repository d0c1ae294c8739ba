package io.partita.engine.partitions.mirror;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.mirror.TableExport;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.partitions.load.job.BackupHost;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Copies the items of an export, before the follower applies the records since its time. The position is the number of a file, and how many of its
 * items were copied. For one thread.
 */
final class ExportFill implements AutoCloseable {

    private static final int BATCH_BYTES = 2 << 20;
    private static final String FILE = "file";
    private static final String COPIED = "copied";

    private final TableExport export;
    private final MirrorRecord record;
    private final MirrorTable table;
    private final BackupHost host;
    private TableExport.@Nullable Items items;
    private int file;
    private long copied;

    ExportFill(TableExport export, MirrorRecord record, MirrorTable table, BackupHost host) {
        this.export = export;
        this.record = record;
        this.table = table;
        this.host = host;
        if (record.scanKey != null) {
            StoredMap position = new StoredMap(record.scanKey.attributes());
            file = position.integer(FILE);
            copied = position.number(COPIED);
        }
    }

    /** Why an export cannot fill a mirror, or null if the stream has all changes since. */
    static @Nullable String obstacle(TableExport export, StreamDescription stream, String table, Instant now) {
        TableExport.Manifest manifest = export.manifest();
        if (!manifest.table().equals(table)) {
            return "the export is one of the table " + manifest.table();
        }
        return manifest.time().isBefore(stream.created()) || MirrorChanges.isTrimmed(manifest.time(), now)
                ? "the export of " + manifest.time()
                        + " is older than the records of the stream; export the table again, or leave out --mirror-export"
                : null;
    }

    /** Copies a batch. */
    void step() {
        List<Item> batch = new ArrayList<>();
        for (long bytes = 0;
                file < export.manifest().files() && batch.size() < MirrorTable.BATCH && bytes < BATCH_BYTES; ) {
            Item item = items().next();
            if (item == null) {
                close();
                file++;
                copied = 0;
            } else {
                batch.add(item);
                bytes += item.sizeBytes();
                copied++;
            }
        }
        record.count(batch.size(), Consumed.NOTHING);
        record.scanKey = Item.of(Map.of(FILE, AttributeValue.of(file), COPIED, AttributeValue.of(copied)));
        if (file == export.manifest().files()) {
            record.endFill(host.now());
        }
        table.write(batch, List.of());
    }

    private TableExport.Items items() {
        if (items == null) {
            items = export.open(file);
            for (long left = copied; left > 0; left--) {
                Item unused = items.next();
            }
        }
        return items;
    }

    @Override
    public void close() {
        TableExport.Items open = items;
        items = null;
        if (open != null) {
            open.close();
        }
    }
}
