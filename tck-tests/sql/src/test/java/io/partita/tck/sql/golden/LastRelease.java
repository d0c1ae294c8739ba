package io.partita.tck.sql.golden;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Prerequisite;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Reads files of the last release from the git history. The manual's table of releases names its commit. */
final class LastRelease {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern RELEASE = Pattern.compile("(?m)^\\| [0-9.]+ \\| `([0-9a-f]{7,})`");

    private LastRelease() {}

    /** The lines of each file that a pathspec matches. Skips the test in a copy of the sources that lacks the history. */
    static Map<Path, List<String>> files(String pathspec) throws IOException, InterruptedException {
        String commit = commit();
        Prerequisite.require(
                isInHistory(commit),
                "the commit " + commit + " for ReleasedGoldenTest; use a clone, and 'git fetch --unshallow'");
        Process git = start("git", "archive", "--format=zip", commit, pathspec);
        Map<Path, List<String>> files = new TreeMap<>();
        try (ZipInputStream zip =
                new ZipInputStream(new ByteArrayInputStream(git.getInputStream().readAllBytes()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    files.put(
                            Path.of(entry.getName()),
                            new String(zip.readAllBytes(), UTF_8).lines().toList());
                }
            }
        }
        assertThat(git.waitFor()).as("git finds %s in %s", pathspec, commit).isZero();
        return files;
    }

    private static String commit() throws IOException {
        return RELEASE.matcher(Files.readString(ROOT.resolve("docs/operations/compatibility.md")))
                .results()
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .group(1);
    }

    private static boolean isInHistory(String commit) throws InterruptedException {
        try {
            return start("git", "cat-file", "-e", commit + "^{commit}").waitFor() == 0;
        } catch (IOException noGit) {
            return false;
        }
    }

    private static Process start(String... command) throws IOException {
        return new ProcessBuilder(command)
                .directory(ROOT.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }
}
