package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Level;
import io.partita.tck.sql.golden.home.AmazonHome;
import io.partita.tck.sql.golden.home.CacheHome;
import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.DynaliteHome;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.MemoryHome;
import io.partita.tck.sql.golden.home.ServerHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Every golden file on every kind of database. {@code -Dgolden.record=true} writes what the statements answer in memory
 * into the files instead of comparing it: review the difference before you keep it. {@code -Dgolden.file=name,other} takes
 * only these files.
 */
class GoldenTest {
    private static final Path FILES = Path.of("src/test/resources/golden");
    private static final List<Integer> CLUSTER_PARTITIONS = List.of(1, 16);
    /** In CI, one file in so many runs on a cluster, where it takes twenty times as long as in memory. */
    private static final int CLUSTER_TURNS = 40;

    /** UTC, and zones west and east of it, where a moment may belong to another day. */
    private static final List<String> ZONES = List.of("UTC", "America/Los_Angeles", "Asia/Kolkata");

    /** What the names of files about dates and times begin with. */
    private static final List<String> OF_DATES = List.of("times", "functions-times", "date-forms");

    private static final boolean RECORD = Boolean.getBoolean("golden.record");

    /** In mvn verify, one file in so many runs in one more way than in memory. */
    private static final int OTHER_TURNS = 5;

    private enum Way {
        ON_DISK,
        LITTLE_MEMORY,
        NO_PUSH_DOWN,
        HTTP,
        SESSION
    }

    @TempDir
    private Path directory;

    @TestFactory
    List<DynamicContainer> inMemory() throws IOException {
        return containers(file -> new GoldenFile(file, new MemoryHome(), Differences.NONE), chosen(), RECORD);
    }

    @TestFactory
    List<DynamicContainer> onDisk() throws IOException {
        return compared(
                turn(Way.ON_DISK),
                file -> new GoldenFile(
                        file,
                        Home.at("jdbc:partita:file:" + directory.resolve(GoldenFile.name(file))),
                        Differences.NONE));
    }

    /** Sorts, groups, joins and windows go on in temporary files after a few rows. */
    @TestFactory
    List<DynamicContainer> withLittleMemory() throws IOException {
        Differences differences = Differences.in(Path.of("src/test/resources/differences-little-memory.txt"));
        return compared(
                turn(Way.LITTLE_MEMORY),
                file -> new GoldenFile(file, new MemoryHome(Map.of("maxIntermediateBytes", "4000")), differences));
    }

    /** The driver computes what the engine otherwise would, as it does at other endpoints. */
    @TestFactory
    List<DynamicContainer> withoutPushDown() throws IOException {
        return compared(
                turn(Way.NO_PUSH_DOWN),
                file -> new GoldenFile(file, new MemoryHome(Map.of("pushDown", "false")), Differences.NONE));
    }

    /** A prefix changes every request, and transactions and backups make the most kinds of them. */
    @TestFactory
    @Tag("ci")
    List<DynamicContainer> withAPrefix() throws IOException {
        Differences differences = Differences.in(Path.of("src/test/resources/differences-prefix.txt"));
        return compared(
                chosen().stream()
                        .filter(file -> GoldenFile.name(file).matches("(transaction|atomic|locking|backups).*"))
                        .toList(),
                file -> new GoldenFile(file, new MemoryHome(Map.of("tablePrefix", "shop_")), differences));
    }

    /** All other tests have the zone of the machine. */
    @TestFactory
    @Tag("ci")
    List<DynamicContainer> inTimeZones() throws IOException {
        List<DynamicContainer> containers = new ArrayList<>();
        for (String zone : ZONES) {
            List<Path> ofDates = chosen().stream()
                    .filter(file -> OF_DATES.stream().anyMatch(GoldenFile.name(file)::startsWith))
                    .toList();
            for (Path file : RECORD ? List.<Path>of() : ofDates) {
                Home home = new MemoryHome(Map.of("timeZone", zone));
                List<DynamicTest> tests = new GoldenFile(file, home, Differences.NONE).tests(false);
                containers.add(inOrder(GoldenFile.name(file) + " in " + zone, tests));
            }
        }
        return containers;
    }

    @TestFactory
    List<DynamicContainer> overHttp() throws IOException {
        Differences differences = Differences.in(Path.of("src/test/resources/differences-server.txt"));
        return compared(turn(Way.HTTP), file -> new GoldenFile(file, new ServerHome(), differences));
    }

    @TestFactory
    List<DynamicContainer> inSessions() throws IOException {
        Differences differences = Differences.in(Path.of("src/test/resources/differences-server.txt"));
        return compared(turn(Way.SESSION), file -> new GoldenFile(file, new ServerHome().withSessions(), differences));
    }

    @TestFactory
    @Tag("cluster")
    @Tag("extended")
    List<DynamicContainer> throughTheCacheOfTheDriver() throws IOException {
        Differences differences = Differences.in(Path.of("src/test/resources/differences-driver-cache.txt"));
        return compared(chosen(), file -> new GoldenFile(file, new MemoryHome(Map.of("cache", "true")), differences));
    }

