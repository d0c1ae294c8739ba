package io.partita.engine.partitions.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The changes of a table without items happen all together, or not at all. */
final class WhileEmptyTest {
    private static final Item ROW = Samples.item("pk", "a", "g", "g");

    private final Replica replica = Replica.open(OrderedStores.inMemory(), 0);

    @BeforeEach
    void createTable() {
        apply(creation("table"));
    }

    private static CatalogCommand.CreateTable creation(String name) {
        return new CatalogCommand.CreateTable(
                TableDefinition.of(name, Samples.PK), Instant.EPOCH, 1, Placement.EMBEDDED);
    }

    private void apply(Command command) {
        long index = replica.appliedIndex() + 1;
        try {
            replica.stage(index, command);
        } finally {
            replica.commit(index, false);
        }
    }

    private Table table() {
        return replica.catalog().table("table");
    }

    private Command change(long version) {
        return new CatalogCommand.WhileEmpty(
                "table",
                creation("guards"),
                List.of(new CatalogCommand.AlterTable("table", version, table().definition())),
                List.of(new CatalogCommand.CreateIndex(
                        "table", Samples.global("index", "g", IndexProjection.ALL), Placement.EMBEDDED)));
    }

    private ErrorCode refusal(Command command) {
        long version = replica.catalog().version();
        StoreException refusal = catchThrowableOfType(StoreException.class, () -> apply(command));
        assertThat(replica.catalog().version()).isEqualTo(version);
        return refusal.code();
    }

    @Test
    void aPreparedWriteCountsAsAnItemUntilItIsTakenBack() {
        byte[] key = table().items().keyOf(ROW);
        TransactionId id = new TransactionId(1, 1);
        apply(new TransactionCommand.PrepareItems(id, List.of(new ItemCommand.PutItem(key, ROW, null, false))));
        assertThat(refusal(change(table().version()))).isEqualTo(ErrorCode.CONDITIONAL_CHECK_FAILED);

        apply(new TransactionCommand.FinishItems(id, List.of(key), false));
        apply(change(table().version()));
        assertThat(table().index("index").status()).isEqualTo(TableDescription.Status.ACTIVE);
        assertThat(replica.catalog().table("guards")).isNotNull();
    }

    @Test
    void anItemOrALaterVersionRefusesAllParts() {
        assertThat(refusal(change(table().version() + 1)))
                .isEqualTo(StoreException.schemaChanged("table").code());
        apply(new ItemCommand.PutItem(table().items().keyOf(ROW), ROW, null, false));
        assertThat(refusal(change(table().version()))).isEqualTo(ErrorCode.CONDITIONAL_CHECK_FAILED);
    }
}
