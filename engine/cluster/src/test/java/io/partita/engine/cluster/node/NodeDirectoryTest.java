package io.partita.engine.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.environment.LocalDisk;
import io.partita.engine.cluster.environment.Randomness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeDirectoryTest {
    private static final HostAndPort ADDRESS = new HostAndPort("127.0.0.1", 7_100);

    @TempDir
    private Path directory;

    private NodeDirectory open(String cluster, String name) {
        return NodeDirectory.open(
                new LocalDisk(directory), new NodeIdentity(cluster, name, "zone", ADDRESS), Randomness.system());
    }

    private StoreException refused(String cluster, String name) {
        return catchThrowableOfType(StoreException.class, () -> open(cluster, name));
    }

    @Test
    void isOpenedAgainByTheSameNodeOnly() {
        NodeDirectory first = open("cluster", "a");
        assertThat(open("cluster", "a").set(0)).isEqualTo(first.set(0));
        assertThat(refused("cluster", "b").code()).isEqualTo(ErrorCode.FOREIGN_DATA);
        assertThat(refused("other", "a")).hasMessageContaining("cluster cluster, node a");
    }

    @Test
    void keepsItsVersionUntilThatIsRaised() {
        NodeDirectory first = open("cluster", "a");

        assertThat(directory.resolve("NODE")).content().contains("version 1");
        first.raiseVersion();
        assertThat(directory.resolve("NODE")).content().contains("version 4");
        assertThat(open("cluster", "a").id()).isEqualTo(first.id());
    }

    @Test
    void nothingIsWrittenWhereSomethingElseIs() throws IOException {
        Files.writeString(directory.resolve("letter.txt"), "dear");
        assertThat(refused("cluster", "a").code()).isEqualTo(ErrorCode.FOREIGN_DATA);
        assertThat(directory).isDirectoryNotContaining("glob:**NODE*");
    }

    @Test
    void usersMayBeThereBeforeTheFirstStart() throws IOException {
        Files.createDirectory(directory.resolve("credentials"));
        assertThat(open("cluster", "a").set(2))
                .isEqualTo(directory.resolve("sets").resolve("2"));
    }
}
