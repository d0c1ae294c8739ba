package io.partita.engine.partitions.backup;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ReadThroughStore;
import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A database with its backups. As long as it has never had one, it has neither threads nor tables for them. Safe for any number of threads. */
public final class BackedUpStore extends ReadThroughStore {
    private final EngineParts engine;
    private final ArchiveOptions options;
    private final Runnable onClose;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicBoolean isBegun = new AtomicBoolean();
    private volatile @Nullable BackupService service;

    /**
     * A database.
     *
     * @param published the store of clients, without the hidden tables
     * @param onClose closes what is below; called once
     */
    public BackedUpStore(ItemStore published, EngineParts engine, ArchiveOptions options, Runnable onClose) {
        super(published);
        this.engine = engine;
        this.options = options;
        this.onClose = onClose;
    }

    /** The parts below this store. */
    public EngineParts engine() {
        return engine;
    }

    private synchronized BackupService service() {
        if (closed.get()) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "The store is closed");
        } else if (service == null) {
            service = new BackupService(engine, options, this);
        }
        return service;
    }

    /** Starts the work in the background once the database has any. It is quick, and may be called often. */
    public void beginIfNeeded() {
        if (!isBegun.get()
                && engine.catalog().catalog().table(BackupRecords.TABLE) != null
                && isBegun.compareAndSet(false, true)) {
            service().begin();
        }
    }

    @Override
    public Backups backups() {
        return service();
    }

    @Override
    public Archive archive() {
        return service();
    }

    /** The table that is being filled for a name, or null. */
    private @Nullable Table staged(String name) {
        return name.startsWith(Table.HIDDEN)
                ? null
                : engine.catalog().refreshed().table(Table.HIDDEN + name);
    }

    @Override
    public TableDescription describeTable(String table) {
        try {
            return super.describeTable(table);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
        }
        try {
            Table staged = staged(table);
            if (staged != null) {
                return service().describeStaged(staged);
            }
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
        }
        // The table may have got its name meanwhile.
        return super.describeTable(table);
    }

    @Override
    public TableDescription describeKeys(String table) {
        return describeTable(table);
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        checkName(update.table());
        if (changesSchema(update)) {
            beforeChange(engine.catalog().catalog().table(update.table()));
        }
        TableDescription changed = super.updateTable(update);
        Table table = engine.catalog().catalog().table(changed.name());
        if (table != null && table.journal() != null && changesSchema(update)) {
            service().afterChange(table);
        }
        return changed;
    }

    private static boolean changesSchema(TableUpdate update) {
        return update instanceof TableUpdate.Alter
                || update instanceof TableUpdate.Redefine
                || update instanceof TableUpdate.AddIndex
                || update instanceof TableUpdate.DropIndex
                || update instanceof TableUpdate.AddVectorIndex
                || update instanceof TableUpdate.DropVectorIndex;
    }

    private void beforeChange(@Nullable Table table) {
        if (table != null
                && table.journal() != null
                && table.forkState().commitTime() != 0
                && !table.forkState().isClosed()) {
            service().beforeChange(table);
        }
    }

    @Override
    public void deleteTable(String name) {
        checkName(name);
        Table table = engine.catalog().refreshed().table(name);
        if (table == null && staged(name) != null) {
            throw new StoreException(
                    ErrorCode.RESOURCE_IN_USE,
                    "Attempt to change a resource which is still in use: Table is being created: " + name);
        } else if (table != null
                && table.journal() != null
                && !table.definition().settings().deletionProtected()) {
            service().beforeDrop(table);
        }
        super.deleteTable(name);
    }

    /** The last backup of a table can fail, so it comes before the verdict. */
    @Override
    public Consumed commit(TransactWriteRequest request) {
        if (request.publication() != null) {
            Catalog catalog = engine.catalog().refreshed();
            request.publication().names().map(catalog::table).forEach(this::beforeChange);
            request.publication().tables().stream()
                    .filter(each -> each.fork() == null)
                    .map(each -> catalog.table(each.name()))
                    .filter(table -> table != null
                            && table.journal() != null
                            && !table.forkState().isClosed())
                    .forEach(table -> service().beforeDrop(table));
        }
        return super.commit(request);
    }

    @Override
    public DraftAnswer draft(DraftRequest request) {
        List<Table> published = request.step() == DraftRequest.Step.END
                ? engine.catalog().refreshed().forks().of(request.draft())
                : List.of();
        DraftAnswer answer = super.draft(request);
        if (answer.isDone()) {
            published.stream()
                    .filter(table -> table.journal() != null)
                    .forEach(table -> service().afterChange(table));
        }
        return answer;
    }

    /** Changes go to the log by name, where the hidden tables are found too. */
    private static void checkName(String table) {
        if (table.startsWith(Table.HIDDEN)) {
            throw CatalogRefusals.noTable(table);
        }
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        BackupService begun;
        synchronized (this) {
            begun = service;
        }
        ObjectStore objects = options.objects();
        try (objects) {
            if (begun != null) {
                begun.close();
            }
        } finally {
            super.close();
            onClose.run();
        }
    }
}
