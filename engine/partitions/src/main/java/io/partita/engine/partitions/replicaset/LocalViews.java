package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.command.TransactionCommand.CloseTime;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.pages.PartitionReader;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.partition.staging.ServedRanges;
import io.partita.engine.partitions.partition.views.ReplicaView;
import io.partita.engine.partitions.replicaset.ViewStep.Basis;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Opens and reads the views of the replica in this process. Safe for any number of threads. */
final class LocalViews {

    private final ReplicationGroup group;
    private final Supplier<Replica> replica;
    private final IndexBacklog backlog;
    private final LockedReads locked;
    private final HeldViews views;
    private final @Nullable WriteOrder order;

    /** The pauses of views that are not frozen yet, for a release that comes first. */
    private final Map<Long, WritePauses.Pause> opening = new ConcurrentHashMap<>();

    LocalViews(
            ReplicationGroup group,
            Supplier<Replica> replica,
            IndexBacklog backlog,
            LockedReads locked,
            HeldViews views,
            @Nullable WriteOrder order) {
        this.group = group;
        this.replica = replica;
        this.backlog = backlog;
        this.locked = locked;
        this.views = views;
        this.order = order;
    }

    /** The steps that block run when the caller waits, so that it can send its requests to other nodes first. */
    Pending<Long> step(ViewStep step) {
        if (step instanceof ViewStep.Open open) {
            WritePauses.Turn turn = open.turn();
            return order != null && turn != null && open.basis() == Basis.COMMON_MOMENT
                    ? openInPause(open, order.pauses().pause(open.ranges(), turn))
                    : Pending.deferred(() -> open(open, WritePauses.Pause.NONE));
        } else if (step instanceof ViewStep.Mark mark) {
            held(mark.id()).mark = marks().place(mark);
        } else if (step instanceof ViewStep.CheckMark) {
            return checkMark(held(step.id()));
        } else if (step instanceof ViewStep.Settle settle) {
            return Pending.deferred(() -> settle(settle));
        } else if (step instanceof ViewStep.Resume) {
            resume(step.id());
        } else if (step instanceof ViewStep.Seal) {
            resume(step.id());
            return Pending.deferred(() -> {
                // Another leader may have acknowledged changes to index maintenance.
                group.readBarrier();
                return seal(held(step.id()));
            });
        } else if (step instanceof ViewStep.Renew) {
            HeldViews.Held unused = views.use(step.id());
        } else if (step instanceof ViewStep.Release) {
            Objects.requireNonNullElse(opening.remove(step.id()), WritePauses.Pause.NONE)
                    .close();
            views.release(step.id());
        }
        return Pending.of(0L);
    }

    private HeldViews.Held held(long id) {
        HeldViews.Held held = views.use(id);
        if (held == null) {
            throw HeldViews.gone();
        }
        return held;
    }

    private void resume(long id) {
        HeldViews.Held held = views.use(id);
        if (held != null) {
            held.pause.close();
        }
    }

    private Pending<Long> openInPause(ViewStep.Open open, WritePauses.Pause pause) {
        opening.put(open.id(), pause);
        return Pending.deferred(() -> {
            try {
                return open(open, pause);
            } catch (RuntimeException failure) {
                pause.close();
                throw failure;
            } finally {
                opening.remove(open.id(), pause);
            }
        });
    }

    private long open(ViewStep.Open open, WritePauses.Pause pause) {
        // The check of a mark finds what this replica has yet to apply, and the last step confirms the leader.
        if (open.basis() != Basis.MARKED_MOMENT) {
            group.readBarrier();
        }
        pause.await();
        Catalog catalog = replica.get().catalog();
        for (KeyRange range : open.ranges().list()) {
            if (!ServedRanges.isServed(catalog, replica.get().replicaSetId(), range)) {
                throw CatalogRefusals.moved();
            }
        }
        long openedAt = views.add(open, freeze(open), catalog, pause).openedAt();
        return open.basis() == Basis.MARKED_MOMENT ? offer() : openedAt;
    }

    private ReplicaView freeze(ViewStep.Open open) {
        KeyRanges ranges = open.ranges();
        Replica now = replica.get();
        if (open.basis() == Basis.OWN_MOMENT) {
            ReplicaView view = open.turn() == null ? locked.attemptView(ranges) : locked.viewOfOneMoment(ranges);
            if (view == null) {
                throw overtaken();
            }
            return view;
        } else if (open.basis() == Basis.MARKED_MOMENT) {
            ReplicaView view = now.openView(ranges);
            now.prepared().matching(ranges::contains).keySet().stream()
                    .map(now.shares()::get)
                    .filter(Objects::nonNull)
                    .forEach(view::dependOn);
            return view;
        } else if (open.turn() == null && now.prepared().has(ranges::contains)) {
            // Marks cost less than finishing these transactions, and being overtaken by the next ones.
            throw overtaken();
        }
        locked.finishCommitted(ranges);
        return replica.get().openView(ranges);
    }

    private static StoreException overtaken() {
        return new StoreException(
                ErrorCode.TRANSACTION_CONFLICT,
                "Writes overtake it, because a replica set answers too slowly; try again, or look for an overloaded node");
    }

    private MarkedGroup marks() {
        return Objects.requireNonNull(order, "a mark in a store of one process").marks();
    }

    private long offer() {
        return marks().offer(replica.get().time());
    }

