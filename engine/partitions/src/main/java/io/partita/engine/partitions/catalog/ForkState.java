package io.partita.engine.partitions.catalog;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a draft has to do with a table or fork.
 *
 * @param source the id of the table or fork that a fork stems from, or 0
 * @param layers by the id of a keyspace, the keyspaces that its reads merge, newest first and with itself. Those before it are yet to be
 *     folded into it. A keyspace that has all its entries is left out
 * @param draft that has closed the table, or is folding layers into it; else empty
 * @param future while the table is closed, the name that a fork is going to get, or the name of an origin; else empty
 * @param commitTime of the last draft that was published in the table, or that has published the fork; else 0
 */
public record ForkState(int source, Map<Integer, List<Integer>> layers, String draft, String future, long commitTime) {
    static final ForkState NONE = new ForkState(0, Map.of(), "", "", 0);

    public ForkState {
        layers = Collections.unmodifiableMap(new TreeMap<>(layers));
    }

    /** Whether the table waits for the verdict of a commit. */
    public boolean isClosed() {
        return !future.isEmpty();
    }

    public boolean isFolding() {
        return !draft.isEmpty() && !isClosed();
    }

    /** The layers that are yet to be folded into a keyspace, newest first. */
    public List<Integer> above(int keyspace) {
        List<Integer> all = of(keyspace);
        return all.subList(0, all.indexOf(keyspace));
    }

    /** A keyspace, and the layers that it falls back on. */
    public List<Integer> from(int keyspace) {
        List<Integer> all = of(keyspace);
        return all.subList(all.indexOf(keyspace), all.size());
    }

    List<Integer> of(int keyspace) {
        return layers.getOrDefault(keyspace, List.of(keyspace));
    }

    ForkState closed(String byDraft, String name) {
        return new ForkState(source, layers, byDraft, name, commitTime);
    }

    ForkState publishedAt(long time) {
        return new ForkState(source, layers, "", "", time);
    }

    ForkState withoutLayers() {
        return new ForkState(source, Map.of(), draft, future, commitTime);
    }

    /** Open again, and without the layers that have been folded. */
    ForkState released() {
        Map<Integer, List<Integer>> rest = new TreeMap<>(layers);
        rest.replaceAll((keyspace, all) -> from(keyspace));
        rest.values().removeIf(all -> all.size() == 1);
        return new ForkState(source, rest, "", "", commitTime);
    }

    AttributeValue encode() {
        return DefinitionEncoding.document(Map.of(
                "source", AttributeValue.of(source),
                "layers", DefinitionEncoding.list(List.copyOf(layers.keySet()), this::encodeLayers),
                "draft", AttributeValue.of(draft),
                "future", AttributeValue.of(future),
                "commitTime", AttributeValue.of(commitTime)));
    }

    private AttributeValue encodeLayers(int keyspace) {
        return DefinitionEncoding.document(Map.of(
                "id", AttributeValue.of(keyspace),
                "all", DefinitionEncoding.list(of(keyspace), layer -> AttributeValue.of(layer.toString()))));
    }

    static ForkState decode(StoredMap document) {
        Map<Integer, List<Integer>> layers = new TreeMap<>();
        for (StoredMap keyspace : document.documents("layers")) {
            layers.put(
                    keyspace.integer("id"),
                    keyspace.texts("all").stream().map(Integer::valueOf).toList());
        }
        return new ForkState(
                document.integer("source"),
                layers,
                document.text("draft"),
                document.text("future"),
                document.number("commitTime"));
    }
}
