package io.partita.engine.partitions.load.job;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.background.WriteBehind;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.Replication;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The table that a job fills. It is hidden until it has all items and indexes, and then gets its name in one step. It is known by the time at which
 * its job has started, so every step can be repeated.
 */
final class StagedTable {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

    private final JobContext context;
    private final TableDefinition definition;
    private final Instant created;
    private final String hidden;

    StagedTable(JobContext context, TableDefinition definition, Instant created) {
        this.context = context;
        this.definition = definition.withSettings(definition.settings().withReplication(Replication.NONE));
        this.created = created;
        this.hidden = Table.HIDDEN + definition.name();
    }

    private @Nullable Table own(String name) {
        Table table = context.catalog().table(name);
        return table != null && table.created().equals(created) ? table : null;
    }

    /** @throws StoreException RESOURCE_IN_USE if a table has the name, or is going to have it */
    void checkFree() {
        Catalog catalog = context.catalog();
        if (catalog.table(hidden) != null || catalog.table(definition.name()) != null) {
            throw CatalogRefusals.tableExists(definition.name());
        }
    }

    /**
     * Takes the name, and returns whether the items have yet to be put. Global and vector indexes are filled afterwards, which is faster, and admits items that are
     * older than an index and do not fit it.
     *
     * @throws StoreException RESOURCE_IN_USE
     */
    boolean reserve() {
        Table table = own(hidden);
        if (table != null) {
            return table.globalIndexes().isEmpty()
                    && table.definition().vectorIndexes().isEmpty();
        } else if (own(definition.name()) != null) {
            return false;
        }
        checkFree();
        context.engine()
                .create(
                        definition
                                .withName(hidden)
                                .withVectorIndexes(List.of())
                                .withIndexes(definition.indexes().stream()
                                        .filter(index -> !index.isGlobal())
                                        .toList()),
                        created);
        return true;
    }

    WriteBehind<Item> loader() {
        return new WriteBehind<>(
                batch -> context.inBackground("load", batch),
                Capabilities.WRITES_PER_SYNC,
                new RepeatedPuts(context.store(), context.store().describeTable(hidden), context::pause),
                () -> context.pause(Duration.ofMillis(1)));
    }

    void publish() {

        for (Table table = own(hidden); table != null; table = own(hidden)) {
            context.checkOpen();
            Table now = table;
            IndexDefinition missing = definition.indexes().stream()
                    .filter(index -> !isActive(now.index(index.name())))
                    .findFirst()
                    .orElse(null);
            if (missing == null) {
                finish(table);
            } else if (table.index(missing.name()) == null) {
                context.engine().place(placement -> new CatalogCommand.CreateIndex(hidden, missing, placement));
            } else {
                context.engine().changes().awaitFilled(hidden, missing.name());
            }
        }
        if (own(definition.name()) == null) {
            throw new StoreException(
                    ErrorCode.RESOURCE_NOT_FOUND, "Table " + definition.name() + " was dropped before it was complete");
        }
    }

    private static boolean isActive(@Nullable Index index) {
        return index != null && index.status() == TableDescription.Status.ACTIVE;
    }

    /** Takes the next of the last steps: it adds the vector indexes, waits for them, or gives the table its name. */
    private void finish(Table table) {
        TableDefinition present = table.definition();
        if (!present.vectorIndexes().equals(definition.vectorIndexes())) {
            alter(table, present.withVectorIndexes(definition.vectorIndexes()));
        } else if (!present.vectorIndexes().isEmpty()
                && context.store().describeTable(hidden).indexes().values().stream()
                        .anyMatch(index -> index.status() == TableDescription.Status.CREATING)) {
            context.pause(BETWEEN_LOOKS);
        } else {
            alter(table, present.withName(definition.name()));
        }
    }

    private void alter(Table table, TableDefinition next) {
        try {
            context.engine().changes().make(new CatalogCommand.AlterTable(hidden, table.version(), next));
        } catch (StoreException failure) {
            // After a split or a move, the caller looks again.
            if (!failure.isSchemaChanged()) {
                throw failure;
            }
        }
    }

    void drop() {
        if (own(hidden) != null) {
            context.engine().changes().make(new CatalogCommand.DropTable(hidden));
        }
    }
}
