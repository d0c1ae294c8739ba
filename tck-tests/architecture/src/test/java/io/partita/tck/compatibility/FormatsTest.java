package io.partita.tck.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.architecture.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The versions of formats in the code, the table of them in the documentation, and the archives that have them. */
class FormatsTest {
    /** A constant, or a text that is written to a file. */
    private static final Pattern VERSION =
            Pattern.compile("(?:VERSION|TABLE_FORMAT) = ([0-9]+);|\"[^\"\\n]*\\bversion ([0-9]+)");

    /** The name, the version, its first release, the class that writes it, and its archive or {@code messages}. */
    private static final Pattern ROW =
            Pattern.compile("\\| ([^|\\n]+) \\| ([0-9]+) \\| [0-9.]+ \\| `(\\w+)` \\| `?([\\w.]+)`? \\|");

    private static final String PAGE = "docs/operations/compatibility.md";

    /** A row of the page. */
    private record Format(String name, String version, String writer, String archive) {}

    private static List<Format> formats() throws IOException {
        return ROW.matcher(Files.readString(Repository.root().resolve(PAGE)))
                .results()
                .map(row -> new Format(row.group(1), row.group(2), row.group(3), row.group(4)))
                .toList();
    }

    @Test
    void everyRowHasAllItsCells() throws IOException {
        List<String> rows = Files.readAllLines(Repository.root().resolve(PAGE)).stream()
                .dropWhile(line -> !line.startsWith("| format | version |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .toList();
        assertThat(rows).hasSameSizeAs(formats()).allMatch(ROW.asMatchPredicate());
    }

    @Test
    void everyVersionIsInTheTableAndInAnArchive() throws Exception {
        List<Format> formats = formats();
        TreeSet<String> documented = new TreeSet<>();
        formats.forEach(format -> documented.add(format.writer() + " writes version " + format.version()));
        Set<String> written = written();
        assertThat(written).hasSizeGreaterThan(10);
        written.removeAll(documented);
        assertThat(written).as("""
            Formats that have no row in %s. The program must still read the versions before: keep their rows, and add one \
            with an archive of a data directory that has the new version, which DataDirectoryTest opens.\
            """, PAGE).isEmpty();
        assertThat(formats)
                .filteredOn(format -> !format.archive().equals("messages"))
                .allSatisfy(
                        format -> assertThat(Released.file(format.archive())).exists());
    }

    private static Set<String> written() throws IOException {
        TreeSet<String> written = new TreeSet<>();
        for (Path file : sources()) {
            Matcher matcher = VERSION.matcher(Files.readString(file));
            while (matcher.find()) {
                String writer = file.getFileName().toString().replace(".java", "");
                String version = matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
                written.add(writer + " writes version " + version);
            }
        }
        return written;
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(Repository.root().resolve("engine"))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> file.toString().contains("/src/main/java/"))
                    .toList();
        }
    }
}
