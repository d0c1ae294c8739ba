package io.partita.engine.partitions.partition.guards;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardItems;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The {@link IndexedGuards} as committed, which any thread may ask for, and as the commands that are being staged see them. */
public final class StagedGuards {
    private final StagedCatalog catalog;
    private final StagedWrites writes;
    private final ChangeLog changes;
    private final boolean isEnabled;
    private volatile IndexedGuards committed;
    private IndexedGuards staged;

    /** @param isEnabled whether the replica writes index entries in the commit of their row */
    public StagedGuards(StagedCatalog catalog, StagedWrites writes, ChangeLog changes, boolean isEnabled) {
        this.catalog = catalog;
        this.writes = writes;
        this.changes = changes;
        this.isEnabled = isEnabled;
        this.staged = isEnabled ? IndexedGuards.of(catalog.committed(), new LinkStorage()) : IndexedGuards.NONE;
        this.committed = staged;
    }

    public IndexedGuards committed() {
        return committed;
    }

    /**
     * Follows a change of the catalog. If a constraint has lost the index that stood for its guards, the same command drops its guard table.
     *
     * @param version of the catalog before the change
     */
    public void follow(long version, Consumer<Table> drop) {
        if (isEnabled) {
            IndexedGuards next = staged.in(catalog.staged());
            staged.incompleteIn(catalog.staged(), next).forEach(drop);
            catalog.staged().tables().stream()
                    .filter(table -> table.version() > version
                            && !table.isFork()
                            && !table.forkState().isClosed())
                    .forEach(this::disownLostGuards);
            staged = next;
        }
    }

    /** The new schema makes all drivers plan again and rebuild the guards. A change that is under way owns the schema until its last write. */
    private void disownLostGuards(Table table) {
        String guards = GuardOwners.guardsOf(table.definition(), table.created());
        if (guards != null
                && catalog.staged().table(guards) == null
                && !table.definition().schema().isChanging()) {
            catalog.stage(catalog.staged().withSchemaRecord(table, GuardOwners.withoutGuards(table.definition())));
        }
    }

    /** The value whose guard or link has a storage key, or null if the item of that key is stored. */
    public @Nullable IndexedValue valueOf(byte[] storageKey) {
        return staged.valueOf(storageKey);
    }

    /**
     * The guard of a storage key, or null.
     *
     * @throws StoreException THROTTLED while the index lacks changes that an older release has left
     */
    public @Nullable Item read(IndexedValue value, byte[] storageKey) {
        if (value.isForeignKey()) {
            return null;
        }
        for (Partition partition : value.owner().partitions().partitions()) {
            if (changes.hasEarlier(partition.id())) {
                throw new StoreException(
                        ErrorCode.THROTTLED,
                        "The indexes of the table " + value.owner().name()
                                + " are catching up with earlier writes; try again");
            }
        }
        return value.get(storageKey, writes.globalIndexes());
    }

    /**
     * Whether a transaction gives a value to one row alone, while another row keeps it. The condition on the guard cannot see that: the guard is the same
     * after its row has given up the value and taken it again.
     *
     * @param rowAfter gives the row of a storage key as the transaction leaves it
     */
    public boolean isKeptByAnother(IndexedValue value, Item guard, Function<byte[], @Nullable Item> rowAfter) {
        PrimaryKey taker = guard.get(GuardItems.PARTITION) == null ? null : GuardItems.row(guard);
        return guard.get(GuardItems.SHARED) == null
                && value.anyRow(writes.globalIndexes(), key -> {
                    Item other = key.equals(taker)
                            ? null
                            : rowAfter.apply(value.owner().items().keyOf(key));
                    return other != null && value.isIn(other);
                });
    }

    /** The batch was committed. */
    public void publish() {
        committed = staged;
    }

    /** The batch was not committed. */
    public void discard() {
        staged = committed;
    }
}
