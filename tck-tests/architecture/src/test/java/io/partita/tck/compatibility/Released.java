package io.partita.tck.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.architecture.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/**
 * What releases had. A list has a line for each name that programs and people may use; it only grows. After a release,
 * {@code -Dreleased.record=true} adds what is new.
 */
final class Released {
    static final boolean RECORD = Boolean.getBoolean("released.record");

    private static final Path FOLDER = Repository.root().resolve("tck-tests/architecture/src/test/resources/released");

    private Released() {}

    static Path file(String name) {
        return FOLDER.resolve(name);
    }

    /** The lines of a list. */
    static Set<String> list(String name) throws IOException {
        return new TreeSet<>(Files.readAllLines(file(name)));
    }

    /** Checks that everything on a list is still there. */
    static void check(String name, Collection<String> present) throws IOException {
        Set<String> released = Files.exists(file(name)) ? list(name) : new TreeSet<>();
        if (RECORD) {
            released.addAll(present);
            Files.write(file(name), released);
        }
        TreeSet<String> gone = new TreeSet<>(released);
        gone.removeAll(present);
        assertThat(gone).as("""
            Released, and gone now. Programs and scripts use these names: keep each working, if need be as another \
            name of what takes its place. The list is %s; docs/operations/compatibility.md says what a release keeps.\
            """, name).isEmpty();
    }

    /** Unpacks a copy of an archive, with the permissions that its files had. */
    static void unpack(String archive, Path directory) throws IOException, InterruptedException {
        Process tar = new ProcessBuilder("tar", "-xzf", file(archive).toString(), "-C", directory.toString())
                .inheritIO()
                .start();
        assertThat(tar.waitFor()).as("tar unpacks " + archive).isZero();
    }
}
