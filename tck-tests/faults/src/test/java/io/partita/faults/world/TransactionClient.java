package io.partita.faults.world;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.faults.history.ListHistory;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Adds elements to lists and reads them, several at a time, through whichever process runs, and notes what it was answered. */
final class TransactionClient {
    /** A share with so many more items has several pieces. */
    private static final int FILLER = 110;

    private static final int ATTEMPTS = 300;
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int ANSWERS_PER_LOSS = 20;
    private static final int REPETITIONS = 5;

    /** Until then others may have finished what a killed coordinator left. */
    private static final Duration LONG_PAUSE = Duration.ofSeconds(3);

    private final WorldCluster cluster;
    private final ListHistory listHistory;
    private final SnapshotClient snapshots;
    private final ListItems items;
    private final Random random;

    TransactionClient(WorldCluster cluster, ListHistory listHistory, CommitTimes times) {
        this.items = new ListItems(times);
        this.snapshots = new SnapshotClient(cluster, items);
        this.cluster = cluster;
        this.listHistory = listHistory;
        this.random = cluster.network().scheduler().random();
    }

    /** Some transactions, with pauses. */
    void use(int operations) {
        Scheduler scheduler = cluster.network().scheduler();
        for (int i = 0; i < operations; i++) {
            scheduler.pause(
                    Duration.ofNanos(random.nextLong(Duration.ofMillis(60).toNanos())));
            switch (random.nextInt(16)) {
                case 0, 1 -> append(Map.of(), appends(1 + random.nextInt(3)));
                case 2 -> appendAlone();
                case 3, 4 -> readTogether();
                case 5 -> readOne();
                case 6, 7, 8 -> readInSnapshot(false);
                case 9, 10 -> readInSnapshot(true);
                case 11 -> appendMany();
                default -> readAndAppend();
            }
        }
    }

    private Set<String> lists(int count) {
        Set<String> lists = new TreeSet<>();
        while (lists.size() < count) {
            lists.add("t" + random.nextInt(ListItems.COUNT));
        }
        return lists;
    }

    private Map<String, Integer> appends(int count) {
        Map<String, Integer> appends = new TreeMap<>();
        lists(count).forEach(list -> appends.put(list, listHistory.newElement()));
        return appends;
    }

    private <T> T ask(Function<NodeProcess, T> operation) {
        return new Asking<>(cluster, cluster.anySite(), operation).answer();
    }

    /** Adds elements, if some lists are still as they were read. */
    private void append(Map<String, List<Integer>> reads, Map<String, Integer> appends) {
        append(listHistory.call(), reads, appends);
    }

    private void append(long called, Map<String, List<Integer>> reads, Map<String, Integer> appends) {
        List<WriteRequest> writes = new ArrayList<>();
        appends.forEach((list, element) -> writes.add(ListItems.appending(list, element, asRead(reads.get(list)))));
        reads.forEach((list, elements) -> {
            if (!appends.containsKey(list)) {
                writes.add(new WriteRequest.Check(Schema.TABLE, ListItems.key(list), asRead(elements)));
            }
        });
        commit(new Attempt(called, reads, appends), writes, null);
    }

    /** Each list follows a piece of other items of its replica set. */
    private void appendMany() {
        long called = listHistory.call();
        Map<String, Integer> appends = appends(2);
        List<WriteRequest> writes = new ArrayList<>();
        appends.forEach((list, element) -> {
            for (int sort = 1; sort <= FILLER; sort++) {
                writes.add(new WriteRequest.Check(
                        Schema.TABLE, Schema.key(new ItemKey(list, sort)), WriteOptions.DEFAULT));
            }
            writes.add(
                    random.nextBoolean() ? 0 : writes.size(), ListItems.appending(list, element, WriteOptions.DEFAULT));
        });
        commit(new Attempt(called, Map.of(), appends), writes, null);
    }

    /** @param writes whether the transaction then adds an element, which depends on its pages and on no condition */
    private void readInSnapshot(boolean writes) {
        long called = listHistory.call();
        snapshots.read(writes, (read, pages) -> {
            if (writes) {
                Map<String, Integer> appends = appends(1);
                List<WriteRequest> appending = new ArrayList<>();
                appends.forEach(
                        (list, element) -> appending.add(ListItems.appending(list, element, WriteOptions.DEFAULT)));
                commit(new Attempt(called, read, appends), appending, pages);
            } else {
                listHistory.answered(called, read, Map.of());
            }
        });
    }

    /** A transaction as its history has it. */
    private record Attempt(long called, Map<String, List<Integer>> reads, Map<String, Integer> appends) {}

