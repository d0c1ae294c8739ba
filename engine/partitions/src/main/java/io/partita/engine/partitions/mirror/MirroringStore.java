package io.partita.engine.partitions.mirror;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.MirrorSource;
import io.partita.engine.api.Mirrors;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.mirror.MirrorState;
import io.partita.engine.api.mirror.MirrorState.Phase;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.load.job.HostThreads;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/** A database with its mirrors. As long as it follows no source, it has no threads for them. Safe for any number of threads. */
public final class MirroringStore extends MirrorGuard implements Mirrors {

    private final EngineParts engine;
    private final HostThreads threads;
    private final Map<String, MirrorSource> followed = new ConcurrentSkipListMap<>();
    private final Queue<ItemStore> sources = new ConcurrentLinkedQueue<>();
    private final Queue<Follower> allFollowers = new ConcurrentLinkedQueue<>();

    public MirroringStore(ItemStore store, EngineParts engine) {
        super(store, engine);
        this.engine = engine;
        this.threads = new HostThreads(engine.host());
    }

    @Override
    public Mirrors mirrors() {
        return this;
    }

    @Override
    public synchronized void follow(MirrorSource options) {
        List<String> tables = options.tables().stream()
                .distinct()
                .filter(table -> isNew(table, options))
                .toList();
        if (tables.isEmpty()) {
            return;
        }
        ItemStore source = options.opener().get();
        List<Follower> followers = tables.stream()
                .map(table -> new Follower(store, engine, source, options, table))
                .toList();
        try {
            // A node starts before its cluster answers, so only the state of its mirror can show a mistake.
            if (engine.host().isAlone()) {
                followers.forEach(Follower::begin);
            }
        } catch (RuntimeException failure) {
            source.close();
            throw failure;
        }
        sources.add(source);
        allFollowers.addAll(followers);
        for (int i = 0; i < tables.size(); i++) {
            followed.put(tables.get(i), options);
            threads.loop("following the mirror " + tables.get(i), Follower.RETRY, followers.get(i)::step)
                    .wakeAfter(Duration.ZERO);
        }
    }

    private boolean isNew(String table, MirrorSource options) {
        TableValidation.checkTableName(table);
        MirrorSource known = followed.get(table);
        if (SystemTable.holdsDriverState(table)) {
            throw StoreException.validation("The table " + table + " is one of Partita's own, and cannot be mirrored");
        } else if (known != null
                && !(known.address().equals(options.address())
                        && known.maxLag().equals(options.maxLag())
                        && known.readRate() == options.readRate())) {
            throw new StoreException(
                    ErrorCode.LOCKED,
                    "The table " + table + " mirrors " + known.address()
                            + " already; name one source for it, with the same settings each time");
        }
        return known == null;
    }

    @Override
    public List<MirrorState> followed() {
        List<MirrorState> states = new ArrayList<>();
        followed.forEach((table, options) -> {
            Item item = MirrorRecord.read(store, table, null);
            states.add(
                    item != null
                            ? MirrorState.of(item)
                            : new MirrorState(
                                    table,
                                    options.address(),
                                    Instant.EPOCH,
                                    Phase.CLEARING,
                                    Instant.EPOCH,
                                    options.maxLag(),
                                    0,
                                    new MirrorState.Progress(0, 0, 0),
                                    null));
        });
        return states;
    }

    @Override
    public void checkWritable(String table) {
        gate.checkWritable(table);
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        if (update instanceof TableUpdate.DetachMirror detach) {
            detach(detach.table(), detach.isForced());
            return store.describeTable(detach.table());
        }
        return super.updateTable(update);
    }

    private void detach(String table, boolean isForced) {
        Instant asked = engine.host().now();
        Predicate<MirrorState> isWhole = state -> isForced
                || (state.phase() == Phase.FOLLOWING && !state.through().isBefore(asked));
        if (gate.state(store.describeKeys(table).name(), Duration.ZERO) == null) {
            throw StoreException.validation("The table " + table + " is no mirror; SHOW MIRRORS lists them");
        }
        while (gate.await(table, state -> isWhole.test(state) ? null : incomplete(state)) != null) {
            String expiry = expiryBeforeDetaching(table, isForced);
            Item item = Objects.requireNonNull(MirrorRecord.read(store, table, null));
            if (isWhole.test(MirrorState.of(item)) && wrote(MirrorRecord.detaching(item))) {
                unmark(store.describeTable(table));
                if (!expiry.isEmpty()) {
                    TableDescription unused = store.updateTable(new TableUpdate.SwitchTimeToLive(table, expiry, true));
                }
            }
            MirrorState unused = gate.state(table, Duration.ZERO);
        }
    }

    /** The follower asks the source for its indexes and its expiry only now and then. */
    private String expiryBeforeDetaching(String table, boolean isForced) {
        String known = MirrorRecord.expiryOf(Objects.requireNonNull(MirrorRecord.read(store, table, null)));
        return allFollowers.stream()
                .filter(follower -> !isForced && follower.name().equals(table))
                .findAny()
                .map(follower -> follower.beforeDetaching(known))
                .orElse(known);
    }

    private void unmark(TableDescription table) {
        String name = table.definition().name();
        TableSchema schema = table.definition().schema().withOption(TableSchema.MIRROR, null);
        TableDescription unused = store.updateTable(new TableUpdate.Alter(
                name, name, schema, null, table.schemaStatus().version()));
    }

    private static String incomplete(MirrorState state) {
        return "The mirror " + state.table() + " may lack changes of its source"
                + (state.problem() == null ? "" : " (" + state.problem() + ")")
                + "; let a process with its options follow it until SHOW MIRRORS says following, or keep the items that it has with DETACH MIRROR FORCE";
    }

    /** Returns false if the follower was faster. */
    private boolean wrote(WriteRequest write) {
        try {
            WriteResponse unused = store.write(write);
            return true;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED
                    && failure.code() != ErrorCode.TRANSACTION_CONFLICT) {
                throw failure;
            }
            CallLimit.current().check();
            return false;
        }
    }

    @Override
    public void close() {
        threads.close();
        allFollowers.forEach(Follower::close);
        sources.forEach(ItemStore::close);
        super.close();
    }
}
