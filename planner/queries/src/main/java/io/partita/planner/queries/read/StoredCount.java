package io.partita.planner.queries.read;

import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath.SegmentedScan;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.queries.read.context.ScanGate;
import java.util.OptionalLong;

/** How many items all of a table or index has, where the store keeps that: no scan then, and nothing to refuse. */
final class StoredCount {
    private StoredCount() {}

    /** The count; empty if only some items count, or they have to be read to know. */
    static OptionalLong of(AccessRead read) {
        TableAccess access = read.access();
        if (!(access.path() instanceof SegmentedScan scan)
                || scan.fetchesItems()
                || access.hints().only() != null
                || access.remainder() != null
                || read.filter() != null) {
            return OptionalLong.empty();
        }
        return read.store()
                .count(scan.table().name(), scan.index(), read.isCurrent(scan.table(), ScanGate.index(scan)));
    }
}
