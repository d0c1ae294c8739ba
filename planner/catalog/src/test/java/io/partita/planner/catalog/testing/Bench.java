package io.partita.planner.catalog.testing;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ItemStoreProvider;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.TransactionOptions;
import io.partita.planner.values.session.Workers;
import io.partita.planner.values.testing.Scalars;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A store in memory with a table {@code items} of items, and a catalog over it: key {@code p} (string) and
 * {@code s} (number), a local index {@code by_l} on {@code l} (string), global indexes {@code by_g} on {@code g}
 * (string) and {@code s} with everything in it, and {@code keys_g} with the keys only. Time stands still unless a test
 * moves it.
 */
public final class Bench implements AutoCloseable {
    public static final KeySchema KEY = schema("p", AttributeType.S, "s", AttributeType.N);

    /** A session whose statements write row by row, as they do at Amazon and above the limit of a transaction. */
    public static final SessionOptions ROW_BY_ROW = SessionOptions.DEFAULT.withTransactions(new TransactionOptions(
            false, TransactionOptions.AtomicStatements.FALSE, Duration.ofSeconds(1), Duration.ofHours(1)));

    private final ObservedStore store;
    private final ExecutorService threads = Executors.newFixedThreadPool(4);
    private final AtomicLong now = new AtomicLong();
    private final List<Duration> pauses = new ArrayList<>();
    private final Workers workers;
    private final SqlCatalog catalog;

    public Bench() {
        this.store = new ObservedStore(memory());
        this.workers = new Workers(threads, 4, pauses::add);
        this.catalog = new SqlCatalog(store, clock(), Runnable::run);
    }

    /** A store in memory, which the caller closes. */
    public static ItemStore memory() {
        return ServiceLoader.load(ItemStoreProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.accepts(new StoreLocation.Memory()))
                .findFirst()
                .orElseThrow()
                .open(new StoreLocation.Memory());
    }

    /** With the table {@code items}, empty. */
    public static Bench withTable() {
        Bench bench = new Bench();
        bench.store.createTable(new TableDefinition(
                "items",
                KEY,
                List.of(),
                List.of(
                        new IndexDefinition(
                                "by_l",
                                IndexDefinition.Scope.LOCAL,
                                schema("p", AttributeType.S, "l", AttributeType.S),
                                IndexProjection.ALL),
                        new IndexDefinition(
                                "by_g",
                                IndexDefinition.Scope.GLOBAL,
                                schema("g", AttributeType.S, "s", AttributeType.N),
                                IndexProjection.ALL),
                        new IndexDefinition(
                                "keys_g",
                                IndexDefinition.Scope.GLOBAL,
                                schema("g", AttributeType.S, "s", AttributeType.N),
                                IndexProjection.KEYS_ONLY)),
                Map.of()));
        return bench;
    }

    public static KeySchema schema(String partition, AttributeType type, String sort, AttributeType sortType) {
        return new KeySchema(new KeyAttribute(partition, type), new KeyAttribute(sort, sortType));
    }

    public static Item item(Object... namesAndValues) {
        Map<String, AttributeValue> attributes = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            attributes.put((String) namesAndValues[i], Scalars.value(namesAndValues[i + 1]));
        }
        return Item.of(attributes);
    }

    public void put(Item... items) {
        for (Item item : items) {
            store.write(new WriteRequest.Put("items", item, WriteOptions.DEFAULT));
        }
        store.forget();
    }

    public ObservedStore store() {
        return store;
    }

    public ItemStore plainStore() {
        return store;
    }

    public SqlCatalog catalog() {
        return catalog;
    }

    public SqlTable table() {
        return catalog.table("items");
    }

    public Workers workers() {
        return workers;
    }

    /** What the workers would have waited. */
    public List<Duration> pauses() {
        return pauses;
    }

    public InstantSource clock() {
        return () -> Instant.ofEpochMilli(now.get());
    }

    public void advance(Duration duration) {
        now.addAndGet(duration.toMillis());
    }

    public static Arguments arguments(@Nullable Object... values) {
        List<@Nullable AttributeValue> arguments = new ArrayList<>();
        for (Object value : values) {
            arguments.add(value == null ? null : Scalars.value(value));
        }
        return new Arguments(arguments);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        store.close();
    }
}
