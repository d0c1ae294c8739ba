package io.partita.engine.cache;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.cache.CachedTable.ItemKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends writes to the store, and brings the cache up to date before it answers. Its reads pass by. */
final class WritingStore extends ForwardingStore {
    private final CacheParts parts;
    private final CacheListener listener;

    /**
     * A write that is under way.
     *
     * @param key null if the table or the key of the item is not known
     */
    private record Begun(WriteRequest request, @Nullable ItemKey key, Entries.@Nullable Write lease) {}

    /** How a write has ended. */
    private enum Ending {
        /** The item is what the request says. */
        WRITTEN,
        /** The item may be anything, but the write is over. */
        OVER,
        UNKNOWN;

        static Ending of(StoreException failure) {
            return failure.code().outcome() == ErrorCode.Outcome.UNKNOWN
                            || failure.code() == ErrorCode.TRANSACTION_IN_PROGRESS
                    ? UNKNOWN
                    : OVER;
        }
    }

    WritingStore(CacheParts parts, CacheListener listener) {
        super(parts.store());
        this.parts = parts;
        this.listener = listener;
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return through(List.of(request), () -> super.write(request), (response, position) -> Ending.WRITTEN);
    }

    @Override
    public Pending<WriteResponse> begin(WriteRequest request) {
        return Pending.refused();
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        return through(
                writes,
                () -> super.writeEach(writes),
                (outcomes, position) -> outcomes.get(position) instanceof WriteOutcome.Failed failed
                        ? Ending.of(failed.failure())
                        : Ending.WRITTEN);
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        return through(
                request.writes(),
                () -> super.batchWrite(request),
                (response, position) -> response.unprocessed().isEmpty() ? Ending.WRITTEN : Ending.OVER);
    }

    /** A repeated token succeeds without a write, so the items of a transaction are only evicted. */
    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        return through(request.writes(), () -> super.transactWrite(request), (response, position) -> Ending.OVER);
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        return changing(
                request.published(),
                true,
                () -> through(request.writes(), () -> super.commit(request), (consumed, position) -> Ending.OVER));
    }

    private <T> T through(List<WriteRequest> writes, Supplier<T> call, BiFunction<T, Integer, Ending> endings) {
        List<Begun> begun = new ArrayList<>(writes.size());
        IntFunction<Ending> ending = position -> Ending.UNKNOWN;
        try {
            writes.forEach(write -> begun.add(announce(write)));
            T answer = call.get();
            ending = position -> endings.apply(answer, position);
            return answer;
        } catch (StoreException failure) {
            ending = position -> Ending.of(failure);
            throw failure;
        } finally {
            List<CacheListener.Change> changes = new ArrayList<>(begun.size());
            for (int i = 0; i < begun.size(); i++) {
                if (!(begun.get(i).request() instanceof WriteRequest.Check)) {
                    end(begun.get(i), ending.apply(i), changes);
                }
            }
            listener.written(changes);
        }
    }

    private Begun announce(WriteRequest write) {
        CachedTable table =
                write instanceof WriteRequest.Check ? null : parts.tables().use(write.table());
        PrimaryKey primary = table == null ? null : keyOf(table, write);
        ItemKey key = primary == null ? null : new ItemKey(table, primary);
        return new Begun(write, key, key == null ? null : parts.entries().beginWrite(key));
    }

    private static @Nullable PrimaryKey keyOf(CachedTable table, WriteRequest write) {
        if (write instanceof WriteRequest.Put put) {
            return table.keyOf(put.item());
        }
        return write instanceof WriteRequest.UpdateItem update ? update.key() : ((WriteRequest.Delete) write).key();
    }

    private void end(Begun write, Ending ending, List<CacheListener.Change> changes) {
        String name = write.request().table();
        ItemKey key = write.key();
        long doubt = ending == Ending.UNKNOWN ? CachedTables.DOUBT_NANOS : 0;
        if (key != null) {
            Entries.Held value = ending == Ending.WRITTEN ? written(key, write.request()) : null;
            parts.tables().invalidatePages(key.table(), key.key(), doubt);
            parts.entries().end(key, write.lease(), value);
            if (!key.table().equals(parts.tables().known(name))) {
                parts.tables().invalidate(name, key.key(), doubt, bytes -> false);
            }
        } else if (CachedTables.isNeverCached(name)) {
            return;
        } else {
            parts.tables().forget(name, doubt);
        }
        changes.add(new CacheListener.Change(name, key == null ? null : key.key(), ending == Ending.UNKNOWN));
    }

    /** Only the store knows the item after an update. */
    private Entries.@Nullable Held written(ItemKey key, WriteRequest write) {
        return write instanceof WriteRequest.UpdateItem || !key.table().isReadable()
                ? null
                : parts.freshness(key.table(), key.key())
                        .hold(key, write instanceof WriteRequest.Put put ? put.item() : null);
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        return changing(List.of(definition.name()), false, () -> super.createTable(definition));
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        return changing(List.of(update.table(), update.nameAfter()), false, () -> super.updateTable(update));
    }

    @Override
    public void deleteTable(String table) {
        changing(List.of(table), false, () -> {
            super.deleteTable(table);
            return table;
        });
    }

    /** @param writesRows whether items may still change after an unknown outcome */
    private <T> T changing(List<String> tables, boolean writesRows, Supplier<T> change) {
        boolean isUnknown = false;
        try {
            return change.get();
        } catch (StoreException failure) {
            isUnknown = writesRows && Ending.of(failure) == Ending.UNKNOWN;
            throw failure;
        } finally {
            if (!tables.isEmpty()) {
                forget(
                        tables.stream()
                                .filter(table -> !ForkName.isFork(table))
                                .distinct()
                                .toList(),
                        isUnknown);
            }
        }
    }

    private void forget(List<String> tables, boolean isUnknown) {
        tables.forEach(table -> parts.tables().forget(table, isUnknown ? CachedTables.DOUBT_NANOS : 0));
        listener.written(tables.stream()
                .map(table -> new CacheListener.Change(table, null, isUnknown))
                .toList());
    }

    @Override
    public void close() {
        // The store belongs to the caller that opened it.
    }
}