    @TestFactory
    @Tag("cluster")
    @Tag("extended")
    List<DynamicContainer> throughACacheNode() throws IOException {
        Differences differences = Differences.in(Path.of("src/test/resources/differences-cache.txt"));
        return compared(chosen(), file -> new GoldenFile(file, new CacheHome(), differences));
    }

    @TestFactory
    @Tag("cluster")
    List<DynamicContainer> onACluster() throws IOException {
        if (RECORD) {
            return List.of();
        }
        Differences differences = Differences.in(Path.of("src/test/resources/differences-server.txt"));
        List<DynamicContainer> clusters = new ArrayList<>();
        // The files take turns, so that each runs once.
        int clusterCount = CLUSTER_PARTITIONS.size();
        for (int turn = 0; turn < clusterCount; turn++) {
            int partitions = CLUSTER_PARTITIONS.get(turn);
            List<Path> files = turn(i -> i % CLUSTER_TURNS == 0);
            ClusterHome cluster = new ClusterHome(directory.resolve("cluster-" + partitions), partitions);
            List<DynamicNode> nodes = new ArrayList<>();
            for (int i = turn; i < files.size(); i += clusterCount) {
                Path file = files.get(i);
                nodes.add(DynamicContainer.dynamicContainer(
                        GoldenFile.name(file), new GoldenFile(file, cluster, differences).tests(false)));
            }
            nodes.add(DynamicTest.dynamicTest("the nodes stop", cluster::stop));
            clusters.add(inOrder("tables of " + partitions, nodes));
        }
        return List.of(inOrder("cluster", clusters));
    }

    /** Runs tests that share a database one after the other. */
    static DynamicContainer inOrder(String name, List<? extends DynamicNode> children) {
        return DynamicContainer.dynamicContainer(container -> container
                .displayName(name)
                .executionMode(ExecutionMode.SAME_THREAD)
                .childExecutionMode(ExecutionMode.SAME_THREAD)
                .children(children));
    }

    @TestFactory
    @Tag("dynalite")
    List<DynamicContainer> overAnotherImplementation() throws IOException {
        Differences differences = Differences.in(Path.of("src/test/resources/differences-dynalite.txt"));
        return compared(chosen(), file -> new GoldenFile(file, new DynaliteHome(), differences));
    }

    @TestFactory
    @Tag("dynalite")
    List<DynamicContainer> atAnImitationOfAmazon() throws IOException {
        Differences differences = Differences.in(Path.of("src/test/resources/differences-amazon.txt"));
        return compared(chosen(), file -> new GoldenFile(file, new AmazonHome(), differences));
    }

    /** A golden file with a database to run it on. */
    private interface Opening {
        GoldenFile open(Path file) throws IOException;
    }

    private static List<DynamicContainer> compared(List<Path> files, Opening opening) throws IOException {
        return RECORD ? List.of() : containers(opening, files, false);
    }

    private static List<Path> turn(Way way) throws IOException {
        return turn(i -> i % OTHER_TURNS == 0 && Way.values()[i / OTHER_TURNS % Way.values().length] == way);
    }

    /** The files at some positions. At the level all, and if files are named, none is left out. */
    static List<Path> turn(IntPredicate positions) throws IOException {
        List<Path> files = chosen();
        return IntStream.range(0, files.size())
                .filter(i ->
                        Level.CURRENT == Level.ALL || System.getProperty("golden.file") != null || positions.test(i))
                .mapToObj(files::get)
                .toList();
    }

    /** Files run side by side; the blocks of one follow one another. */
    private static List<DynamicContainer> containers(Opening opening, List<Path> files, boolean record)
            throws IOException {
        List<DynamicContainer> containers = new ArrayList<>();
        for (Path file : files) {
            List<DynamicTest> tests = opening.open(file).tests(record);
            containers.add(DynamicContainer.dynamicContainer(container -> container
                    .displayName(GoldenFile.name(file))
                    .executionMode(ExecutionMode.CONCURRENT)
                    .childExecutionMode(ExecutionMode.SAME_THREAD)
                    .children(tests)));
        }
        return containers;
    }

    @Test
    void thereAreManyStatements() throws IOException {
        List<Block> blocks = new ArrayList<>();
        for (Path file : files()) {
            blocks.addAll(Block.parse(Files.readAllLines(file)));
        }
        assertThat(blocks.stream().filter(block -> block.is("statement"))).hasSizeGreaterThan(250);
    }

    static List<Path> chosen() throws IOException {
        return files().stream().filter(GoldenTest::isChosen).toList();
    }

    static boolean isChosen(Path file) {
        String only = System.getProperty("golden.file");
        return only == null || List.of(only.split(",")).contains(GoldenFile.name(file));
    }

    private static List<Path> files() throws IOException {
        try (var files = Files.list(FILES)) {
            return files.filter(file -> file.toString().endsWith(".golden"))
                    .sorted()
                    .toList();
        }
    }
}
