package io.partita.engine.partitions.partition.tables;

import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand.AdoptTable;
import io.partita.engine.partitions.command.CatalogCommand.ForgetTable;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.partition.moves.PartitionInheritance;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Stages copies of tables in the catalog of a replica set that hosts some of their partitions. It also stages the
 * removal of data that, by the newer copy, no longer belongs to this set.
 */
final class CopyWriter {
    private final int replicaSetId;
    private final StagedCatalog catalog;
    private final DataRemoval removal;
    private final PartitionInheritance inheritance;

    CopyWriter(int replicaSetId, StagedCatalog catalog, DataRemoval removal, PartitionInheritance inheritance) {
        this.replicaSetId = replicaSetId;
        this.catalog = catalog;
        this.removal = removal;
        this.inheritance = inheritance;
    }

    Result.Copies report() {
        Catalog staged = catalog.staged();
        return new Result.Copies(
                staged.tables().stream().collect(Collectors.toMap(Table::id, Table::version)), staged.floor());
    }

    void stage(long sequence, AdoptTable adopt) {
        Table table = adopt.table();
        Catalog staged = catalog.staged();
        Table old = staged.table(table.id());
        if (old == null) {
            if (!staged.hasTombstone(table)) {
                catalog.stage(staged.withCopy(table));
            }
        } else if (old.version() < table.version()) {
            catalog.stage(staged.withCopy(table));
            carryOut(sequence, old, table);
        }
    }

    /**
     * Stages the effect of a table's change on the data of this set.
     *
     * @param sequence the index of the command that brings the change
     */
    void carryOut(long sequence, Table old, Table table) {
        inheritance.stage(sequence, old, table);
        removeLacking(old, table);
        if (!old.partitions().equals(table.partitions())) {
            removal.pastProgress(table, replicaSetId);
        }
    }

    void stage(ForgetTable forget) {
        Catalog staged = catalog.staged();
        Table old = staged.table(forget.table());
        if (old == null || old.version() <= forget.version()) {
            catalog.stage(staged.withTombstone(forget.table(), forget.version()));
            if (old != null) {
                removal.table(old);
            }
        }
    }

    private void removeLacking(Table old, Table table) {
        for (int gone : gone(old.partitions(), table.partitions())) {
            removal.rows(gone);
            old.globalIndexes().forEach(index -> removal.fill(index, gone));
        }
        for (HashRange lost : lost(old.partitions(), table.partitions())) {
            removal.items(old, lost);
        }
        removeDirtyKeys(old.partitions(), table.partitions());
        removal.origins(old, table.definition());
        for (Index index : old.indexes()) {
            removeLacking(index, table.index(index.id()));
        }
    }

    private void removeLacking(Index old, @Nullable Index index) {
        if (index == null) {
            removal.index(old);
            return;
        }
        if (old.status() == Status.CREATING && index.status() == Status.ACTIVE) {
            removal.fills(old);
        }
        if (old.isGlobal()) {
            for (int gone : gone(old.partitions(), index.partitions())) {
                removal.rows(gone);
            }
            for (HashRange lost : lost(old.partitions(), index.partitions())) {
                removal.entries(old, lost);
            }
            removeDirtyKeys(old.partitions(), index.partitions());
        }
    }

    /** The ids of the partitions that were kept here and no longer are. */
    private Set<Integer> gone(PartitionMap old, PartitionMap now) {
        Set<Integer> gone = kept(old);
        gone.removeAll(kept(now));
        return gone;
    }

    private Set<Integer> kept(PartitionMap map) {
        return map.partitions().stream()
                .filter(partition -> partition.isKeptBy(replicaSetId))
                .map(partition -> partition.idIn(replicaSetId))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The hashes whose data this set removes: it no longer hosts them, or hosts them as part of another partition
     * after they had been elsewhere. A partition that has left may have been split before. Its data stays as far as
     * another partition here contains it now.
     */
    private List<HashRange> lost(PartitionMap old, PartitionMap now) {
        List<HashRange> lost = new ArrayList<>();
        for (Partition before : old.partitions()) {
            for (Partition partition : now.partitions()) {
                HashRange both = before.range().intersection(partition.range());
                if (both != null && before.isKeptBy(replicaSetId) && !partition.continues(before, replicaSetId)) {
                    lost.add(both);
                }
            }
        }
        return lost;
    }

    /** A move that is not under way needs none. */
    private void removeDirtyKeys(PartitionMap old, PartitionMap now) {
        Set<Integer> sent = sent(old);
        sent.removeAll(sent(now));
        sent.forEach(removal::dirtyKeys);
    }

    private Set<Integer> sent(PartitionMap map) {
        return map.partitions().stream()
                .filter(partition -> partition.replicaSetId() == replicaSetId && partition.relocation() != null)
                .map(Partition::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
