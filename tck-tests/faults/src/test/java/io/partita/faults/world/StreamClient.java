package io.partita.faults.world;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.stream.RecordPage;
import io.partita.engine.api.stream.ShardOrder;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.table.StreamView;
import io.partita.faults.defect.Defect;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads the stream of the table while it is written, each page from any process, and replays it. Each record has to begin where the last one
 * of its item has ended, and in the end the replay has to be the table.
 */
final class StreamClient {
    private final WorldCluster cluster;
    private final Scheduler scheduler;
    private final Defect defect;
    private final Group activities = new Group("stream reader");
    private final ShardOrder order = new ShardOrder();

    /** The shards that are being read, with their iterators. An empty one is not made yet. */
    private final Map<String, String> iterators = new LinkedHashMap<>();

    private final Map<Item, StreamRecord> lastRecords = new HashMap<>();
    private final List<String> ended = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();

    /** Sends a request to a store. */
    private interface Requests {
        <T> T ask(Function<ItemStore, T> request);
    }

    StreamClient(WorldCluster cluster, Defect defect) {
        this.defect = defect;
        this.cluster = cluster;
        this.scheduler = cluster.network().scheduler();
    }

    static void switchOn(ItemStore store) {
        if (store.streams().list(Schema.TABLE).isEmpty()) {
            store.updateTable(new TableUpdate.SwitchStream(Schema.TABLE, StreamView.NEW_AND_OLD_IMAGES));
        }
    }

    Group activities() {
        return activities;
    }

    void follow() {
        Requests anywhere = new Requests() {
            @Override
            public <T> T ask(Function<ItemStore, T> request) {
                return new Asking<>(cluster, cluster.anySite(), process -> request.apply(process.store())).answer();
            }
        };
        // One reader is at the end of a shard when that closes, and another is far behind.
        int longestPause = scheduler.random().nextBoolean() ? 200 : 5_000;
        while (true) {
            scheduler.pause(Duration.ofMillis(1 + scheduler.random().nextInt(longestPause)));
            try {
                boolean unused = readRound(anywhere);
            } catch (StoreException failure) {
                if (failure.code().retry() == ErrorCode.Retry.NEVER && failure.code() != ErrorCode.UNKNOWN_OUTCOME) {
                    faults.add("cannot be read: " + failure);
                }
            }
        }
    }

    /** Reads a page of each shard whose parent has ended. Returns whether that has led further. */
    private boolean readRound(Requests requests) {
        StreamDescription stream = defect.stream(requests.ask(store ->
                store.streams().describe(store.streams().list(Schema.TABLE).get(0))));
        ended.stream()
                .filter(parent -> stream.shards().stream().noneMatch(shard -> parent.equals(shard.parentId())))
                .forEach(parent -> faults.add("lists no child of the ended shard " + parent));
        ended.clear();
        order.next(stream).forEach(shard -> iterators.put(shard.id(), ""));
        boolean hasAdvanced = false;
        for (String shard : List.copyOf(iterators.keySet())) {
            String known = iterators.get(shard);
            int limit = 1 + scheduler.random().nextInt(20);
            RecordPage page = requests.ask(store -> store.streams()
                    .read(
                            stream.id(),
                            known.isEmpty()
                                    ? store.streams().iterator(stream.id(), shard, ShardPosition.End.TRIM_HORIZON)
                                    : known,
                            limit));
            page.records().forEach(this::replay);
            if (page.next() == null) {
                iterators.remove(shard);
                order.finish(shard);
                ended.add(shard);
            } else {
                iterators.put(shard, page.next());
            }
            hasAdvanced |= page.next() == null || !page.records().isEmpty();
        }
        return hasAdvanced;
    }

    private void replay(StreamRecord record) {
        StreamRecord last = lastRecords.put(record.keys(), record);
        boolean follows = last == null
                ? record.oldImage() == null
                : Objects.equals(last.newImage(), record.oldImage())
                        && new BigInteger(last.sequenceNumber()).compareTo(new BigInteger(record.sequenceNumber())) < 0;
        if (!follows || Objects.equals(record.oldImage(), record.newImage())) {
            faults.add("has " + record + " after " + last);
        }
    }

    /** Reads the rest, when the table is at rest and {@link #follow} has been ended. */
    void check(ItemStore store) {
        Requests here = new Requests() {
            @Override
            public <T> T ask(Function<ItemStore, T> request) {
                return request.apply(store);
            }
        };
        for (boolean hasAdvanced = true; hasAdvanced; ) {
            hasAdvanced = readRound(here);
        }
        Set<Item> replayed = new HashSet<>();
        lastRecords.values().stream()
                .map(StreamRecord::newImage)
                .filter(Objects::nonNull)
                .forEach(replayed::add);
        Set<Item> stored = new HashSet<>(Agreement.scan(store, null, true));
        if (!replayed.equals(stored)) {
            faults.add("leads to " + replayed + " and not to " + stored);
        }
        if (!faults.isEmpty()) {
            throw new AssertionError("The stream " + faults.get(0));
        }
    }
}
