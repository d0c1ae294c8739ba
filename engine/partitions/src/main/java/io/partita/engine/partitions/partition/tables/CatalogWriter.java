package io.partita.engine.partitions.partition.tables;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.api.table.TimeToLive;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.ForkChanges;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Locality;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Relocation;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.CatalogCommand.AdoptTable;
import io.partita.engine.partitions.command.CatalogCommand.AdvanceMove;
import io.partita.engine.partitions.command.CatalogCommand.ForgetTable;
import io.partita.engine.partitions.command.CatalogCommand.ReportCopies;
import io.partita.engine.partitions.command.CatalogCommand.SplitPartition;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.ReplicaSetMembers.State;
import io.partita.engine.partitions.metadata.StoredLevels;
import io.partita.engine.partitions.partition.guards.StagedGuards;
import io.partita.engine.partitions.partition.moves.PartitionInheritance;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.partitions.partition.staging.StagedCluster;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stages changes of the catalog, and with them the removal of what lies under it. The catalog is kept by set 0; other sets
 * only have copies of tables.
 */
public final class CatalogWriter {
    private static final byte[] NOTHING = {};

    private final int replicaSetId;
    private final StagedCluster cluster;
    private final StagedCatalog catalog;
    private final StagedWrites writes;
    private final StagedGuards guards;
    private final DataRemoval removal;
    private final CopyWriter copies;
    private final Predicate<Table> isEmpty;

    public CatalogWriter(
            StagedCluster cluster,
            StagedCatalog catalog,
            StagedWrites writes,
            StagedGuards guards,
            DataRemoval removal,
            PartitionInheritance inheritance,
            Predicate<Table> isEmpty) {
        this.isEmpty = isEmpty;
        this.replicaSetId = catalog.replicaSetId();
        this.cluster = cluster;
        this.catalog = catalog;
        this.writes = writes;
        this.guards = guards;
        this.removal = removal;
        this.copies = new CopyWriter(replicaSetId, catalog, removal, inheritance);
    }

    public Result stage(long sequence, CatalogCommand command) {
        long version = catalog.staged().version();
        boolean ofCopies =
                command instanceof AdoptTable || command instanceof ForgetTable || command instanceof ReportCopies;
        if (ofCopies == (replicaSetId == 0)) {
            throw CatalogRefusals.wrongSet(replicaSetId);
        } else if (command instanceof ReportCopies) {
            return copies.report();
        } else if (command instanceof AdoptTable adopt) {
            copies.stage(sequence, adopt);
        } else if (command instanceof ForgetTable forget) {
            copies.stage(forget);
        } else if (command instanceof CatalogCommand.ForkCommand step) {
            new ForkWriter(catalog, copies, removal).stage(sequence, step);
        } else if (command instanceof SplitPartition split) {
            splitPartition(sequence, split);
        } else if (command instanceof AdvanceMove advance) {
            advanceMove(sequence, advance);
        } else {
            change(command);
        }
        if (!ofCopies) {
            guards.follow(version, this::dropTable);
            catalog.stage(catalog.staged().withCurrentStreams());
        }
        return Result.Done.DONE;
    }

