package io.partita.engine.partitions.upkeep;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.Pending;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardItems;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.gate.LinkIndexes;
import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.guards.LinkStorage;
import io.partita.engine.partitions.replication.ReplicationGroup;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Stores the links for which an index has answered, before that index is dropped. Writers go on. A link counts only while its row has the
 * value, so one that a writer has overtaken does no harm.
 */
public final class LinkRebuild {
    private static final int PAGE_LINKS = 2_000;

    private final Replica replica;
    private final ReplicationGroup group;
    private final GuardSweep sweep;
    private final IntPredicate pause;

    /** @param pause waits for a commit after so many attempts, and returns whether another one makes sense */
    public LinkRebuild(Replica replica, ReplicationGroup group, GuardSweep sweep, IntPredicate pause) {
        this.replica = replica;
        this.group = group;
        this.sweep = sweep;
        this.pause = pause;
    }

    /** Drops an index. In a draft, the query layer writes the links under a new id instead, which a rollback can take back. */
    public void around(CatalogCommand.DropIndex drop, Runnable dropping) {
        Table table = replica.isAlone() && !ForkName.isFork(drop.table())
                ? replica.catalog().table(drop.table())
                : null;
        Index index = table == null ? null : table.index(drop.index());
        String name = index == null ? null : GuardOwners.guardsOf(table.definition(), table.created());
        Table guards = name == null ? null : replica.catalog().table(name);
        List<AttributeValue> keys = guards == null
                        || index.status() != TableDescription.Status.ACTIVE
                        || !guards.key().equals(GuardItems.KEY)
                ? List.of()
                : LinkIndexes.servedBy(table.definition(), index.definition()).stream()
                        .filter(id -> UniqueIndexes.keeps(table.definition(), id))
                        .toList();
        if (keys.isEmpty()) {
            dropping.run();
        } else {
            storeAndDrop(new Links(table, index, guards.items(), keys), dropping);
        }
    }

    /** @param keys the ids of the foreign keys */
    private record Links(Table table, Index index, Keyspace guards, List<AttributeValue> keys) {
        void addPuts(Item entry, List<Command> puts) {
            for (AttributeValue id : keys) {
                List<@Nullable AttributeValue> values = new ArrayList<>(List.of(id));
                index.definition().key().attributes().forEach(attribute -> values.add(entry.get(attribute.name())));
                Item link = GuardItems.link(
                        PackedBytes.ofScalars(values), table.key().keyOf(entry));
                puts.add(new ItemCommand.PutItem(guards.keyOf(link), link, null, false));
            }
        }
    }

    private synchronized void storeAndDrop(Links links, Runnable dropping) {
        LinkStorage storage = replica.guards().storage();
        sweep.between(() -> storage.set(links.index(), LinkStorage.Phase.STORING));
        try {
            if (tryStore(links)) {
                storage.set(links.index(), LinkStorage.Phase.STORED);
            }
            dropping.run();
        } finally {
            sweep.between(() -> storage.set(links.index(), LinkStorage.Phase.INDEXED));
        }
    }

    /** Returns false on a full device. The index then takes the guard table with it, which the next writer builds again. */
    private boolean tryStore(Links links) {
        // After this command, the index has the rows of all writers that have stored no link.
        write(
                List.of(new ItemCommand.CheckItem(
                        links.guards().keyOf(new PrimaryKey(GuardItems.NO_ROW, GuardItems.NO_ROW)), null, false)),
                1);
        KeyRange all = links.index().keyspace().all();
        try (OrderedStore.Entries entries = replica.store().range(all.from(), all.to(), false)) {
            List<Command> puts = new ArrayList<>();
            while (entries.next()) {
                Item entry = links.table().current(ItemEncoding.decode(entries.value()));
                if (!links.index().keyspace().hasNull(entry)) {
                    links.addPuts(entry, puts);
                }
                if (puts.size() >= PAGE_LINKS) {
                    write(puts, 1);
                    puts.clear();
                }
            }
            write(puts, 1);
            return true;
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.STORAGE_FULL) {
                return false;
            }
            throw failure.code() == ErrorCode.MOVED || failure.code() == ErrorCode.GUARDED
                    ? StoreException.schemaChanged(links.table().name())
                    : failure;
        }
    }

    private void write(List<Command> puts, int attempt) {
        CallLimit.current().check();
        List<Pending<Result>> results = group.propose(puts);
        for (int i = 0; i < puts.size(); i++) {
            try {
                Result unused = results.get(i).get();
            } catch (StoreException refusal) {
                boolean isLocked =
                        refusal.code() == ErrorCode.TRANSACTION_CONFLICT || refusal.code() == ErrorCode.GUARDED;
                if (!isLocked || !pause.test(attempt)) {
                    throw refusal;
                }
                write(List.of(puts.get(i)), attempt + 1);
            }
        }
    }
}
