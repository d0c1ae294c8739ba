package io.partita.shell.server;

import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ReadThroughStore;
import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Stores the edition of a server or node in a new database, and reports an older one that has another. A cluster can do that only when it has formed,
 * so the requests that depend on it do it first. Safe for any number of threads.
 */
final class FoundingStore extends ReadThroughStore {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Databases databases;
    private final Map<String, String> settings;
    private final BooleanSupplier isNew;
    private final Consumer<String> notes;
    private final AtomicBoolean isSettled = new AtomicBoolean();

    /** @param isNew whether the database is new, as far as this process knows */
    FoundingStore(ItemStore store, Map<String, String> settings, BooleanSupplier isNew, Consumer<String> notes) {
        super(store);
        this.databases = Databases.of(store, "");
        this.settings = settings;
        this.isNew = isNew;
        this.notes = notes;
    }

    /** @throws StoreException UNAVAILABLE while the cluster has no leader */
    void settle() {
        if (isSettled.get()) {
            return;
        }

        String wanted = settings.get(DatabaseSettings.EDITION);
        if (listTables().isEmpty() && isNew.getAsBoolean()) {
            databases.found(settings);
            // The node that came first may not have published the mark yet, and a listing catches up.
            listTables();
        }
        String stored = databases.settings().values().get(DatabaseSettings.EDITION);
        if (isSettled.compareAndSet(false, true) && !wanted.equals(stored)) {
            notes.accept("--edition " + wanted + " does not change an existing database, so "
                    + (stored == null
                            ? "JDBC, the shell and the workbench get edition 1"
                            : "clients get edition " + stored)
                    + " unless they name another; to change that, run: ALTER DATABASE " + Databases.DEFAULT
                    + " SET edition = " + wanted);
        }
    }

    /** Tries until it succeeds, or until the result is closed. */
    AutoCloseable settleInBackground() {
        ScheduledExecutorService background = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "partita-edition");
            thread.setDaemon(true);
            return thread;
        });
        BackgroundLoop.Round round = () -> {
            settle();
            return null;
        };
        BackgroundLoop loop = new BackgroundLoop(background, round, failure -> PAUSE);
        loop.wakeAfter(Duration.ZERO);
        return () -> {
            loop.close();
            background.shutdownNow();
        };
    }

    @Override
    public DatabaseSettings databaseSettings(String tablePrefix) {
        if (!isSettled.get() && isNew.getAsBoolean()) {
            settle();
        }
        return super.databaseSettings(tablePrefix);
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        settle();
        return super.createTable(definition);
    }
}
