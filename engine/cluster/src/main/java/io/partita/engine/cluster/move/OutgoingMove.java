package io.partita.engine.cluster.move;

import io.partita.engine.api.pace.GrowingPause;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Relocation;
import io.partita.engine.partitions.command.CatalogCommand.AdvanceMove;
import io.partita.engine.partitions.command.CatalogCommand.MoveStep;
import io.partita.engine.partitions.command.MoveCommand.Arrival;
import io.partita.engine.partitions.command.MoveCommand.BeginMove;
import io.partita.engine.partitions.command.MoveCommand.ClearDirtyKeys;
import io.partita.engine.partitions.command.MoveCommand.CompleteMove;
import io.partita.engine.partitions.command.MoveCommand.DirtyKey;
import io.partita.engine.partitions.command.MoveCommand.Entry;
import io.partita.engine.partitions.command.MoveCommand.MoveEntries;
import io.partita.engine.partitions.command.MoveCommand.Progress;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.OriginRows;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.partitions.partition.changes.DirtyKeys;
import io.partita.engine.storage.OrderedStore;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends one partition to another replica set, in attempts. An attempt continues after what the last one has sent. The
 * target accepts entries only from the latest attempt.
 *
 * <p>After an attempt has begun, and before it reads anything, this replica must have applied all writes that were
 * acknowledged before. So no attempt sends older data than an earlier one. For one thread.
 */
final class OutgoingMove {
    private static final int MAX_ENTRIES = 500;
    private static final int MAX_BYTES = 512 << 10;

    /** A partition is frozen only when at most this many dirty keys and unindexed changes are left. */
    private static final int FEW = 100;

    private static final Duration LONGEST_FREEZE = Duration.ofSeconds(1);
    private static final GrowingPause PAUSE = new GrowingPause(LONGEST_FREEZE, Duration.ofMinutes(1));

    private final MoveSource source;
    private final Consumer<AdvanceMove> moves;
    private final LongSupplier nanoTime;
    private final MoveRate rate;
    private final Arrival arrival;
    private final int to;

    private @Nullable MoveAttempt attempt;

    /** When this transfer first saw the partition frozen, and at which version. */
    private long frozenAt;

    private long frozenVersion;

    /** The partition is not frozen again before this time, because the last freeze ended without success. */
    private @Nullable Long notBefore;

    private int failedFreezes;

    /**
     * What the target has accepted.
     *
     * @param cursor the key up to which the partition has been read, or null at its beginning
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record MoveAttempt(long number, byte @Nullable [] cursor) {}

    OutgoingMove(
            MoveSource source,
            PartitionPlace place,
            Consumer<AdvanceMove> moves,
            LongSupplier nanoTime,
            MoveRate rate) {
        Relocation relocation = relocation(place);
        this.source = source;
        this.moves = moves;
        this.nanoTime = nanoTime;
        this.rate = rate;
        this.arrival = new Arrival(place.partition().id(), relocation.id());
        this.to = relocation.to();
    }

    private static Relocation relocation(PartitionPlace place) {
        Relocation relocation = place.partition().relocation();
        if (relocation == null) {
            throw new IllegalArgumentException("partition " + place.partition().id() + " stays where it is");
        }
        return relocation;
    }

    /** After a failure, when entries that were sent may arrive late or never. */
    void interrupt() {
        attempt = null;
    }

    /**
     * Does one step; returns whether there is more to do now. It sends the content of the partition as fast as the
     * rate allows. Dirty keys count towards the rate but do not wait for it: otherwise the transfer might never catch
     * up, and clients wait for the last of them.
     *
     * @param place of the partition, as this replica knew it before the call
     */
    boolean step(PartitionPlace place) {
        MoveAttempt now = attempt == null ? begin() : attempt;
        attempt = now;
        KeyRange rest = rest(place, now);
        if (!rest.isEmpty() && !rate.isFree()) {
            return false;
        } else if (!rest.isEmpty()) {
            attempt = sendSome(now, rest);
            return true;
        }
        // Before the keys are read that were written: what transactions finish is written, too.
        boolean locked = source.replica()
                .isLocked(place.keyspace().range(place.partition().range()));
        List<DirtyKey> dirtyKeys = DirtyKeys.read(source.replica().store(), arrival.partition(), MAX_ENTRIES);
        sendAgain(now, dirtyKeys);
        return relocation(place).frozen()
                ? finishIfDone(place, now, dirtyKeys.isEmpty(), locked)
                : freezeIfCalm(place, dirtyKeys.size());
    }

    private MoveAttempt begin() {
        Result.MoveStarted begun = (Result.MoveStarted) source.apply(to, new BeginMove(arrival));
        source.readBarrier().run();
        return new MoveAttempt(begun.attempt(), begun.cursor());
    }

