package io.partita.engine.partitions.lock;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.LivingOwners;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockAnswer.Obstacle;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.lock.LockRequest.Step;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.partitions.catalog.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The locks of one replica set, with their holders and waiters. Safe for any number of threads. */
public final class LockQueues {
    /** Of all locks together, by estimate. One owner may take half. */
    static final long MOST_BYTES = 64L << 20;

    private static final int BYTES_OF_A_LOCK = 300;
    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Comparator<Place> LONGEST_QUEUE_FIRST = Comparator.comparingInt(place -> -place.queue.size());

    private final LongSupplier nanoTime;
    private final Map<String, Owner> owners = new HashMap<>();

    /** The holders and waiters of each row or table, in the order of their arrival. */
    private final Map<Target, List<Place>> queues = new HashMap<>();

    /** The places of kept locks, by their items. */
    private final Map<String, List<Place>> kept = new HashMap<>();

    /** They stay until their rows have left, because the move may fail. */
    private final Set<Place> handedOver = new LinkedHashSet<>();

    private final Supplier<Tenure> tenures;
    private Tenure tenure;
    private long graceEnd;
    private long drainEnd;
    private long bytes;
    private long sweptAt;

    private record Target(String table, @Nullable PrimaryKey key) {
        static Target of(Lock lock) {
            return new Target(lock.table(), lock.key());
        }
    }

    private static final class Owner {
        final String id;
        final Map<Lock, Place> places = new HashMap<>();

        @Nullable
        Place awaited;

        long bytes;
        long heardAt;
        final long since;
        int keptPlaces;

        /** The replica sets to which some of its locks have gone with their rows. */
        List<Integer> heirs = List.of();

        Owner(String id, long since) {
            this.since = since;
            this.id = id;
        }

        boolean hasRows() {
            return places.keySet().stream().anyMatch(LockQueues::isOfRow);
        }

        /** Each writer announces itself with a weak lock of its table, before it is put off at its first row. */
        boolean excludesWriters() {
            return hasRows()
                    || places.keySet().stream()
                            .anyMatch(lock -> lock.key() == null && !lock.mode().isWeak());
        }
    }

    private static final class Place {
        final Owner owner;
        final Lock lock;
        final long bytes;
        final List<Place> queue;

        /** Wakes the owner; null once it holds the lock. */
        volatile @Nullable CountDownLatch turn = new CountDownLatch(1);

        Place(Owner owner, Lock lock, long bytes, List<Place> queue) {
            this.queue = queue;
            this.bytes = bytes;
            this.owner = owner;
            this.lock = lock;
        }

        boolean isHeld() {
            return turn == null;
        }

        boolean conflictsWith(Place other) {
            return owner != other.owner && lock.conflictsWith(other.lock);
        }

        void grant() {
            CountDownLatch waiting = turn;
            turn = null;
            if (waiting != null) {
                waiting.countDown();
            }
        }
    }

    /** The queues of a store in one process. */
    public LockQueues(LongSupplier nanoTime) {
        this(nanoTime, () -> Tenure.ALONE, Tenure.ALONE);
    }

    /** The queues of a replica in a cluster, which has not led yet. */
    public LockQueues(LongSupplier nanoTime, Supplier<Tenure> tenures) {
        this(nanoTime, tenures, new Tenure(0, 0, null));
    }

    private LockQueues(LongSupplier nanoTime, Supplier<Tenure> tenures, Tenure first) {
        this.nanoTime = nanoTime;
        this.tenures = tenures;
        this.tenure = first;
        this.sweptAt = nanoTime.getAsLong();
        this.graceEnd = sweptAt;
        this.drainEnd = sweptAt;
    }

    /** Begins the grace period if the tenure is a new one. Another leader may have granted the kept locks and those of tables since, so they go. */
    public synchronized void followTenure() {
        Tenure now = tenures.get();
        boolean isNew = now.term() != tenure.term();
        tenure = now;
        if (!handedOver.isEmpty()) {
            handedOver.removeIf(this::leaveIfGone);
        }
        if (isNew) {
            graceEnd = nanoTime.getAsLong() + LockRequest.GRACE.toNanos();
            // The waiters leave first, so that none of them gets its turn.
            queues.values().stream()
                    .flatMap(List::stream)
                    .filter(place -> place.lock.isKept() || place.lock.key() == null)
                    .sorted(Comparator.comparing(Place::isHeld))
                    .toList()
                    .forEach(this::leave);
        }
    }

