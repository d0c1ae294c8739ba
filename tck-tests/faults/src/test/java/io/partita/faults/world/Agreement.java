package io.partita.faults.world;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.storage.OrderedStore;
import io.partita.faults.consensus.SimulatedSet;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What must be true when nothing has gone wrong for a while: replicas are alike, and indexes say what their table says. */
public final class Agreement {
    private static final Duration GLANCE = Duration.ofMillis(100);
    private static final int MOST_GLANCES = 1_200;
    private static final int LATE_MOVES = 10;
    private static final byte[] START = {};

    private final WorldCluster cluster;

    public Agreement(WorldCluster cluster) {
        this.cluster = cluster;
    }

    /** Waits until everybody has applied everything and no index lags behind. */
    public void await() {
        Scheduler scheduler = cluster.network().scheduler();
        for (int glance = 0; glance < MOST_GLANCES; glance++) {
            if (cluster.sets().stream().allMatch(Agreement::indexesKeepUp)
                    && cluster.sets().stream().allMatch(Agreement::isMapAtRest)
                    && cluster.sets().stream().allMatch(Agreement::hasNoShares)
                    && cluster.isAdministrated()) {
                cluster.sets().forEach(this::awaitSettled);
                return;
            }
            scheduler.pause(GLANCE);
        }
        throw new AssertionError("The cluster does not come to rest: " + cluster
                + ", changes wait of the partitions "
                + cluster.sets().stream()
                        .map(set -> set.replicas().stream()
                                .map(replica -> replica.changes().waiting())
                                .toList())
                        .toList());
    }

    /** Each set closes its time now and then, so all of them are seldom idle at once. */
    private void awaitSettled(SimulatedSet set) {
        for (int glance = 0; !set.isSettled(); glance++) {
            if (glance == MOST_GLANCES) {
                throw new AssertionError("The cluster does not come to rest: " + cluster);
            }
            cluster.network().scheduler().pause(GLANCE);
        }
    }

    private static boolean hasNoShares(SimulatedSet set) {
        return set.replicas().stream()
                .allMatch(replica -> replica.shares().all().isEmpty());
    }

    private static boolean indexesKeepUp(SimulatedSet set) {
        return set.replicas().stream()
                .allMatch(replica -> replica.changes().waiting().isEmpty());
    }

    /** Whether no partition is on its way, and all have been counted that were split. */
    private static boolean isMapAtRest(SimulatedSet set) {
        return set.replicas().stream()
                .allMatch(replica -> replica.estimates().isEmpty()
                        && replica.catalog().forks().drafts().isEmpty()
                        && replica.catalog().tables().stream().allMatch(Agreement::isAtRest));
    }

    private static boolean isAtRest(Table table) {
        return table.partitions().partitions().stream().allMatch(partition -> partition.relocation() == null)
                && table.globalIndexes().stream()
                        .flatMap(index -> index.partitions().partitions().stream())
                        .allMatch(partition -> partition.relocation() == null);
    }

    /** Nothing lies where its partition is no longer. */
    private static void checkHosted(Replica replica) {
        try (OrderedStore.Entries entries = replica.store().range(START, START, false)) {
            while (entries.next()) {
                byte[] key = entries.key();
                boolean belongs = switch (Space.of(key[0])) {
                    case ITEMS, LOCAL_INDEX, GLOBAL_INDEX, COLLECTIONS, ORIGINS -> replica.hosts(key);
                    case CHANGES, DIRTY_KEYS, PREPARED -> false;
                    case SYSTEM, SHARDS, JOURNAL -> true;
                };
                if (!belongs) {
                    throw new AssertionError(
                            "In set " + replica.replicaSetId() + " something is left of what is not there: "
                                    + HexFormat.of().formatHex(key));
                }
            }
        }
    }

    /** Nobody remembers how far an index has taken in a partition that is gone. */
    private static void checkProgress(Replica replica) {
        for (PartitionPlace place : replica.catalog().partitions().values()) {
            KeyRange rows = SystemKeys.allProgress(place.partition().id());
            try (OrderedStore.Entries entries = replica.store().range(rows.from(), rows.to(), false)) {
                while (entries.next()) {
                    int source = SystemKeys.lastId(entries.key());
                    // An index that a fork has brought still refuses late changes of that fork.
                    if (replica.catalog().place(source) == null
                            && place.table().forkState().commitTime() == 0) {
                        throw new AssertionError("In set " + replica.replicaSetId() + " partition "
                                + place.partition().id() + " remembers the partition " + source + ", which is gone");
                    }
                }
            }
        }
    }

