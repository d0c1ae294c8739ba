package io.partita.planner.writes.transaction;

import io.partita.engine.api.DirectTable;
import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.request.Snapshot;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Forwards the reads of some tables to another store than all other calls. */
public abstract class RoutedReads extends ForwardingStore {
    private final ItemStore below;

    public RoutedReads(ItemStore below) {
        super(below);
        this.below = below;
    }

    /**
     * Returns the store that answers a read, or null for the one below.
     *
     * @param start where the previous page of a range has ended
     */
    protected abstract @Nullable ItemStore route(String table, @Nullable Item start);

    private ItemStore reader(String table, @Nullable Item start) {
        return Objects.requireNonNullElse(route(table, start), below);
    }

    @Override
    public GetResponse get(GetRequest request) {
        return reader(request.table(), null).get(request);
    }

    @Override
    public Pending<GetResponse> begin(GetRequest request) {
        return reader(request.table(), null).begin(request);
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        return reader(request.table(), null).batchGet(request);
    }

    @Override
    public @Nullable DirectTable direct(String table) {
        return reader(table, null).direct(table);
    }

    @Override
    public Page query(QueryRequest request) {
        return reader(request.table(), request.options().startKey()).query(request);
    }

    @Override
    public SearchResponse search(SearchRequest request) {
        return reader(request.table(), null).search(request);
    }

    @Override
    public Page scan(ScanRequest request) {
        return reader(request.table(), request.options().startKey()).scan(request);
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, boolean consistent) {
        return reader(table, null).count(table, index, consistent);
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, Snapshot snapshot) {
        return reader(table, null).count(table, index, snapshot);
    }
}