    private Pending<Long> checkMark(HeldViews.Held held) {
        return decidingMark(held)
                .isOvertaken(held.view::latestCommit)
                .map(isOvertaken -> isOvertaken ? -offer() : offer());
    }

    /** The mark of a view. It says nothing about a transaction that a replica set without the mark can commit. */
    private static MarkedGroup.Mark decidingMark(HeldViews.Held held) {
        MarkedGroup.Mark mark = held.mark;
        if (mark == null || !held.view.isDecidedBy(mark.step.replicaSetIds())) {
            throw overtaken();
        }
        return mark;
    }

    private List<Partition> served(Catalog catalog, KeyRange range) {
        List<Partition> partitions = ServedRanges.of(catalog, replica.get().replicaSetId(), range);
        if (partitions == null) {
            throw CatalogRefusals.moved();
        }
        return partitions;
    }

    private long settle(ViewStep.Settle settle) {
        HeldViews.Held held = held(settle.id());
        long time = Math.max(settle.time(), held.view.openedAt());
        if (held.basis == Basis.MARKED_MOMENT) {
            settleAtMark(held, time);
        } else if (held.basis == Basis.COMMON_MOMENT && order != null) {
            confirm(held.view, time);
        } else if (held.basis != Basis.OWN_MOMENT) {
            held.view.setTime(time);
            if (replica.get().time() < time) {
                group.apply(new CloseTime(time));
            }
            locked.finishUpTo(held.view.ranges(), time);
        }
        for (int table : settle.indexedTables()) {
            if (!backlog.catchUp(table)) {
                throw new StoreException(
                        ErrorCode.UNAVAILABLE, "Global indexes have not caught up with the writes of their table");
            }
        }
        return settle.seals() ? seal(held) : 0;
    }

    private void settleAtMark(HeldViews.Held held, long time) {
        decidingMark(held).confirm();
        held.view.setTime(time);
        locked.finishUpTo(held.view.ranges(), time);
        // Only now has the view seen all transactions that were prepared before the mark.
        MarkedGroup.Mark unused = decidingMark(held);
    }

    /** Checks that the frozen items are still the committed ones. All views are frozen by now, so if each passes, they were current together. */
    private void confirm(ReplicaView view, long time) {
        if (view.isOvertaken()) {
            throw overtaken();
        } else if (replica.get().time() < time) {
            group.apply(new CloseTime(time));
        } else {
            group.readBarrier();
        }
        locked.finishCommitted(view.ranges(), time);
        if (view.isOvertaken()) {
            throw overtaken();
        }
        view.setTime(time);
    }

    /**
     * A partition that is still here and not frozen takes the time of the snapshot along if it moves later. One that has been elsewhere
     * meanwhile may have got writes there which the view lacks.
     */
    private long seal(HeldViews.Held held) {
        held.view.seal();
        Catalog now = replica.get().catalog();
        if (!now.equals(held.catalog)) {
            ServedRanges.checkOpen(now, held.view.ranges());
            for (KeyRange range : held.view.ranges().list()) {
                if (!lineages(served(now, range)).equals(lineages(served(held.catalog, range)))
                        || lastPublication(now, range) != lastPublication(held.catalog, range)) {
                    throw CatalogRefusals.moved();
                }
            }
        }
        return 0;
    }

    /** A view collects the later writes of its time, but no publication of forks. */
    private static long lastPublication(Catalog catalog, KeyRange range) {
        PartitionPlace place = catalog.place(range.from());
        return place == null ? 0 : place.table().forkState().commitTime();
    }

    private static Set<Integer> lineages(List<Partition> partitions) {
        return partitions.stream().map(Partition::lineage).collect(Collectors.toSet());
    }

    /** Reads a sealed view that has some ranges. */
    <T extends @Nullable Object> T read(long id, List<KeyRange> ranges, Function<PartitionReader, T> reading) {
        return inView(id, ranges, held -> reading.apply(held.view.reader()));
    }

    private <T extends @Nullable Object> T inView(long id, List<KeyRange> ranges, Function<HeldViews.Held, T> reading) {
        HeldViews.Held held = held(id);
        if (!held.view.isSealed()) {
            throw HeldViews.gone();
        }
        for (int i = 0; i < ranges.size(); i++) {
            if (!held.view.ranges().covers(ranges.get(i))) {
                throw CatalogRefusals.moved();
            }
        }
        try {
            return reading.apply(held);
        } catch (StoreException failure) {
            // The view was released during the read, or its store was closed.
            throw failure.code() == ErrorCode.UNAVAILABLE ? HeldViews.gone() : failure;
        }
    }

    /** The sizes in the view belong to the partitions as they were then, so a split since makes the number unknown. */
    OptionalLong count(long id, Keyspace keyspace, KeyRange range) {
        return inView(id, List.of(range), held -> {
            Replica now = replica.get();
            List<Partition> partitions = served(held.catalog, range);
            KeyRange whole = keyspace.range(partitions.get(0).range());
            boolean isKnown = Arrays.equals(whole.from(), range.from())
                    && Arrays.equals(whole.to(), range.to())
                    && partitions.equals(ServedRanges.of(now.catalog(), now.replicaSetId(), range));
            return isKnown ? held.view.count(keyspace, partitions.get(0)) : OptionalLong.empty();
        });
    }
}
