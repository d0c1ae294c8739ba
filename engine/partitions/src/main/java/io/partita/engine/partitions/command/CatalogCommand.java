package io.partita.engine.partitions.command;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Locality;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.KeyPosition;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change of the catalog. A single engine ends all drafts when it opens, so it syncs no change of a fork. */
public sealed interface CatalogCommand extends Command {

    @Override
    default boolean standsAlone() {
        return true;
    }

    /**
     * Makes a table; its indexes, which are empty as it is, can be used at once.
     *
     * @param partitions how many the table gets, and each of its global indexes
     * @param asRecord whether the schema is stored as a record; false only in logs of releases before 0.3.0
     */
    record CreateTable(
            TableDefinition definition, Instant created, int partitions, Placement placement, boolean asRecord)
            implements CatalogCommand {

        public CreateTable {
            if (!asRecord) {
                requireNoRecord(definition);
            }
        }

        /** The command of release 0.2.0. */
        public CreateTable(TableDefinition definition, Instant created, int partitions, Placement placement) {
            this(definition, created, partitions, placement, false);
        }

        @Override
        public boolean isRepeated() {
            return ForkName.isFork(definition.name());
        }
    }

    /** Changes a table that may be a fork. */
    sealed interface OfTable extends CatalogCommand {
        String table();

        @Override
        default boolean isRepeated() {
            return ForkName.isFork(table());
        }
    }

    /**
     * Makes several changes if a table has neither items nor prepared writes, and otherwise none. Its new indexes can be used at once. Only a replica that is
     * alone takes it, so no log has it.
     *
     * @param creation null for none
     */
    record WhileEmpty(String table, @Nullable CreateTable creation, List<AlterTable> alters, List<CreateIndex> indexes)
            implements CatalogCommand {}

    /** Drops a table with its indexes and items. */
    record DropTable(String table) implements CatalogCommand {}

    /** Removes the items of a table and the entries of its indexes. */
    record TruncateTable(String table) implements OfTable {}

    /** Gives a table another definition with the same key and indexes, whatever it has now. Only logs of releases before 0.3.0 have it. */
    record RedefineTable(String table, TableDefinition definition) implements CatalogCommand {
        public RedefineTable {
            requireNoRecord(definition);
        }
    }

    /**
     * Gives a table another definition with the same key and indexes, and stores its schema as a record. Refused if the
     * table has changed since the caller read it.
     *
     * @param version of the table as the caller read it
     */
    record AlterTable(String table, long version, TableDefinition definition) implements OfTable {}

    /**
     * Makes a global index, of as many partitions as its table has, that takes in every change from here on and cannot be
     * read yet.
     */
    record CreateIndex(String table, IndexDefinition definition, Placement placement) implements OfTable {}

    /** Says that an index has been filled; nothing happens if it has been dropped since. */
    record ActivateIndex(int table, int index) implements CatalogCommand {}

    /**
     * Says that a replica set has taken all items that it hosts into a new index, which has been filled when every set has that hosts
     * a partition of the table. Nothing happens if it has been dropped since.
     */
    record RecordFilled(int table, int index, int replicaSetId) implements CatalogCommand {}

    /** Drops a global index with its entries. */
    record DropIndex(String table, String index) implements OfTable {}

    /** Lets the items of a table expire by an attribute, or no longer. Refused if that is so already. */
    record SwitchTimeToLive(String table, String attribute, boolean isEnabled, long nowMillis)
            implements CatalogCommand {}

    /** Keeps the history of a table for some days, or for 0 no longer. */
    record KeepHistory(String table, int days, long nowMillis) implements CatalogCommand {}

    /** Removes the closed shards whose records have all expired, and the streams that have no others. */
    record AgeStreams(long nowMillis) implements CatalogCommand {}

    /** Gives a table a later version, so that copies of it are taken that would come too late as it is. */
    record RenewTable(int table) implements CatalogCommand {}

    /** Says where a table belongs; its partitions follow later. Nothing happens if it has changed since that version. */
    record LocateTable(int table, long version, Locality locality) implements CatalogCommand {}