    public void checkReplicas() {
        for (SimulatedSet set : cluster.sets()) {
            awaitSettled(set);
            // While a set was awaited, the balancer may have begun another move, whose copies are no leftovers.
            for (int move = 0; move < LATE_MOVES && !isMapAtRest(set); move++) {
                await();
                awaitSettled(set);
            }
            List<String> first = null;
            for (Replica replica : set.replicas()) {
                checkHosted(replica);
                checkProgress(replica);
                replica.recordProgress(replica.appliedIndex());
                List<String> contents = contents(replica.store());
                if (first != null && !first.equals(contents)) {
                    throw new AssertionError("Replicas of set " + set.id() + " differ: " + difference(first, contents));
                }
                first = contents;
            }
        }
    }

    private static List<String> contents(OrderedStore store) {
        List<String> contents = new ArrayList<>();
        HexFormat hex = HexFormat.of();
        try (OrderedStore.Entries entries = store.range(START, START, false)) {
            while (entries.next()) {
                contents.add(hex.formatHex(entries.key()) + "=" + hex.formatHex(entries.value()));
            }
        }
        return contents;
    }

    private static String difference(List<String> one, List<String> other) {
        List<String> onlyOne = new ArrayList<>(one);
        onlyOne.removeAll(other);
        List<String> onlyOther = new ArrayList<>(other);
        onlyOther.removeAll(one);
        return "one has " + onlyOne + " and another " + onlyOther;
    }

    /** Holds every index against the table, as a process reads them. */
    public static void checkIndexes(ItemStore store) {
        Map<ItemKey, Row> rows = rows("table", scan(store, null, true));
        Map<ItemKey, Row> byGroup = new TreeMap<>(rows);
        byGroup.values().removeIf(row -> row.group() == null);
        equal(Schema.BY_GROUP, byGroup, rows("index " + Schema.BY_GROUP, scan(store, Schema.BY_GROUP, false)));
        Map<ItemKey, Row> byValue = new TreeMap<>(rows);
        byValue.values().removeIf(row -> row.value() == null);
        byValue.replaceAll((key, row) -> new Row(true, row.value(), 0, null));
        equal(Schema.BY_VALUE, byValue, rows("index " + Schema.BY_VALUE, scan(store, Schema.BY_VALUE, false)));
        if (store.definition(Schema.TABLE).key().ordered()) {
            checkRange(store, rows);
        }
    }

    /** The range of an ordered index has every row, also those without a group, in order. */
    private static void checkRange(ItemStore store, Map<ItemKey, Row> rows) {
        TableDefinition table = Schema.ordered();
        KeySchema key = table.index(Schema.BY_GROUP).orElseThrow().key();
        List<Item> entries = store.scan(
                        ScanRequest.of(Schema.TABLE, Schema.BY_GROUP, OrderedRange.ALL, ReadOptions.DEFAULT))
                .items();
        equal(Schema.BY_GROUP, rows, rows("range of " + Schema.BY_GROUP, entries));
        if (!entries.equals(entries.stream()
                .sorted(Comparator.comparing(entry -> key.valuesOf(table.key(), entry), OrderedRange::compare))
                .toList())) {
            throw new AssertionError("A range is out of order: " + entries);
        }
    }

    /** The index that comes and goes, if it is there now. */
    static void checkLateIndex(ItemStore store) {
        if (store.definition(Schema.TABLE).index(Schema.LATE.name()).isPresent()) {
            Map<ItemKey, Row> rows = rows("table", scan(store, null, true));
            rows.values().removeIf(row -> row.group() == null);
            equal(
                    Schema.LATE.name(),
                    rows,
                    rows("index " + Schema.LATE.name(), scan(store, Schema.LATE.name(), false)));
        }
    }

    private static void equal(String index, Map<ItemKey, Row> table, Map<ItemKey, Row> entries) {
        if (!table.equals(entries)) {
            throw new AssertionError("The index " + index + " has " + entries + ", and its table " + table);
        }
    }

    private static Map<ItemKey, Row> rows(String where, List<Item> items) {
        Map<ItemKey, Row> rows = new TreeMap<>();
        for (Item item : items) {
            if (rows.put(Schema.keyOf(item), Row.of(item)) != null) {
                throw new AssertionError(
                        "The " + where + " has several entries of " + Schema.keyOf(item) + ": " + items);
            }
        }
        return rows;
    }

    static List<Item> scan(ItemStore store, @Nullable String index, boolean consistent) {
        ReadOptions options = ReadOptions.DEFAULT.withConsistent(consistent);
        ScanRequest request = new ScanRequest(Schema.TABLE, index, 0, 1, options);
        Page page = store.scan(request);
        List<Item> items = new ArrayList<>(page.items());
        while (page.lastKey() != null) {
            page = store.scan(request.withOptions(options.startingAfter(page.lastKey())));
            items.addAll(page.items());
        }
        return items;
    }
}
