package io.partita.tck.sql.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.fixtures.ServingProcess;
import io.partita.tck.fixtures.ThreeNodes;
import io.partita.tck.sql.estimates.Client;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Every vector that was acknowledged is found after processes were killed. */
@Tag("extended")
@Timeout(600)
class KilledVectorsTest {

    private static final int DIMENSIONS = 8;
    private static final int FIRST = 2_500;
    private static final int ALL = 2_700;

    private final long seed = Seeds.one();

    @TempDir
    private Path directory;

    private float[] vector(int id) {
        SplittableRandom random = new SplittableRandom(seed * ALL + id);
        float[] vector = new float[DIMENSIONS];
        for (int i = 0; i < DIMENSIONS; i++) {
            vector[i] = random.nextFloat();
        }
        return vector;
    }

    private void insert(Client client, int from, int to) throws SQLException {
        try (PreparedStatement insert =
                client.statement().getConnection().prepareStatement("INSERT INTO items VALUES (?, ?)")) {
            for (int id = from; id < to; id++) {
                insert.setInt(1, id);
                insert.setObject(2, vector(id));
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    private void fill(String url, String options) throws SQLException {
        try (Client client = new Client(url)) {
            client.run("CREATE TABLE items (id INT PRIMARY KEY, e vector(" + DIMENSIONS + "))" + options);
            insert(client, 0, FIRST);
            client.run("CREATE INDEX near ON items USING hnsw (e vector_l2_ops)");
            insert(client, FIRST, ALL);
        }
    }

    private static void kill(ServingProcess process) {
        process.close();
    }

    private void assertAllAreFound(String url) throws Exception {
        try (Client client = new Client(url);
                PreparedStatement search = client.statement()
                        .getConnection()
                        .prepareStatement("SELECT id FROM items ORDER BY e <-> ? LIMIT 1")) {
            for (int id = 0; id < ALL; id++) {
                search.setObject(1, vector(id));
                try (ResultSet rows = search.executeQuery()) {
                    assertThat(rows.next() ? rows.getInt(1) : -1).isEqualTo(id);
                }
            }
            Eventually.holds(
                    () -> assertThat(VectorMigrationsTest.entries(client)).isEqualTo(ALL));
        }
    }

    @Test
    void aServerKeepsItsGraphAndAddsTheLaterVectors() throws Exception {
        Path data = directory.resolve("data");
        try (ServingProcess server = new ServingProcess(
                FreePorts.one(), directory.resolve("log"), List.of("server", "--no-auth", "--data=" + data))) {
            fill(server.start().awaitReady().url(), "");
            kill(server);
            Path vectors;
            try (Stream<Path> files = Files.walk(data.resolve("vectors"), 3)) {
                vectors = files.filter(Files::isRegularFile)
                        .filter(file -> file.endsWith("vectors"))
                        .findFirst()
                        .orElseThrow();
            }
            Path witness = Files.createLink(directory.resolve("witness"), vectors);
            assertAllAreFound(server.start().awaitReady().url());
            assertThat(Files.isSameFile(witness, vectors))
                    .as("a graph that is built again gets a new file")
                    .isTrue();
        }
    }

    @Test
    void aSpreadTableOutlastsTheLossOfANode() throws Exception {
        try (ThreeNodes cluster = ThreeNodes.in(directory, node -> List.of("--no-auth"))) {
            for (ServingProcess node : cluster.nodes()) {
                node.start();
            }
            cluster.awaitReady();
            fill(cluster.nodes().get(0).url(), " WITH (placement = 'spread')");
            kill(cluster.nodes().get(0));
            assertAllAreFound(cluster.nodes().get(1).url());
        }
    }

    @Test
    void aDatabaseWithoutSuchAnIndexLoadsNoClassOfTheLibrary() throws Exception {
        Path classes = directory.resolve("classes");
        try (ServingProcess server = new ServingProcess(
                        FreePorts.one(),
                        directory.resolve("log"),
                        List.of("server", "--no-auth", "--data=" + directory.resolve("data")));
                Client client = new Client(server.start("-Xlog:class+load:file=" + classes)
                        .awaitReady()
                        .url())) {
            client.script(
                    "CREATE TABLE items (id INT PRIMARY KEY, e vector(1))\nINSERT INTO items VALUES (1, '[1]')\nSELECT id FROM items ORDER BY e <-> '[0]' LIMIT 1");
            assertThat(Files.readString(classes)).doesNotContain("jvector");
            client.run("CREATE INDEX ON items USING hnsw (e vector_l2_ops)");
            assertThat(Files.readString(classes)).contains("jvector");
        }
    }
}
