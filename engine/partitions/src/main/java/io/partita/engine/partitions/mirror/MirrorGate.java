package io.partita.engine.partitions.mirror;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.mirror.MirrorState;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.load.job.EngineParts;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Knows which tables are mirrors, and whether they may be read. It works in every process, also in one that follows no source. Safe for any number of threads. */
final class MirrorGate {

    /** For so long, a node goes by a state that it has read. */
    static final Duration TRUST = Duration.ofMillis(500);

    /** For so long, a read waits for a mirror that is filling or too old. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

    private final ItemStore store;
    private final EngineParts engine;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /** By mirror, when a read has last waited for it in vain. */
    private final Map<String, Long> givenUp = new ConcurrentHashMap<>();

    /**
     * What was read of the table of a name.
     *
     * @param state null for an ordinary table, which never becomes a mirror
     */
    private record Known(Instant created, @Nullable MirrorState state, long nanoTime) {}

    MirrorGate(ItemStore store, EngineParts engine) {
        this.store = store;
        this.engine = engine;
    }

    /** Whether a table is known to be no mirror. It does not wait. */
    boolean isOrdinary(String name) {
        Catalog catalog = engine.catalog().catalog();
        Table table = catalog.table(name);
        if (table == null) {
            return SystemTable.holdsDriverState(name) || ForkName.isFork(name);
        } else if (catalog.table(MirrorRecord.TABLE) == null) {
            return true;
        }
        Known last = known.get(name);
        return last != null && last.state == null && last.created.equals(table.created());
    }

    /** The state of a mirror, or null for any other table. */
    @Nullable
    MirrorState state(String name, Duration trust) {
        if (isOrdinary(name)) {
            return null;
        }
        Table table = engine.catalog().catalog().table(name);
        table = table == null ? engine.catalog().refreshed().table(name) : table;
        if (table == null || isOrdinary(name)) {
            return null;
        }
        long now = engine.host().nanoTime();
        Known last = known.get(name);
        if (last == null || !last.created.equals(table.created()) || now - last.nanoTime >= trust.toNanos()) {
            Item item = MirrorRecord.read(store, name, null);
            MirrorState state = item == null ? null : MirrorState.of(item);
            // The catalog of this node may still have the table that a mirror has replaced.
            boolean isOwn = state != null && (state.created().equals(table.created()) || isReplacedBy(state));
            last = new Known(
                    table.created(),
                    isOwn && Objects.requireNonNull(state).phase() != MirrorState.Phase.DETACHED ? state : null,
                    now);
            if (known.put(name, last) == null) {
                known.keySet().removeIf(other -> engine.catalog().catalog().table(other) == null);
            }
        }
        return last.state;
    }

    private boolean isReplacedBy(MirrorState state) {
        Table table = engine.catalog().refreshed().table(state.table());
        return table != null && table.created().equals(state.created());
    }

    /** Waits briefly until a table may be read, and returns its state if it is a mirror. */
    @Nullable
    MirrorState await(String name) {
        if (isOrdinary(name)) {
            return null;
        }
        // A statement may take many samples before it reads, and is to wait only once.
        Long last = givenUp.get(name);
        boolean hasWaited = last != null && engine.host().nanoTime() - last < PATIENCE.toNanos();
        try {
            return await(name, state -> state.obstacle(engine.host().now()), hasWaited ? Duration.ZERO : PATIENCE);
        } catch (StoreException failure) {
            if (!hasWaited && failure.code() == ErrorCode.RESOURCE_IN_USE) {
                givenUp.put(name, engine.host().nanoTime());
            }
            throw failure;
        }
    }

    /** @param obstacles gives the reason to wait, or null */
    @Nullable
    MirrorState await(String name, Function<MirrorState, @Nullable String> obstacles) {
        return await(name, obstacles, PATIENCE);
    }

    private @Nullable MirrorState await(
            String name, Function<MirrorState, @Nullable String> obstacles, Duration patience) {
        MirrorState state = state(name, TRUST);
        for (long looks = patience.toNanos() / BETWEEN_LOOKS.toNanos(); state != null; looks--) {
            String obstacle = obstacles.apply(state);
            if (obstacle == null) {
                break;
            } else if (looks == 0) {
                throw new StoreException(ErrorCode.RESOURCE_IN_USE, obstacle);
            }
            CallLimit.current().check();
            engine.host().pause(BETWEEN_LOOKS);
            state = state(name, Duration.ZERO);
        }
        return state;
    }

    /** @param snapshot null for the present */
    void checkReadable(String name, @Nullable Snapshot snapshot) {
        MirrorState now = await(name);
        if (now == null || snapshot == null || snapshot.equals(Snapshot.OF_REQUEST)) {
            return;
        }
        Item then = MirrorRecord.read(store, name, snapshot);
        if (then == null || MirrorState.of(then).period() != now.period()) {
            throw new StoreException(
                    ErrorCode.RESOURCE_IN_USE,
                    "The mirror " + name
                            + " was filling or too old since this snapshot began; run the statement or its transaction again");
        }
    }

    void checkWritable(String name) {
        checkWritable(name, "change it there");
    }

    void checkWritable(String name, String cure) {
        MirrorState state = state(name, Duration.ZERO);
        if (name.equals(MirrorRecord.TABLE)) {
            throw StoreException.validation("Only the followers of mirrors change the table " + name);
        } else if (state != null) {
            throw StoreException.validation("The table " + name + " is a mirror of " + state.source() + "; " + cure
                    + ", or end the mirror with ALTER TABLE \"" + name + "\" DETACH MIRROR");
        }
    }
}
