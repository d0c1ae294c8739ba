package io.partita.shell.backup;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.background.WriteBehind;
import io.partita.engine.api.backup.RestoreGroup;
import io.partita.engine.api.backup.SourceTable;
import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.restore.SavedSequences;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.Replication;
import io.partita.engine.api.table.ResourcePolicy;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.partitions.archive.ArchivedDatabase.Restorable;
import io.partita.engine.partitions.load.job.RepeatedPuts;
import io.partita.shell.progress.Progress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Restores tables from an archive into another database, with their streams, times to live, tags and point-in-time recovery. All tables are filled under
 * other names first, so a damaged file or a stopped process leaves none that looks whole.
 */
public final class DatabaseRestore {
    private static final int ITEMS_BETWEEN_REPORTS = 1_000;

    private final ItemStore store;
    private final Progress progress;

    private long items;

    public DatabaseRestore(ItemStore store, Progress progress) {
        this.store = store;
        this.progress = progress;
    }

    /**
     * Restores the tables.
     *
     * @param archived all tables of the archive at that time, among which the sequences are found
     * @param settle runs when the tables have their names, before their capacity and their policies limit it
     * @throws StoreException RESOURCE_IN_USE if one of them exists; CORRUPTION with the name of a file
     */
    public void run(List<Restorable> tables, List<Restorable> archived, Runnable settle) {
        if (!store.capabilities().tableChanges()) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED,
                    "A database is restored into Partita, not into "
                            + store.capabilities().endpoint());
        }
        List<String> existing = store.listTables();
        tables.stream()
                .map(Restorable::name)
                .filter(existing::contains)
                .findFirst()
                .ifPresent(name -> {
                    throw new StoreException(
                            ErrorCode.RESOURCE_IN_USE,
                            "The database has a table " + name + " already; restore into an empty one");
                });
        List<TableSchema> schemas =
                tables.stream().map(table -> schema(table, tables, archived)).toList();
        dropFilled();
        try {
            for (int i = 0; i < tables.size(); i++) {
                fill(tables.get(i), SystemTable.RESTORING + i);
            }
        } catch (StoreException failure) {
            dropFilled();
            throw failure;
        }
        progress.end(items);
        for (int i = 0; i < tables.size(); i++) {
            TableDescription filled = store.describeTable(SystemTable.RESTORING + i);
            store.updateTable(new TableUpdate.Alter(
                    filled.name(),
                    tables.get(i).name(),
                    schemas.get(i),
                    null,
                    filled.schemaStatus().version()));
        }
        settle.run();
        tables.forEach(table -> switchOn(table.name(), table.table()));
    }

    /** The schema of a table with the sequences of its time and its mark. */
    private static TableSchema schema(Restorable table, List<Restorable> restored, List<Restorable> archived) {
        TableDefinition source =
                (table.backup() == null ? table.table() : table.backup().source()).definition();
        if (restored.size() > 1 && source.schema().isChanging()) {
            // A whole database goes on with the change as it does after a crash.
            return source.schema();
        }
        String sequences = SavedSequences.table(source.schema());
        TableSchema schema = SavedSequences.with(
                source.schema(),
                reader -> archived.stream()
                        .filter(other ->
                                other.name().equals(sequences) && other.time().equals(table.time()))
                        .forEach(other -> other.items().read(() -> {}, reader)));
        RestoreMark.Kind kind = archived.stream()
                        .noneMatch(other -> other.items().equals(table.items())
                                && RestoreMark.ownName(other.name()).equals(RestoreMark.ownName(table.name())))
                ? RestoreMark.Kind.COPY
                : restored.stream().anyMatch(other -> other.name().equals(sequences))
                        ? RestoreMark.Kind.WITH_DATABASE
                        : RestoreMark.Kind.REPLACEMENT;
        return RestoreMark.marked(schema, source.name(), table.name(), kind, RestoreGroup.NONE);
    }

    private void dropFilled() {
        store.listTables().stream()
                .filter(name -> name.startsWith(SystemTable.RESTORING))
                .forEach(store::deleteTable);
    }

    private void fill(Restorable table, String name) {
        TableDefinition source = table.table().definition();
        TableDefinition plain = source.withName(name)
                .withSettings(TableSettings.DEFAULT)
                .withIndexes(source.indexes().stream()
                        .filter(index -> !index.isGlobal())
                        .toList());
        RepeatedPuts puts =
                new RepeatedPuts(store, store.createTable(plain), pause -> LockSupport.parkNanos(pause.toNanos()));
        try (WriteBehind<Item> loader = new WriteBehind<>(
                batch -> new Thread(batch, "partita-restore").start(), Capabilities.WRITES_PER_SYNC, puts)) {
            table.items().read(() -> {}, item -> {
                loader.add(item, item.sizeBytes());
                if (++items % ITEMS_BETWEEN_REPORTS == 0) {
                    progress.at(-1, items);
                }
            });
            loader.flush();
        }
        source.indexes().stream()
                .filter(IndexDefinition::isGlobal)
                .forEach(index -> store.updateTable(new TableUpdate.AddIndex(name, index)));
        source.vectorIndexes().forEach(index -> store.updateTable(new TableUpdate.AddVectorIndex(name, index)));
    }

    private void switchOn(String name, SourceTable source) {
        TableSettings settings = source.definition().settings();
        if (!settings.withStream(StreamSettings.NONE)
                .withReplication(Replication.NONE)
                .withVectorIndexes(List.of())
                .equals(TableSettings.DEFAULT)) {
            store.updateTable(new TableUpdate.Configure(name, settings));
        }
        if (!settings.capacity().maxima().isEmpty()) {
            store.updateTable(new TableUpdate.ChangeCapacity(
                    name, new CapacityChange(null, Map.of(), settings.capacity().maxima(), Map.of())));
        }
        settings.capacity().targets().forEach((dimension, target) -> {
            if (settings.throughput() != null) {
                store.updateTable(new TableUpdate.Scale(name, dimension, target));
            }
        });

        if (settings.stream().isOn()) {
            store.updateTable(
                    new TableUpdate.SwitchStream(name, settings.stream().view()));
        }
        if (source.expiry() != null) {
            store.updateTable(new TableUpdate.SwitchTimeToLive(name, source.expiry(), true));
        }
        if (source.recoveryDays() > 0) {
            store.backups().keepHistory(name, source.recoveryDays());
        }
        // Last, because it may deny the other changes.
        ResourcePolicy policy = settings.policies().get(ResourcePolicy.OF_TABLE);
        if (policy != null) {
            store.updateTable(new TableUpdate.SetPolicy(name, ResourcePolicy.OF_TABLE, policy.text(), null));
        }
    }
}
