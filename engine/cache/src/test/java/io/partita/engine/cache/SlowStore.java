package io.partita.engine.cache;

import static io.partita.engine.api.contract.Samples.PK_SK;
import static io.partita.engine.api.contract.Samples.global;
import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static io.partita.engine.api.contract.Samples.value;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A store in memory with a table, at which other things happen while a request is on its way there or back. */
final class SlowStore extends ForwardingStore {
    static final String TABLE = "items";
    static final String INDEX = "by_group";

    final AtomicInteger reads = new AtomicInteger();
    final ItemStore truth;

    /** Runs between a read and its answer. */
    volatile Runnable afterRead = () -> {};

    /** Gets each write, and decides when it happens and what its caller learns. */
    volatile Function<Supplier<WriteResponse>, WriteResponse> delivery = Supplier::get;

    SlowStore(@Nullable StreamView view) {
        this(new EmbeddedItemStoreProvider().open(new StoreLocation.Memory()));
        truth.createTable(TableDefinition.of(TABLE, PK_SK)
                .withIndexes(List.of(global(INDEX, "g", IndexProjection.ALL)))
                .withSettings(TableSettings.DEFAULT.withStream(StreamSettings.of(view))));
    }

    private SlowStore(ItemStore truth) {
        super(truth);
        this.truth = truth;
    }

    private <T> T answer(T answer) {
        reads.incrementAndGet();
        afterRead.run();
        return answer;
    }

    @Override
    public GetResponse get(GetRequest request) {
        return answer(super.get(request));
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        return answer(super.batchGet(request));
    }

    @Override
    public Page query(QueryRequest request) {
        return answer(super.query(request));
    }

    @Override
    public Page scan(ScanRequest request) {
        return answer(super.scan(request));
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return delivery.apply(() -> super.write(request));
    }

    static GetRequest get(String partition, int sort) {
        return new GetRequest(TABLE, key(partition, sort), Projection.ALL, false);
    }

    static QueryRequest query(@Nullable String index, String partition) {
        return new QueryRequest(TABLE, index, KeyCondition.of(value(partition)), true, ReadOptions.DEFAULT);
    }

    static WriteRequest put(String partition, int sort, Object value) {
        return new WriteRequest.Put(
                TABLE, item("pk", partition, "sk", sort, "g", "all", "v", value), WriteOptions.DEFAULT);
    }
}
