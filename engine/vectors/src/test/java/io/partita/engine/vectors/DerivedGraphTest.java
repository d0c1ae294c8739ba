package io.partita.engine.vectors;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.Vectors;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.VectorDistance;
import io.partita.engine.api.table.VectorIndex;
import io.partita.engine.api.validation.SearchValidation;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.open.OrderedStores;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A graph finds what an exact search finds, through changes, restarts and damage. */
class DerivedGraphTest {

    private static final int DIMENSIONS = 24;
    private static final int ITEMS = 3_000;
    private static final int QUERIES = 30;
    private static final byte[] FROM = {0};
    private static final byte[] TO = {1};

    private final SplittableRandom random = new SplittableRandom(Seeds.one());
    private final ThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(2);
    private final OrderedStore store = OrderedStores.inMemory();
    private final Map<Integer, float[]> vectors = new HashMap<>();

    @TempDir
    private java.nio.file.Path directory;

    private IndexedItems items;
    private DerivedGraphs graphs;
    private DerivedGraph graph;

    @AfterEach
    void close() {
        graphs.close();
        threads.shutdown();
        store.close();
    }

    private void open(VectorDistance distance, @Nullable KeyAttribute partitionKey) throws Exception {
        VectorIndex index = new VectorIndex(
                "i",
                "e",
                DIMENSIONS,
                distance,
                partitionKey,
                List.of(new KeyAttribute("label", AttributeType.N)),
                IndexProjection.ALL);
        items = IndexedItems.of(index, store, FROM, TO, ItemEncoding::decode, 0);
        graphs = new DerivedGraphs(directory, threads);
        graph = graphs.open("i", items, false);
        settle();
    }

    private void settle() throws Exception {
        graph.wake();
        Eventually.holds(() -> assertThat(graph.isSettled()).isTrue());
    }

    /** Clusters of points, as embeddings have them. */
    private float[] draw() {
        SplittableRandom center = new SplittableRandom(random.nextInt(40));
        float[] vector = new float[DIMENSIONS];
        for (int i = 0; i < DIMENSIONS; i++) {
            vector[i] = (float) (center.nextGaussian() + random.nextGaussian() * (i < 8 ? 1 : 0.2));
        }
        return vector;
    }

    /** Deletes the item if the vector is null. */
    private void write(int id, float @Nullable [] vector) {
        byte[] key = ByteBuffer.allocate(5).put((byte) 0).putInt(id).array();
        WriteBatch batch = new WriteBatch();
        if (vector == null) {
            batch.delete(key);
            vectors.remove(id);
        } else {
            batch.put(
                    key,
                    ItemEncoding.encode(Item.of(Map.of(
                            "id",
                            AttributeValue.of(id),
                            "label",
                            AttributeValue.of(id % 100),
                            "tenant",
                            AttributeValue.of(id % 7),
                            "e",
                            Vectors.of(vector)))));
            vectors.put(id, vector);
        }
        store.commit(batch);
        if (graph != null) {
            graph.written(key);
        }
    }

    private void fill() {
        IntStream.range(0, ITEMS).forEach(id -> write(id, draw()));
    }

    private NearestItems nearest(float[] vector, @Nullable Condition condition) {
        return new NearestItems(
                items,
                SearchRequest.of("t", "i", vector, 10).where(condition),
                SearchValidation.check(items.index(), condition),
                List.of(new NearestItems.Stretch(FROM, TO)));
    }

    private static List<AttributeValue> ids(SearchResponse response) {
        return response.matches().stream().map(match -> match.item().get("id")).toList();
    }

    /** Returns the share of all bytes that the searches have examined. */
    private double assertRecall(@Nullable Condition condition) {
        int hits = 0;
        long bytes = 0;
        for (int i = 0; i < QUERIES; i++) {
            float[] query = draw();
            NearestItems exact = nearest(query, condition);
            exact.searchExactly();
            SearchResponse found = graph.search(nearest(query, condition));
            assertThat(ids(found)).hasSize(10).doesNotHaveDuplicates();
            hits += (int) ids(found).stream()
                    .filter(ids(exact.response(false))::contains)
                    .count();
            bytes += found.bytes();
        }
        assertThat(hits / (10.0 * QUERIES)).isGreaterThan(0.9);
        return (double) bytes / QUERIES / vectors.size() / DIMENSIONS / Float.BYTES;
    }

    private static Condition is(String attribute, int value) {
        return Condition.equal(Path.of(attribute), AttributeValue.of(value));
    }

    private List<java.nio.file.Path> files(String name) throws IOException {
        try (Stream<java.nio.file.Path> all = Files.walk(directory)) {
            return all.filter(file -> file.endsWith(name)).toList();
        }
    }

    @ParameterizedTest
    @EnumSource(VectorDistance.class)
    void aGraphExaminesFewVectorsAndANarrowFilterLosesNone(VectorDistance distance) throws Exception {
        fill();
        open(distance, null);
        assertThat(assertRecall(null)).isLessThan(0.25);
        assertRecall(is("label", 7));
        assertRecall(new Condition.Not(is("label", 7)));
    }

