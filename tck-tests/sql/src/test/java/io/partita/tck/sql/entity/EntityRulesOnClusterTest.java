package io.partita.tck.sql.entity;

import io.partita.tck.sql.golden.home.ClusterHome;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The same on three nodes. */
@Tag("extended")
class EntityRulesOnClusterTest extends EntityRulesTest {
    private static ClusterHome cluster;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = new ClusterHome(directory, 2);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Override
    String database() {
        return cluster.open() + "?";
    }

    @AfterEach
    @Override
    void close() throws Exception {
        super.close();
        cluster.close();
    }
}
