package io.partita.engine.cluster.node;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.cluster.environment.NodeDisk;
import io.partita.engine.cluster.environment.Randomness;
import io.partita.engine.partitions.metadata.ClusterIdentity;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The directory of a process's data. Whoever starts in the directory of something else is told so before anything is written.
 *
 * <pre>
 * NODE      whose it is, and what tells it from all other directories
 * CLUSTER   the id of the cluster that the process has become a node of
 * USERS     whether the node admits only peers that have the key of the users: see {@link NodeAdmission}
 * STARTS    how often a process has been started here
 * sets/     what its replicas keep
 * </pre>
 */
final class NodeDirectory {
    private static final String IDENTITY = "NODE";

    /** What may be there before the first start: users, and what a start has left that was broken off. */
    private static final Set<String> BEGINNINGS = Set.of("credentials", IDENTITY + ".new");

    private static final String CLUSTER = "CLUSTER";
    private static final String USERS = "USERS";
    private static final String STARTS = "STARTS";
    private static final String ID = "directory ";

    private static final String FIRST_VERSION = "partita node\nversion 1\n";
    private static final String NEWEST_VERSION = "partita node\nversion 4\n";

    /** Version 2 may have ordered keys, version 3 conversions, and version 4 runs and forks. */
    private static final Pattern KNOWN_VERSION = Pattern.compile("^partita node\nversion ([1-4])\n");

    private final NodeDisk disk;
    private final Path path;
    private final String id;
    private boolean isRaised;

    private NodeDirectory(NodeDisk disk, String id) {
        this.disk = disk;
        this.path = disk.root();
        this.id = id;
    }

    /**
     * The directory of a process, made if it is not there.
     *
     * @throws StoreException FOREIGN_DATA if it is something else's
     */
    static NodeDirectory open(NodeDisk disk, NodeIdentity identity, Randomness random) {
        Path path = disk.root();
        String expected = FIRST_VERSION + "cluster " + identity.cluster() + "\nnode " + identity.name() + "\n";
        String found = disk.read(path.resolve(IDENTITY));
        if (found == null) {
            if (!BEGINNINGS.containsAll(disk.createRoot())) {
                throw foreign(path, "is not empty, and not of a node: it has no file " + IDENTITY);
            }
            found = expected + ID + random.newId() + "\n";
            disk.write(path.resolve(IDENTITY), found);
        } else if (!KNOWN_VERSION.matcher(found).replaceFirst(FIRST_VERSION).startsWith(expected + ID)) {
            throw foreign(
                    path,
                    "is of another node, cluster or version: its file " + IDENTITY + " says "
                            + String.join(", ", found.lines().limit(4).toList()));
        }
        return new NodeDirectory(disk, found.substring((expected + ID).length()).strip());
    }

    private static StoreException foreign(Path path, String why) {
        return new StoreException(
                ErrorCode.FOREIGN_DATA,
                "The directory " + path + " " + why + ". Name the directory of this node, or an empty one");
    }

    /** Keeps the releases before 0.6.0 out, which would misread what this one writes. For one thread. */
    void raiseVersion() {
        if (!isRaised) {
            Matcher found = KNOWN_VERSION.matcher(Objects.requireNonNullElse(disk.read(path.resolve(IDENTITY)), ""));
            if (found.find() && !found.group().equals(NEWEST_VERSION)) {
                disk.write(path.resolve(IDENTITY), found.replaceFirst(NEWEST_VERSION));
            }
            isRaised = true;
        }
    }

    /** Where the key is kept with which this process speaks to others. */
    Path transportKey() {
        return path.resolve("transport.p12");
    }

    /** What tells this directory from all others. */
    String id() {
        return id;
    }

    /**
     * Counts another start; returns a higher number each time.
     *
     * @throws StoreException CORRUPTION if it is not known how many there were
     */
    long nextStart() {
        Path file = path.resolve(STARTS);
        String text = disk.read(file);
        try {
            long next = text == null ? 1 : Math.addExact(Long.parseLong(text.strip()), 1);
            disk.write(file, next + "\n");
            return next;
        } catch (ArithmeticException | NumberFormatException e) {
            throw new StoreException(ErrorCode.CORRUPTION, "The file " + file + " is damaged: it has no number", e);
        }
    }

    /** @throws StoreException FOREIGN_DATA if the process is a node of another cluster of the same name */
    void checkCluster(ClusterIdentity cluster) {
        String known = disk.read(path.resolve(CLUSTER));
        if (known != null && !known.strip().equals(cluster.id())) {
            throw foreign(
                    path,
                    "belongs to a node of the cluster " + known.strip() + ", and the other nodes belong to " + cluster);
        }
    }

    void rememberCluster(ClusterIdentity cluster) {
        if (disk.read(path.resolve(CLUSTER)) == null) {
            disk.write(path.resolve(CLUSTER), cluster.id() + "\n");
        }
    }

    boolean hasJoined() {
        return disk.read(path.resolve(CLUSTER)) != null;
    }

    /** What {@link NodeAdmission} has noted, or the empty text. */
    String users() {
        return Objects.requireNonNullElse(disk.read(path.resolve(USERS)), "").strip();
    }

    void noteUsers(String word) {
        if (!word.equals(users())) {
            disk.write(path.resolve(USERS), word + "\n");
        }
    }

    static Path clusterFile(Path path) {
        return path.resolve(CLUSTER);
    }

    boolean hasSet(int replicaSetId) {
        return disk.exists(set(replicaSetId));
    }

    /** Removes what the replica of a set has kept. */
    void removeSet(int replicaSetId) {
        disk.remove(set(replicaSetId));
    }

    /** Where the member of a group keeps what it has. */
    Path set(int id) {
        return set(path, id);
    }

    static Path set(Path path, int id) {
        return path.resolve("sets").resolve(String.valueOf(id));
    }
}
