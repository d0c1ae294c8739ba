package io.partita.planner.execute.schema.draft;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ItemStoreProvider;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** The passing store of one draft, which is opened for its first row. Safe for any number of threads. */
final class Scratch implements AutoCloseable {

    private @Nullable ItemStore store;
    private int tables;
    private long bytes;
    private boolean isClosed;

    synchronized ItemStore store() {
        if (isClosed) {
            throw new StoreException(ErrorCode.SNAPSHOT_GONE, "The transaction of these rows has ended");
        } else if (store == null) {
            store = ServiceLoader.load(ItemStoreProvider.class, Scratch.class.getClassLoader()).stream()
                    .map(provider -> provider.get().openScratch())
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow(() -> new StoreException(
                            ErrorCode.NOT_SUPPORTED,
                            "A transaction with definitions needs partita-engine-partitions on the class path"));
        }
        return store;
    }

    /** Creates a table, and returns its name. */
    synchronized String create(KeySchema key, List<IndexDefinition> indexes) {
        return store().createTable(new TableDefinition(
                        "rows" + tables++, key, List.of(), indexes, Map.of(TableSchema.ANY_INDEX_KEYS, "true")))
                .name();
    }

    /** Counts what is written, and refuses it beyond a limit. */
    synchronized void spend(long more, long limit) {
        if (bytes + more > limit) {
            throw new QueryException(
                    QueryErrorCode.SPILL_EXCEEDED,
                    "the rows of the transaction need more than " + limit
                            + " bytes in temporary files; raise maxSpillBytes, or commit after fewer rows");
        }
        bytes += more;
    }

    void send(List<WriteRequest> writes) {
        if (!writes.isEmpty()) {
            store().writeEach(writes).forEach(WriteOutcome::response);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (store != null) {
            store.close();
        }
    }
}
