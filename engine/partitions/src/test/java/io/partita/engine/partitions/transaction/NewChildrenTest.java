package io.partita.engine.partitions.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.gate.GuardItems;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.FeatureLevel;
import io.partita.engine.partitions.partition.Replica;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** What may happen while the commit of a new child holds its locks. The parent lies in replica set 1, and its stamp and the children in set 2. */
final class NewChildrenTest {
    private static final String GUARDS = SystemTable.GUARDS + "table_0123abcd";
    private static final PrimaryKey STAMP =
            new PrimaryKey(AttributeValue.of(new byte[] {1}), AttributeValue.of(new byte[1]));
    private static final ClusterState STATE = ClusterState.EMPTY.withFeatureLevel(FeatureLevel.CURRENT);
    private static final int FIRST_FINISH = 2;

    private final ThreeSets cluster = new ThreeSets();
    private final ItemStore router = cluster.router(cluster.sets::get, ThreeSets.NOW, STATE);
    private final PrimaryKey parent = Samples.key(cluster.keyIn(1), 0);
    private final WriteRequest updateParent = ThreeSets.increment(cluster.keyIn(1));
    private final WriteRequest deleteParent = new WriteRequest.Delete("table", parent, WriteOptions.DEFAULT);
    private final WriteRequest deleteStamp = new WriteRequest.Delete(GUARDS, STAMP, WriteOptions.DEFAULT);

    NewChildrenTest() {
        cluster.apply(
                0,
                new CatalogCommand.CreateTable(
                        TableDefinition.of(GUARDS, GuardItems.KEY), ThreeSets.NOW, 1, new Placement(List.of(2))));
        cluster.apply(
                2,
                new CatalogCommand.AdoptTable(cluster.replicas.get(0).catalog().table(GUARDS)));
        router.write(updateParent);
    }

    private static Item stamp(int child) {
        return Item.of(Map.of(
                GuardItems.VALUE, STAMP.partition(), GuardItems.ROW, STAMP.sort(), "write", AttributeValue.of(child)));
    }

    private TransactWriteRequest child(int number) {
        return together(
                ThreeSets.increment(cluster.keyIn(2), number),
                new WriteRequest.Put(GUARDS, stamp(number), WriteOptions.DEFAULT),
                new WriteRequest.Check("table", parent, WriteOptions.onlyIf(new Condition.Exists(Samples.path("pk")))));
    }

    private static TransactWriteRequest together(WriteRequest... writes) {
        return new TransactWriteRequest(List.of(writes), null);
    }

    private void whilePrepared(TransactWriteRequest request, ClusterState state, Runnable event) {
        AtomicBoolean hasHappened = new AtomicBoolean();
        cluster.router(
                        cluster.interrupted(FIRST_FINISH, () -> {
                            event.run();
                            hasHappened.set(true);
                        }),
                        ThreeSets.NOW,
                        state)
                .commit(request);
        assertThat(hasHappened).isTrue();
    }

    private void assertConflicts(TransactWriteRequest request) {
        assertThat(catchThrowableOfType(StoreException.class, () -> router.commit(request))
                        .reasons())
                .anyMatch(reason ->
                        reason.failure() != null && reason.failure().code() == ErrorCode.TRANSACTION_CONFLICT);
    }

    private void assertUnlockedWithStampOf(int child) {
        assertThat(router.get(new GetRequest(GUARDS, STAMP, Projection.ALL, true, null))
                        .item())
                .isEqualTo(stamp(child));
        assertThat(cluster.replicas).allMatch(replica -> replica.prepared().count() == 0);
        router.commit(together(deleteParent, deleteStamp));
    }

    @Test
    void anotherChildAndAnUpdateOfTheParentPassButNoDeletion() {
        whilePrepared(child(1), STATE, () -> {
            router.commit(child(2));
            router.write(updateParent);
            assertConflicts(together(deleteParent));
            assertConflicts(together(deleteStamp));
            assertConflicts(
                    together(new WriteRequest.Check(GUARDS, STAMP, WriteOptions.onlyIf(Samples.equal("write", 2)))));
        });
        assertUnlockedWithStampOf(1);
    }

    @Test
    void aChildPassesAPreparedUpdateOfItsParentButNoDeletionOrCreation() {
        WriteRequest other = ThreeSets.increment(cluster.keyIn(2));
        whilePrepared(together(updateParent, other), STATE, () -> router.commit(child(1)));
        whilePrepared(together(deleteParent, other), STATE, () -> assertConflicts(child(2)));
        whilePrepared(together(updateParent, other), STATE, () -> assertConflicts(child(3)));
        assertUnlockedWithStampOf(1);
    }

    @Test
    void theLocksOutlastARestartAndRecoveryEndsThem() {
        assertThatThrownBy(() -> whilePrepared(child(1), STATE, () -> {
                    throw new IllegalStateException("killed");
                }))
                .hasMessage("killed");
        Replica restarted = Replica.open(cluster.replicas.get(1).store(), 1);
        ItemCommand delete = new ItemCommand.DeleteItem(cluster.table.items().keyOf(parent), null, false);
        assertThat(catchThrowableOfType(
                                StoreException.class, () -> restarted.stage(restarted.appliedIndex() + 1, delete))
                        .code())
                .isEqualTo(ErrorCode.TRANSACTION_CONFLICT);
        assertThat(restarted.isLocked(cluster.table
                        .items()
                        .range(cluster.partition(cluster.keyIn(1)).range())))
                .as("so its partition cannot move")
                .isTrue();
        cluster.pass(Duration.ofSeconds(6));
        assertUnlockedWithStampOf(1);
    }
}
