package io.partita.engine.remote.client;

import io.partita.engine.api.network.HostAndPort;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a process of a cluster says of itself and the others: a line for each, {@code ZONE HOST:PORT}, its own first, with a
 * hyphen for an address that it does not know.
 *
 * @param own the one that answers, or null if it says nothing of that kind
 * @param cluster the id of its cluster; empty for a single server, and for a node that names none
 */
record Introduction(@Nullable NodeLocation own, List<NodeLocation> others, String cluster) {
    static final Introduction NOTHING = new Introduction(null, List.of(), "");

    private static final int MOST = 256;
    private static final Pattern LINE =
            Pattern.compile("([a-zA-Z][a-zA-Z0-9-]{0,63}) (-|[^\\s/@?#]{1,255}:[0-9]{1,5})");

    /** @param address null if it is not known */
    record NodeLocation(String zone, @Nullable HostAndPort address) {}

    /** Lines that are something else are passed over. */
    static Introduction parse(String text, String cluster) {
        List<NodeLocation> places = new ArrayList<>();
        for (String line : text.split("\n", MOST)) {
            Matcher matcher = LINE.matcher(line);
            if (matcher.matches()) {
                places.add(new NodeLocation(matcher.group(1), HostAndPort.tryParse(matcher.group(2))));
            }
        }
        if (places.isEmpty()) {
            return NOTHING;
        }
        List<NodeLocation> others = places.stream()
                .skip(1)
                .filter(node -> node.address() != null)
                .distinct()
                .toList();
        return new Introduction(places.get(0), others, cluster);
    }

    /** Whether this shows that its sender is no node of a cluster with an id. */
    boolean isOutside(String id) {
        return !id.isEmpty() && (own == null || !(cluster.isEmpty() || cluster.equals(id)));
    }
}
