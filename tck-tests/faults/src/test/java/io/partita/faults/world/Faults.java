package io.partita.faults.world;

import io.partita.faults.consensus.SimulatedSet;
import io.partita.faults.network.Network;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** What goes wrong in a world, one after the other and at the same time. */
public final class Faults {
    private static final Duration LULL = Duration.ofMillis(250);
    private static final int STEPS_PER_STOP = 60;

    private final WorldCluster cluster;
    private final Random random;
    private Duration rest = Duration.ZERO;
    private boolean over;

    public Faults(WorldCluster cluster) {
        this.cluster = cluster;
        this.random = cluster.network().scheduler().random();
    }

    /** Goes on until it is over. */
    public void happen() {
        Scheduler scheduler = cluster.network().scheduler();
        cluster.onTransactionStep(this::stopCoordinator);
        while (!over) {
            scheduler.pause(scheduler.about(LULL));
            if (!rest.isZero() && random.nextInt(3) == 0) {
                heal();
                scheduler.pause(scheduler.about(rest));
            }
            if (!over) {
                one();
            }
        }
    }

    /** From now on, all is well for about this long after every few faults. */
    void leaveRests(Duration length) {
        rest = length;
    }

    private int site() {
        return random.nextInt(cluster.network().sites());
    }

    private Site machine() {
        return cluster.sites().get(site());
    }

    private SimulatedSet set() {
        List<SimulatedSet> sets = cluster.sets();
        return sets.get(random.nextInt(sets.size()));
    }

    private void one() {
        Network network = cluster.network();
        switch (random.nextInt(13)) {
            case 0, 1 -> killAndStartAgain(machine());
            case 2 -> isolate(site());
            case 3 -> network.cut(site(), site());
            case 4 -> network.disturb(random.nextInt(20), Duration.ofMillis(1L + random.nextInt(60)));
            case 5 -> lag(set());
            case 6 -> set().disturb(random.nextInt(200), random.nextInt(40));
            case 7 -> compact();
            case 8 -> machine().jump(Duration.ofMinutes(random.nextInt(-120, 120)));
            case 9 -> machine().restart();
            default -> network.heal();
        }
    }

    /** Now and then a coordinator pauses, often until recovery has finished its transaction, or is killed. */
    private void stopCoordinator(Site site) {
        if (over || random.nextInt(STEPS_PER_STOP) > 0) {
            return;
        }
        Scheduler scheduler = cluster.network().scheduler();
        scheduler.note("stop of a coordinator", site.name());
        if (random.nextBoolean()) {
            scheduler.after(Duration.ZERO, "kill the coordinator", () -> killAndStartAgain(site));
        }
        scheduler.pause(Duration.ofMillis(random.nextInt(1, 8_000)));
    }

    private void lag(SimulatedSet set) {
        int site = set.sites().get(random.nextInt(set.sites().size()));
        set.lag(site, Duration.ofMillis(random.nextInt(400)));
    }

    private void killAndStartAgain(Site site) {
        Scheduler scheduler = cluster.network().scheduler();
        site.kill();
        // Some stay away so long that others take their place.
        int away = random.nextInt(random.nextInt(4) == 0 ? 20_000 : 3_000);
        scheduler.after(Duration.ofMillis(away), "start again", site::start);
    }

    private void isolate(int site) {
        Network network = cluster.network();
        for (int other = 0; other < network.sites(); other++) {
            if (other != site) {
                network.cut(site, other);
                if (random.nextInt(4) > 0) {
                    network.cut(other, site);
                }
            }
        }
    }

    private void compact() {
        for (SimulatedSet set : cluster.sets()) {
            set.sites().stream().filter(site -> random.nextBoolean()).forEach(set::compact);
        }
    }

    /** Nothing goes wrong any more, and everybody is there again. */
    public void end() {
        over = true;
        heal();
    }

    private void heal() {
        cluster.network().heal();
        cluster.sets().forEach(SimulatedSet::heal);
        cluster.sites().forEach(Site::start);
    }
}