    private boolean leaveIfGone(Place place) {
        Partition partition = tenure.partitionOf(place.lock);
        if (place.queue.contains(place) && (partition == null || !partition.isKeptBy(tenure.replicaSetId()))) {
            leave(place);
        }
        return !place.queue.contains(place);
    }

    /** Whether a transaction has held rows or a whole table for so long. A new leader would let writers pass it. Advisory locks do not count, because they may never end. */
    public synchronized boolean hasHolderOlderThan(Duration age) {
        long now = nanoTime.getAsLong();
        expire(now);
        return owners.values().stream()
                .filter(owner -> now - owner.since >= age.toNanos())
                .anyMatch(Owner::excludesWriters);
    }

    private static boolean isOfRow(Lock lock) {
        return lock.key() != null && !lock.table().endsWith(SystemTable.ROW_LOCKS.tableName());
    }

    /** For so long, only transactions that hold or await a row get further ones. The others ask again, as in a grace period. */
    public synchronized void drainFor(Duration time) {
        drainEnd = nanoTime.getAsLong() + time.toNanos();
    }

    /** Whether it knows all holders of the locks that have to move with their rows. */
    public synchronized boolean canHandOver() {
        followTenure();
        return tenure.rows() == null || (tenure.term() > 0 && !isInGrace());
    }

    /**
     * Copies the locks of a frozen partition to the leader that is getting it. Waiters lose their places, and ask there next. From now on, the
     * answers to a holder name that replica set, so that its renewals and its end follow.
     */
    public void handOver(int partition, int heir, Consumer<LockRequest> toHeir) {
        List<Place> held = bequeath(partition, heir);
        send(Step.INHERIT, held, toHeir);
        // The end of a holder may have overtaken its locks.
        send(Step.RELEASE, ended(held), toHeir);
    }

    private synchronized List<Place> bequeath(int partition, int heir) {
        followTenure();
        Map<Boolean, List<Place>> areHeld = queues.values().stream()
                .flatMap(List::stream)
                .filter(place -> Optional.ofNullable(tenure.partitionOf(place.lock))
                        .filter(own -> own.id() == partition)
                        .isPresent())
                .collect(Collectors.partitioningBy(Place::isHeld));
        // The last waiters leave first, so that none of them gets its turn.
        List<Place> waiters = areHeld.get(false);
        Collections.reverse(waiters);
        waiters.forEach(this::leave);
        for (Place place : areHeld.get(true)) {
            place.owner.heirs = Stream.concat(place.owner.heirs.stream(), Stream.of(heir))
                    .distinct()
                    .toList();
            handedOver.add(place);
        }
        return areHeld.get(true);
    }

    private synchronized List<Place> ended(List<Place> places) {
        return places.stream().filter(place -> !place.queue.contains(place)).toList();
    }

    private static void send(Step step, List<Place> places, Consumer<LockRequest> toHeir) {
        places.stream()
                .collect(Collectors.groupingBy(
                        place -> place.owner.id,
                        TreeMap::new,
                        Collectors.mapping(place -> place.lock, Collectors.toList())))
                .forEach((owner, locks) -> {
                    for (int from = 0; from < locks.size(); from += LockRequest.MOST_LOCKS) {
                        toHeir.accept(new LockRequest(
                                step,
                                owner,
                                locks.subList(from, Math.min(locks.size(), from + LockRequest.MOST_LOCKS)),
                                List.of()));
                    }
                });
    }

    private LockAnswer inherit(Owner owner, List<Lock> locks) {
        for (Lock lock : locks) {
            Place place = owner.places.containsKey(lock) ? owner.places.get(lock) : join(owner, lock);
            if (place == null) {
                throw new StoreException(
                        ErrorCode.UNAVAILABLE, "The replica set has no room for the locks of a moving partition");
            }
            place.grant();
        }
        return LockAnswer.of(locks.size(), Obstacle.NONE);
    }

    private boolean isInGrace() {
        return nanoTime.getAsLong() - graceEnd < 0;
    }

    /** Only the step AWAIT blocks. */
    public LockAnswer answer(LockRequest request) {
        CountDownLatch turn;
        synchronized (this) {
            LockAnswer answer = atOnce(request);
            if (request.step() != Step.AWAIT || answer.obstacle() != Obstacle.TAKEN) {
                return answer;
            }
            turn = owners.get(request.owner()).places.get(request.locks().get(0)).turn;
        }
        try {
            return turn.await(LockRequest.WAIT.toNanos(), TimeUnit.NANOSECONDS)
                    ? LockAnswer.of(1, Obstacle.NONE)
                    : LockAnswer.of(0, Obstacle.WAITED);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return LockAnswer.of(0, Obstacle.TAKEN);
        }
    }

