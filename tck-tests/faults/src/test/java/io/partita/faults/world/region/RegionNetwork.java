package io.partita.faults.world.region;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.regions.message.Peer;
import io.partita.engine.regions.message.Peers;
import io.partita.engine.regions.message.RegionMessages;
import io.partita.engine.regions.message.RegionRequest;
import io.partita.faults.schedule.Scheduler;
import io.partita.faults.world.Asking;
import io.partita.faults.world.Site;
import io.partita.faults.world.WorldCluster;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** The links between simulated regions. They are cut, they delay, and they lose requests and replies. */
final class RegionNetwork {
    private final Scheduler scheduler;
    private final Map<String, WorldCluster> clusters;
    private final UnaryOperator<RegionRequest> defect;
    private final Set<List<String>> cuts = new HashSet<>();
    private final Set<String> senders = new TreeSet<>();
    private int lossPercent;

    /** @param defect changes a request as it arrives */
    RegionNetwork(Scheduler scheduler, Map<String, WorldCluster> clusters, UnaryOperator<RegionRequest> defect) {
        this.scheduler = scheduler;
        this.clusters = clusters;
        this.defect = defect;
    }

    Peers peersOf(String region) {
        Map<String, Peer> peers = new TreeMap<>();
        clusters.keySet().stream()
                .filter(other -> !other.equals(region))
                .forEach(other -> peers.put(other, (table, message) -> exchange(region, other, table, message)));
        return new Peers(region, peers);
    }

    private byte[] exchange(String from, String to, String table, byte[] message) {
        RegionRequest request = RegionMessages.request(message);
        travel(from, to);
        if (request.question() instanceof RegionRequest.Merge) {
            senders.add(from);
        }
        Site site = clusters.get(to).anySite();
        ItemStore store = site.node() == null ? null : site.store();
        byte[] reply = new Asking<>(
                        clusters.get(to),
                        site,
                        process -> store.regions().exchange(table, RegionMessages.encode(defect.apply(request))))
                .answer();
        travel(to, from);
        return reply;
    }

    private void travel(String from, String to) {
        scheduler.pause(scheduler.about(Duration.ofMillis(30)));
        if (cuts.contains(List.of(from, to)) || scheduler.random().nextInt(100) < lossPercent) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "Region " + to + " does not hear " + from);
        }
    }

    void disturb() {
        Random random = scheduler.random();
        List<String> names = List.copyOf(clusters.keySet());
        switch (random.nextInt(5)) {
            case 0 -> heal();
            case 1 -> lossPercent = random.nextInt(30);
            default -> {
                scheduler.note("cut between regions", "");
                cuts.add(List.of(names.get(random.nextInt(names.size())), names.get(random.nextInt(names.size()))));
            }
        }
    }

    void heal() {
        cuts.clear();
        lossPercent = 0;
    }

    /** The regions that have sent items since the last call. */
    Set<String> takeSenders() {
        Set<String> taken = new TreeSet<>(senders);
        senders.clear();
        return taken;
    }
}
