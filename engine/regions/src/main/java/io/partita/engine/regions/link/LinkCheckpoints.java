package io.partita.engine.regions.link;

import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.load.job.OwnTable;
import io.partita.engine.regions.definition.GlobalTables;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The checkpoints of all links. Safe for any number of threads, on any node. */
public final class LinkCheckpoints {
    private final OwnTable rows;

    public LinkCheckpoints(EngineParts engine) {
        this.rows = new OwnTable(engine, GlobalTables.TABLE);
    }

    private static String group(Table table) {
        return "links/" + table.replication().id() + "/" + table.id();
    }

    public @Nullable LinkCheckpoint find(Table table, String region) {
        Item row = rows.get(group(table), region);
        return row == null ? null : LinkCheckpoint.decode(OwnTable.data(row));
    }

    /** Each checkpoint is true by itself, so a late one of an earlier leader does no harm. */
    void save(Table table, String region, LinkCheckpoint checkpoint) {
        rows.put(group(table), region, checkpoint.encode(), Map.of(), null);
    }

    /** The time up to which every other region has the changes of this one. */
    public long spread(Table table) {
        return table.replication().others().keySet().stream()
                .map(region -> find(table, region))
                .mapToLong(checkpoint -> checkpoint == null ? 0 : checkpoint.through())
                .min()
                .orElse(0);
    }
}
