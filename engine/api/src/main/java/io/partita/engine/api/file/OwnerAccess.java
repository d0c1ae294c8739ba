package io.partita.engine.api.file;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Data that only the account may use which runs the store. File systems without owners and permissions are left as they
 * are.
 */
public final class OwnerAccess {
    private static final Logger LOG = System.getLogger(OwnerAccess.class.getName());
    private static final Set<PosixFilePermission> DIRECTORY = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");

    private OwnerAccess() {}

    /** Makes a directory and those above it, as far as they are missing. An empty one that is there is closed to others. */
    public static void create(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            if (hasPermissions(nearest(directory))) {
                Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(DIRECTORY));
            } else {
                Files.createDirectories(directory);
            }
        } else if (isWide(directory) && isEmpty(directory)) {
            restrict(directory, DIRECTORY);
        }
    }

    /** As far as the account may: what belongs to another one is as its owner wants it, and files may be gone meanwhile. */
    private static void restrict(Path path, Set<PosixFilePermission> permissions) {
        try {
            if (!permissions.equals(Files.getPosixFilePermissions(path))) {
                Files.setPosixFilePermissions(path, permissions);
            }
        } catch (IOException notOurs) {
            LOG.log(Level.DEBUG, "the permissions of {0} stay as they are: {1}", path, notOurs);
        }
    }

    /** Opens a file. One that this creates is closed to other accounts from its first moment. */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? FileChannel.open(file, Set.of(options), PosixFilePermissions.asFileAttribute(FILE))
                : FileChannel.open(file, options);
    }

    /** Replaces the content of a file, or creates it as {@link #open} does, and writes UTF-8. */
    public static Writer newWriter(Path file) throws IOException {
        FileChannel channel =
                open(file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            closeFile(file);
        }
        return new BufferedWriter(Channels.newWriter(channel, StandardCharsets.UTF_8));
    }

    /** Closes a file to other accounts. */
    public static void closeFile(Path file) throws IOException {
        if (hasPermissions(file)) {
            restrict(file, FILE);
        }
    }

    /** Closes the files of a directory to other accounts. */
    public static void closeFiles(Path directory) throws IOException {
        if (!hasPermissions(directory)) {
            return;
        }
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(Files::isRegularFile).forEach(file -> restrict(file, FILE));
        }
    }

    /** Warns of a directory or file that other accounts may use, with the command that closes it. */
    public static void report(Path path) {
        try {
            if (isWide(path)) {
                LOG.log(
                        Level.WARNING,
                        "Other accounts of this machine may use {0} ({1}). Run: chmod {2} {0}",
                        path,
                        PosixFilePermissions.toString(Files.getPosixFilePermissions(path)),
                        Files.isDirectory(path) ? "700" : "600");
            }
        } catch (IOException unknown) {
            LOG.log(Level.DEBUG, "the permissions of {0} can''t be read: {1}", path, unknown);
        }
    }

    private static boolean isWide(Path path) throws IOException {
        return hasPermissions(path) && !DIRECTORY.containsAll(Files.getPosixFilePermissions(path));
    }

    private static boolean hasPermissions(Path path) throws IOException {
        return Files.getFileStore(path).supportsFileAttributeView("posix");
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isEmpty();
        }
    }

    /** The directory above that is there. */
    private static Path nearest(Path path) {
        Path above = path.toAbsolutePath();
        while (!Files.exists(above) && above.getParent() != null) {
            above = above.getParent();
        }
        return above;
    }
}
