package io.partita.engine.cluster.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.cluster.administration.Adoption;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replicaset.IndexBacklog;
import io.partita.engine.partitions.replicaset.LocalReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.replication.SingleReplicaGroup;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A partition moves from set 1 to set 2, in time that passes only when there is nothing to do. */
final class OutgoingMoveTest {
    private static final long RATE = 1 << 20;
    private static final long GLANCE = TimeUnit.MILLISECONDS.toNanos(25);
    private static final int MOST_STEPS = 1_000;

    private final List<Replica> replicas = new ArrayList<>();
    private final List<SingleReplicaGroup> groups = new ArrayList<>();
    private final Adoption adoption = new Adoption(this::set);
    private long now;
    private final MoveRate rate = new MoveRate(RATE, () -> now);

    @BeforeEach
    void open() {
        for (int id = 0; id < 3; id++) {
            Replica replica = Replica.open(OrderedStores.inMemory(), id);
            replicas.add(replica);
            groups.add(new SingleReplicaGroup(replica, GroupLimits.DEFAULT));
        }
        make(new CatalogCommand.CreateTable(
                TableDefinition.of("table", Samples.PK), Instant.EPOCH, 1, new Placement(List.of(1))));
    }

    @AfterEach
    void close() {
        groups.forEach(SingleReplicaGroup::close);
    }

    private ReplicaSet set(int id) {
        return new LocalReplicaSet(groups.get(id), () -> replicas.get(id), IndexBacklog.IGNORED);
    }

    private void make(CatalogCommand change) {
        Catalog before = replicas.get(0).catalog();
        groups.get(0).apply(change);
        adoption.spread(before, replicas.get(0).catalog());
    }

    private Table table() {
        return Objects.requireNonNull(replicas.get(0).catalog().table("table"));
    }

    private void put(int replicaSetId, int number, int bytes) {
        Item item = Samples.item("pk", "p" + number, "v", Samples.text(bytes));
        byte[] key = Objects.requireNonNull(table().items().keyOf(item));
        groups.get(replicaSetId).apply(new ItemCommand.PutItem(key, item, null, false));
    }

    private PartitionPlace beginMove() {
        int partition = table().partitions().partitions().get(0).id();
        make(new CatalogCommand.MovePartition(partition, 1, 2));
        return Objects.requireNonNull(replicas.get(1).catalog().place(partition));
    }

    private OutgoingMove move(PartitionPlace place) {
        MoveSource source = new MoveSource(1, () -> replicas.get(1), groups.get(1)::readBarrier, this::set);
        return new OutgoingMove(source, place, this::make, () -> now, rate);
    }

    private void finish(OutgoingMove move, int partition) {
        for (int step = 0; step < MOST_STEPS; step++) {
            PartitionPlace place = replicas.get(1).catalog().place(partition);
            if (place == null) {
                return;
            }
            if (!move.step(place)) {
                now += GLANCE;
            }
        }
        throw new AssertionError("the partition does not come to where it is to go");
    }

    private long items() {
        Table table = table();
        int partition = table.partitions().partitions().get(0).id();
        return replicas.get(2).size(partition, table.id()).items();
    }

    @Test
    void whatAPartitionHoldsIsSentAsFastAsTheRateAllows() {
        for (int i = 0; i < 80; i++) {
            put(1, i, 50_000);
        }
        PartitionPlace place = beginMove();
        finish(move(place), place.partition().id());
        assertThat(items()).isEqualTo(80);
        assertThat(now).isBetween(TimeUnit.SECONDS.toNanos(3), TimeUnit.SECONDS.toNanos(5));
    }

    @Test
    void whatIsWrittenMeanwhileDoesNotWait() {
        put(1, 0, 10);
        PartitionPlace place = beginMove();
        OutgoingMove move = move(place);
        assertThat(move.step(place)).isTrue();
        rate.count(Integer.MAX_VALUE);
        put(1, 1, 50_000);
        finish(move, place.partition().id());
        assertThat(items()).isEqualTo(2);
        assertThat(now).isZero();
    }
}