    private void commit(Attempt transaction, List<WriteRequest> writes, @Nullable RangeReads pages) {

        // A client that is not answered may send the same request again.
        RequestToken token = random.nextBoolean() ? new RequestToken("r" + listHistory.newElement()) : null;
        TransactWriteRequest request = new TransactWriteRequest(writes, token, pages);
        boolean unknown = false;
        for (int attempt = 1; attempt <= (token == null ? 1 : REPETITIONS); attempt++) {
            if (attempt > 1) {
                cluster.network().scheduler().pause(LONG_PAUSE);
            }
            try {
                new Asking<>(
                                cluster,
                                cluster.anySite(),
                                process -> process.store().commit(request))
                        .answerIn(WorldCluster.COORDINATOR);
                if (token != null && random.nextInt(ANSWERS_PER_LOSS) == 0) {
                    throw new StoreException(ErrorCode.UNKNOWN_OUTCOME, "The answer was lost on its way to the client");
                }
                listHistory.answered(transaction.called(), transaction.reads(), transaction.appends());
                return;
            } catch (StoreException failure) {
                unknown |= isUnknown(failure);
                if (!unknown) {
                    return;
                }
            }
        }
        listHistory.unknown(transaction.called(), transaction.reads(), transaction.appends());
    }

    private static boolean isUnknown(StoreException failure) {
        return switch (failure.code()) {
            case TRANSACTION_CANCELED,
                    TRANSACTION_CONFLICT,
                    TRANSACTION_IN_PROGRESS,
                    CONDITIONAL_CHECK_FAILED,
                    SNAPSHOT_GONE,
                    THROTTLED,
                    UNAVAILABLE -> false;
            case UNKNOWN_OUTCOME -> true;
            default -> throw new AssertionError("A transaction failed", failure);
        };
    }

    /** Lists only grow, so that one of the same length is the same. */
    private static WriteOptions asRead(@Nullable List<Integer> elements) {
        if (elements == null) {
            return WriteOptions.DEFAULT;
        }
        return WriteOptions.onlyIf(
                elements.isEmpty()
                        ? new Condition.NotExists(ListItems.ELEMENTS)
                        : new Condition.Comparison(
                                Comparator.EQUAL,
                                new Operand.Size(ListItems.ELEMENTS),
                                Operand.of(AttributeValue.of(elements.size()))));
    }

    /** As a write of a single item. */
    private void appendAlone() {
        long called = listHistory.call();
        Map<String, Integer> appends = appends(1);
        Map.Entry<String, Integer> append = appends.entrySet().iterator().next();
        try {
            ask(process -> process.store()
                    .write(ListItems.appending(append.getKey(), append.getValue(), WriteOptions.DEFAULT)));
            listHistory.answered(called, Map.of(), appends);
        } catch (StoreException failure) {
            if (isUnknown(failure)) {
                listHistory.unknown(called, Map.of(), appends);
            }
        }
    }

    private void readTogether() {
        long called = listHistory.call();
        Map<String, List<Integer>> read = read(lists(2 + random.nextInt(ListItems.COUNT - 1)));
        if (read != null) {
            listHistory.answered(called, read, Map.of());
        }
    }

    private @Nullable Map<String, List<Integer>> read(Set<String> lists) {
        List<GetRequest> reads = lists.stream().map(ListItems::getting).toList();
        try {
            List<GetResponse> read = ask(process -> process.store().transactGet(new TransactGetRequest(reads)));
            Map<String, List<Integer>> elements = new HashMap<>();
            int next = 0;
            for (String list : lists) {
                elements.put(list, items.elements(read.get(next++).item()));
            }
            return elements;
        } catch (StoreException failure) {
            boolean ignored = isUnknown(failure);
            return null;
        }
    }

    /** As a read of a single item, or as a query. */
    private void readOne() {
        long called = listHistory.call();
        String list = lists(1).iterator().next();
        try {
            boolean queries = random.nextBoolean();
            List<Integer> read = ask(process -> items.elements(
                    queries
                            ? query(process.store(), list)
                            : process.store().get(ListItems.getting(list)).item()));
            listHistory.answered(called, Map.of(list, read), Map.of());
        } catch (StoreException failure) {
            boolean ignored = isUnknown(failure);
        }
    }

    private static @Nullable Item query(ItemStore store, String list) {
        KeyCondition key = new KeyCondition(AttributeValue.of(list), null);
        List<Item> items = store.query(
                        new QueryRequest(Schema.TABLE, null, key, true, ReadOptions.DEFAULT.withConsistent(true)))
                .items();
        return items.isEmpty() ? null : items.get(0);
    }

    private void readAndAppend() {
        long called = listHistory.call();
        Map<String, List<Integer>> read = read(lists(2));
        if (read != null) {
            append(called, read, appends(1 + random.nextInt(2)));
        }
    }

    /** All lists as they are in the end, when no transaction has locked any. */
    Map<String, List<Integer>> last() {
        Map<String, List<Integer>> last = new TreeMap<>();
        for (int i = 0; i < ListItems.COUNT; i++) {
            String list = "t" + i;
            last.put(list, unlocked(list));
        }
        return last;
    }

    private List<Integer> unlocked(String list) {
        for (int attempt = 1; ; attempt++) {
            try {
                // A write that changes nothing meets a lock that was left.
                ask(process -> process.store()
                        .write(new WriteRequest.Check(Schema.TABLE, ListItems.key(list), WriteOptions.DEFAULT)));
                return items.elements(ask(process -> process.store().get(ListItems.getting(list)))
                        .item());
            } catch (StoreException e) {
                if (attempt == ATTEMPTS || e.code() == ErrorCode.INTERNAL) {
                    throw new AssertionError("The list " + list + " stays locked", e);
                }
            }
            cluster.network().scheduler().pause(PAUSE);
        }
    }
}
