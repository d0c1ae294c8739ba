package io.partita.engine.partitions.lock;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockAnswer.Obstacle;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.lock.LockRequest.Step;
import io.partita.engine.partitions.metadata.TokenHomes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Brings each lock to its home, and finds deadlocks across homes. It keeps no state, so an owner may use any node for each step.
 *
 * @param queues asks the leader of a replica set
 */
public record LockRouter(LockHomes homes, BiFunction<Integer, LockRequest, LockAnswer> queues) {
    public LockAnswer answer(LockRequest request) {
        if (homes.isSingle() && request.step() == Step.TRY) {
            // The only home stops at the first lock that it cannot grant, so nothing has to be divided or given back.
            LockAnswer answer = queues.apply(homes.all().get(0), request);
            return new LockAnswer(answer.held(), answer.obstacle(), homes.all(), List.of());
        }
        if (homes.isSingle() && request.step() == Step.END) {
            return askIfThere(homes.all().get(0), request);
        }
        return switch (request.step()) {
            case TRY, RECLAIM -> inOrder(request);
            case CHECK -> request.locks().stream().anyMatch(homes::isAnywhere) ? checkEach(request) : inOrder(request);
            case AWAIT, POLL, INSIST -> await(request);
            case RELEASE ->
                request.locks().stream().anyMatch(homes::isAnywhere)
                        ? tellEach(named(request), home -> request)
                        : release(request, shares(request));
            case RENEW, END -> tellEach(named(request), home -> request);
            case WAITS, FIND, INHERIT ->
                throw StoreException.validation(
                        "Only a node may ask which owners wait or hold an item, and hand locks over");
        };
    }

    private List<Integer> named(LockRequest request) {
        return homes.all().stream()
                .filter(home -> request.homes().isEmpty() || request.homes().contains(home))
                .toList();
    }

    private LockAnswer checkEach(LockRequest request) {
        int held = (int) request.locks().stream()
                .takeWhile(lock -> {
                    LockRequest one = request.with(Step.CHECK, List.of(lock));
                    return homes.isAnywhere(lock)
                            ? homes.ofTokens().current().stream()
                                    .anyMatch(home -> askIfThere(home, one).held() == 1)
                            : inOrder(one).held() == 1;
                })
                .count();
        return LockAnswer.of(held, held == request.locks().size() ? Obstacle.NONE : Obstacle.TAKEN);
    }

    /** Unlike the hash code of a value, that of its bytes is the same on every node. */
    static int homeOf(Lock row, TokenHomes homes) {
        return homes.current().size() == 1
                ? homes.current().get(0)
                : homes.of(row.table()
                        + Arrays.hashCode(ItemEncoding.encode(Item.of(
                                Map.of("key", Objects.requireNonNull(row.key()).partition())))));
    }

    /** Returns what stands against a lock of which only the item is known. Each home is asked, because the item does not reveal its row. */
    Obstacle find(Lock lock) {
        LockRequest request = new LockRequest(Step.FIND, "a writer of an item", List.of(lock), List.of());
        return homes.all().stream()
                .map(home -> queues.apply(home, request).obstacle())
                .filter(obstacle -> obstacle != Obstacle.NONE)
                .findFirst()
                .orElse(Obstacle.NONE);
    }

    private Map<Integer, List<Lock>> shares(LockRequest request) {
        List<Lock> locks = request.locks();
        Map<Integer, List<Lock>> shares = new TreeMap<>();
        for (int i = 0; i < locks.size(); i++) {
            Lock lock = locks.get(i);
            homes.of(lock, i + 1 < locks.size() ? locks.get(i + 1) : null, request.owner())
                    .forEach(home -> shares.computeIfAbsent(home, first -> new ArrayList<>())
                            .add(lock));
        }
        return shares;
    }

