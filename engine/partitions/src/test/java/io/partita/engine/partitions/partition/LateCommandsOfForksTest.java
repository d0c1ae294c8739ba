package io.partita.engine.partitions.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Commands that reach a replica after a draft has taken its next step. */
final class LateCommandsOfForksTest {
    private static final String DRAFT = "0".repeat(32);
    private static final String FORK = new ForkName("table", DRAFT, 0).text();
    private static final Item ROW = Samples.item("pk", "a", "g", "g");

    private final Replica replica = Replica.open(OrderedStores.inMemory(), 0);

    @BeforeEach
    void createTable() {
        apply(new CatalogCommand.CreateTable(
                TableDefinition.of("table", Samples.PK), Instant.EPOCH, 1, Placement.EMBEDDED));
    }

    private void apply(Command command) {
        long index = replica.appliedIndex() + 1;
        try {
            replica.stage(index, command);
        } finally {
            replica.commit(index, false);
        }
    }

    /** @param fork null to drop the table */
    private long close(@Nullable String fork) {
        apply(new CatalogCommand.CloseTables(
                new Publication(DRAFT, List.of(new Publication.Replacement("table", 0, fork, "table")))));
        return replica.catalog().forks().closedAt(DRAFT);
    }

    private static int first(PartitionMap map) {
        return map.partitions().get(0).id();
    }

    @Test
    void aPreparedWriteFinishesInATableThatWaitsForItsDrop() {
        byte[] key = replica.catalog().table("table").items().keyOf(ROW);
        TransactionId id = new TransactionId(1, 1);
        apply(new TransactionCommand.PrepareItems(id, List.of(new ItemCommand.PutItem(key, ROW, null, false))));
        close(null);
        apply(new TransactionCommand.FinishItems(id, List.of(key), true));
        assertThat(catchThrowableOfType(StoreException.class, () -> apply(new ItemCommand.CheckItem(key, null, false)))
                        .code())
                .isEqualTo(ErrorCode.MOVED);
        apply(new CatalogCommand.EndDraft(DRAFT));
        assertThat(ItemEncoding.decode(replica.store().get(key))).isEqualTo(ROW);
    }

    @Test
    void aWriteBelowAForkIsCommittedBeforeTheForkReadsIt() {
        byte[] key = replica.catalog().table("table").items().keyOf(ROW);
        TransactionId id = new TransactionId(1, 1);
        apply(new TransactionCommand.PrepareItems(id, List.of(new ItemCommand.PutItem(key, ROW, null, false))));
        apply(new CatalogCommand.ForkTable("table", FORK));
        long index = replica.appliedIndex() + 1;

        replica.stage(index, new TransactionCommand.FinishItems(id, List.of(key), true));
        assertThat(replica.needsCommit()).isTrue();
        replica.commit(index, false);

        byte[] inFork = replica.catalog().table(FORK).items().keyOf(ROW);
        replica.stage(index + 1, new ItemCommand.PutItem(inFork, ROW, null, false));
        assertThat(replica.needsCommit()).isFalse();
    }

    @Test
    void aStepOfTheFillingAddsNothingToAPublishedIndex() {
        apply(new CatalogCommand.ForkTable("table", FORK));
        apply(new CatalogCommand.CreateIndex(
                FORK, Samples.global("index", "g", IndexProjection.ALL), Placement.EMBEDDED));
        Table fork = replica.catalog().table(FORK);
        Index index = fork.index("index");
        apply(new CatalogCommand.ActivateIndex(fork.id(), index.id()));
        close(FORK);
        apply(new CatalogCommand.PublishForks(DRAFT, 1));
        byte[] key = index.keyspace().keyOf(ROW);
        apply(new IndexCommand.FillEntries(
                new IndexCommand.Route(first(fork.partitions()), first(index.partitions())),
                1,
                List.of(new IndexCommand.Mutation(1, key, ItemEncoding.encode(ROW)))));
        assertThat(replica.store().get(key)).isNull();
    }

    @Test
    void aReopeningLeavesALaterClosingAlone() {
        Command reopen = new CatalogCommand.ReopenTables(DRAFT, close(null));
        apply(reopen);
        assertThat(replica.catalog().forks().closedNames()).isEmpty();
        close(null);
        apply(reopen);
        assertThat(replica.catalog().forks().closedNames()).containsExactly("table");
    }

    @Test
    void aTruncatedForkStaysBesideItsSource() {
        apply(new CatalogCommand.ForkTable("table", FORK));
        apply(new CatalogCommand.TruncateTable(FORK));
        assertThatThrownBy(() -> apply(new CatalogCommand.MovePartition(
                        first(replica.catalog().table(FORK).partitions()), 0, 1)))
                .hasMessageContaining("A transaction is changing the table");
    }

    @Test
    void anEarlierForkAnswersNothingUntilItsSetHasThePublishedTable() {
        String later = new ForkName("table", DRAFT, 1).text();
        apply(new CatalogCommand.ForkTable("table", FORK));
        apply(new CatalogCommand.TruncateTable(FORK));
        apply(new CatalogCommand.ForkTable(FORK, later));
        Table earlier = replica.catalog().table(FORK);
        byte[] key = earlier.items().keyOf(ROW);
        close(later);
        Catalog lagging =
                Catalog.EMPTY.withCopy(earlier).withCopy(replica.catalog().table(later));
        assertThat(lagging.forks().isClosed(key)).isTrue();

        apply(new CatalogCommand.PublishForks(DRAFT, 1));
        lagging = lagging.withCopy(replica.catalog().table(later));
        assertThat(lagging.forks().isClosed(key)).isTrue();
        assertThat(lagging.withCopy(replica.catalog().table("table")).forks().isClosed(key))
                .isFalse();
    }
}
