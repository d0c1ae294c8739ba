package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverPropertyInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** The page of the driver has each property with its default. */
class PropertyTableTest {
    private static final Path PAGE = Path.of("../docs/clients/jdbc.md");

    @Test
    void listsEveryPropertyWithItsDefault() throws Exception {
        List<String> rows = Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.equals("## Properties"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("| `"))
                .map(row -> String.join("|", List.of(row.split("\\|", -1)).subList(1, 3)))
                .toList();
        List<String> expected = new ArrayList<>();
        for (DriverPropertyInfo property : new PartitaDriver().getPropertyInfo("jdbc:partita:mem:", new Properties())) {
            expected.add(
                    " `" + property.name + "` |" + (property.value.isEmpty() ? " " : " `" + property.value + "` "));
        }
        assertThat(rows).containsExactlyInAnyOrderElementsOf(expected);
    }
}
