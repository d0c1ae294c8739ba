package io.partita.tck.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.partitions.embedded.EmbeddedOptions;
import io.partita.engine.regions.RegionalStore;
import io.partita.engine.regions.message.Peers;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Data directories that releases have written: each opens, has everything, and can be written to. */
@Timeout(180)
class DataDirectoryTest {
    /** The user of the server; this key was made for these tests alone. */
    private static final String KEY = "PTKANY5ENSII6TGJNDTW";

    private static final String SECRET = "9H2sby1p8MzsP1sgy/CIfaoBUGAJ37mpQrk9UjTY";

    @TempDir
    private Path directory;

    @Test
    void ofOneProcess() throws Exception {
        Released.unpack("file.tgz", directory);
        String url = "jdbc:partita:file:" + directory.resolve("file");
        for (int opened = 0; opened < 2; opened++) {
            try (Connection connection = DriverManager.getConnection(url)) {
                ReleasedRows rows = new ReleasedRows(connection);
                rows.check();
                rows.use();
            }
        }
    }

    /** Its process was killed before the index had taken in a single write and a transaction of two items. */
    @ParameterizedTest
    @ValueSource(strings = {"transactions", "times"})
    void withChangeRecordsOfEveryVersion(String name) throws Exception {
        Released.unpack(name + ".tgz", directory);
        try (Connection connection = DriverManager.getConnection("jdbc:partita:file:" + directory.resolve(name));
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT SUM(n) FROM \"things\".\"by_g\" WHERE g = 'g'")) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt(1)).isEqualTo(111);
        }
    }

    @Test
    void withAMirrorThatNoProcessFollows() throws Exception {
        Released.unpack("mirrors.tgz", directory);
        try (Connection connection = DriverManager.getConnection("jdbc:partita:file:" + directory.resolve("mirrors"));
                Statement statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute("DELETE FROM app WHERE pk = 'P#1'"))
                    .hasMessageContaining("is a mirror of");
            statement.execute("ALTER TABLE app DETACH MIRROR FORCE");
            ResultSet rows = statement.executeQuery("SELECT SUM(n) FROM app");
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt(1)).isEqualTo(55);
        }
    }

    @Test
    void withConstraintsAndPackedKeys() throws Exception {
        Released.unpack("constraints.tgz", directory);
        try (Connection connection =
                        DriverManager.getConnection("jdbc:partita:file:" + directory.resolve("constraints"));
                Statement statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute("INSERT INTO owners (mail) VALUES ('Ada')"))
                    .hasMessageContaining("owners_mail_key");
            assertThat(statement.executeUpdate("DELETE FROM owners WHERE LOWER(mail) = 'ada'"))
                    .isOne();
            ResultSet rows = statement.executeQuery("SELECT SUM(n) FROM visits WHERE day = '2026-01-01' AND room = 1");
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt(1)).isEqualTo(2);
        }
    }

    @Test
    void withEnumsDomainsAndGeneratedColumns() throws Exception {
        Released.unpack("types.tgz", directory);
        try (Connection connection = DriverManager.getConnection("jdbc:partita:file:" + directory.resolve("types"));
                Statement statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute("UPDATE cups SET fill = 101"))
                    .hasMessageContaining("percent_check");
            connection.setAutoCommit(false);
            statement.execute("UPDATE cups SET fill = 30, shelf = 2");
            ResultSet rows = statement.executeQuery("SELECT room FROM cups WHERE size > 'small'::size");
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt(1)).isEqualTo(70);
            assertThatThrownBy(connection::commit).hasMessageContaining("cups_shelf_fkey");
        }
    }

    /** Its table has got one more row since the sample, which a new sample would count. */
    @Test
    void withStatistics() throws Exception {
        Released.unpack("statistics.tgz", directory);
        try (Connection connection =
                        DriverManager.getConnection("jdbc:partita:file:" + directory.resolve("statistics"));
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SHOW STATISTICS bits")) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt("rows")).isEqualTo(2_001);
        }
    }

    @Test
    void withSettings() throws Exception {
        Released.unpack("settings.tgz", directory);
        try (Connection connection =
                DriverManager.getConnection("jdbc:partita:file:" + directory.resolve("settings"))) {
            PartitaConnection own = connection.unwrap(PartitaConnection.class);
            assertThat(own.getProperty(ConnectionProperty.DIALECT)).isEqualTo("postgresql");
            assertThat(own.getProperty(ConnectionProperty.TIME_ZONE)).isEqualTo("Asia/Tokyo");
        }
    }

    @Test
    void withAVectorIndex() throws Exception {
        Released.unpack("vectors.tgz", directory);
        String nearest = "SELECT id FROM points WHERE kind = 1 ORDER BY e <-> '[7.9,0]' LIMIT 1";
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:partita:file:" + directory.resolve("vectors") + "?scanLimitUnits=0&scanPreviewItems=1");
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(nearest)) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt(1)).isEqualTo(7);
        }
    }

    @Test
    void withOrderedKeys() throws Exception {
        Released.unpack("ordered.tgz", directory);
        checkOrderedEvents("jdbc:partita:file:" + directory.resolve("ordered"));
    }

    /** Its process ended before the sweep, after a column was renamed, one dropped and one added. */
    @Test
    void withConversions() throws Exception {
        Released.unpack("conversions.tgz", directory);
        checkConverted("jdbc:partita:file:" + directory.resolve("conversions"));
    }

    @Test
    @Tag("extended")
    void ofAClusterWithConversions() throws Exception {
        try (ReleasedCluster cluster = new ReleasedCluster(directory)) {
            cluster.startAt("conversions.tgz", List.of(8243, 8246, 8249));
            checkConverted(cluster.url());
        }
    }

    /** Its process ended after the verdict of a draft, with a part of the rows written. */
    @Test
    void withAnInterruptedCommit() throws Exception {
        Released.unpack("drafts.tgz", directory);
        String url = "jdbc:partita:file:" + directory.resolve("drafts");
        assertThat(ids(url, "lots")).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(ids(url, "bids WHERE cents = 100")).hasSize(600);
    }

    /** Its process was killed after the first step of the folding. The later draft has to finish that. */
    @Test
    void withACommitThatIsHalfFolded() throws Exception {
        Released.unpack("forks.tgz", directory);
        String url = "jdbc:partita:file:" + directory.resolve("forks");
        String numbers =
                "(SELECT n AS id FROM changed WHERE note IS NOT NULL UNION ALL SELECT n FROM created) AS numbers";
        assertThat(ids(url, numbers)).containsExactlyInAnyOrder(3, 5, 12, 13, 16, 24);
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("CREATE INDEX later ON changed (g)");
            connection.commit();
        }
        assertThat(ids(url, numbers)).containsExactlyInAnyOrder(3, 5, 12, 13, 16, 24);
    }

    @Test
    void withAJobThatCanStillBeUndone() throws Exception {
        Released.unpack("jobs.tgz", directory);
        String url = "jdbc:partita:file:" + directory.resolve("jobs");
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate("UPDATE /*+ JOB(cents) */ prices SET total = total * 100"))
                    .isZero();
            assertThat(statement.executeUpdate("UNDO JOB cents")).isEqualTo(3);
        }
        assertThat(ids(url, "prices WHERE total = id")).hasSize(3);
    }

    /** An index answers for the links of its orders, and the entries of that index lack the hidden key of a later one. */
    @Test
    void withLinksInAnIndex() throws Exception {
        Released.unpack("runs.tgz", directory);
        checkIndexedOrders("jdbc:partita:file:" + directory.resolve("runs"));
    }

    @Test
    @Tag("extended")
    void ofAClusterWithRuns() throws Exception {
        try (ReleasedCluster cluster = new ReleasedCluster(directory)) {
            cluster.startAt("runs.tgz", List.of(8273, 8276, 8279));
            checkIndexedOrders(cluster.url());
        }
    }

    private static void checkIndexedOrders(String url) throws SQLException {
        assertThat(ids(url, "orders WHERE LOWER(code) = 'c7'")).containsExactly(7);
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("DELETE FROM buyers WHERE id = 1");
            statement.execute("INSERT INTO orders VALUES (0, 0, 'c7')");
        }
        assertThat(ids(url, "orders")).hasSize(101);
    }

    private static void checkConverted(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            // So that a query may name the dropped column.
            statement.execute("ALTER TABLE orders SET (columns = 'open')");
        }
        assertThat(ids(url, "orders WHERE city = 7 AND paid = 1 AND \"note\" IS MISSING"))
                .containsExactlyInAnyOrder(7, 507, 1_007);
        assertThat(ids(url, "orders WHERE paid IS NULL")).containsExactly(1);
    }

    /** The buckets of its table wide are split. */
    @Test
    @Tag("extended")
    void ofAClusterWithOrderedKeys() throws Exception {
        try (ReleasedCluster cluster = new ReleasedCluster(directory)) {
            cluster.startAt("ordered.tgz", List.of(8243, 8246, 8249));
            checkOrderedEvents(cluster.url());
            assertThat(ids(cluster.url(), "wide WHERE id > 0 ORDER BY id"))
                    .hasSize(460)
                    .isSorted();
        }
    }

    private static void checkOrderedEvents(String url) throws SQLException {
        assertThat(ids(url, "events WHERE id IN (1, 50, 100)")).hasSize(3);
        assertThat(ids(url, "events ORDER BY rank DESC NULLS FIRST, id DESC LIMIT 3"))
                .containsExactly(98, 91, 84);
    }

    private static List<Integer> ids(String url, String source) throws SQLException {
        List<Integer> ids = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT id FROM " + source)) {
            while (rows.next()) {
                ids.add(rows.getInt(1));
            }
        }
        return ids;
    }

    /** Its other region is empty now, and gets the table back. */
    @Test
    void ofARegionWithAGlobalTable() throws Exception {
        Released.unpack("regions.tgz", directory);
        Map<String, RegionalStore> regions = new ConcurrentHashMap<>();
        BiFunction<List<String>, StoreLocation, RegionalStore> open = (names, location) -> regions.computeIfAbsent(
                names.get(0),
                name -> new RegionalStore(
                        EmbeddedItemStoreProvider.open(location, EmbeddedOptions.DEFAULT),
                        new Peers(
                                name,
                                Map.of(
                                        names.get(1),
                                        (table, message) ->
                                                regions.get(names.get(1)).exchange(table, message))),
                        RegionalStore.TOMBSTONES));
        try (RegionalStore empty = open.apply(List.of("eu-west-1", "us-east-1"), new StoreLocation.Memory());
                RegionalStore stored = open.apply(
                        List.of("us-east-1", "eu-west-1"), new StoreLocation.Directory(directory.resolve("regions")))) {
            for (RegionalStore region : List.of(stored, empty)) {
                Eventually.holds(() -> {
                    assertThat(region.listTables()).contains("notes");
                    assertThat(region.scan(new ScanRequest("notes", null, 0, 1, ReadOptions.DEFAULT))
                                    .items())
                            .extracting(item -> item.get("id"))
                            .containsExactlyInAnyOrder(AttributeValue.of(1), AttributeValue.of(100_000_001));
                });
            }
        }
    }

    /** Its records are older than a day. Only a store that is opened as on read-only storage does not trim them. */
    @Test
    void withAStreamAndATimeToLive() throws Exception {
        Released.unpack("streams.tgz", directory);
        try (ItemStore store = new EmbeddedItemStoreProvider()
                        .openReadOnly(new StoreLocation.Directory(directory.resolve("streams")));
                PartitaServer server = PartitaServer.open(
                        store,
                        ServerOptions.of(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Authentication.NONE));
                Connection connection = DriverManager.getConnection(
                        "jdbc:partita://127.0.0.1:" + server.address().getPort() + "?readOnly=true");
                Statement statement = connection.createStatement()) {
            ResultSet changes = statement.executeQuery(
                    "SELECT COUNT(*), SUM(old.n), SUM(new.n), COUNT(*) FILTER (WHERE expired) FROM CHANGES(things)");
            assertThat(changes.next()).isTrue();
            assertThat(List.of(changes.getInt(1), changes.getInt(2), changes.getInt(3), changes.getInt(4)))
                    .containsExactly(4, 101, 111, 1);
            ResultSet table = statement.executeQuery("SHOW CREATE TABLE things");
            assertThat(table.next()).isTrue();
            assertThat(table.getString("statement")).endsWith("WITH (stream = 'new_and_old', ttl = 'expires')");
        }
    }

    /** Its server was killed before the last write was archived. */
    @Test
    void withABackupAndAHistory() throws Exception {
        Released.unpack("backups.tgz", directory);
        try (Connection connection = DriverManager.getConnection("jdbc:partita:file:" + directory.resolve("backups"));
                Statement statement = connection.createStatement()) {
            statement.execute("RESTORE TABLE things AS copied FROM BACKUP 'first'");
            statement.execute("RESTORE TABLE things AS latest");
            ResultSet sums = statement.executeQuery("SELECT (SELECT SUM(n) FROM copied), (SELECT SUM(n) FROM latest)");
            assertThat(sums.next()).isTrue();
            assertThat(List.of(sums.getInt(1), sums.getInt(2))).containsExactly(11, 1110);
        }
    }

    @Test
    @Tag("extended")
    void ofAServerWithAUser() throws Exception {
        Released.unpack("server.tgz", directory);
        try (PartitaProcess server =
                PartitaProcess.start(directory, List.of(), "server", "--data=" + directory.resolve("srv"))) {
            server.awaitReady();
            try (Connection connection = DriverManager.getConnection(server.url(), KEY, SECRET);
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE things (id STRING PARTITION KEY, n NUMBER)");
                statement.execute("INSERT INTO things VALUE {'id': 'a', 'n': 1}");
                try (ResultSet rows = statement.executeQuery("SELECT n FROM things WHERE id = 'a'")) {
                    assertThat(rows.next()).isTrue();
                    assertThat(rows.getInt(1)).isEqualTo(1);
                }
            }
            assertThatThrownBy(() -> DriverManager.getConnection(server.url(), KEY, SECRET.toLowerCase(Locale.ROOT)))
                    .isInstanceOf(SQLException.class)
                    .extracting(failure -> ((SQLException) failure).getSQLState())
                    .isEqualTo("28000");
        }
    }

    /** The command {@code partita cluster demo} of 0.1.0 has written it. */
    @Test
    @Tag("extended")
    void ofADemoCluster() throws Exception {
        try (ReleasedCluster cluster = new ReleasedCluster(directory)) {
            cluster.startAt("demo.tgz", List.of(7100, 7103, 7106));
            try (Connection connection = DriverManager.getConnection(cluster.url())) {
                ReleasedRows rows = new ReleasedRows(connection);
                rows.check();
                rows.use();
            }
        }
    }

    @Test
    @Tag("extended")
    void ofAClusterOfThreeNodes() throws Exception {
        try (ReleasedCluster cluster = new ReleasedCluster(directory)) {
            cluster.start();
            try (Connection connection = DriverManager.getConnection(cluster.url())) {
                ReleasedRows rows = new ReleasedRows(connection);
                rows.check();
                rows.use();
            }
            new ReleasedProtocol(cluster.node(0)).check();
            cluster.checkMetrics();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0"})
    void ofOneProcessGivesTheAnswersOfItsRelease(String release) throws Exception {
        Released.unpack(release + "/file.tgz", directory);
        checkAnswers(release, "jdbc:partita:file:" + directory.resolve("file"), Map.of());
    }

    /** Its data is still in the write-ahead log. The keys were made for this test alone. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("releasesOfServers")
    @Tag("ci")
    void ofAServerGivesTheAnswersOfItsRelease(String release, String key, String secret) throws Exception {
        Released.unpack(release + "/server.tgz", directory);
        try (PartitaProcess server =
                PartitaProcess.start(directory, List.of(), "server", "--data=" + directory.resolve("srv"))) {
            server.awaitReady();
            Map<String, String> user = Map.of("user", key, "password", secret);
            if (release.equals("0.6.0")) {
                // It was killed directly after a large commit, and during a migration.
                checkFile("0.6.0/answers-server.txt", server.url(), "", user);
            }
            checkAnswers(release, server.url(), user);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.2.0", "0.3.0", "0.4.0", "0.5.0"})
    @Tag("extended")
    void ofAClusterGivesTheAnswersOfItsRelease(String release) throws Exception {
        try (ReleasedCluster cluster = new ReleasedCluster(directory)) {
            cluster.startAt(release + "/cluster.tgz", List.of(8223, 8226, 8229));
            checkAnswers(release, cluster.url(), Map.of());
        }
    }

    /** The cluster keeps its users, of whom one may only read. The keys were made for this test alone. */
    @Test
    @Tag("cluster")
    void ofAClusterWithUsersGivesTheAnswersOfItsRelease() throws Exception {
        try (ReleasedCluster cluster = new ReleasedCluster(directory)) {
            cluster.startAt("0.6.0/cluster.tgz", List.of(8223, 8226, 8229));
            checkFile(
                    "0.6.0/answers-reader.txt",
                    cluster.url(),
                    "",
                    Map.of("user", "PTKALTBADMBTEEKJJTPZ", "password", "KIRInNh4ADUdVdj2/XmFkhyG8LHLEMZvwrctcP5F"));
            checkAnswers(
                    "0.6.0",
                    cluster.url(),
                    Map.of("user", "PTKAKIC7SUQEPXESMCAW", "password", "ltSdnQYa60lwOEEZKT2nq3e8kgrS3p+h5H/fMna7"));
        }
    }

    static Stream<Arguments> releasesOfServers() {
        return Stream.of(
                        Arguments.of("0.6.0", "PTKAWRC3H6VAY5C5P3GY", "AFf3ydjsQzVILDoGkqQCYASUJ0pVkW1siWmFj7Sy"),
                        Arguments.of("0.5.0", "PTKAAEUWXV67Q27XLKQS", "YhB+jeOKhrpUwqFQv3tAEaBbVcJdo4xMffjw31vE"),
                        Arguments.of("0.4.0", "PTKAI2CZ3KR6UUME3MUP", "V6TaNlv4sChCzxlUh8TCljuoHg1opHp38mJoNfe1"),
                        Arguments.of("0.3.0", "PTKAGQDZEX3RVQUPDYPR", "GGLk4LWPcy0yvTRMiueJKDn9/2/gotqLwilIM53E"),
                        Arguments.of("0.2.0", "PTKA2QCUPA5BC2T7YPGP", "QaWRGSmocd+QCOzBYBo45Wm4lW1fnKu0WhPMToTw"))
                .limit(Level.pick(1, Integer.MAX_VALUE));
    }

    private static void checkAnswers(String release, String url, Map<String, String> credentials) throws Exception {
        // The release 0.6.0 has stored the dialects of its databases.
        String dialect = switch (release) {
            case "0.2.0", "0.3.0" -> "&dialect=sql";
            case "0.4.0", "0.5.0" -> "&dialect=postgresql";
            default -> "";
        };
        String trial = release + "/answers-trial.txt";
        if (Files.exists(Released.file(trial))) {
            checkFile(trial, url, "&database=trial" + dialect, credentials);
        }
        checkFile(release + "/answers.txt", url, dialect, credentials);
    }

    /** @param options of the URL, each after an ampersand */
    private static void checkFile(String file, String url, String options, Map<String, String> credentials)
            throws Exception {
        Properties properties = new Properties();
        properties.putAll(credentials);
        String whole = url + (url.contains("?") ? options : options.replaceFirst("&", "?"));
        try (Connection connection = DriverManager.getConnection(whole, properties)) {
            ReleasedAnswers.checkStored(file, connection);
        }
    }
}
