package io.partita.engine.partitions.backup;

import io.partita.engine.api.backup.SourceTable;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.load.job.JobContext;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.routing.snapshot.Cut;
import java.time.Duration;
import java.util.Collection;

/** What the classes of this package share: the database with its hidden tables, the archive, and threads that end with the database. */
final class BackupContext extends JobContext {
    private static final Duration LEASE = Duration.ofMinutes(10);

    final ArchiveOptions options;

    BackupContext(EngineParts engine, ArchiveOptions options) {
        super(engine);
        this.options = options;
    }

    /** A table that callers see. */
    Table table(String name) {
        Table table = catalog().visible().table(name);
        if (table == null) {
            throw CatalogRefusals.noTable(name);
        }
        return table;
    }

    long bytes(Table table) {
        // The table may have been moved or dropped.
        Table current = catalog().table(table.id());
        return current == null ? 0 : store().describeTable(current).size().bytes();
    }

    static SourceTable source(Table table, long items) {
        return new SourceTable(
                table.definition(),
                table.created(),
                table.timeToLive().attribute(),
                table.recovery().days(),
                items);
    }

    long micros() {
        return TimedNames.micros(host().now());
    }

    /** Opens a snapshot of some tables that is not older than the clock. */
    Cut cut(Collection<Table> tables) {
        return store().cut(tables.stream().map(Table::id).toList(), micros(), LEASE);
    }

    /** The same as the state of one moment, for which writes pause. */
    Cut cutAtOneMoment(Collection<Table> tables) {
        return store().cutAtOneMoment(tables.stream().map(Table::id).toList(), micros(), LEASE);
    }
}
