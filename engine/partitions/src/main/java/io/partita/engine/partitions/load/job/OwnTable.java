package io.partita.engine.partitions.load.job;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.archive.Document;
import io.partita.engine.partitions.catalog.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A hidden table of the engine, which is created with its first row. Reads are strongly consistent. Safe for any number of threads. */
public final class OwnTable {
    public static final String PREFIX = Table.HIDDEN + "partita" + Table.HIDDEN;

    private static final String DATA = "data";

    private static final String GROUP = "group";
    private static final String ID = "id";
    public static final Condition ABSENT = new Condition.NotExists(Path.of(ID));

    private final EngineParts engine;
    private final ItemStore store;
    private final String name;

    public OwnTable(EngineParts engine, String name) {
        this.engine = engine;
        this.store = engine.routers().apply(engine.catalog());
        this.name = name;
    }

    private boolean exists() {
        return engine.catalog().catalog().table(name) != null
                || engine.catalog().refreshed().table(name) != null;
    }

    private static PrimaryKey key(String group, String id) {
        return new PrimaryKey(AttributeValue.of(group), AttributeValue.of(id));
    }

    public @Nullable Item get(String group, String id) {
        return exists()
                ? store.get(new GetRequest(name, key(group, id), Projection.ALL, true))
                        .item()
                : null;
    }

    /** The rows of a group in the order of their ids. */
    public List<Item> all(String group) {
        return rows(KeyCondition.of(AttributeValue.of(group)), null, Integer.MAX_VALUE);
    }

    /** The first rows of a group whose ids begin with a prefix and sort after another id. */
    public List<Item> page(String group, String prefix, String after, int limit) {
        KeyCondition key = new KeyCondition(
                AttributeValue.of(group),
                prefix.isEmpty() ? null : new KeyCondition.BeginsWith(AttributeValue.of(prefix)));
        if (after.isEmpty() || after.compareTo(prefix) < 0) {
            return rows(key, null, limit);
        }
        return after.startsWith(prefix)
                ? rows(key, Item.of(Map.of(GROUP, AttributeValue.of(group), ID, AttributeValue.of(after))), limit)
                : List.of();
    }

    private List<Item> rows(KeyCondition key, @Nullable Item after, int limit) {
        List<Item> rows = new ArrayList<>();
        Item start = after;
        for (boolean hasMore = exists(); hasMore; hasMore = start != null && rows.size() < limit) {
            ReadOptions options = ReadOptions.DEFAULT
                    .withConsistent(true)
                    .withLimit(limit - rows.size())
                    .startingAfter(start);
            Page page = store.query(new QueryRequest(name, null, key, true, options));
            rows.addAll(page.items());
            start = page.lastKey();
        }
        return rows;
    }

    /**
     * Writes a row, and returns whether the condition held.
     *
     * @param numbers attributes beside the data, for conditions
     */
    public boolean put(String group, String id, byte[] data, Map<String, Long> numbers, @Nullable Condition condition) {
        if (!exists()) {
            create();
        }
        Map<String, AttributeValue> row = new TreeMap<>(
                Map.of(GROUP, AttributeValue.of(group), ID, AttributeValue.of(id), DATA, AttributeValue.of(data)));
        numbers.forEach((attribute, number) -> row.put(attribute, AttributeValue.of(number)));
        return write(new WriteRequest.Put(name, Item.of(row), new WriteOptions(condition, ReturnValues.NONE, false)));
    }

    public boolean delete(String group, String id, @Nullable Condition condition) {
        return exists()
                && write(new WriteRequest.Delete(
                        name, key(group, id), new WriteOptions(condition, ReturnValues.NONE, false)));
    }

    private boolean write(WriteRequest request) {
        try {
            WriteResponse unused = store.write(request);
            return true;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED) {
                throw failure;
            }
            return false;
        }
    }

    private void create() {
        KeySchema key = new KeySchema(
                new KeySchema.KeyAttribute(GROUP, AttributeType.S), new KeySchema.KeyAttribute(ID, AttributeType.S));
        try {
            engine.create(TableDefinition.of(name, key), engine.host().now());
        } catch (StoreException failure) {
            if (engine.catalog().refreshed().table(name) == null) {
                throw failure;
            }
        }
    }

    public static Condition has(String attribute, long number) {
        return Condition.equal(Path.of(attribute), AttributeValue.of(number));
    }

    public static String id(Item row) {
        return new StoredMap(row.attributes()).text(ID);
    }

    public static long number(Item row, String attribute) {
        return new StoredMap(row.attributes()).number(attribute);
    }

    public static byte[] data(Item row) {
        return ((AttributeValue.BinaryValue) Objects.requireNonNull(row.get(DATA))).bytes();
    }

    public static <T> T decode(Item row, Function<StoredMap, T> decoding) {
        return Document.decode(data(row), "The database's record of " + id(row), decoding);
    }
}