    private void change(CatalogCommand command) {
        if (command instanceof CatalogCommand.CreateTable create) {
            createTable(create);
        } else if (command instanceof CatalogCommand.DropTable drop) {
            Table table = table(drop.table());
            if (table.definition().settings().deletionProtected() && !table.isFork()) {
                throw CatalogRefusals.tableProtected();
            }
            dropTable(table);
        } else if (command instanceof CatalogCommand.TruncateTable truncate) {
            truncateTable(table(truncate.table()));
        } else if (command instanceof CatalogCommand.RedefineTable redefine) {
            Table table = table(redefine.table());
            checkName(table, redefine.definition().name());
            catalog.stage(catalog.staged().withDefinition(table, redefine.definition()));
        } else if (command instanceof CatalogCommand.AlterTable alter) {
            alterTable(alter);
        } else if (command instanceof CatalogCommand.WhileEmpty together) {
            changeEmpty(together);
        } else if (command instanceof CatalogCommand.CreateIndex create) {
            createIndex(create);
        } else if (command instanceof CatalogCommand.ActivateIndex activate) {
            activateIndex(activate);
        } else if (command instanceof CatalogCommand.RecordFilled filled) {
            recordFilled(filled);
        } else if (command instanceof CatalogCommand.DropIndex drop) {
            dropIndex(drop);
        } else if (command instanceof CatalogCommand.SwitchTimeToLive expiry) {
            switchTimeToLive(expiry);
        } else if (command instanceof CatalogCommand.KeepHistory keep) {
            catalog.stage(catalog.staged().withRecovery(table(keep.table()), keep.days(), keep.nowMillis()));
        } else if (command instanceof CatalogCommand.AgeStreams age) {
            catalog.stage(catalog.staged().withAgedStreams(age.nowMillis()));
        } else if (command instanceof CatalogCommand.RenewTable renew) {
            renewTable(renew);
        } else if (command instanceof CatalogCommand.LocateTable locate) {
            locateTable(locate);
        } else if (command instanceof CatalogCommand.MovePartition move) {
            movePartition(move);
        }
    }

    private Table table(String name) {
        Table table = catalog.staged().table(name);
        if (table == null) {
            throw CatalogRefusals.noTable(name);
        } else if (table.isFork() && catalog.staged().forks().isCommitting(table.draft())) {
            throw CatalogRefusals.pinned(table);
        } else if (table.forkState().isClosed()) {
            throw CatalogRefusals.closed();
        }
        return table;
    }

    private void createTable(CatalogCommand.CreateTable create) {
        checkName(null, create.definition().name());
        create.placement().sets().forEach(this::checkTakesPartitions);
        Locality locality = cluster.staged().featureLevel() < StoredLevels.COLOCATION
                ? Locality.NONE
                : catalog.staged().localities().ofNew(create.definition(), create.placement());
        Catalog next = catalog.staged()
                .withTable(
                        create.definition(),
                        create.created(),
                        create.partitions(),
                        create.placement().narrowedTo(locality),
                        create.asRecord());
        catalog.stage(
                locality.equals(Locality.NONE)
                        ? next
                        : next.withLocality(next.table(create.definition().name()), locality));
    }

    private void locateTable(CatalogCommand.LocateTable locate) {
        Table table = catalog.staged().table(locate.table());
        if (table != null
                && table.version() == locate.version()
                && !catalog.staged().forks().concern(table)) {
            catalog.stage(catalog.staged().withLocality(table, locate.locality()));
        }
    }

    private void dropTable(Table table) {
        catalog.stage(catalog.staged().withDropped(table));
        removal.table(table);
    }

    /** A set that is known, and is not coming to its end. Where no sets are known nobody counts them. */
    private void checkTakesPartitions(int replicaSetId) {
        ReplicaSetMembers members = cluster.staged().set(replicaSetId);
        boolean takes = members == null
                ? cluster.staged().sets().isEmpty()
                : members.state() == State.CREATING || members.state() == State.ACTIVE;
        if (!takes) {
            throw CatalogRefusals.takesNoPartitions(replicaSetId);
        }
    }

    /** Under another id, whose ranges are empty. */
    private void truncateTable(Table table) {
        table.replication().refuse(table.name(), "be truncated");
        Table origin = Objects.requireNonNullElse(
                catalog.staged().table(new ForkChanges(catalog.staged()).originOf(table)), table);
        if (origin.definition().settings().stream().isOn()) {
            throw StoreException.validation(
                    "Table " + table.name()
                            + " has a stream, which would not show a truncation; delete its items, or switch the stream off first");
        } else if (origin.journal() != null) {
            throw StoreException.validation(
                    "Table " + table.name()
                            + " has point-in-time recovery, whose history would not show a truncation; delete its items, or switch it off first");
        }
        dropTable(table);
        catalog.stage(catalog.staged().withEmptied(table));
    }

