package io.partita.engine.api.image;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.engine.api.table.ConversionHistory;
import io.partita.engine.api.table.Replication;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tables of a store in one state, with their items. Views, sequences, types and guards are items too, so nothing here knows SQL. An image has no
 * temporary tables, locks, jobs or backups. Immutable.
 */
public final class DatabaseImage {
    /** So many writes share a sync. */
    private static final int BATCH = 500;

    /** Guards come after the tables that own them. */
    private final List<TableImage> tables;

    private final Predicate<String> isMember;

    /** @param expiry the attribute by which its items expire, or null */
    private record TableImage(
            TableDefinition definition, @Nullable String expiry, Supplier<Stream<List<Item>>> pages) {}

    private DatabaseImage(List<TableImage> tables, Predicate<String> isMember) {
        this.tables = tables;
        this.isMember = isMember;
    }

    /** An image of some tables that is held in memory. It fails as a copy does. */
    public static DatabaseImage of(ItemStore source, Predicate<String> isMember) {
        List<TableImage> kept = new ArrayList<>();
        read(
                source,
                isMember,
                image -> image.tables.forEach(table -> {
                    List<List<Item>> pages = table.pages().get().toList();
                    kept.add(new TableImage(table.definition(), table.expiry(), pages::stream));
                }));
        return new DatabaseImage(kept, isMember);
    }

    /**
     * Makes some tables of one store equal to those of another, page by page.
     *
     * @throws StoreException TRANSACTION_CONFLICT if a table of the source is being altered; NOT_SUPPORTED if the source has no snapshots
     */
    public static void copy(ItemStore source, ItemStore target, Predicate<String> isMember) {
        read(source, isMember, image -> image.writeTo(target));
    }

    /** Creates a copy of a database, with its settings. Returns false if the name is taken. A copy that fails is dropped. */
    public static boolean copy(Databases databases, String template, String name) {
        if (!databases.create(
                name,
                databases.root().databaseSettings(Databases.prefixOf(template)).values())) {
            return false;
        }
        try {
            copy(databases.tablesIn(template), databases.tablesIn(name), table -> !Databases.hides(table));
            return true;
        } catch (RuntimeException failure) {
            // The copy also has to go after a cancel or a time-out.
            CallLimit.none().apply(() -> {
                databases.drop(name, table -> {});
                return name;
            });
            throw failure;
        }
    }

