package io.partita.examples.patterns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The manual's page, whose tables are the expected access paths, units and results. */
final class PatternsPage {
    private PatternsPage() {}

    static void assertShows(CostSheet sheet) throws IOException {
        String page = Files.readString(Path.of("../docs/start/patterns.md")).replace("\r", "");
        assertThat(page.contains(sheet.toString()))
                .as("docs/start/patterns.md has the table%n%s", sheet)
                .isTrue();
    }
}
