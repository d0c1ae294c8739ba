package io.partita.engine.partitions.backup;

import static io.partita.engine.partitions.backup.BackupBench.TABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.embedded.EmbeddedOptions;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random writes and conversions beside a model that rewrites at once. The sweep moves only when the test lets it, so items of many generations lie side by side. */
final class ConvertedItemsTest {

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");
    private static final ReadOptions STRONG =
            ReadOptions.DEFAULT.withConsistent(true).withLimit(7);

    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final Map<String, Map<String, AttributeValue>> model = new HashMap<>();
    private final Map<Instant, List<Item>> past = new TreeMap<>();
    private BackupBench bench;
    private Random random;

    static LongStream seeds() {
        return Seeds.several(Level.pick(6, 100));
    }

    private ScheduledExecutorService stepped() {
        waiting.clear();
        return new ScheduledThreadPoolExecutor(1) {
            @Override
            public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
                waiting.add(command);
                return super.schedule(() -> {}, delay, unit);
            }
        };
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void itemsIndexesStreamsAndRestoresAgreeWithTheModel(long seed) {
        random = new Random(seed);
        EmbeddedOptions options = EmbeddedOptions.DEFAULT.withPartitionsPerTable(4);
        bench = new BackupBench(Long.MAX_VALUE, seed % 2 == 0 ? options : options.withDeferredIndexes(), this::stepped);
        boolean renamesKey = Math.floorMod(seed, 4) < 2;
        if (!renamesKey) {
            switchOnStream();
        }
        bench.service().keepHistory(TABLE, 1);
        for (int step = 0; step < 160; step++) {
            act(step);
            if (renamesKey && step % 30 == 15) {
                rename(keyName(), "key" + step, false);
            } else if (renamesKey && step == 136) {
                switchOnStream();
            }
            assertThat(bench.scan(TABLE)).containsExactlyInAnyOrderElementsOf(items());
            Instant time = bench.tick();
            if (step % 10 == 0) {
                definition().indexes().forEach(this::check);
                past.put(time, items());
            }
        }
        assertThat(definition().settings().conversions().generation()).isPositive();
        assertThat(bench.verify()).isEqualTo(model.size());
        past.forEach((time, items) -> assertThat(bench.restoredAt(time)).containsExactlyInAnyOrderElementsOf(items));
        for (int round = 0; round < 20; round++) {
            runBackground();
        }
        assertThat(bench.store.describeTable(TABLE).size()).isEqualTo(size(items()));
        definition()
                .indexes()
                .forEach(index -> assertThat(size(check(index)))
                        .isEqualTo(bench.store
                                .describeTable(TABLE)
                                .indexes()
                                .get(index.name())
                                .size()));
        if (renamesKey) {
            assertThat(records())
                    .isNotEmpty()
                    .allSatisfy(record -> assertThat(record.keys().attributes()).containsOnlyKeys(keyName()));
        } else {
            assertThat(streamed()).containsExactlyInAnyOrderElementsOf(items());
        }
    }

    private void switchOnStream() {
        bench.store.updateTable(new TableUpdate.SwitchStream(TABLE, StreamView.NEW_AND_OLD_IMAGES));
    }

    private String keyName() {
        return definition().key().partition().name();
    }

    @Test
    void aConversionMovesNoItemAndNoEntry() {
        bench = new BackupBench();
        addIndex("byA", "a", IndexProjection.ALL);
        switchOnStream();
        for (Conversion conversion : List.of(
                new Conversion(Map.of("pk", "id"), Set.of(), Map.of()),
                new Conversion(Map.of("b", "pk"), Set.of(), Map.of()),
                new Conversion(Map.of("b", "a"), Set.of(), Map.of()),
                new Conversion(Map.of("a", "b"), Set.of("b"), Map.of()),
                new Conversion(Map.of(), Set.of(), Map.of("a", AttributeValue.of(1))),
                new Conversion(Map.of(), Set.of(), Map.of("long", AttributeValue.of("x".repeat(70_000)))))) {
            assertThat(BackupBench.refusal(() -> send(conversion)).code()).isEqualTo(ErrorCode.NOT_SUPPORTED);
        }
    }

