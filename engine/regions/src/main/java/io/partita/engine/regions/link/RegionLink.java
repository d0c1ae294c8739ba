package io.partita.engine.regions.link;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.routing.ItemState;
import io.partita.engine.partitions.routing.ItemStates;
import io.partita.engine.partitions.routing.snapshot.Cut;
import io.partita.engine.regions.definition.SharedDefinition;
import io.partita.engine.regions.message.RegionRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends one table to one other region: first all items and tombstones, then those that the stream names. It sends what an
 * item is now, with its origin. So order and repetitions do not matter, and quick changes of an item are merged. For one
 * thread.
 */
public final class RegionLink {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long CLOSING_NANOS = 10 * SECOND;
    private static final Duration CUT = Duration.ofSeconds(30);
    private static final int KEYS_OF_A_READ = 100;
    private static final int MESSAGE_BYTES = 2 << 20;
    private static final int STATE_BYTES = 64;

    private final RegionParts parts;
    private final String region;
    private String generation;
    private byte @Nullable [] copyFrom;
    private StreamPosition position;
    private long conflicts;
    private Instant caughtUp;
    private String problem = "";
    private String theirProblem = "";
    private boolean isUnsaved = true;

    private @Nullable ChangedKeys changes;
    private long incarnation;
    private long theirDigest;
    private long syncAt;
    private long closeAt;
    private long savedAt;
    private long retryAt;

    /** Goes on at the checkpoint of the link, if it has one. */
    public RegionLink(RegionParts parts, Table table, String region) {
        LinkCheckpoint last =
                Objects.requireNonNullElse(parts.links().find(table, region), LinkCheckpoint.first(parts.now()));
        this.parts = parts;
        this.region = region;
        this.generation = last.generation();
        this.copyFrom = last.copyFrom();
        this.position = last.position();
        this.conflicts = last.conflicts();
        this.caughtUp = last.caughtUp();
        long now = parts.host().nanoTime();
        this.syncAt = now;
        this.closeAt = now;
        this.retryAt = now;
        this.savedAt = now - SECOND;
    }

    /** Sends some, and returns whether more waits. After a failure it rests for a second. */
    public boolean step(Table table) {
        if (!isDue(retryAt)) {
            return false;
        }
        boolean hasMore = false;
        try {
            hasMore = advance(table);
            note(theirProblem.isEmpty() ? "" : "Region " + region + " cannot follow the definition: " + theirProblem);
        } catch (StoreException failure) {
            incarnation = 0;
            if (failure.code() == ErrorCode.TRIMMED) {
                generation = "";
            } else {
                note(String.valueOf(failure.getMessage()));
                retryAt = parts.host().nanoTime() + SECOND;
            }
        }
        save(table);
        return hasMore;
    }

    private void note(String next) {
        isUnsaved |= !next.equals(problem);
        problem = next;
    }

    private boolean isDue(long time) {
        return parts.host().nanoTime() - time >= 0;
    }

    private boolean advance(Table table) {
        if (incarnation == 0 || isDue(syncAt)) {
            sync(table);
        }
        if (incarnation == 0) {
            retryAt = parts.host().nanoTime() + SECOND / 5;
            return false;
        } else if (copyFrom != null) {
            ItemStates.KeyPage page = parts.states().allKeys(table, copyFrom);
            send(table, page.keys(), true);
            copyFrom = page.next();
            isUnsaved = true;
            return true;
        }
        return follow(table);
    }

    private void sync(Table table) {
        String id = table.replication().id();
        SharedDefinition shared = parts.replicas().record(table).shared();
        RegionRequest.Reply reply = parts.peers()
                .ask(
                        region,
                        table.name(),
                        id,
                        new RegionRequest.Sync(
                                shared.digest() == theirDigest ? SharedDefinition.EMPTY : shared, shared.digest(), ""));
        if (!reply.shared().equals(SharedDefinition.EMPTY)) {
            shared = parts.merge(table.name(), id, reply.shared()).shared();
        }
        theirDigest = reply.digest();
        theirProblem = reply.problem();
        syncAt = parts.host().nanoTime() + SECOND;
        // A region that has left may have sent a change here and not there.
        String wanted = reply.number() + "/" + shared.departures();
        if (reply.number() != 0 && !wanted.equals(generation)) {
            beginCopy(table);
            generation = wanted;
        }
        incarnation = reply.number();
    }

    /** The copy has every change up to a time, and the stream has those after it. */
    private void beginCopy(Table table) {
        // After the copy, the catalog says whose changes this region has to pass on.
        parts.replicas().follow(table.name(), table.replication().id());
        parts.replicas().settle(table);
        position = ChangedKeys.after(parts.store().streams(), table, closedTime(table));
        changes = null;
        copyFrom = new byte[0];
    }

    private long closedTime(Table table) {
        Cut cut = parts.store().cut(List.of(table.id()), TimedNames.micros(parts.now()), CUT);
        parts.store().release(cut.snapshot());
        return cut.time();
    }

    private boolean follow(Table table) {
        Instant begin = parts.now();
        if (changes == null) {
            changes = new ChangedKeys(parts.store().streams(), table, position);
        }
        if (isDue(closeAt)) {
            closeAt = parts.host().nanoTime() + CLOSING_NANOS;
            changes.closeAt(closedTime(table));
        }
        boolean hasMore = changes.deliver(keys -> send(table, keys, false));
        position = changes.position();
        if (!hasMore) {
            isUnsaved |= Duration.between(caughtUp, begin).toNanos() > SECOND;
            caughtUp = begin;
            if (table.replication().others().get(region) == TableDescription.Status.CREATING) {
                savedAt -= LinkCheckpoint.IDLE.toNanos();
                note("");
                save(table);
                parts.replicas().activate(table, region);
            }
        }
        return hasMore;
    }

    /** @param isCopy whether to send the changes of other members too. Otherwise each sends its own, and nothing is sent back */
    private void send(Table table, List<PrimaryKey> keys, boolean isCopy) {
        List<ItemState> message = new ArrayList<>();
        long bytes = 0;
        for (int begin = 0; begin < keys.size(); begin += KEYS_OF_A_READ) {
            for (ItemState state :
                    parts.states().read(table, keys.subList(begin, Math.min(keys.size(), begin + KEYS_OF_A_READ)))) {
                if (isCopy
                        || !table.replication()
                                .others()
                                .containsKey(state.origin().region())) {
                    message.add(state);
                    bytes += STATE_BYTES
                            + table.key().itemOf(state.key()).sizeBytes()
                            + (state.item() == null ? 0 : state.item().sizeBytes());
                }
                if (bytes > MESSAGE_BYTES) {
                    flush(table, message, isCopy);
                    bytes = 0;
                }
            }
        }
        flush(table, message, isCopy);
    }

    private void flush(Table table, List<ItemState> message, boolean isCopy) {
        if (!message.isEmpty()) {
            long lost = parts.peers()
                    .ask(region, table.name(), table.replication().id(), new RegionRequest.Merge(incarnation, message))
                    .number();
            conflicts += isCopy ? 0 : lost;
            isUnsaved = true;
            message.clear();
        }
    }

    private void save(Table table) {
        if (isDue(savedAt + (isUnsaved ? SECOND : LinkCheckpoint.IDLE.toNanos()))) {
            parts.links()
                    .save(
                            table,
                            region,
                            new LinkCheckpoint(
                                    generation, copyFrom, position, conflicts, caughtUp, parts.now(), problem));
            savedAt = parts.host().nanoTime();
            isUnsaved = false;
        }
    }
}
