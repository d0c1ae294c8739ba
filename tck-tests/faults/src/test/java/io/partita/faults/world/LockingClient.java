package io.partita.faults.world;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.faults.history.ListHistory;
import io.partita.faults.schedule.Scheduler;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.lock.LockOwner;
import io.partita.planner.writes.lock.RowLocks;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads lists under the driver's row locks, and adds an element. Its writes have no condition on the lists, so only the locks make its
 * history serializable. Its date may be wrong by more than a lease, and it renews no lease, so clients evict each other.
 */
final class LockingClient {
    static final TableDefinition TABLE =
            TableDefinition.of("guarded", new KeySchema(new KeySchema.KeyAttribute("id", AttributeType.S), null));
    private static final List<String> LISTS = List.of("a", "b", "c");
    private static final Duration PATIENCE = Duration.ofMillis(800);
    private static final int MOST_SKEW_SECONDS = 25;

    private final ListHistory history;
    private final Scheduler scheduler;
    private final Random random;
    private final ItemStore store;
    private final RowLocks locks;

    LockingClient(WorldCluster cluster, ListHistory history) {
        this.history = history;
        this.scheduler = cluster.network().scheduler();
        this.random = scheduler.random();
        this.store = anyProcess(cluster);
        Instant start = Instant.EPOCH.plusSeconds(random.nextInt(MOST_SKEW_SECONDS));
        this.locks = new RowLocks(store, () -> start.plusNanos(scheduler.nanoTime()), (delay, renewal) -> {});
    }

    void use(int transactions) {
        for (int i = 0; i < transactions; i++) {
            scheduler.pause(Duration.ofMillis(random.nextInt(60)));
            int element = history.newElement();
            LockOwner owner = locks.owner("owner " + element);
            try {
                transact(owner, element);
            } catch (QueryException gaveWay) {
                // A deadlock or an expired lock has ended the transaction before its commit.
            } catch (StoreException failure) {
                if (failure.code() == ErrorCode.INTERNAL) {
                    throw new AssertionError("A locking transaction failed", failure);
                } else if (failure.code() == ErrorCode.UNAVAILABLE) {
                    // Otherwise all transactions would be spent in the grace period of the first leader.
                    scheduler.pause(LockRequest.GRACE.dividedBy(2));
                }
            }
            owner.close();
        }
    }

    /** Locks two lists in any order, the first for update and the other for share. */
    private void transact(LockOwner owner, int element) {
        List<String> lists = new ArrayList<>(LISTS);
        Collections.shuffle(lists, random);
        String written = lists.get(0);
        long called = history.call();
        Map<String, List<Integer>> reads = new HashMap<>();
        Contention waiting = new Contention(scheduler::pause, Execution.of(SessionOptions.DEFAULT), PATIENCE);
        for (String list : lists.subList(0, 2)) {
            if (!owner.acquire(TABLE.name(), key(list), list.equals(written), waiting)) {
                return;
            }
            reads.put(list, read(store, list));
        }
        List<WriteRequest> writes = new ArrayList<>(owner.endInCommit());
        writes.add(new WriteRequest.UpdateItem(
                TABLE.name(), key(written), new Update(List.of(ListItems.append(element))), WriteOptions.DEFAULT));
        try {
            store.commit(new TransactWriteRequest(writes, null, null));
        } catch (StoreException failure) {
            if (failure.code().outcome() == ErrorCode.Outcome.UNKNOWN) {
                history.unknown(called, reads, Map.of(written, element));
            }
            throw failure;
        }
        history.answered(called, reads, Map.of(written, element));
        owner.committed();
        scheduler.note("commit under locks", written);
    }

    /** All lists, when no transaction is open any more. */
    static Map<String, List<Integer>> last(ItemStore store) {
        Map<String, List<Integer>> last = new TreeMap<>();
        LISTS.forEach(list -> last.put(list, read(store, list)));
        return last;
    }

    private static List<Integer> read(ItemStore store, String list) {
        return ListItems.numbers(store.get(new GetRequest(TABLE.name(), key(list), Projection.ALL, true))
                .item());
    }

    private static PrimaryKey key(String list) {
        return PrimaryKey.of(AttributeValue.of(list));
    }

    /** A store whose every request goes to whichever process runs. Writes go one by one, so that each has its own outcome. */
    static ItemStore anyProcess(WorldCluster cluster) {
        InvocationHandler asking = (proxy, method, arguments) ->
                Set.of("writeEach", "catalogWatch").contains(method.getName())
                        ? InvocationHandler.invokeDefault(proxy, method, arguments)
                        : new Asking<>(cluster, cluster.anySite(), process -> call(method, process.store(), arguments))
                                .answerIn(method.getName().equals("commit") ? WorldCluster.COORDINATOR : "lock");
        return (ItemStore)
                Proxy.newProxyInstance(ItemStore.class.getClassLoader(), new Class<?>[] {ItemStore.class}, asking);
    }

    private static Object call(Method method, ItemStore store, Object[] arguments) {
        try {
            return method.invoke(store, arguments);
        } catch (InvocationTargetException thrown) {
            if (thrown.getCause() instanceof Error end) {
                throw end;
            }
            throw (RuntimeException) thrown.getCause();
        } catch (IllegalAccessException impossible) {
            throw new LinkageError("The methods of an interface are public", impossible);
        }
    }
}