    private LockAnswer atOnce(LockRequest request) {
        followTenure();
        if (request.step().takes()
                && tenure.rows() != null
                && request.locks().stream().anyMatch(tenure::isElsewhere)) {
            throw new StoreException(ErrorCode.MOVED, "The row of a lock lies in another replica set");
        }
        Owner owner = owners.computeIfAbsent(request.owner(), id -> new Owner(id, nanoTime.getAsLong()));
        owner.heardAt = nanoTime.getAsLong();
        expire(owner.heardAt);
        LockAnswer answer = switch (request.step()) {
            case TRY, AWAIT, POLL, INSIST -> take(owner, request);
            case CHECK -> check(owner, request.locks());
            case RELEASE -> release(owner, request.locks());
            case END -> end(owner);
            case RECLAIM -> reclaim(owner, request.locks());
            case INHERIT -> inherit(owner, request.locks());
            case FIND -> LockAnswer.of(0, find(request.locks().get(0)));
            case RENEW ->
                LockAnswer.of(
                        owner.keptPlaces
                                - (owner.awaited != null && owner.awaited.lock.isKept() && !owner.awaited.isHeld()
                                        ? 1
                                        : 0),
                        Obstacle.NONE);
            case WAITS -> new LockAnswer(0, Obstacle.NONE, List.of(), waits());
        };
        if (owner.places.isEmpty() && (owner.heirs.isEmpty() || request.step() == Step.END)) {
            owners.remove(owner.id);
        }
        return owner.heirs.isEmpty()
                ? answer
                : new LockAnswer(answer.held(), answer.obstacle(), owner.heirs, answer.waits());
    }

    /** Waiters keep asking, so leases need no timer. */
    private void expire(long now) {
        if (now - sweptAt >= SWEEP_NANOS) {
            sweptAt = now;
            for (Owner owner : List.copyOf(owners.values())) {
                if (now - owner.heardAt >= LockRequest.LEASE.toNanos() && !LivingOwners.contains(owner.id)) {
                    end(owner);
                    owners.remove(owner.id);
                }
            }
        }
    }

    private LockAnswer take(Owner owner, LockRequest request) {
        int held = 0;
        for (Lock lock : request.locks()) {
            Place known = owner.places.get(lock);
            if (known == null && isPutOff(owner, lock)) {
                return LockAnswer.of(held, Obstacle.RECOVERING);
            }
            Place place = known == null ? join(owner, lock) : known;
            if (place == null) {
                return LockAnswer.of(held, Obstacle.FULL);
            } else if (!place.isHeld() && !admits(place.queue, place, request.step() == Step.INSIST)) {
                if (request.step().queues()) {
                    owner.awaited = place;
                } else {
                    leave(place);
                }
                return LockAnswer.of(held, Obstacle.TAKEN);
            }
            place.grant();
            held++;
        }
        return LockAnswer.of(held, Obstacle.NONE);
    }

    private boolean isPutOff(Owner owner, Lock lock) {
        return (lock.isKept() && (isInGrace() || tenure.term() == 0))
                || (lock.key() == null && !lock.mode().isWeak() && tenure.term() == 0)
                || (owner.heardAt - drainEnd < 0 && isOfRow(lock) && !owner.hasRows());
    }

    /** The lock of a write that was granted meanwhile stays beside a reclaimed one. If that write commits, the holder fails at its own commit. */
    private LockAnswer reclaim(Owner owner, List<Lock> locks) {
        int held = 0;
        for (Lock lock : locks) {
            if (!lock.isKept() || tenure.term() == 0) {
                return LockAnswer.of(held, Obstacle.RECOVERING);
            }
            Place place = owner.places.get(lock);
            if (place == null && isInGrace() && !isKeptAgainst(lock, owner)) {
                place = join(owner, lock);
                if (place != null) {
                    place.grant();
                }
            }
            if (place == null || !place.isHeld()) {
                return LockAnswer.of(held, Obstacle.TAKEN);
            }
            held++;
        }
        return LockAnswer.of(held, Obstacle.NONE);
    }

    private Obstacle find(Lock lock) {
        if (isKeptAgainst(lock, null)) {
            return Obstacle.TAKEN;
        }
        return isInGrace() ? Obstacle.RECOVERING : Obstacle.NONE;
    }

