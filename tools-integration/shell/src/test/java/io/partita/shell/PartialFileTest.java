package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartialFileTest {
    @TempDir
    private Path directory;

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private String exported(Path target) throws IOException {
        try (PartialFile partial = new PartialFile(directory.resolve("partial"))) {
            assertThat(mode(partial.path())).isEqualTo("rw-------");
            partial.finish(target);
        }
        return mode(target);
    }

    @Test
    void isPrivateAlsoInPlaceOfAnOpenFile() throws IOException {
        Path target = directory.resolve("rows.csv");
        assertThat(exported(target)).isEqualTo("rw-------");
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-r-----"));
        assertThat(exported(target)).isEqualTo("rw-------");
    }
}
