package io.partita.tck.sql.production;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.scope.PrefixedStore;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.StreamView;
import io.partita.planner.values.row.Hidden;
import io.partita.tck.sql.preservation.Answers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/** The database of an application in {@link Production}, with the work of its administrator. For one thread. */
public final class Tenant implements AutoCloseable {
    private static final String COPY = "restored_copy";

    private final Production production;
    private final String name;
    private final ItemStore root;
    private final ItemStore store;

    /** The backups that have not been restored yet, by their names. */
    private final Map<String, FutureTask<String>> backups = new LinkedHashMap<>();

    private int backupCount;

    Tenant(Production production, String name) {
        this.production = production;
        this.name = name;
        this.root = production.openStore();
        this.store = PrefixedStore.of(root, Databases.prefixOf(name));
    }

    /** The application's URL for Partita's driver, to which further properties can be appended. */
    public String url() {
        return production.url(name);
    }

    /** The same for pgjdbc. */
    public String urlOfPort() {
        return production.urlOfPort(name);
    }

    private static boolean isOfApplication(String table) {
        return !table.startsWith("partita_") && !SystemTable.isPassing(table);
    }

    private List<String> tables() {
        return store.listTables().stream().filter(Tenant::isOfApplication).toList();
    }

    /** Gives each table a history, and about every third a stream, unless it has a history already. */
    public void protect() {
        for (String table : tables()) {
            if (store.backups().window(table) == null) {
                store.backups().keepHistory(table, RecoveryWindow.MOST_DAYS);
                if (table.hashCode() % 3 == 0 && !hasStream(table)) {
                    store.updateTable(new TableUpdate.SwitchStream(table, StreamView.NEW_AND_OLD_IMAGES));
                }
            }
        }
    }

    /** Turns off the history and the stream of a table, as a change of its key needs. */
    public void unprotect(String table) {
        store.backups().keepHistory(table, 0);
        if (hasStream(table)) {
            store.updateTable(new TableUpdate.SwitchStream(table, null));
        }
    }

    private boolean hasStream(String table) {
        return store.describeTable(table).definition().settings().stream().isOn();
    }

    /** Returns the items of each table as an SDK finds them, without the hidden attributes. */
    public Map<String, Map<Item, Long>> contents() {
        return tables().stream().collect(Collectors.toMap(table -> table, this::items));
    }

    /** Equal rows of a table without a key are counted. */
    Map<Item, Long> items(String table) {
        Map<Item, Long> items = new HashMap<>();
        ReadOptions options = ReadOptions.DEFAULT.withConsistent(true);
        do {
            Page page = store.scan(new ScanRequest(table, null, 0, 1, options));
            page.items().forEach(item -> items.merge(Item.of(Hidden.without(item.attributes())), 1L, Long::sum));
            options = options.startingAfter(page.lastKey());
        } while (options.startKey() != null);
        return items;
    }

    /** The tables of this database, as the administrator reaches them without SQL. */
    ItemStore store() {
        return store;
    }

    /** Begins a backup of all databases beside the caller. */
    public void beginBackup() {
        String backup = name + "-" + ++backupCount;
        FutureTask<String> task = new FutureTask<>(() -> {
            production.administer("BACKUP DATABASE AS '" + backup + "'");
            return backup;
        });
        backups.put(backup, task);
        new Thread(task, backup).start();
    }

    /** Waits for the backups that were begun, lets the application restore each of their tables, and returns the {@link #contents} of each backup. */
    public List<Map<String, Map<Item, Long>>> restoreBackups() throws Exception {
        for (FutureTask<String> task : backups.values()) {
            task.get();
        }
        List<Map<String, Map<Item, Long>>> restored = new ArrayList<>();
        for (String backup : backups.keySet()) {
            Map<String, Map<Item, Long>> tables = new HashMap<>();
            for (Backup part : store.backups().list(null)) {
                if (part.name().equals(backup) && isOfApplication(part.id().table())) {
                    tables.put(part.id().table(), restore(part.id().table(), " FROM BACKUP '" + backup + "'"));
                }
            }
            restored.add(tables);
            production.administer("DROP BACKUP '" + backup + "'");
        }
        backups.clear();
        return restored;
    }

    /** Checks that the history of each table restores its present rows. */
    public void checkHistories() throws SQLException {
        for (String table : tables()) {
            assertThat(restore(table, "")).as("the history of %s", table).isEqualTo(items(table));
        }
    }

    Map<Item, Long> restore(String table, String source) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url())) {
            Answers.run(connection, "RESTORE TABLE \"" + table + "\" AS " + COPY + source);
            Map<Item, Long> items = items(COPY);
            Answers.run(connection, "DROP TABLE " + COPY);
            return items;
        }
    }

    @Override
    public void close() throws SQLException {
        try (root) {
            production.administer("DROP DATABASE " + name + " WITH (FORCE)");
        }
    }
}