    /** The owner keeps no lock after the first one that it lacks. So programs that lock in the same order have no deadlock. */
    private LockAnswer inOrder(LockRequest request) {
        List<Lock> locks = request.locks();
        Map<Integer, List<Lock>> shares = shares(request);
        Map<Integer, List<Lock>> granted = new TreeMap<>();
        int held = locks.size();
        Obstacle obstacle = Obstacle.NONE;
        for (Map.Entry<Integer, List<Lock>> share : shares.entrySet()) {
            LockAnswer answer = queues.apply(share.getKey(), request.with(request.step(), share.getValue()));
            granted.put(share.getKey(), share.getValue().subList(0, answer.held()));
            int lacked = answer.obstacle() == Obstacle.NONE
                    ? held
                    : locks.indexOf(share.getValue().get(answer.held()));
            if (lacked < held) {
                held = lacked;
                obstacle = answer.obstacle();
            }
        }
        if (request.step() == Step.TRY && held < locks.size()) {
            Set<Lock> later = Set.copyOf(locks.subList(held, locks.size()));
            granted.replaceAll(
                    (home, own) -> own.stream().filter(later::contains).toList());
            granted.values().removeIf(List::isEmpty);
            release(request, granted);
        }
        return new LockAnswer(held, obstacle, List.copyOf(shares.keySet()), List.of());
    }

    private LockAnswer await(LockRequest request) {
        List<Integer> asked = homes.of(request.locks().get(0), null, request.owner());
        for (int home : asked) {
            Obstacle obstacle = queues.apply(home, request).obstacle();
            if (obstacle != Obstacle.NONE) {
                return new LockAnswer(
                        0,
                        request.step() == Step.INSIST && isVictim(request) ? Obstacle.DEADLOCK : obstacle,
                        asked,
                        List.of());
            }
        }
        return new LockAnswer(1, Obstacle.NONE, asked, List.of());
    }

    private LockAnswer release(LockRequest request, Map<Integer, List<Lock>> shares) {
        return tellEach(shares.keySet(), home -> request.with(Step.RELEASE, shares.get(home)));
    }

    private LockAnswer tellEach(Collection<Integer> told, IntFunction<LockRequest> requests) {
        IdentityHashMap<LockRequest, Set<Integer>> sent = new IdentityHashMap<>();
        int held = 0;
        for (int home : told) {
            LockRequest request = requests.apply(home);
            held += tell(home, request, sent.computeIfAbsent(request, first -> new HashSet<>()));
        }
        return LockAnswer.of(held, Obstacle.NONE);
    }

    /** Also tells the replica sets to which locks of the owner have moved. Returns how many locks they have counted together. */
    private int tell(int home, LockRequest request, Set<Integer> told) {
        if (!told.add(home)) {
            return 0;
        }
        LockAnswer answer = askIfThere(home, request);
        int held = answer.held();
        for (int heir : answer.homes()) {
            held += tell(heir, request, told);
        }
        return held;
    }

    /** A replica set without a leader has no locks. */
    private LockAnswer askIfThere(int home, LockRequest request) {
        try {
            return queues.apply(home, request);
        } catch (StoreException unreachable) {
            return LockAnswer.of(0, Obstacle.NONE);
        }
    }

    /** The homes answer at different moments, so only waits that two rounds have seen prove a cycle. */
    private boolean isVictim(LockRequest request) {
        Set<LockAnswer.Wait> waits = waits(request);
        if (!isGreatestOfCycle(request.owner(), waits)) {
            return false;
        }
        waits.retainAll(waits(request));
        return isGreatestOfCycle(request.owner(), waits);
    }

    private Set<LockAnswer.Wait> waits(LockRequest request) {
        Set<LockAnswer.Wait> waits = new HashSet<>();
        homes.all()
                .forEach(home -> waits.addAll(
                        askIfThere(home, request.with(Step.WAITS, List.of())).waits()));
        return waits;
    }

    private static boolean isGreatestOfCycle(String owner, Set<LockAnswer.Wait> waits) {
        Map<String, List<LockAnswer.Wait>> byWaiter =
                waits.stream().collect(Collectors.groupingBy(LockAnswer.Wait::waiter));
        Set<String> reached = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(owner));
        while (!open.isEmpty()) {
            for (LockAnswer.Wait wait : byWaiter.getOrDefault(open.remove(), List.of())) {
                if (wait.holder().compareTo(owner) <= 0 && reached.add(wait.holder())) {
                    open.add(wait.holder());
                }
            }
        }
        return reached.contains(owner);
    }
}