    private void act(int step) {
        String key = "k" + random.nextInt(25);
        switch (step == 20 || step == 70 ? 0 : 1 + random.nextInt(20)) {
            case 0 ->
                addIndex(
                        "index" + step,
                        name(),
                        random.nextBoolean()
                                ? IndexProjection.ALL
                                : new IndexProjection(IndexProjection.Kind.INCLUDE, Set.of(name())));
            case 1 -> runBackground();
            case 2 -> bench.restart(() -> {});
            case 3 -> bench.service().archive();
            case 4 -> {
                String name = name();
                convert(new Conversion(Map.of(), Set.of(name), Map.of()), item -> item.remove(name));
            }
            case 5, 6 -> {
                Map<String, AttributeValue> filled = Map.of(name(), value());
                convert(new Conversion(Map.of(), Set.of(), filled), item -> filled.forEach(item::putIfAbsent));
            }
            case 7, 8, 9 -> rename(name(), name(), random.nextBoolean());
            case 10 -> {
                bench.store.write(new WriteRequest.Delete(
                        TABLE, new PrimaryKey(AttributeValue.of(key), null), WriteOptions.DEFAULT));
                model.remove(key);
            }
            case 11, 12, 13, 14 -> remove(key, name());
            default -> {
                model.put(key, new HashMap<>(Map.of(keyName(), AttributeValue.of(key))));
                NAMES.stream()
                        .filter(name -> random.nextBoolean())
                        .forEach(name -> model.get(key).put(name, value()));
                bench.put(Item.of(Map.copyOf(model.get(key))));
            }
        }
    }

    private void remove(String key, String name) {
        if (model.containsKey(key)) {
            WriteResponse response = bench.store.write(new WriteRequest.UpdateItem(
                    TABLE,
                    new PrimaryKey(AttributeValue.of(key), null),
                    new Update(List.of(new Update.Remove(Path.of(name)))),
                    WriteOptions.DEFAULT.returning(ReturnValues.ALL_OLD)));
            assertThat(response.attributes().attributes()).isEqualTo(model.get(key));
            model.get(key).remove(name);
        }
    }

    private void rename(String from, String to, boolean swaps) {
        if (!from.equals(to)) {
            convert(new Conversion(swaps ? Map.of(from, to, to, from) : Map.of(from, to), Set.of(), Map.of()), item -> {
                AttributeValue moved = item.remove(from);
                AttributeValue displaced = item.remove(to);
                item.computeIfAbsent(to, name -> moved);
                item.computeIfAbsent(from, name -> swaps ? displaced : null);
            });
        }
    }

    private void convert(Conversion conversion, Consumer<Map<String, AttributeValue>> rewrite) {
        if (conversion.keepsPlacesIn(definition())) {
            send(conversion);
            model.values().forEach(rewrite);
        }
    }

    private void send(Conversion conversion) {
        bench.store.updateTable(new TableUpdate.Alter(
                TABLE,
                TABLE,
                definition().schema(),
                null,
                bench.store.describeTable(TABLE).schemaStatus().version(),
                conversion));
    }

    private void addIndex(String name, String key, IndexProjection projection) {
        bench.store.updateTable(new TableUpdate.AddIndex(
                TABLE,
                new IndexDefinition(
                        name,
                        IndexDefinition.Scope.GLOBAL,
                        new KeySchema(new KeySchema.KeyAttribute(key, AttributeType.N), null),
                        projection)));
    }

    /** Returns the entries that an index has to have. */
    private List<Item> check(IndexDefinition index) {
        String key = index.key().partition().name();
        List<Item> entries = model.values().stream()
                .filter(item -> item.containsKey(key))
                .map(item -> {
                    Map<String, AttributeValue> entry = new HashMap<>(item);
                    entry.keySet()
                            .removeIf(name -> !index.projection().equals(IndexProjection.ALL)
                                    && !List.of(keyName(), key).contains(name)
                                    && !index.projection().included().contains(name));
                    return Item.of(entry);
                })
                .toList();
        assertThat(bench.scan(TABLE, index.name(), STRONG)).containsExactlyInAnyOrderElementsOf(entries);
        return entries;
    }

    /** The items at which the stream arrives. Each record has to go on from the one before. */
    private List<Item> streamed() {
        Map<Item, Item> latest = new HashMap<>();
        records()
                .forEach(record ->
                        assertThat(latest.put(record.keys(), record.newImage())).isEqualTo(record.oldImage()));
        return latest.values().stream().filter(Objects::nonNull).toList();
    }

    private List<StreamRecord> records() {
        Streams streams = bench.store.streams();
        StreamId stream = streams.list(TABLE).get(0);
        return streams.describe(stream).shards().stream()
                .flatMap(shard -> streams
                        .read(
                                stream,
                                streams.iterator(stream, shard.id(), ShardPosition.End.TRIM_HORIZON),
                                Streams.MAX_RECORDS)
                        .records()
                        .stream())
                .toList();
    }

    private void runBackground() {
        for (int due = waiting.size(); due > 0; due--) {
            waiting.remove().run();
        }
    }

    private static TableDescription.Size size(List<Item> items) {
        return new TableDescription.Size(
                items.size(), items.stream().mapToLong(Item::sizeBytes).sum());
    }

    private TableDefinition definition() {
        return bench.store.definition(TABLE);
    }

    private List<Item> items() {
        return model.values().stream().map(item -> Item.of(Map.copyOf(item))).toList();
    }

    private String name() {
        return NAMES.get(random.nextInt(NAMES.size()));
    }

    private AttributeValue value() {
        return AttributeValue.of(random.nextInt(3));
    }
}
