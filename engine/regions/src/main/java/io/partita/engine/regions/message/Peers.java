package io.partita.engine.regions.message;

import io.partita.engine.api.error.StoreException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * This region, and the others that it can reach.
 *
 * @param here the name of this region
 */
public record Peers(String here, Map<String, Peer> others) {
    public Peers {
        others = Collections.unmodifiableMap(new TreeMap<>(others));
    }

    /** Refuses a region that this one cannot reach, with VALIDATION. */
    public void require(String region) {
        if (!others.containsKey(region)) {
            throw StoreException.validation(unknown(region));
        }
    }

    public String unknown(String region) {
        return "Region " + here + " does not know the region " + region + "; start its servers with --peer-region "
                + region + "=URL" + (others.isEmpty() ? "" : ". It knows " + String.join(", ", others.keySet()));
    }

    public RegionRequest.Reply ask(String region, String table, String id, RegionRequest.Question question) {
        require(region);
        return RegionMessages.reply(others.get(region)
                .exchange(table, RegionMessages.encode(new RegionRequest(here, region, id, question))));
    }
}
