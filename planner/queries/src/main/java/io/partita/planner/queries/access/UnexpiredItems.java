package io.partita.planner.queries.access;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Expiry;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.SqlCatalog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A store whose reads pass over the items that have expired at the start of a statement. Writes by key still find them. */
public final class UnexpiredItems extends ForwardingStore implements UndoingStore {
    private final ItemStore store;
    private final SqlCatalog catalog;
    private final Instant now;

    public UnexpiredItems(ItemStore store, SqlCatalog catalog, Instant now) {
        super(store);
        this.store = store;
        this.catalog = catalog;
        this.now = now;
    }

    @Override
    public boolean undoesFailures() {
        return store instanceof UndoingStore undoing && undoing.undoesFailures();
    }

    private @Nullable String attribute(String table) {
        return catalog.timeToLive(table).attribute();
    }

    private static Projection with(Projection projection, List<String> attributes) {
        if (projection.isAll()) {
            return projection;
        }
        List<Path> paths = new ArrayList<>(projection.paths());
        paths.removeIf(path -> attributes.contains(path.attribute()));
        attributes.stream().distinct().map(Path::of).forEach(paths::add);
        return Projection.of(paths);
    }

    private List<Item> unexpired(List<Item> items, String attribute, Projection asked) {
        Condition hasExpired = Expiry.at(attribute, now);
        return items.stream()
                .filter(item -> !hasExpired.test(item))
                .map(asked::apply)
                .toList();
    }

    @Override
    public GetResponse get(GetRequest request) {
        String attribute = attribute(request.table());
        if (attribute == null) {
            return store.get(request);
        }
        GetResponse read = store.get(new GetRequest(
                request.table(),
                request.key(),
                with(request.projection(), List.of(attribute)),
                request.consistent(),
                request.snapshot()));
        List<Item> items = unexpired(Stream.ofNullable(read.item()).toList(), attribute, request.projection());
        return new GetResponse(items.isEmpty() ? null : items.get(0), read.consumed());
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        String attribute = attribute(request.table());
        if (attribute == null) {
            return store.batchGet(request);
        }
        BatchGetResponse read = store.batchGet(new BatchGetRequest(
                request.table(),
                request.keys(),
                with(request.projection(), List.of(attribute)),
                request.consistent(),
                request.snapshot()));
        return new BatchGetResponse(
                unexpired(read.items(), attribute, request.projection()), read.unprocessed(), read.consumed());
    }

    @Override
    public Page query(QueryRequest request) {
        return page(
                request.table(),
                request.index(),
                request.options(),
                options -> store.query(request.withOptions(options)));
    }

    @Override
    public Page scan(ScanRequest request) {
        return page(
                request.table(),
                request.index(),
                request.options(),
                options -> store.scan(request.withOptions(options)));
    }

    /** The store takes no filter on a key, so the items are tested here. */
    private Page page(String table, @Nullable String index, ReadOptions asked, Function<ReadOptions, Page> reading) {
        String attribute = attribute(table);
        if (attribute == null) {
            return reading.apply(asked);
        }
        TableDefinition definition = catalog.table(table).description().definition();
        boolean isRead = index == null || asked.projection().whole() || holds(definition, index, attribute);
        List<String> needed = isRead
                ? List.of(attribute)
                : definition.key().attributes().stream()
                        .map(KeySchema.KeyAttribute::name)
                        .toList();
        Projection projection = with(asked.countOnly() ? projection(needed.get(0)) : asked.projection(), needed);
        Page read = reading.apply(new ReadOptions(
                asked.filter(),
                projection,
                false,
                asked.consistent(),
                asked.limit(),
                asked.startKey(),
                asked.snapshot()));
        Consumed consumed = read.consumed();
        List<Item> items = new ArrayList<>();
        if (isRead) {
            items.addAll(unexpired(read.items(), attribute, asked.projection()));
        } else {
            // The index lacks the attribute, so the table has to say which of its entries have expired.
            for (Item entry : read.items()) {
                GetResponse item = get(new GetRequest(
                        table,
                        KeyValues.of(definition.key(), entry),
                        projection(attribute),
                        asked.consistent(),
                        asked.snapshot()));
                consumed = consumed.plus(item.consumed());
                if (item.item() != null) {
                    items.add(asked.projection().apply(entry));
                }
            }
        }
        return new Page(
                asked.countOnly() ? List.of() : items, items.size(), read.scannedCount(), read.lastKey(), consumed);
    }

    private static Projection projection(String attribute) {
        return Projection.of(List.of(Path.of(attribute)));
    }

    private static boolean holds(TableDefinition table, String index, String attribute) {
        return table.key().contains(attribute)
                || table.index(index).stream()
                        .anyMatch(found -> found.projection().kind() == IndexProjection.Kind.ALL
                                || found.projection().included().contains(attribute)
                                || found.key().contains(attribute));
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, boolean consistent) {
        return attribute(table) == null ? store.count(table, index, consistent) : OptionalLong.empty();
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, Snapshot snapshot) {
        return attribute(table) == null ? store.count(table, index, snapshot) : OptionalLong.empty();
    }
}
