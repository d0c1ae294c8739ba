package io.partita.engine.partitions.mirror;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.pace.TokenBucket;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.partitions.load.job.BackupHost;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Scans the source page by page. It writes each page without a test, because it reads it strongly and after all records that were applied: a page is
 * never older than those, and the records that follow correct whatever they make older. For one thread.
 */
final class MirrorFill {

    private static final int UNIT_BYTES = 4_096;

    private final ItemStore source;
    private final MirrorRecord record;
    private final MirrorTable table;
    private final BackupHost host;
    private final double rate;
    private final @Nullable TokenBucket units;
    private double itemUnits = 1;

    /** @param rate read units in a second, or 0 for no limit */
    MirrorFill(ItemStore source, MirrorRecord record, MirrorTable table, BackupHost host, double rate) {
        this.source = source;
        this.record = record;
        this.table = table;
        this.host = host;
        this.rate = rate;
        this.units = rate == 0 ? null : new TokenBucket(rate, rate, host::nanoTime);
    }

    /** Copies a page if the pace allows it, and returns the time until the next one. */
    Duration step() {
        if (units != null && !units.debt().isZero()) {
            return units.debt();
        }
        int limit =
                units == null ? MirrorTable.BATCH : (int) Math.max(1, Math.min(MirrorTable.BATCH, rate / itemUnits));
        Page page = source.scan(new ScanRequest(
                record.table,
                null,
                0,
                1,
                ReadOptions.DEFAULT.withConsistent(true).withLimit(limit).startingAfter(record.scanKey)));
        if (units != null) {
            units.take(page.consumed().total().readUnits());
            itemUnits =
                    page.items().stream().mapToInt(Item::sizeBytes).average().orElse(UNIT_BYTES) / UNIT_BYTES;
        }
        record.count(page.items().size(), page.consumed());
        record.scanKey = page.lastKey();
        if (page.lastKey() == null) {
            record.endFill(host.now());
        }
        table.write(page.items(), List.of());
        return Duration.ZERO;
    }
}
