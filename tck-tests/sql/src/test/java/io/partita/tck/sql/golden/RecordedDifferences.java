package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The blocks of one golden file that differ on one kind of store for a common reason. A line is {@code block | outcome}.
 * {@code -Ddifferences.record=true} writes the lines instead of comparing them.
 */
final class RecordedDifferences {
    private static final boolean RECORD = Boolean.getBoolean("differences.record");

    private final Path file;
    private final List<String> recorded;
    private final List<String> found = new ArrayList<>();

    RecordedDifferences(Path file) throws IOException {
        this.file = file;
        this.recorded = Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    /** Notes that a block differs, and returns whether it is known to differ with this outcome. */
    boolean admit(Block block, String outcome) {
        String line = (block.kind() + " " + block.title()).strip() + " | " + outcome;
        found.add(line);
        return RECORD || recorded.contains(line);
    }

    /** Checks that exactly the recorded blocks have differed, or records those that have. */
    void finish() throws IOException {
        if (!RECORD) {
            assertThat(found)
                    .as("the differences in %s; -Ddifferences.record=true records them again", file)
                    .containsExactlyElementsOf(recorded);
        } else if (found.isEmpty()) {
            Files.deleteIfExists(file);
        } else {
            Files.createDirectories(file.getParent());
            Files.write(file, found);
        }
    }
}
