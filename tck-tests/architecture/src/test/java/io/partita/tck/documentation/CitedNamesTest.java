package io.partita.tck.documentation;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.architecture.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The classes, packages and folders that the pages about the architecture cite exist. */
@Tag("ci")
class CitedNamesTest {
    private static final Path ROOT = Repository.root();
    private static final Pattern CITED = Pattern.compile("`([^`\\n]+)`");

    /** A class, perhaps with a member; words in capitals are SQL. */
    private static final Pattern CLASS = Pattern.compile("([A-Z]\\w*[a-z]\\w*)(\\.\\w+)?(\\(.*\\))?");

    private static final Pattern DECLARED = Pattern.compile("\\b(?:class|interface|record|enum) ([A-Z]\\w*)");

    /** These pages cite other programs and the members of requests, which the sources do not declare. */
    private static final Set<String> OTHER_PAGES = Set.of("development.md", "extensions.md");

    @Test
    void everyNameExists() throws IOException {
        List<Path> sources = files(ROOT, ".java").stream()
                .filter(file -> !file.toString().contains("/target/"))
                .toList();
        Set<String> known = new HashSet<>();
        for (Path source : sources) {
            String folder = source.getParent().toString();
            known.add(folder.substring(folder.lastIndexOf("/java/") + "/java/".length())
                    .replace('/', '.'));
            known.addAll(found(DECLARED, source));
        }
        assertThat(pages()).isNotEmpty().allSatisfy(page -> {
            Set<String> missing = new TreeSet<>(found(CITED, page));
            assertThat(missing).hasSizeGreaterThan(5);
            missing.removeIf(name -> !isName(name) || exists(name, known));
            assertThat(missing)
                    .as("names in %s that are not in the sources", ROOT.relativize(page))
                    .isEmpty();
        });
    }

    private static boolean isName(String text) {
        return text.startsWith("io.partita.") || CLASS.matcher(text).matches() || text.matches("[\\w-]+/[\\w/.-]*");
    }

    private static boolean exists(String name, Set<String> known) {
        return known.contains(CLASS.matcher(name).replaceFirst("$1"))
                || (name.contains("/") && Files.exists(ROOT.resolve(name)));
    }

    private static Set<String> found(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file))
                .results()
                .map((MatchResult result) -> result.group(1))
                .collect(toSet());
    }

    private static List<Path> pages() throws IOException {
        return files(ROOT.resolve("docs/internals"), ".md").stream()
                .filter(page -> !OTHER_PAGES.contains(page.getFileName().toString()))
                .toList();
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }
}