    @Test
    void aNewIndexShowsItsProgress() throws Exception {
        open(VectorDistance.EUCLIDEAN, null);
        fill();
        Queue<Runnable> steps = new ArrayDeque<>();
        DerivedGraph added =
                new DerivedGraph(items, new GraphFiles(null, items.index()), new SharedWork(steps::add, 0), true);
        List<Long> sizes = new ArrayList<>();

        for (added.wake();
                added.description().status() == TableDescription.Status.CREATING;
                steps.remove().run()) {
            sizes.add(added.description().size().items());
        }

        assertThat(sizes).hasSizeGreaterThan(5).isSorted().doesNotHaveDuplicates();
        assertThat(added.description().size().items()).isEqualTo(ITEMS);
    }

    @Test
    void aPartitionKeyConfinesTheSearch() throws Exception {
        fill();
        open(VectorDistance.EUCLIDEAN, new KeyAttribute("tenant", AttributeType.N));
        assertThat(assertRecall(is("tenant", 3))).isLessThan(0.2);
    }

    @Test
    void deletingMostItemsLeavesNoShortResultAndAtLastASmallerGraph() throws Exception {
        fill();
        open(VectorDistance.EUCLIDEAN, null);
        for (int id = 0; id < ITEMS; id++) {
            if (id % 10 < 7) {
                write(id, null);
            }
        }
        assertRecall(null);
        settle();
        assertRecall(null);
        assertThat(files("vectors"))
                .singleElement()
                .satisfies(file -> assertThat(file.getParent()).hasFileName("2"));
        assertThat(graph.description().size().items()).isEqualTo(vectors.size());
    }

    @Test
    void eachWriteIsFoundAtOnceBesideTheBackgroundWork() throws Exception {
        fill();
        open(VectorDistance.EUCLIDEAN, null);
        for (int i = 0; i < 500; i++) {
            int id = random.nextInt(ITEMS + 100);
            float[] former = vectors.get(id);
            float[] next = i % 3 == 0 ? null : draw();
            write(id, next);
            if (next != null) {
                assertThat(ids(graph.search(nearest(next, is("label", id % 100)))))
                        .startsWith(AttributeValue.of(id));
            }
            if (former != null) {
                assertThat(graph.search(nearest(former, null)).matches().get(0).score())
                        .isPositive();
            }
        }
    }

    @Test
    void equalVectorsGiveAWholeResult() throws Exception {
        float[] same = draw();
        IntStream.range(0, ITEMS).forEach(id -> write(id, id % 2 == 0 ? same : new float[DIMENSIONS]));
        open(VectorDistance.COSINE, null);
        assertThat(graph.search(nearest(same, null)).matches()).hasSize(10).allMatch(match -> match.score() < 1e-6);
    }

    @Test
    void aRestartAddsOnlyWhatHasChanged() throws Exception {
        fill();
        open(VectorDistance.EUCLIDEAN, null);
        graphs.close();
        byte[] saved = Files.readAllBytes(files("graph").get(0));
        open(VectorDistance.EUCLIDEAN, null);
        assertThat(assertRecall(null)).isLessThan(0.25);
        graphs.close();
        assertThat(files("graph"))
                .singleElement()
                .satisfies(file -> assertThat(file).hasBinaryContent(saved));
        write(5, null);
        write(6, draw());
        open(VectorDistance.EUCLIDEAN, null);
        assertThat(ids(graph.search(nearest(vectors.get(6), is("label", 6))))).startsWith(AttributeValue.of(6));
        assertThat(graph.description().size().items()).isEqualTo(ITEMS - 1);
        assertThat(ByteBuffer.wrap(Files.readAllBytes(files("graph").get(0))).getInt(Integer.BYTES))
                .as("its vectors")
                .isEqualTo(ITEMS + 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"graph", "vectors", "graph cut", "vectors cut", "vectors gone"})
    void aDamagedGraphIsBuiltAgain(String damage) throws Exception {
        fill();
        open(VectorDistance.EUCLIDEAN, null);
        graphs.close();
        java.nio.file.Path file = files(damage.split(" ", -1)[0]).get(0);
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, 1_000, 50_000, (byte) 0x41);
        Files.delete(file);
        if (!damage.endsWith("gone")) {
            Files.write(file, damage.endsWith("cut") ? Arrays.copyOf(bytes, 3) : bytes);
        }
        open(VectorDistance.EUCLIDEAN, null);
        assertThat(assertRecall(null)).isLessThan(0.25);
    }

    @Test
    void aDroppedIndexLeavesNoFile() throws Exception {
        write(1, draw());
        open(VectorDistance.EUCLIDEAN, null);
        graphs.keepOnly(Set.of());
        Eventually.holds(() -> assertThat(directory).isEmptyDirectory());
    }

    @Test
    void aDroppedGraphFreesItsSpaceAlthoughItIsMapped(@TempDir java.nio.file.Path elsewhere) throws Exception {
        fill();
        open(VectorDistance.COSINE, null);
        java.nio.file.Path link;
        try (Stream<java.nio.file.Path> files = Files.walk(directory)) {
            link = Files.createLink(
                    elsewhere.resolve("link"),
                    files.filter(file -> file.endsWith("vectors")).findAny().orElseThrow());
        }
        assertThat(graph.search(nearest(draw(), null)).matches()).hasSize(10);
        assertThat(link).isNotEmptyFile();

        graph.close(false);

        assertThat(link).isEmptyFile();
    }
}
