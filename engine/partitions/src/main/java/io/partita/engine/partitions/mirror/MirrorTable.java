package io.partita.engine.partitions.mirror;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.validation.ItemValidation;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.partitions.index.HiddenKeys;
import io.partita.engine.partitions.load.job.EngineParts;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table of a mirror, as its follower writes it. For one thread. */
final class MirrorTable {

    /** With the item of the mirror, so many rows commit in one phase. */
    static final int BATCH = 999;

    private final ItemStore store;
    private final MirrorRecord record;
    private TableDescription table;
    private TableDefinition source;

    private MirrorTable(ItemStore store, MirrorRecord record, TableDefinition source) {
        this.store = store;
        this.record = record;
        this.source = source;
        this.table = store.describeTable(record.table);
    }

    /** Creates the table if it is missing. Its item names it before, so no client ever takes it for an ordinary table. */
    static MirrorTable open(ItemStore store, EngineParts engine, MirrorRecord record, TableDefinition source) {
        if (engine.catalog().refreshed().table(record.table) == null) {
            if (HiddenKeys.areIn(source.key())
                    || source.indexes().stream().anyMatch(index -> HiddenKeys.areIn(index.key()))) {
                throw StoreException.validation(
                        "it is a SQL table with hidden keys, which a document table cannot keep; copy it with partita copy");
            }
            TableDefinition definition = TableDefinition.of(record.table, source.key())
                    .withIndexes(source.indexes().stream()
                            .filter(index -> !index.isGlobal())
                            .toList());
            TableValidation.check(definition);
            record.created = Collections.max(
                    List.of(engine.host().now().truncatedTo(ChronoUnit.MILLIS), record.created.plusMillis(1)));
            record.restart();
            TableSchema marked =
                    TableSchema.EMPTY.withOption(TableSchema.MIRROR, Long.toString(record.created.toEpochMilli()));
            engine.create(definition.withSchema(marked), record.created);
        }
        MirrorTable opened = new MirrorTable(store, record, source);
        if (!opened.table.created().equals(record.created)) {
            throw taken(record.table);
        } else if (!opened.table.definition().key().equals(source.key())) {
            throw StoreException.validation("the table of the source has another key now; drop the table "
                    + record.table + " here, and it is filled again");
        }
        return opened;
    }

    static StoreException taken(String table) {
        return new StoreException(
                ErrorCode.RESOURCE_IN_USE,
                "this database has a table " + table + " that is no mirror; rename or drop it");
    }

    PrimaryKey keyOf(Item item) {
        return source.key().keyOf(item);
    }

    /** Commits rows together with the item of the mirror, which has the position behind them. */
    void write(Collection<Item> puts, Collection<PrimaryKey> deletes) {
        puts.forEach(this::admit);
        // A late commit must not reach a later table of this name.
        WriteOptions options =
                WriteOptions.DEFAULT.withSchemaVersion(table.schemaStatus().version());
        record.commit(Stream.<WriteRequest>concat(
                        puts.stream().map(item -> new WriteRequest.Put(record.table, item, options)),
                        deletes.stream().map(key -> new WriteRequest.Delete(record.table, key, options)))
                .toList());
    }

    /**
     * Drops the indexes that an item does not fit. One of the source is built again, and passes over the item as it does there. Any other would make
     * queries miss it.
     */
    private void admit(Item item) {
        for (IndexDefinition index : table.definition().indexes()) {
            if (index.isGlobal() && !fits(index, item)) {
                table = store.updateTable(new TableUpdate.DropIndex(record.table, index.name()));
                if (!source.indexes().contains(index)) {
                    record.problem = "the index " + index.name()
                            + " was dropped, because an item of the source does not fit its key; CREATE INDEX names that item";
                }
            }
        }
    }

    private boolean fits(IndexDefinition index, Item item) {
        try {
            ItemValidation.checkIndexKey(table.definition(), index, item);
            return true;
        } catch (StoreException unfit) {
            return false;
        }
    }

    void follow(TableDefinition latest) {
        source = latest;
        table = addIndexes(store, record.table, latest);
    }

    /** Builds the global indexes of the source that a mirror lacks, or has with another definition. */
    static TableDescription addIndexes(ItemStore store, String name, TableDefinition source) {
        TableDescription table = store.describeTable(name);
        for (IndexDefinition index : source.indexes()) {
            if (index.isGlobal()
                    && !HiddenKeys.areIn(index.key())
                    && !table.definition().indexes().contains(index)) {
                if (table.definition().index(index.name()).isPresent()) {
                    TableDescription unused = store.updateTable(new TableUpdate.DropIndex(name, index.name()));
                }
                table = store.updateTable(new TableUpdate.AddIndex(name, index));
            }
        }
        return table;
    }

    /** Its first keys behind one, or from the start. */
    Page keys(@Nullable Item after) {
        return store.scan(new ScanRequest(
                record.table,
                null,
                0,
                1,
                ReadOptions.DEFAULT.withConsistent(true).withLimit(BATCH).startingAfter(after)));
    }
}
