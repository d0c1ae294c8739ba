package io.partita.engine.vectors;

import io.github.jbellis.jvector.graph.GraphIndexBuilder;
import io.github.jbellis.jvector.graph.GraphSearcher;
import io.github.jbellis.jvector.graph.ImmutableGraphIndex.NodeAtLevel;
import io.github.jbellis.jvector.graph.NodeArray;
import io.github.jbellis.jvector.graph.NodesIterator;
import io.github.jbellis.jvector.graph.OnHeapGraphIndex;
import io.github.jbellis.jvector.graph.SearchResult;
import io.github.jbellis.jvector.graph.similarity.BuildScoreProvider;
import io.github.jbellis.jvector.graph.similarity.DefaultSearchScoreProvider;
import io.github.jbellis.jvector.graph.similarity.ScoreFunction;
import io.github.jbellis.jvector.graph.similarity.SearchScoreProvider;
import io.github.jbellis.jvector.vector.VectorizationProvider;
import io.github.jbellis.jvector.vector.types.VectorFloat;
import io.partita.engine.api.table.VectorDistance;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.function.IntPredicate;
import java.util.logging.Level;
import java.util.logging.Logger;

/** JVector's graph of the vectors of a file. It is the only class that knows the library. Any threads may add and search at the same time. */
final class NeighborGraph {

    /** The library would advise every user to start Java with other options, for vector instructions that {@link Similarity} does not need. */
    private static final Logger ADVICE = Logger.getLogger(VectorizationProvider.class.getName());

    private static final int LOWEST_NEIGHBORS = 32;
    private static final int NEIGHBORS = 16;
    private static final int BUILD_CANDIDATES = 64;
    private static final float OVERFLOW = 1.25f;

    /** With 1, an edge stays only if no shorter one leads in its direction, as in HNSW. */
    private static final float DIVERSITY = 1;

    static {
        ADVICE.setLevel(Level.OFF);
    }

    private final VectorFile vectors;
    private final VectorDistance distance;
    private final GraphIndexBuilder builder;
    private final OnHeapGraphIndex graph;
    private final Queue<GraphSearcher> idleSearchers = new ConcurrentLinkedQueue<>();

    /** The numbers of some vectors, the nearest first, and how many were compared to find them. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Found(int[] numbers, int examined) {}

    @SuppressWarnings("deprecation") // Its successor cannot ask for a graph with levels.
    NeighborGraph(VectorFile vectors, VectorDistance distance) {
        this.vectors = vectors;
        this.distance = distance;
        // The pools serve only methods that are not called. Without them, the library would start threads of its own.
        ForkJoinPool unused = ForkJoinPool.commonPool();
        this.builder = new GraphIndexBuilder(
                new Scores(),
                vectors.dimensions(),
                List.of(LOWEST_NEIGHBORS, NEIGHBORS),
                BUILD_CANDIDATES,
                OVERFLOW,
                DIVERSITY,
                true,
                false,
                unused,
                unused);
        this.graph = (OnHeapGraphIndex) builder.getGraph();
    }

    void add(int number) {
        builder.addGraphNode(number, scores(new Similarity(vectors, distance).of(number)));
    }

    Found search(Similarity query, int count, IntPredicate isAccepted) {
        GraphSearcher searcher = Objects.requireNonNullElseGet(idleSearchers.poll(), () -> new GraphSearcher(graph));
        searcher.setView(graph.getView());
        SearchResult result = searcher.search(scores(query), count, isAccepted::test);
        idleSearchers.add(searcher);
        return new Found(
                Arrays.stream(result.getNodes()).mapToInt(each -> each.node).toArray(), result.getVisitedCount() + 1);
    }

    /** Writes the neighbors of each vector on each of its levels, while none is added. */
    void write(DataOutput out, int count) throws IOException {
        for (int number = 0; number < count; number++) {
            int top = graph.getMaxLevelForNode(number);
            out.writeByte(top);
            for (int level = 0; level <= top; level++) {
                NodesIterator neighbors = graph.getNeighborsIterator(level, number);
                out.writeShort(neighbors.size());
                while (neighbors.hasNext()) {
                    out.writeInt(neighbors.nextInt());
                }
            }
        }
    }

    /** Reads what {@link #write} has written into an empty graph. */
    void read(DataInput in, int count) throws IOException {
        Similarity similarity = new Similarity(vectors, distance);
        for (int number = 0; number < count; number++) {
            int top = in.readByte();
            similarity.of(number);
            for (int level = 0; level <= top; level++) {
                int size = in.readShort();
                NodeArray neighbors = new NodeArray(Math.max(1, size));
                for (int i = 0; i < size; i++) {
                    int neighbor = in.readInt();
                    neighbors.insertSorted(neighbor, similarity.to(neighbor));
                }
                graph.connectNode(level, number, neighbors);
            }
            graph.markComplete(new NodeAtLevel(top, number));
        }
    }

    private static SearchScoreProvider scores(Similarity similarity) {
        return new DefaultSearchScoreProvider((ScoreFunction.ExactScoreFunction) similarity::to);
    }

    /** The library asks for one vector after the other while it chooses among neighbors, so each thread needs one buffer for that. */
    private final class Scores implements BuildScoreProvider {

        @SuppressWarnings("ThreadLocalUsage") // Its threads end with the replica.
        private final ThreadLocal<Similarity> buffers =
                ThreadLocal.withInitial(() -> new Similarity(vectors, distance));

        @Override
        public boolean isExact() {
            return true;
        }

        @Override
        public SearchScoreProvider searchProviderFor(int number) {
            return scores(new Similarity(vectors, distance).of(number));
        }

        @Override
        public SearchScoreProvider diversityProviderFor(int number) {
            return scores(buffers.get().of(number));
        }

        @Override
        public SearchScoreProvider searchProviderFor(VectorFloat<?> vector) {
            throw new UnsupportedOperationException("vectors are added by their numbers");
        }

        @Override
        public VectorFloat<?> approximateCentroid() {
            throw new UnsupportedOperationException("a graph with levels needs no centroid");
        }
    }
}
