package io.partita.tck.sql.vector;

import static dev.langchain4j.store.embedding.filter.MetadataFilterBuilder.metadataKey;
import static org.assertj.core.api.Assertions.assertThat;

import dev.langchain4j.data.document.Metadata;
import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.store.embedding.EmbeddingMatch;
import dev.langchain4j.store.embedding.EmbeddingSearchRequest;
import dev.langchain4j.store.embedding.EmbeddingStore;
import dev.langchain4j.store.embedding.filter.Filter;
import dev.langchain4j.store.embedding.pgvector.PgVectorEmbeddingStore;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** LangChain4j's store for pgvector runs unchanged at PostgreSQL's port. */
@Tag("extended")
@Timeout(300)
class LangChain4jTest {

    private static final int TEXTS = 40;

    private static Embedding at(double degrees) {
        return Embedding.from(
                new float[] {(float) Math.cos(Math.toRadians(degrees)), (float) Math.sin(Math.toRadians(degrees)), 0});
    }

    private static List<EmbeddingMatch<TextSegment>> matches(
            EmbeddingStore<TextSegment> store, double leastScore, @Nullable Filter filter) {
        return store.search(EmbeddingSearchRequest.builder()
                        .queryEmbedding(at(0))
                        .maxResults(3)
                        .minScore(leastScore)
                        .filter(filter)
                        .build())
                .matches();
    }

    private static List<String> texts(EmbeddingStore<TextSegment> store, double leastScore, @Nullable Filter filter) {
        return matches(store, leastScore, filter).stream()
                .map(match -> match.embedded().text())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itStoresSearchesFiltersAndRemoves(boolean hasIndex, @TempDir Path directory) throws Exception {
        int port = FreePorts.one();
        List<String> command =
                List.of("server", "--no-auth", "--data=" + directory.resolve("data"), "--pg-port=" + port);
        try (ServingProcess server = new ServingProcess(FreePorts.one(), directory.resolve("log"), command).start()) {
            server.awaitReady();
            EmbeddingStore<TextSegment> store = PgVectorEmbeddingStore.builder()
                    .host("127.0.0.1")
                    .port(port)
                    .database("partita")
                    .user("ann")
                    .password("none")
                    .table("texts")
                    .dimension(3)
                    .useIndex(hasIndex)
                    .indexListSize(10)
                    .dropTableFirst(true)
                    .build();
            List<String> ids = store.addAll(
                    IntStream.range(0, TEXTS).mapToObj(n -> at(4.0 * n)).toList(),
                    IntStream.range(0, TEXTS)
                            .mapToObj(n -> TextSegment.from(
                                    "t" + n, new Metadata().put("n", n).put("kind", "k" + n % 2)))
                            .toList());
            assertThat(matches(store, 0, null).get(1).embedding()).isEqualTo(at(4));
            assertThat(texts(store, 0, null)).containsExactly("t0", "t1", "t2");
            assertThat(texts(store, 0.998, null)).containsExactly("t0", "t1");
            assertThat(texts(
                            store,
                            0,
                            metadataKey("kind")
                                    .isEqualTo("k1")
                                    .and(metadataKey("n").isGreaterThan(4))))
                    .containsExactly("t5", "t7", "t9");
            assertThat(texts(
                            store,
                            0,
                            metadataKey("n")
                                    .isIn(30, 20)
                                    .or(metadataKey("other").isEqualTo("x"))))
                    .containsExactly("t20", "t30");
            store.remove(ids.get(0));
            store.removeAll(metadataKey("kind").isEqualTo("k1"));
            store.addAll(List.of(ids.get(20)), List.of(at(1)), List.of(TextSegment.from("moved")));
            assertThat(texts(store, 0, null)).containsExactly("moved", "t2", "t4");
            store.removeAll();
            assertThat(texts(store, 0, null)).isEmpty();
        }
    }
}
