package io.partita.shell.backup;

import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.partitions.archive.ArchivedDatabase.Restorable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Gives the default database the settings of an archive. Its mark is not restored like a table, because an empty database may have one. */
public final class RestoredSettings {
    private final Databases databases;
    private final boolean wasEmpty;
    private final Consumer<String> report;

    /** Looks at the database, before the restore fills it. */
    public RestoredSettings(ItemStore store, Consumer<String> report) {
        this.databases = Databases.of(store, "");
        this.wasEmpty = store.listTables().stream()
                .allMatch(table -> Databases.hides(table) || table.startsWith(SystemTable.RESTORING));
        this.report = report;
    }

    public void takeFrom(List<Restorable> archived) {
        archived.stream()
                .filter(table -> table.name().equals(SystemTable.DATABASE_MARK))
                .forEach(mark ->
                        take(DatabaseSettings.in(mark.table().definition().schema())));
    }

    private void take(Map<String, String> archived) {
        DatabaseSettings present = databases.settings();
        if (wasEmpty && present.areKept()) {
            databases.alter(Databases.DEFAULT, values -> {
                values.clear();
                values.putAll(archived);
            });
        } else if (!present.values().equals(archived)) {
            report.accept("warning: the database does not take the settings of the archive, " + new TreeMap<>(archived)
                    + (wasEmpty
                            ? ", because its store keeps none; name them in the URL of each connection"
                            : ", because it had tables; ALTER DATABASE sets them"));
        }
    }
}
