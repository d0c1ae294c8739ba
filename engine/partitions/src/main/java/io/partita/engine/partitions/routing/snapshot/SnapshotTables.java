package io.partita.engine.partitions.routing.snapshot;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.routing.lookup.Tables;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The catalogs with which this router has opened its snapshots. A snapshot thus goes on reading a fork that is gone, or a table that a commit
 * has replaced. Safe for any number of threads.
 */
final class SnapshotTables {
    /** No replica holds half as many views, so the older half belongs to snapshots that their clients have not released. */
    private static final int MOST = 20_000;

    private final Tables tables;
    private final Map<String, Opened> open = new ConcurrentHashMap<>();
    private final AtomicLong count = new AtomicLong();

    private record Opened(long number, Catalog catalog) {}

    SnapshotTables(Tables tables) {
        this.tables = tables;
    }

    void add(Snapshot snapshot, Catalog catalog) {
        long number = count.incrementAndGet();
        if (open.size() >= MOST) {
            open.values().removeIf(each -> each.number < number - MOST / 2);
        }
        open.put(snapshot.id(), new Opened(number, catalog));
    }

    void remove(Snapshot snapshot) {
        open.remove(snapshot.id());
    }

    /** The table that a name means in a snapshot, or now if that is null. */
    Table table(String name, @Nullable Snapshot snapshot) {
        Opened opened = snapshot == null ? null : open.get(snapshot.id());
        Table then = opened == null ? null : opened.catalog.table(name);
        if (then != null && then.isFork()) {
            return then;
        }
        Table now = tables.table(name);
        return then != null
                        && then.id() != now.id()
                        && then.created().equals(now.created())
                        && then.forkState().commitTime() != now.forkState().commitTime()
                ? then
                : now;
    }

    /** Returns a fork that only open snapshots still have, or null. A server needs its definition to answer their reads. */
    @Nullable
    Table endedFork(String name) {
        if (!ForkName.isFork(name) || tables.known().table(name) != null) {
            return null;
        }
        return open.values().stream()
                .filter(each -> each.catalog.table(name) != null)
                .max(Comparator.comparingLong(Opened::number))
                .map(each -> each.catalog.table(name))
                .orElse(null);
    }
}
