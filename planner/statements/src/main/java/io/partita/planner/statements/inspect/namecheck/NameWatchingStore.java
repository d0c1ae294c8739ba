package io.partita.planner.statements.inspect.namecheck;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks for missing names in the items of each read, also in those that its filter drops. Callers get the answers of the
 * underlying store, for the same read units.
 */
public final class NameWatchingStore extends ForwardingStore {
    private final MissingNames missing;

    public NameWatchingStore(ItemStore store, MissingNames missing) {
        super(store);
        this.missing = missing;
    }

    @Override
    public GetResponse get(GetRequest request) {
        Projection wide = widened(request.table(), request.projection());
        GetResponse response = super.get(
                new GetRequest(request.table(), request.key(), wide, request.consistent(), request.snapshot()));
        Item item = response.item();
        if (item == null) {
            return response;
        }
        missing.observe(request.table(), item);
        return wide.equals(request.projection())
                ? response
                : new GetResponse(request.projection().apply(item), response.consumed());
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        Projection wide = widened(request.table(), request.projection());
        BatchGetResponse response = super.batchGet(
                new BatchGetRequest(request.table(), request.keys(), wide, request.consistent(), request.snapshot()));
        response.items().forEach(item -> missing.observe(request.table(), item));
        return new BatchGetResponse(
                response.items().stream().map(request.projection()::apply).toList(),
                response.unprocessed(),
                response.consumed());
    }

    @Override
    public Page query(QueryRequest request) {
        return page(
                request.table(),
                request.index(),
                request.options(),
                options -> super.query(request.withOptions(options)));
    }

    @Override
    public Page scan(ScanRequest request) {
        return page(
                request.table(),
                request.index(),
                request.options(),
                options -> super.scan(request.withOptions(options)));
    }

    /** Lets items with a missing name pass the filter of the store, and applies the filter here. */
    private Page page(String table, @Nullable String index, ReadOptions options, Function<ReadOptions, Page> read) {
        List<String> sought = missing.of(table);
        Condition filter = options.filter();
        Set<String> named = attributes(options.projection());
        if (filter != null) {
            named.addAll(NamedAttributes.of(filter));
        }
        boolean isWhole = options.projection().isAll() && !options.countOnly();
        if (!isWhole) {
            sought.retainAll(named);
        }
        if (sought.isEmpty()) {
            return read.apply(options);
        }
        // A local index would fetch the attributes that it lacks, for further units.
        boolean seeksCase = index == null && missing.ignoresCase(table);
        Page page = read.apply(new ReadOptions(
                filter == null || seeksCase ? null : orAnyOf(filter, sought),
                isWhole || seeksCase ? Projection.ALL : projection(named),
                false,
                options.consistent(),
                options.limit(),
                options.startKey(),
                options.snapshot()));
        List<Item> items = new ArrayList<>();
        for (Item item : page.items()) {
            missing.observe(table, item);
            if (filter == null || filter.test(item)) {
                items.add(options.projection().apply(item));
            }
        }
        return new Page(
                options.countOnly() ? List.of() : items,
                items.size(),
                page.scannedCount(),
                page.lastKey(),
                page.consumed());
    }

    /** Returns no filter for several attributes, because the planner leaves little room in an expression. */
    private static @Nullable Condition orAnyOf(Condition filter, List<String> attributes) {
        return attributes.size() > 1
                ? null
                : new Condition.Or(List.of(filter, new Condition.Exists(Path.of(attributes.get(0)))));
    }

    /** A projected path that leads nowhere hides its attribute, so that attribute is read whole. */
    private Projection widened(String table, Projection projection) {
        if (missing.ignoresCase(table)) {
            return Projection.ALL;
        }
        for (Path path : projection.paths()) {
            if (!path.isTopLevel() && missing.of(table).contains(path.attribute())) {
                return projection(attributes(projection));
            }
        }
        return projection;
    }

    private static Set<String> attributes(Projection projection) {
        return projection.paths().stream().map(Path::attribute).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Projection projection(Set<String> attributes) {
        return Projection.of(attributes.stream().map(Path::of).toList());
    }
}