    /** The origins of a global table follow its items. Those that are written meanwhile are dirty keys. */
    private static KeyRange rest(PartitionPlace place, MoveAttempt attempt) {
        KeyRange entries = rest(place.keyspace().range(place.partition().range()), attempt.cursor());
        return entries.isEmpty()
                        && place.index() == null
                        && place.table().replication().isGlobal()
                ? rest(OriginRows.of(place.keyspace()).range(place.partition().range()), attempt.cursor())
                : entries;
    }

    private static KeyRange rest(KeyRange all, byte @Nullable [] cursor) {
        return cursor == null ? all : all.behind(cursor, false);
    }

    private MoveAttempt sendSome(MoveAttempt now, KeyRange rest) {
        List<Entry> entries = new ArrayList<>();
        byte[] cursor = rest.to();
        int bytes = 0;
        try (OrderedStore.Entries rows = source.replica().store().range(rest.from(), rest.to(), false)) {
            while (rows.next()) {
                Entry entry = new Entry(rows.key(), rows.value());
                entries.add(entry);
                bytes += size(entry);
                if (entries.size() == MAX_ENTRIES || bytes > MAX_BYTES) {
                    cursor = entry.storageKey();
                    break;
                }
            }
        }
        rate.count(bytes);
        source.apply(to, new MoveEntries(arrival, now.number(), entries, cursor));
        return new MoveAttempt(now.number(), cursor);
    }

    private static int size(Entry entry) {
        byte[] value = entry.value();
        return entry.storageKey().length + (value == null ? 0 : value.length);
    }

    /**
     * Sends as many dirty keys as fit into a command. It reads the list of dirty keys first and their values after it,
     * so no write is missed.
     */
    private void sendAgain(MoveAttempt now, List<DirtyKey> dirtyKeys) {
        List<Entry> entries = new ArrayList<>();
        int bytes = 0;
        for (int i = 0; i < dirtyKeys.size() && bytes <= MAX_BYTES; i++) {
            byte[] key = dirtyKeys.get(i).storageKey();
            Entry entry = new Entry(key, source.replica().store().get(key));
            entries.add(entry);
            bytes += size(entry);
        }
        if (!entries.isEmpty()) {
            rate.count(bytes);
            source.apply(to, new MoveEntries(arrival, now.number(), entries, null));
            source.apply(
                    source.replicaSetId(),
                    new ClearDirtyKeys(arrival.partition(), dirtyKeys.subList(0, entries.size())));
        }
    }

    private boolean freezeIfCalm(PartitionPlace place, int dirtyKeys) {
        ChangeLog changes = source.replica().changes();
        boolean calm = dirtyKeys <= FEW
                && source.locks().canHandOver()
                && changes.backlog(arrival.partition()) <= FEW
                && changes.origin(arrival.partition()) == null
                && (notBefore == null || nanoTime.getAsLong() - notBefore >= 0);
        if (calm) {
            advance(place, MoveStep.FREEZE);
        }
        return calm || dirtyKeys > FEW;
    }

    /** Once this replica knows that the partition is frozen, no further dirty keys appear. */
    private boolean finishIfDone(PartitionPlace place, MoveAttempt now, boolean sent, boolean locked) {
        if (frozenVersion != relocation(place).version()) {
            frozenVersion = relocation(place).version();
            frozenAt = nanoTime.getAsLong();
        }
        if (sent && !locked && isTakenIn() && source.locks().canHandOver()) {
            source.apply(to, completion(place, now));
            source.locks().handOver(arrival.partition(), to, source.sets().set(to)::lock);
            advance(place, MoveStep.FINISH);
            return true;
        } else if (nanoTime.getAsLong() - frozenAt > LONGEST_FREEZE.toNanos()) {
            notBefore = nanoTime.getAsLong() + PAUSE.after(++failedFreezes).toNanos();
            advance(place, MoveStep.THAW);
        }
        return !sent;
    }

    /**
     * Whether the indexes have all changes. This must be so before the move, because the target numbers changes from
     * the beginning.
     */
    private boolean isTakenIn() {
        ChangeLog changes = source.replica().changes();
        return changes.backlog(arrival.partition()) == 0 && changes.origin(arrival.partition()) == null;
    }

    private CompleteMove completion(PartitionPlace place, MoveAttempt now) {
        Replica replica = source.replica();
        List<Progress> progress = new ArrayList<>();
        if (place.index() != null) {
            KeyRange rows = SystemKeys.allProgress(arrival.partition());
            try (OrderedStore.Entries entries = replica.store().range(rows.from(), rows.to(), false)) {
                while (entries.next()) {
                    byte[] key = entries.key();
                    int from = SystemKeys.lastId(key);
                    progress.add(
                            new Progress(from, ByteBuffer.wrap(entries.value()).getLong()));
                }
            }
        }
        return new CompleteMove(arrival, now.number(), replica.appliedIndex(), progress, replica.time());
    }

    private void advance(PartitionPlace place, MoveStep step) {
        moves.accept(new AdvanceMove(arrival.partition(), relocation(place).version(), step));
    }
}
