package io.partita.faults.network;

import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.messaging.MessageHandler;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Sites, numbered from 0, at each of which a process may run, and the links between them. */
public final class Network {
    private static final int PORT = 7_000;
    private static final String HOST = "site";
    private static final int HUNDRED = 100;

    private final Scheduler scheduler;
    private final int sites;
    private final TreeMap<Integer, Group> running = new TreeMap<>();
    private final Map<Integer, MessageHandler> handlers = new HashMap<>();
    private final Set<Link> cut = new HashSet<>();
    private final Map<Integer, Long> requests = new HashMap<>();
    private long bytes;
    private int lossPercent;
    private Duration slowest = Duration.ofMillis(1);

    /** One way. */
    private record Link(int from, int to) {}

    public Network(Scheduler scheduler, int sites) {
        this.scheduler = scheduler;
        this.sites = sites;
    }

    /** The answered requests between nodes, without those of consensus, and their bytes both ways. */
    public record Traffic(long requests, long ofBusiestSite, long bytes) {}

    void count(int target, int bothWays) {
        requests.merge(target, 1L, Long::sum);
        bytes += bothWays;
    }

    /** The traffic since the last call. */
    public Traffic takeTraffic() {
        LongSummaryStatistics counts =
                requests.values().stream().mapToLong(Long::longValue).summaryStatistics();
        Traffic traffic = new Traffic(counts.getSum(), Math.max(0, counts.getMax()), bytes);
        requests.clear();
        bytes = 0;
        return traffic;
    }

    public int sites() {
        return sites;
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    public static HostAndPort address(int site) {
        return new HostAndPort(HOST + site, PORT);
    }

    public static HostAndPort consensusAddress(int site) {
        return new HostAndPort(HOST + site, PORT + 1);
    }

    public static int site(HostAndPort address) {
        return Integer.parseInt(address.host().substring(HOST.length()));
    }

    /** A process runs at a site from here on: its activities. */
    public void started(int site, Group process) {
        running.put(site, process);
    }

    public void stopped(int site) {
        running.remove(site);
        handlers.remove(site);
    }

    AutoCloseable listen(int site, MessageHandler handler) {
        handlers.put(site, handler);
        return () -> handlers.remove(site, handler);
    }

    @Nullable
    MessageHandler handler(int site) {
        return handlers.get(site);
    }

    /** The process that runs at a site, or null. */
    public @Nullable Group process(int site) {
        return running.get(site);
    }

    public boolean isUp(int site) {
        return running.containsKey(site);
    }

    /** Whatever is sent one way is lost from here on. */
    public void cut(int from, int to) {
        cut.add(new Link(from, to));
    }

    /** No link is cut, and nothing is lost, from here on. */
    public void heal() {
        cut.clear();
        lossPercent = 0;
        slowest = Duration.ofMillis(1);
    }

    /** How much is lost of what is sent, and how long the rest takes at most. */
    public void disturb(int newLossPercent, Duration newSlowest) {
        lossPercent = newLossPercent;
        slowest = newSlowest;
    }

    /** Whether two sites hear each other. */
    public boolean isConnected(int one, int other) {
        return one == other || (!cut.contains(new Link(one, other)) && !cut.contains(new Link(other, one)));
    }

    /** How long the next message takes. */
    Duration delay() {
        return scheduler
                .about(Duration.ofMillis(1))
                .plusNanos(scheduler.random().nextLong(slowest.toNanos()));
    }

    /** Whether the next message between two sites is lost. */
    boolean loses(int from, int to) {
        return cut.contains(new Link(from, to))
                || (from != to && scheduler.random().nextInt(HUNDRED) < lossPercent);
    }

    /** Sends something, which happens where it comes to, unless it gets lost, or the process that runs there stops. */
    public void send(int from, int to, String what, Runnable delivery) {
        Group receiver = running.get(to);
        if (receiver != null && !loses(from, to)) {
            scheduler.after(delay(), what, () -> {
                if (running.get(to) == receiver) {
                    delivery.run();
                }
            });
        }
    }
}
