package io.partita.engine.partitions.catalog;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A catalog in the system rows of a replica's store: one row for the counters, one for each table and stream, and one
 * for the copies of tables that have been given up.
 */
public final class CatalogEncoding {
    private static final String TABLES = "tables";
    private static final String STREAMS = "streams";

    private CatalogEncoding() {}

    /**
     * What the store holds; an empty catalog if it is new.
     *
     * @throws StoreException CORRUPTION if there is something else
     */
    public static Catalog read(OrderedStore store) {
        byte[] counters = store.get(SystemKeys.counters());
        if (counters == null) {
            return Catalog.EMPTY;
        }
        try {
            return new Catalog(
                    decodeCounters(ItemEncoding.decode(counters)),
                    readTombstones(store),
                    rows(store, SystemKeys.tables(), TableEncoding::decode),
                    new TableStreams(rows(
                            store,
                            SystemKeys.streams(),
                            row -> StreamEncoding.decode(new StoredMap(row.attributes())))));

        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new StoreException(ErrorCode.CORRUPTION, "The catalog in this store cannot be read: " + e, e);
        }
    }

    private static <T> List<T> rows(OrderedStore store, KeyRange range, Function<Item, T> decoding) {
        List<T> all = new ArrayList<>();
        try (OrderedStore.Entries rows = store.range(range.from(), range.to(), false)) {
            while (rows.next()) {
                all.add(decoding.apply(ItemEncoding.decode(rows.value())));
            }
        }
        return all;
    }

    /** Adds to the batch what makes the next catalog of the one before. */
    public static void write(WriteBatch batch, Catalog before, Catalog next) {
        batch.put(SystemKeys.counters(), ItemEncoding.encode(encodeCounters(next.counters())));
        if (next.tombstones().equals(Tombstones.NOTHING)) {
            // As if there never had been anything: what replicas hold does not say which commands they committed
            // together.
            batch.delete(SystemKeys.tombstones());
        } else if (!next.tombstones().equals(before.tombstones())) {
            batch.put(SystemKeys.tombstones(), ItemEncoding.encode(encodeTombstones(next.tombstones())));
        }
        for (Table table : before.tables()) {
            if (next.table(table.id()) == null) {
                batch.delete(SystemKeys.table(table.id()));
            }
        }
        for (Table table : next.tables()) {
            if (before.table(table.id()) != table) {
                batch.put(SystemKeys.table(table.id()), ItemEncoding.encode(TableEncoding.encode(table)));
            }
        }
        writeStreams(batch, before.streams().all(), next.streams().all());
    }

    private static void writeStreams(WriteBatch batch, List<TableStream> before, List<TableStream> next) {
        Set<TableStream> unchanged = new HashSet<>(before);
        unchanged.retainAll(new HashSet<>(next));
        before.stream().filter(stream -> !unchanged.contains(stream)).forEach(stream -> batch.delete(row(stream)));
        next.stream()
                .filter(stream -> !unchanged.contains(stream))
                .forEach(stream -> batch.put(row(stream), ItemEncoding.encode(Item.of(StreamEncoding.encode(stream)))));
    }

    private static byte[] row(TableStream stream) {
        return SystemKeys.stream(stream.table(), stream.created().toEpochMilli());
    }

    private static Item encodeTombstones(Tombstones tombstones) {
        return Item.of(new TreeMap<>(Map.of(
                "floor",
                AttributeValue.of(tombstones.floor()),
                TABLES,
                DefinitionEncoding.list(
                        List.copyOf(tombstones.tables().entrySet()),
                        table -> DefinitionEncoding.document(Map.of(
                                "id", AttributeValue.of(table.getKey()),
                                "version", AttributeValue.of(table.getValue())))))));
    }

    private static Tombstones readTombstones(OrderedStore store) {
        byte[] row = store.get(SystemKeys.tombstones());
        if (row == null) {
            return Tombstones.NOTHING;
        }
        StoredMap document = new StoredMap(ItemEncoding.decode(row).attributes());
        NavigableMap<Integer, Long> tables = new TreeMap<>();
        for (StoredMap table : document.documents(TABLES)) {
            tables.put(table.integer("id"), table.number("version"));
        }
        return new Tombstones(tables, document.number("floor"));
    }

    private static Item encodeCounters(Catalog.Counters counters) {
        return Item.of(new TreeMap<>(Map.of(
                "nextId", AttributeValue.of(counters.nextId()),
                "version", AttributeValue.of(counters.version()))));
    }

    private static Catalog.Counters decodeCounters(Item item) {
        StoredMap document = new StoredMap(item.attributes());
        return new Catalog.Counters(document.integer("nextId"), document.number("version"));
    }

    /** All tables as one document, for processes that do not keep the catalog; copies that have been given up are not in it. */
    public static Item encode(Catalog catalog) {
        Map<String, AttributeValue> document =
                new TreeMap<>(encodeCounters(catalog.counters()).attributes());
        document.put(
                TABLES,
                DefinitionEncoding.list(
                        catalog.tables(),
                        table -> AttributeValue.of(TableEncoding.encode(table).attributes())));
        if (!catalog.streams().all().isEmpty()) {
            document.put(
                    STREAMS,
                    DefinitionEncoding.list(
                            catalog.streams().all(), stream -> AttributeValue.of(StreamEncoding.encode(stream))));
        }
        return Item.of(document);
    }

    /**
     * The catalog of a document.
     *
     * @throws StoreException CORRUPTION if it is something else
     */
    public static Catalog decode(Item item) {
        try {
            StoredMap document = new StoredMap(item.attributes());
            List<Table> tables = document.documents(TABLES).stream()
                    .map(table -> TableEncoding.decode(Item.of(table.entries())))
                    .toList();
            List<TableStream> streams = document.has(STREAMS)
                    ? document.documents(STREAMS).stream()
                            .map(StreamEncoding::decode)
                            .toList()
                    : List.of();
            return new Catalog(decodeCounters(item), Tombstones.NOTHING, tables, new TableStreams(streams));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new StoreException(ErrorCode.CORRUPTION, "A catalog is damaged: " + e, e);
        }
    }
}
