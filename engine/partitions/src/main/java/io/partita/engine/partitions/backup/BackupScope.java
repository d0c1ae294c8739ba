package io.partita.engine.partitions.backup;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.Gate;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the tables of a backup, which change while it waits for the commit of a draft. Safe for any number of threads. */
final class BackupScope {
    /** The ids of the tables at the start. A job that a release before 0.6.0 has stored has only this part. */
    private static final String TABLES = "tables";

    /** The name of the table at the start, or {@link #ALL}. */
    private static final String SCOPE = "scope";

    private static final String ALL = "*";
    private static final Duration POLL = Duration.ofMillis(20);

    /** How long one attempt of a job waits. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final BackupContext context;
    private final ItemStore database;

    /** @param database the store of clients */
    BackupScope(BackupContext context, ItemStore database) {
        this.context = context;
        this.database = database;
    }

    /** A journal matters only while a table bears its mark, and no backup is taken then. */
    List<Table> all() {
        Catalog catalog = context.engine().catalog().decided(name -> true);
        if (!catalog.forks().closedNames().isEmpty()) {
            // Its other writes may be there already, while its new tables are not.
            throw new StoreException(ErrorCode.UNAVAILABLE, "A transaction is being committed; try the backup again");
        }
        return catalog.visible().tables().stream()
                .filter(each -> !SystemTable.isPassing(each.name()) && !isJournal(each))
                .toList();
    }

    private static boolean isJournal(Table table) {
        return table.name().startsWith(GatedTables.prefix(table.definition()) + SystemTable.JOURNAL)
                && table.definition().schema().isChanging();
    }

    /** Returns the parts of a job that name its tables. */
    static Map<String, String> parts(@Nullable String table, List<Table> tables) {
        return Map.of(
                SCOPE,
                Objects.requireNonNullElse(table, ALL),
                TABLES,
                tables.stream().map(each -> Integer.toString(each.id())).collect(Collectors.joining(" ")));
    }

    static boolean isDatabase(Job job) {
        return ALL.equals(job.request().get(SCOPE));
    }

    /** Returns the tables of a job as they are now. A table that was emptied or replaced has another id, and is found by its name. */
    List<Table> of(Job job) {
        if (isDatabase(job)) {
            return all();
        }
        Catalog catalog = context.catalog();
        String name = job.request().getOrDefault(SCOPE, "");
        return Stream.of(job.text(TABLES).split(" "))
                .map(id -> Optional.ofNullable(catalog.table(Integer.parseInt(id)))
                        .or(() -> Optional.ofNullable(catalog.table(name)))
                        .or(() -> catalog.tables().stream()
                                .filter(each -> each.definition().schema().isInCommit()
                                        && GuardOwners.original(each.name()).equals(name))
                                .findFirst())
                        .orElseThrow(() -> new StoreException(
                                ErrorCode.RESOURCE_NOT_FOUND, "A table was dropped before its backup was complete")))
                .toList();
    }

    /** Returns a table that may have only a part of a transaction. */
    static Optional<Table> inCommit(List<Table> tables) {
        return tables.stream()
                .filter(table -> table.definition().schema().isInCommit())
                .findFirst();
    }

    /**
     * Waits until no table of a job is in a commit. An embedded database has no server that would end an abandoned commit, so this does it too.
     *
     * @throws StoreException UNAVAILABLE after some minutes
     */
    void awaitCommits(Job job) {
        Gate gate = context.host().isAlone() ? Gate.find(database, context.host()::now) : null;
        for (long polls = 1; ; polls++) {
            Optional<Table> table = inCommit(of(job));
            if (table.isEmpty()) {
                return;
            } else if (polls > PATIENCE.dividedBy(POLL)) {
                throw new StoreException(
                        ErrorCode.UNAVAILABLE,
                        "A transaction is still committing to table "
                                + table.get().name() + "; take the backup when it has ended");
            } else if (gate != null && polls % Gate.RECOVERY_PAUSE.dividedBy(POLL) == 0) {
                gate.recover();
            }
            context.pause(POLL);
        }
    }
}