    private static void read(ItemStore source, Predicate<String> isMember, Consumer<DatabaseImage> reader) {
        if (source.capabilities().snapshots() == Snapshot.Support.NONE) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED,
                    "A template needs the snapshots of Partita's engine; fill the new database with 'partita dump' or 'partita copy'");
        }
        Map<String, TableDefinition> definitions = definitions(source, isMember);
        Snapshot snapshot = source.openSnapshot(new SnapshotRequest(
                definitions.keySet().stream().collect(Collectors.toMap(name -> name, name -> Set.of())),
                SnapshotRequest.LONGEST));
        try {
            requireAtRest(definitions, definitions(source, isMember));
            reader.accept(new DatabaseImage(
                    definitions.values().stream()
                            .filter(table -> isGuards(table.name()) || !SystemTable.isPassing(table.name()))
                            .sorted(Comparator.comparing(table -> isGuards(table.name())))
                            .map(table -> new TableImage(
                                    table,
                                    source.timeToLive(table.name()).attribute(),
                                    () -> pages(source, table.name(), snapshot)))
                            .toList(),
                    isMember));
        } finally {
            source.release(snapshot);
        }
    }

    private static void requireAtRest(Map<String, TableDefinition> before, Map<String, TableDefinition> after) {
        Stream.concat(before.values().stream(), after.values().stream())
                .filter(table -> table.schema().isChanging()
                        || !Objects.equals(before.get(table.name()), after.get(table.name())))
                .findFirst()
                .ifPresent(table -> {
                    throw new StoreException(
                            ErrorCode.TRANSACTION_CONFLICT,
                            "The table " + table.name()
                                    + " of the template is being changed; try again when that has ended. The next write of the table ends a change that was cancelled");
                });
    }

    private static Map<String, TableDefinition> definitions(ItemStore store, Predicate<String> isMember) {
        return names(store, isMember).stream()
                .collect(Collectors.toMap(name -> name, name -> asNew(store.describeTable(name))));
    }

    /** Temporary tables and locks belong to the connections that are open. */
    private static List<String> names(ItemStore store, Predicate<String> isMember) {
        return store.listTables().stream()
                .filter(isMember)
                .filter(name -> TemporarySchema.in(name) == null && !name.endsWith(SystemTable.ROW_LOCKS.tableName()))
                .toList();
    }

    private static boolean isGuards(String table) {
        return table.contains(SystemTable.GUARDS);
    }

    /** A definition without the history of its table. */
    private static TableDefinition asNew(TableDescription described) {
        TableDefinition table = GuardOwners.unowned(described);
        TableSettings settings = table.settings();
        return table.withSettings(
                settings.withStream(StreamSettings.of(settings.stream().view()))
                        .withReplication(Replication.NONE)
                        .withConversions(ConversionHistory.NONE));
    }

    private static Stream<List<Item>> pages(ItemStore store, String table, @Nullable Snapshot snapshot) {
        ReadOptions options = ReadOptions.DEFAULT.withConsistent(true).in(snapshot);
        Function<@Nullable Item, Page> read = start -> {
            CallLimit.current().check();
            return store.scan(new ScanRequest(table, null, 0, 1, options.startingAfter(start)));
        };
        return Page.all(read).map(Page::items);
    }

    /** Makes a store equal to the image. A table whose definition has stayed gets only the writes that it needs, so the plans of its clients stay valid. */
    public void writeTo(ItemStore target) {
        Map<String, TableDefinition> wanted = tables.stream()
                .collect(Collectors.toMap(table -> table.definition().name(), TableImage::definition));
        Map<String, TableDescription> kept = new HashMap<>();
        for (String name : names(target, isMember).stream()
                .sorted(Comparator.comparing(table -> !isGuards(table)))
                .toList()) {
            TableDescription present = target.describeTable(name);
            if (asNew(present).equals(wanted.get(name))) {
                kept.put(name, present);
            } else {
                discard(target, name);
            }
        }

        // The engine would take back the claim of a table whose guard table is still missing.
        Map<String, TableDescription> created = new HashMap<>();
        for (TableImage table : tables) {
            if (!kept.containsKey(table.definition().name())) {
                created.put(table.definition().name(), target.createTable(table.definition()));
            }
        }
        for (TableImage table : tables) {
            TableDescription present = kept.get(table.definition().name());
            Map<PrimaryKey, Item> stored = new HashMap<>();
            if (present == null) {
                present =
                        GuardOwners.claim(target, created.get(table.definition().name()));
            } else {
                pages(target, present.name(), null)
                        .flatMap(List::stream)
                        .forEach(item -> stored.put(table.definition().key().keyOf(item), item));
            }
            write(target, present, table.pages().get(), stored);
            String expiry = target.timeToLive(present.name()).attribute();
            if (expiry != null && !expiry.equals(table.expiry())) {
                target.updateTable(new TableUpdate.SwitchTimeToLive(present.name(), expiry, false));
            }
            if (table.expiry() != null && !table.expiry().equals(expiry)) {
                target.updateTable(new TableUpdate.SwitchTimeToLive(present.name(), table.expiry(), true));
            }
        }
    }

    /** The version of the schema tells a server that the constraints of the items have been checked. */
    private static void write(
            ItemStore target, TableDescription table, Stream<List<Item>> pages, Map<PrimaryKey, Item> stored) {
        WriteOptions options =
                WriteOptions.DEFAULT.withSchemaVersion(table.schemaStatus().version());
        pages.forEach(page -> send(
                target,
                page.stream()
                        .filter(item -> !item.equals(
                                stored.remove(table.definition().key().keyOf(item))))
                        .<WriteRequest>map(item -> new WriteRequest.Put(table.name(), item, options))
                        .toList()));
        send(
                target,
                stored.keySet().stream()
                        .<WriteRequest>map(key -> new WriteRequest.Delete(table.name(), key, options))
                        .toList());
    }

    private static void send(ItemStore target, List<WriteRequest> writes) {
        for (int from = 0; from < writes.size(); from += BATCH) {
            target.writeEach(writes.subList(from, Math.min(writes.size(), from + BATCH)))
                    .forEach(WriteOutcome::response);
        }
    }

    /** Drops a table in spite of its protection, and leaves no backup of it. */
    public static void discard(ItemStore store, String table) {
        if (store.backups().window(table) != null) {
            store.backups().keepHistory(table, 0);
        }
        TableSettings settings = store.definition(table).settings();
        if (settings.deletionProtected()) {
            store.updateTable(new TableUpdate.Configure(table, settings.withDeletionProtected(false)));
        }
        store.deleteTable(table);
    }
}