    private void alterTable(CatalogCommand.AlterTable alter) {
        Table table = table(alter.table());
        if (table.version() != alter.version()) {
            throw StoreException.schemaChanged(table.name());
        }
        checkName(table, alter.definition().name());
        catalog.stage(catalog.staged().withSchemaRecord(table, alter.definition()));
        removal.origins(table, alter.definition());
    }

    private void changeEmpty(CatalogCommand.WhileEmpty change) {
        if (!isEmpty.test(table(change.table()))) {
            throw StoreException.conditionFailed(null);
        }
        Catalog before = catalog.staged();
        try {
            if (change.creation() != null) {
                createTable(change.creation());
            }
            change.alters().forEach(this::alterTable);
            for (CatalogCommand.CreateIndex create : change.indexes()) {
                createIndex(create);
                Table table = table(change.table());
                activateIndex(new CatalogCommand.ActivateIndex(
                        table.id(), table.index(create.definition().name()).id()));
            }
        } catch (RuntimeException refusal) {
            catalog.stage(before);
            throw refusal;
        }
    }

    private void switchTimeToLive(CatalogCommand.SwitchTimeToLive change) {
        Table table = table(change.table());
        table.timeToLive().checkSwitch(change.attribute(), change.isEnabled());
        TimeToLive next = new TimeToLive(
                change.isEnabled() ? change.attribute() : null, Instant.ofEpochMilli(change.nowMillis()));
        catalog.stage(catalog.staged().withTimeToLive(table, next));
    }

    /** @param table the one that is to have the name, or null for a new one */
    private void checkName(@Nullable Table table, String name) {
        String shown = name.startsWith(Table.HIDDEN) ? name.substring(Table.HIDDEN.length()) : name;
        if (catalog.staged().forks().closedNames().contains(shown)) {
            throw CatalogRefusals.closed();
        } else if (table != null && !name.equals(table.name()) && (table.isFork() || ForkName.isFork(name))) {
            throw StoreException.validation("A fork keeps its name until its commit");
        }
        for (String taken : List.of(shown, Table.HIDDEN + shown)) {
            Table other = catalog.staged().table(taken);
            if (other != null && (table == null || other.id() != table.id())) {
                throw CatalogRefusals.tableExists(shown);
            }
        }
    }

    private void renewTable(CatalogCommand.RenewTable renew) {
        Table table = catalog.staged().table(renew.table());
        if (table != null) {
            catalog.stage(catalog.staged().withRenewed(table));
        }
    }

    private void movePartition(CatalogCommand.MovePartition move) {
        PartitionPlace place = catalog.staged().place(move.partition());
        if (place == null) {
            return;
        }
        Partition partition = place.partition();
        Relocation relocation = partition.relocation();
        if (partition.replicaSetId() != move.from()) {
            throw CatalogRefusals.elsewhere(partition, move.from());
        } else if (relocation == null) {
            if (catalog.staged().forks().forbidMoves(place.table())) {
                throw CatalogRefusals.pinned(place.table());
            }
            checkTakesPartitions(move.to());
            catalog.stage(catalog.staged().withRelocation(place, move.to()));
        } else if (relocation.to() != move.to()) {
            throw CatalogRefusals.moving(partition.id());
        }
    }

    private void advanceMove(long sequence, AdvanceMove advance) {
        PartitionPlace place = catalog.staged().place(advance.partition());
        Relocation relocation = place == null ? null : place.partition().relocation();
        if (place == null || relocation == null || relocation.version() != advance.version()) {
            throw CatalogRefusals.otherMove(advance.partition(), advance.version());
        }
        Catalog staged = catalog.staged();
        switch (advance.step()) {
            case FREEZE -> {
                if (place.index() == null && isFilling(place.table())) {
                    throw CatalogRefusals.indexBusy(place.table().name());
                }
                change(sequence, place.table(), staged.withFrozen(place, relocation, true));
            }
            case THAW -> change(sequence, place.table(), staged.withFrozen(place, relocation, false));
            case ABANDON -> change(sequence, place.table(), staged.withoutRelocation(place));
            case FINISH -> {
                if (!relocation.frozen()) {
                    throw CatalogRefusals.otherMove(advance.partition(), advance.version());
                }
                change(sequence, place.table(), staged.withMoved(place, relocation));
            }
        }
    }

