package io.partita.engine.vectors;

import io.partita.engine.api.table.VectorIndex;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/**
 * The graphs of the vector indexes of one replica, with their directory. No file is made before the first graph. One thread at a time calls it.
 */
public final class DerivedGraphs implements AutoCloseable {

    private final @Nullable Path directory;
    private final ThreadPoolExecutor threads;
    private final Map<String, DerivedGraph> graphs = new HashMap<>();

    /** The graphs that are dropped, until their files are removed. */
    private final Map<String, DerivedGraph> dropped = new ConcurrentHashMap<>();

    /**
     * Begins without a graph.
     *
     * @param directory null to keep the graphs on the heap
     * @param threads run the steps that fill the graphs; they stay the caller's
     */
    public DerivedGraphs(@Nullable Path directory, ThreadPoolExecutor threads) {
        this.directory = directory;
        this.threads = threads;
    }

    /** The name of the graph of an index. It is a name of a file on every system, and differs for vectors that cannot share a graph. */
    public static String nameOf(int table, VectorIndex index) {
        return table + "-"
                + UUID.nameUUIDFromBytes((index.name() + " " + index.dimensions() + " " + index.distance())
                        .getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the graph of a name. A new one begins with the files of that name, if there are any.
     *
     * @param isBackfilling whether a new one belongs to an index that was just added to its table
     */
    public DerivedGraph open(String name, IndexedItems items, boolean isBackfilling) {
        finishDrop(name);
        return graphs.computeIfAbsent(
                name,
                absent -> new DerivedGraph(
                        items,
                        new GraphFiles(directory == null ? null : directory.resolve(name), items.index()),
                        new SharedWork(threads, threads.getCorePoolSize() - 1),
                        isBackfilling));
    }

    /** Drops all other graphs, with their files. */
    public void keepOnly(Set<String> names) {
        for (String name : List.copyOf(graphs.keySet())) {
            if (!names.contains(name)) {
                DerivedGraph graph = graphs.remove(name);
                graph.stop();
                dropped.put(name, graph);
                threads.execute(() -> finishDrop(name));
            }
        }
    }

    private void finishDrop(String name) {
        dropped.computeIfPresent(name, (same, graph) -> {
            graph.close(false);
            return null;
        });
    }

    /** Removes the files of indexes that were dropped just before the process ended. */
    public void removeLeftovers() {
        if (directory != null) {
            DerivedFiles.removeOthers(directory, name -> graphs.containsKey(name) || dropped.containsKey(name));
        }
    }

    /** Saves the graphs. Their store may be closed afterwards. */
    @Override
    public void close() {
        graphs.values().forEach(DerivedGraph::stop);
        graphs.values().forEach(graph -> graph.close(true));
        graphs.clear();
        List.copyOf(dropped.keySet()).forEach(this::finishDrop);
    }
}
