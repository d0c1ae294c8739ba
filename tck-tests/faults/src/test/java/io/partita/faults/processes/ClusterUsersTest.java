package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.messaging.certificate.ClusterCertificates;
import io.partita.engine.messaging.certificate.TestAuthority;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.ServingProcess;
import io.partita.tck.fixtures.ThreeNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three processes with mutual TLS, which found their cluster without users. Their later users move from their files into the metadata set. */
@Tag("cluster")
@Tag("extended")
class ClusterUsersTest {
    private static final String QUICK = "-XX:TieredStopAtLevel=1";

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void aRevocationHoldsEverywhereAndACutOffNodeAdmitsNobody() throws Exception {
        ClusterCertificates member =
                TestAuthority.create(directory, "authority").sign("member");
        List<String> tls = List.of(
                "--cluster-certificate=" + member.certificate(),
                "--cluster-key=" + member.key(),
                "--cluster-authority=" + member.authority());
        String admin = TestUsers.create(folder(0), "admin", "full-access");
        String forgotten = TestUsers.create(folder(1), "forgotten", "full-access");
        TestUsers.create(folder(2), "other", "full-access");
        Path settings = Files.writeString(directory.resolve("settings"), "no-auth = true");
        try (ThreeNodes cluster = ThreeNodes.in(
                directory,
                i -> Stream.concat(
                                tls.stream(),
                                Stream.of(
                                        "--credentials=" + folder(i),
                                        "--credentials-lease=PT10S",
                                        "--config=" + settings))
                        .toList())) {
            List<ServingProcess> nodes = cluster.nodes();
            for (ServingProcess node : nodes) {
                node.start(QUICK);
            }
            cluster.awaitReady();
            nodes.forEach(ServingProcess::close);
            Files.writeString(settings, "");
            for (ServingProcess node : nodes) {
                node.start(QUICK);
            }
            cluster.awaitReady();
            assertThat(answers(nodes, forgotten)).containsExactly("28000", "admitted", "28000");

            String[] takeOver = Stream.concat(
                            Stream.of("cluster", "keep-users", "--at=" + cluster.contacts()), tls.stream())
                    .toArray(String[]::new);
            assertThatThrownBy(() -> TestUsers.run(folder(0), takeOver))
                    .hasMessageContainingAll("nothing has changed", "node-1", "another key");
            for (int i = 1; i < nodes.size(); i++) {
                Files.write(
                        folder(i).resolve("credentials.key"),
                        Files.readAllBytes(folder(0).resolve("credentials.key")));
            }
            TestUsers.run(folder(0), takeOver);
            assertThat(answers(nodes, admin)).containsOnly("admitted");
            assertThat(answers(nodes, forgotten)).containsOnly("28000");

            // An operator needs no access key to make a new administrator.
            String successor = TestUsers.create(folder(1), "successor", "full-access");
            assertThat(answers(nodes, successor)).containsOnly("admitted");
            nodes.get(0).close();
            Eventually.holds(
                    () -> assertThat(TestUsers.run(folder(2), "user", "list")).contains("successor"));
            assertThat(TestUsers.run(folder(2), "user", "delete", "admin")).contains("node-0 has not confirmed");
            assertThat(answers(nodes.subList(1, 3), admin)).containsOnly("28000");
            nodes.get(0).start(QUICK).awaitReady();
            assertThat(answers(nodes, admin)).containsOnly("28000");

            Files.writeString(settings, "no-auth = true");
            nodes.get(2).close();
            assertThatThrownBy(() -> nodes.get(2).start(QUICK).awaitReady())
                    .hasMessageContaining("takes no node with --no-auth");

            nodes.subList(1, 3).forEach(ServingProcess::close);
            Eventually.holds(() -> assertThatThrownBy(() -> connect(nodes.get(0), successor))
                    .hasMessageContaining("may be out of date"));
        }
    }

    private Path folder(int node) {
        return directory.resolve("users-" + node);
    }

    private static List<String> answers(List<ServingProcess> nodes, String key) {
        return nodes.stream()
                .map(node -> {
                    try {
                        connect(node, key);
                        return "admitted";
                    } catch (SQLException refusal) {
                        return refusal.getSQLState();
                    }
                })
                .toList();
    }

    private static void connect(ServingProcess node, String key) throws SQLException {
        DriverManager.getConnection(node.url() + "?findRouters=false&retries=0&" + key)
                .close();
    }
}
