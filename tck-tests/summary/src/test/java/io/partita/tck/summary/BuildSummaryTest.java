package io.partita.tck.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildSummaryTest {
    private static final Instant START = Instant.ofEpochSecond(1_000);

    @TempDir
    private Path root;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), text);
    }

    private Path report(String folder, String name, double seconds) throws IOException {
        return write(folder + "/TEST-" + name + ".xml", "<testsuite name='" + name + "' time='" + seconds + "'/>");
    }

    @Test
    void listsTheTwentySlowestClassesOfThisBuild() throws Exception {
        for (int seconds = 1; seconds <= 30; seconds++) {
            report("engine/api/target/surefire-reports", "Test" + seconds, seconds);
        }
        report("distribution/target/failsafe-reports", "ArchiveIT", 1200.4);
        Files.setLastModifiedTime(report("parser/target/surefire-reports", "Earlier", 99), FileTime.fromMillis(0));
        assertThat(BuildSummary.lines(root, START))
                .startsWith("The slowest of 31 test classes:", "  1200 s  ArchiveIT", "    30 s  Test30")
                .endsWith("    12 s  Test12", "Skipped for a missing prerequisite: nothing");
    }

    @Test
    void listsWhatTheMachineLacks() throws Exception {
        write("engine/storage/" + Prerequisite.NOTES + "/FullDeviceTest", "root");
        assertThat(BuildSummary.lines(root, START))
                .endsWith("Skipped for a missing prerequisite:", "  FullDeviceTest needs root");
    }
}