    /** What this set keeps itself is changed here; other sets do it when they take the copy. */
    private void change(long sequence, Table old, Catalog next) {
        catalog.stage(next);
        Table table = next.table(old.id());
        if (table != null) {
            copies.carryOut(sequence, old, table);
        }
    }

    private void splitPartition(long sequence, SplitPartition split) {
        PartitionPlace place = catalog.staged().place(split.partition());
        if (place == null || place.table().id() != split.table()) {
            throw CatalogRefusals.noPartition(split.partition());
        }
        Partition partition = place.partition();
        KeyPosition at = split.at();
        if (at.equals(partition.range().end())) {
            return;
        } else if (!partition.range().isDividedBy(at) || !place.keyspace().maySplitAt(at)) {
            throw CatalogRefusals.splitOutside(partition, at);
        } else if (place.table().version() != split.version()) {
            throw CatalogRefusals.tableChanged(place.table(), split.version());
        } else if (partition.relocation() != null) {
            throw CatalogRefusals.moving(partition.id());
        } else if (catalog.staged().forks().isPinned(place.table())) {
            throw CatalogRefusals.pinned(place.table());
        }
        change(sequence, place.table(), catalog.staged().withSplit(place, at));
    }

    private void createIndex(CatalogCommand.CreateIndex create) {
        Table table = table(create.table());
        if (table.index(create.definition().name()) != null) {
            throw CatalogRefusals.indexExists(create.definition().name());
        }
        if (isFilling(table)) {
            throw CatalogRefusals.indexBusy(table.name());
        }
        if (catalog.staged().forks().isFrozen(table)) {
            throw CatalogRefusals.pinned(table);
        }
        if (isFrozen(table)) {
            throw CatalogRefusals.changingHands(table.name());
        }
        create.placement().sets().forEach(this::checkTakesPartitions);
        catalog.stage(catalog.staged()
                .withIndex(table, create.definition(), create.placement().narrowedTo(table.locality())));
    }

    private static boolean isFrozen(Table table) {
        return table.partitions().partitions().stream()
                .anyMatch(partition ->
                        partition.relocation() != null && partition.relocation().frozen());
    }

    private static boolean isFilling(Table table) {
        return table.globalIndexes().stream().anyMatch(index -> index.status() == Status.CREATING);
    }

    private void activateIndex(CatalogCommand.ActivateIndex activate) {
        Catalog staged = catalog.staged();
        Table table = staged.table(activate.table());
        Index index = table == null ? null : table.index(activate.index());
        if (table != null && index != null && index.status() == Status.CREATING) {
            catalog.stage(staged.withActive(table, index));
            removal.fills(index);
        }
    }

    private void recordFilled(CatalogCommand.RecordFilled filled) {
        Table table = catalog.staged().table(filled.table());
        Index index = table == null ? null : table.index(filled.index());
        if (table == null || index == null || index.status() != Status.CREATING) {
            return;
        }
        for (int replicaSetId : table.sets()) {
            if (replicaSetId != filled.replicaSetId()
                    && writes.get(SystemKeys.filled(index.id(), replicaSetId)) == null) {
                writes.batch().put(SystemKeys.filled(index.id(), filled.replicaSetId()), NOTHING);
                return;
            }
        }
        activateIndex(new CatalogCommand.ActivateIndex(table.id(), index.id()));
    }

    private void dropIndex(CatalogCommand.DropIndex drop) {
        Table table = table(drop.table());
        Index index = table.index(drop.index());
        if (index == null || !index.isGlobal()) {
            throw CatalogRefusals.noIndex(drop.table(), drop.index());
        }
        catalog.stage(catalog.staged().withoutIndex(table, index));
        removal.index(index);
    }
}
