package io.partita.shell.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nodes of a demonstration find each other again. */
class DemoPortsTest {
    @TempDir
    private Path directory;

    @Test
    void areTheSameAtTheNextStart() throws Exception {
        List<Integer> ports = DemoPorts.of(directory, 4, DemoPorts.USUAL_FIRST);
        assertThat(ports).hasSize(4).doesNotHaveDuplicates();
        List<Integer> kept = ports.subList(1, 4);
        DemoPorts.keep(directory, kept);
        assertThat(DemoPorts.of(directory, 3, DemoPorts.USUAL_FIRST)).isEqualTo(kept);
    }

    @ParameterizedTest
    @CsvSource({"demo.tgz, 7100", "0.2.0/cluster.tgz, 8223"})
    void areRecoveredFromTheDataOfReleases(String archive, int first) throws Exception {
        String file = "../../tck-tests/architecture/src/test/resources/released/" + archive;
        assertThat(new ProcessBuilder("tar", "-xzf", file, "-C", directory.toString())
                        .start()
                        .waitFor())
                .isZero();
        DemoPorts.recover(directory.resolve("clu"), List.of("a", "b", "c"));
        assertThat(Files.readAllLines(directory.resolve("clu/PORTS")))
                .map(Integer::valueOf)
                .containsExactly(first, first + 3, first + 6);
    }

    @Test
    void areNotExchangedWhenTheyAreTaken() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = other.getLocalPort();
            DemoPorts.keep(directory, List.of(port));
            assertThatThrownBy(() -> DemoPorts.of(directory, 1, DemoPorts.USUAL_FIRST))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the ports " + port + " to " + (port + 2));
        }
    }
}