    /**
     * Begins to move a partition to another replica set, where it gets a new id. Nothing happens if it is moving there
     * already, or no longer exists. Refused if it is in another set than the command says, or moving to another one.
     */
    record MovePartition(int partition, int from, int to) implements CatalogCommand {
        public MovePartition {
            if (from < 0 || to < 0) {
                throw new IllegalArgumentException("no set has the id " + Math.min(from, to));
            } else if (from == to) {
                throw new IllegalArgumentException("a partition is moved to where it is, set " + to);
            }
        }
    }

    /** The steps of a move. */
    enum MoveStep {
        /** The partition is frozen: reads and writes wait while the rest is sent. */
        FREEZE,
        /** The move continues, and the old set serves reads and writes again. */
        THAW,
        /** The new set has everything and hosts the partition from now on. */
        FINISH,
        /** The move is given up; the partition stays in the old set. */
        ABANDON
    }

    /**
     * Does the next step of a move. Refused with RESOURCE_IN_USE if the move has changed since the caller read it. A
     * partition of a table is not frozen while an index of the table is being filled.
     *
     * @param version of the relocation
     */
    record AdvanceMove(int partition, long version, MoveStep step) implements CatalogCommand {}

    /**
     * Splits a partition of a table or of one of its global indexes, within its replica set. The left half keeps the
     * id. The right half begins at the position and gets a new id. Nothing happens if the partition has been split there
     * already. Refused if the table has changed since the caller read it, or the partition is moving.
     *
     * @param at within the partition, after its start
     * @param version of the table as the caller read it
     */
    record SplitPartition(int table, int partition, KeyPosition at, long version) implements CatalogCommand {

        /** A split before all keys of a hash. */
        public SplitPartition(int table, int partition, long hash, long version) {
            this(table, partition, KeyPosition.of(hash), version);
        }
    }

    /** A step of a draft, which may come twice. */
    sealed interface ForkCommand extends CatalogCommand {
        @Override
        default boolean isRepeated() {
            return true;
        }
    }

    /** Makes a fork. Refused with GUARDED while the source has another fork, or is being folded into. */
    record ForkTable(String source, String fork) implements ForkCommand {}

    /** Gives a fork all that its own fork has. Their layers are folded afterwards. */
    record MergeFork(String source, String fork) implements ForkCommand {}

    /** Drops a fork that has been merged and folded. */
    record EndMerge(String source, String fork) implements ForkCommand {}

    /** Checks all that could refuse a publication, and closes its tables and names until the verdict. */
    record CloseTables(Publication publication) implements ForkCommand {}

    /** Undoes the closing after a refused commit, unless the tables have been closed again since that version. */
    record ReopenTables(String draft, long closedAt) implements ForkCommand {}

    /** Puts the closed forks of a committed draft in the place of its closed tables. */
    record PublishForks(String draft, long commitTime) implements ForkCommand {}

    /** Drops the forks of a draft that has been folded or given up, and releases its tables. */
    record EndDraft(String draft) implements ForkCommand {}

    /** Whether it creates an ordered key, or splits one of its buckets. Logs mark such a command. */
    default boolean needsOrderedKeys() {
        return (this instanceof CreateTable create && create.definition().hasOrderedKeys())
                || (this instanceof CreateIndex index
                        && index.definition().key().ordered())
                || (this instanceof SplitPartition split && split.at().hasKey());
    }

    /**
     * Gives a replica set other than the metadata set a new copy of a table. From now on the set hosts the partitions
     * that the copy assigns to it.
     *
     * <p>The set removes data that the older copy assigned to it and this one does not: indexes, and ranges of hashes.
     * New partitions take over from the partition that they were split from. Nothing happens if the set has an equally
     * new copy, or has given such a copy up.
     */
    record AdoptTable(Table table) implements CatalogCommand {
        @Override
        public int weight() {
            return 256 + 64 * table.partitions().partitions().size();
        }
    }

    /**
     * Makes a replica set give up its copy of a table and remove the table's data, unless its copy is newer than a
     * version of the catalog. The set refuses older copies that arrive later.
     *
     * @param version of the catalog that no longer has the table
     */
    record ForgetTable(int table, long version) implements CatalogCommand {}

    /**
     * Changes nothing; answers {@link Result.Copies}. It goes through the log, so the answer includes every earlier
     * command.
     */
    record ReportCopies() implements CatalogCommand {}

    private static void requireNoRecord(TableDefinition definition) {
        if (definition.schema().needsRecord()) {
            throw new IllegalArgumentException("only a schema record holds comments and rules");
        }
    }
}