    private boolean isKeptAgainst(Lock lock, @Nullable Owner asking) {
        return kept.getOrDefault(lock.item(), List.of()).stream()
                .anyMatch(place -> place.isHeld()
                        && place.owner != asking
                        && place.lock.table().equals(lock.table())
                        && place.lock.conflictsWith(lock));
    }

    /** An owner that holds another mode already passes the waiters, which may be waiting for it. */
    private static boolean admits(List<Place> queue, Place wanted, boolean insists) {
        boolean passes = insists;
        boolean isEarlier = true;
        boolean hasEarlierRival = false;
        for (Place place : queue) {
            if (place.isHeld() && place.conflictsWith(wanted)) {
                return false;
            }
            isEarlier &= place != wanted;
            hasEarlierRival |= isEarlier && place.conflictsWith(wanted);
            passes |= place.isHeld() && place.owner == wanted.owner;
        }
        return passes || !hasEarlierRival;
    }

    /** Null if there is no room. */
    private @Nullable Place join(Owner owner, Lock lock) {
        long size = size(lock);
        if (bytes + size > MOST_BYTES || owner.bytes + size > MOST_BYTES / 2) {
            return null;
        }
        bytes += size;
        owner.bytes += size;
        Place place =
                new Place(owner, lock, size, queues.computeIfAbsent(Target.of(lock), target -> new ArrayList<>(1)));
        owner.places.put(lock, place);
        place.queue.add(place);
        if (lock.isKept()) {
            kept.computeIfAbsent(lock.item(), item -> new ArrayList<>(1)).add(place);
            owner.keptPlaces++;
        }
        return place;
    }

    private void leave(Place place) {
        place.owner.places.remove(place.lock);
        leaveQueue(place);
    }

    private void leaveQueue(Place place) {
        Owner owner = place.owner;
        bytes -= place.bytes;
        owner.bytes -= place.bytes;
        if (owner.awaited == place) {
            owner.awaited = null;
        }
        if (place.lock.isKept()) {
            kept.computeIfPresent(
                    place.lock.item(), (item, places) -> places.remove(place) && places.isEmpty() ? null : places);
            owner.keptPlaces--;
        }
        List<Place> queue = place.queue;
        queue.remove(place);
        if (queue.isEmpty()) {
            queues.remove(Target.of(place.lock));
        }
        for (Place next : queue) {
            if (!next.isHeld() && admits(queue, next, false)) {
                next.grant();
            }
        }
    }

    private static long size(Lock lock) {
        PrimaryKey key = lock.key();
        long ofKey =
                key == null ? 0 : ItemSize.of(key.partition()) + (key.sort() == null ? 0 : ItemSize.of(key.sort()));
        return ofKey
                + BYTES_OF_A_LOCK
                + lock.table().length()
                + (lock.item() == null ? 0 : 2L * lock.item().length());
    }

    private static LockAnswer check(Owner owner, List<Lock> locks) {
        int held = (int) locks.stream()
                .map(owner.places::get)
                .takeWhile(place -> place != null && place.isHeld())
                .count();
        return LockAnswer.of(held, held == locks.size() ? Obstacle.NONE : Obstacle.TAKEN);
    }

    /** The longest queue bounds the rate of all its transactions, so its next owner is woken first. */
    private LockAnswer end(Owner owner) {
        List<Place> places = new ArrayList<>(owner.places.values());
        owner.places.clear();
        places.sort(LONGEST_QUEUE_FIRST);
        places.forEach(this::leaveQueue);
        return LockAnswer.of(0, Obstacle.NONE);
    }

    private LockAnswer release(Owner owner, List<Lock> locks) {
        locks.stream().map(owner.places::get).filter(Objects::nonNull).forEach(this::leave);
        return LockAnswer.of(0, Obstacle.NONE);
    }

    /** A wait behind other waiters is left out, because the step INSIST ends it. */
    private List<LockAnswer.Wait> waits() {
        List<LockAnswer.Wait> waits = new ArrayList<>();
        for (Owner owner : owners.values()) {
            Place awaited = owner.awaited;
            if (awaited != null && !awaited.isHeld()) {
                for (Place place : awaited.queue) {
                    if (place.isHeld() && place.conflictsWith(awaited)) {
                        waits.add(new LockAnswer.Wait(owner.id, place.owner.id));
                    }
                }
            }
        }
        return waits;
    }
}
