package io.partita.engine.api.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An ordered table of seeded rows, whose random ranges must give what filtering and sorting the rows gives. */
public final class RandomRanges {
    public static final String INDEX = "ordered";

    private static final List<String> LETTERS = List.of("a", "b", "\0", "\uffff", "😀", "a long common prefix/");
    private static final byte[] BYTES = {0, 1, 0x40, (byte) 0xff};

    private final Random random;
    private final TableDefinition definition;
    private final Map<PrimaryKey, Item> rows = new LinkedHashMap<>();

    /** Three successive seeds give every key attribute every type. */
    public RandomRanges(String table, int seed) {
        this.random = new Random(seed);
        KeySchema key = new KeySchema(attribute("pk", seed), attribute("sk", seed + 1));
        List<KeyAttribute> indexed = List.of(attribute("a", seed + 2), attribute("b", seed), attribute("c", seed + 1));
        int parts = 1 + Math.floorMod(seed, 2);
        KeySchema indexKey =
                new KeySchema(indexed.subList(0, parts), indexed.subList(parts, 3)).inOrder(Set.of("a", "b"));
        this.definition = TableDefinition.of(table, key.inOrder())
                .withIndexes(List.of(
                        new IndexDefinition(INDEX, IndexDefinition.Scope.GLOBAL, indexKey, IndexProjection.ALL)));
    }

    private static KeyAttribute attribute(String name, int number) {
        return new KeyAttribute(
                name, List.of(AttributeType.S, AttributeType.N, AttributeType.B).get(Math.floorMod(number, 3)));
    }

    public TableDefinition definition() {
        return definition;
    }

    /** Writes new rows, and replaces or deletes a few. */
    public void write(ItemStore store, int count) {
        Map<PrimaryKey, WriteRequest> writes = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            Item row = row();
            PrimaryKey key = definition.key().keyOf(row);
            rows.put(key, row);
            writes.put(key, new WriteRequest.Put(definition.name(), row, WriteOptions.DEFAULT));
            if (random.nextInt(10) == 0) {
                PrimaryKey gone = definition.key().keyOf(anyRow());
                rows.remove(gone);
                writes.put(gone, new WriteRequest.Delete(definition.name(), gone, WriteOptions.DEFAULT));
            }
        }
        assertThat(store.writeEach(List.copyOf(writes.values()))).allMatch(WriteOutcome.Done.class::isInstance);
    }

    public Item anyRow() {
        return List.copyOf(rows.values()).get(random.nextInt(rows.size()));
    }

    private Item row() {
        Map<String, AttributeValue> row = new HashMap<>(Map.of("kept", AttributeValue.of(random.nextBoolean())));
        for (KeyAttribute attribute : key(INDEX).orderOf(definition.key())) {
            if (definition.key().contains(attribute.name()) || random.nextInt(5) > 0) {
                row.put(attribute.name(), value(attribute.type()));
            }
        }
        return Item.of(row);
    }

    private AttributeValue value(AttributeType type) {
        byte[] bytes = new byte[1 + random.nextInt(3)];
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = BYTES[random.nextInt(BYTES.length)];
            text.append(LETTERS.get(random.nextInt(LETTERS.size())));
        }
        return switch (type) {
            case S -> AttributeValue.of(text.toString());
            case B -> AttributeValue.of(bytes);
            default -> AttributeValue.of(BigDecimal.valueOf(random.nextInt(-12, 13), 65 * random.nextInt(-1, 3)));
        };
    }

    private KeySchema key(@Nullable String index) {
        return index == null ? definition.key() : definition.indexes().get(0).key();
    }

    /** Reads some random ranges, page by page, with these options and a random limit and filter. */
    public void check(ItemStore store, int ranges, ReadOptions base) {
        for (int i = 0; i < ranges; i++) {
            String index = random.nextBoolean() ? null : INDEX;
            Item near = anyRow();
            OrderedRange range = new OrderedRange(
                    bound(key(index), near),
                    bound(key(index), random.nextBoolean() ? near : anyRow()),
                    random.nextBoolean());
            Condition filter = random.nextInt(3) == 0 ? Samples.equal("kept", true) : null;
            ScanRequest request = ScanRequest.of(
                    definition.name(), index, range, base.withFilter(filter).withLimit(10 * random.nextInt(8)));
            assertThat(readAll(store, request))
                    .as("%s", request)
                    .isEqualTo(expected(key(index), range)
                            .filter(row -> filter == null || filter.test(row))
                            .toList());
        }
    }

    private OrderedRange.Bound bound(KeySchema key, Item near) {
        List<KeyAttribute> order = key.orderOf(definition.key());
        List<AttributeValue> values = new ArrayList<>();
        for (KeyAttribute attribute : order.subList(0, random.nextInt(order.size() + 1))) {
            values.add(
                    random.nextInt(6) == 0
                            ? value(attribute.type())
                            : Objects.requireNonNullElse(near.get(attribute.name()), AttributeValue.nullValue()));
        }
        boolean mayBePrefix = !values.isEmpty()
                && Set.of(AttributeType.S, AttributeType.B)
                        .contains(values.get(values.size() - 1).type());
        return new OrderedRange.Bound(
                values, List.of(OrderedRange.Side.values()).get(random.nextInt(mayBePrefix ? 3 : 2)));
    }

    private Stream<Item> expected(KeySchema key, OrderedRange range) {
        TreeMap<List<AttributeValue>, Item> sorted = new TreeMap<>(OrderedRange::compare);
        for (Item row : rows.values()) {
            List<AttributeValue> values = key.valuesOf(definition.key(), row);
            if (values != null && range.contains(values)) {
                sorted.put(values, row);
            }
        }
        return (range.ascending() ? sorted : sorted.descendingMap()).values().stream();
    }

    /** The segments of a plain scan show every row once, and in the index none with a NULL. */
    public void checkScans(ItemStore store, int segments) {
        for (String index : Arrays.asList(null, INDEX)) {
            List<Item> found = new ArrayList<>();
            for (int segment = 0; segment < segments; segment++) {
                found.addAll(readAll(
                        store,
                        new ScanRequest(
                                definition.name(),
                                index,
                                segment,
                                segments,
                                ReadOptions.DEFAULT.withConsistent(true).withLimit(25))));
            }
            List<Item> expected =
                    expected(key(index).hashed(), OrderedRange.ALL).toList();
            assertThat(found).hasSameSizeAs(expected);
            assertThat(Set.copyOf(found)).isEqualTo(Set.copyOf(expected));
        }
    }

    private static List<Item> readAll(ItemStore store, ScanRequest request) {
        List<Item> items = new ArrayList<>();
        Item start = null;
        do {
            Page page = store.scan(request.withOptions(request.options().startingAfter(start)));
            items.addAll(page.items());
            start = page.lastKey();
        } while (start != null);
        return items;
    }
}
