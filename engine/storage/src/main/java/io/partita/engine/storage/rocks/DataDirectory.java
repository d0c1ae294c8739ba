package io.partita.engine.storage.rocks;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.file.OwnerAccess;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory of one store, held by this process alone from {@link #open} to {@link #close}.
 *
 * <pre>
 * FORMAT   what this is and its version, two lines of text; replaced when an older version is opened for writing
 * LOCK     locked while the store is open; holds the process id of who holds it
 * RESERVE  random bytes that make room on a full device; see DiskReserve
 * data/    the files of RocksDB
 * vectors/ the graphs of vector indexes, which the engine can derive again
 * </pre>
 */
final class DataDirectory implements AutoCloseable {
    private static final String FORMAT = "FORMAT";
    private static final String NEW_FORMAT = "FORMAT.new";
    static final String LOCK = "LOCK";
    private static final String DATA = "data";
    static final String TABLE_FILE = ".sst";

    private static final String MAGIC = "partita store";
    /** What a crash can leave behind before the format is written, and the users of a server that has not run yet. */
    private static final Set<String> BEGINNINGS = Set.of(LOCK, NEW_FORMAT, "credentials");

    private final Path path;
    private final StoreKind kind;
    private final DirectoryLock lock;

    /** Null unless the directory is only read. */
    private final @Nullable WorkingCopy copy;

    private DataDirectory(Path path, StoreKind kind, DirectoryLock lock, @Nullable WorkingCopy copy) {
        this.path = path;
        this.kind = kind;
        this.lock = lock;
        this.copy = copy;
    }

    /**
     * Takes the directory, and makes it if there is none.
     *
     * @throws StoreException FOREIGN_DATA if it holds anything else, LOCKED if it is in use
     */
    static DataDirectory open(Path path, StoreKind kind) {
        try {
            if (checkIsOurs(path, kind) && !Files.isWritable(path)) {
                throw new StoreException(
                        ErrorCode.UNAVAILABLE,
                        "The data directory " + path
                                + " cannot be written. Make it writable, or read it through JDBC with readOnly=true.");
            }
            OwnerAccess.create(path);
            DirectoryLock lock = DirectoryLock.take(path, path.resolve(LOCK), false);
            try {
                // Again, because it may have been another's turn in between.
                if (!checkIsOurs(path, kind) || !hasVersion(path, kind.version())) {
                    writeFormat(path, kind.version());
                }
                OwnerAccess.create(path.resolve(DATA));
                syncNames(path);
                return new DataDirectory(path, kind, lock, null);
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            throw RocksFailure.ofFiles(path, e);
        }
    }

    /**
     * Takes a directory without changing anything in it. {@link #data} is a {@link WorkingCopy}.
     *
     * @throws StoreException FOREIGN_DATA if it holds no store, LOCKED if a writer has it open
     */
    static DataDirectory openReadOnly(Path path) {
        try {
            if (!checkIsOurs(path, StoreKind.LOGGED)) {
                throw foreign("The directory " + path + " holds no database, and it is read-only. Check the path.");
            }
            DirectoryLock lock = DirectoryLock.take(path, path.resolve(LOCK), true);
            try {
                return new DataDirectory(path, StoreKind.LOGGED, lock, WorkingCopy.of(path.resolve(DATA)));
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            throw RocksFailure.ofFiles(path, e);
        }
    }

    /** Whether the directory has our format (true) or nothing at all (false); anything else is refused. */
    private static boolean checkIsOurs(Path path, StoreKind kind) throws IOException {
        if (!Files.exists(path)) {
            return false;
        }
        if (!Files.isDirectory(path)) {
            throw foreign("The data directory " + path + " is a file.");
        }
        Path format = path.resolve(FORMAT);
        if (!Files.exists(format)) {
            if (!BEGINNINGS.containsAll(names(path))) {
                throw foreign("The directory " + path + " is not empty and has no file " + FORMAT
                        + ", so it is not one of Partita's. Name an empty or new directory.");
            }
            return false;
        }
        String text = Files.size(format) > 1000 ? "" : Files.readString(format, StandardCharsets.ISO_8859_1);
        List<String> lines = text.lines().toList();
        if (lines.isEmpty() || !lines.get(0).equals(MAGIC)) {
            throw foreign("The file " + format + " is not one of Partita's.");
        }
        if (lines.size() < 2 || !kind.reads(lines.get(1))) {
            throw foreign("The data directory " + path + " has the format '" + String.join(", ", lines)
                    + "', and this program reads only up to '" + kind.version()
                    + "' here. Open it with the program that wrote it.");
        }
        return true;
    }

    private static StoreException foreign(String message) {
        return new StoreException(ErrorCode.FOREIGN_DATA, message);
    }

    private static List<String> names(Path path) throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.map(file -> String.valueOf(file.getFileName())).toList();
        }
    }

    private static boolean hasVersion(Path path, String version) throws IOException {
        return Files.readAllLines(path.resolve(FORMAT), StandardCharsets.ISO_8859_1)
                .contains(version);
    }

    /** All of it or nothing, also when the power goes. */
    private static void writeFormat(Path path, String version) throws IOException {
        syncParents(path);
        Path unfinished = path.resolve(NEW_FORMAT);
        try (FileChannel file = FileChannel.open(
                unfinished,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE)) {
            ByteBuffer text = StandardCharsets.ISO_8859_1.encode(MAGIC + "\n" + version + "\n");
            while (text.hasRemaining()) {
                file.write(text);
            }
            file.force(true);
        }
        Files.move(unfinished, path.resolve(FORMAT), StandardCopyOption.ATOMIC_MOVE);
        syncNames(path);
    }

    /**
     * Makes the name of a directory durable, and the names of those above it on its device. Any of them may be new,
     * also if this process did not make it.
     */
    private static void syncParents(Path directory) throws IOException {
        FileStore device = Files.getFileStore(directory);
        Path parent = directory.toRealPath().getParent();
        while (parent != null && isOn(device, parent)) {
            syncNames(parent);
            parent = parent.getParent();
        }
    }

    private static boolean isOn(FileStore device, Path directory) {
        try {
            return Files.getFileStore(directory).equals(device);
        } catch (IOException noMountPoint) {
            // As for the root of a chroot, which is another device than one that was found.
            return false;
        }
    }

    private static void syncNames(Path directory) throws IOException {
        try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
            names.force(true);
        } catch (java.nio.file.AccessDeniedException e) {
            // Windows does not open directories, and keeps names in its journal without being asked.
            return;
        }
    }

    /**
     * Makes the directory of an unlogged store from a checkpoint, all synced: files that never change are linked, others
     * copied. A crash leaves a directory that is incomplete, for the caller to remove.
     *
     * @param target does not exist, on the device of the checkpoint
     */
    static void restore(Path checkpoint, Path target) {
        try (Stream<Path> files = Files.list(checkpoint)) {
            Path data = target.resolve(DATA);
            OwnerAccess.create(data);
            for (Path file : (Iterable<Path>) files::iterator) {
                Path restored = data.resolve(file.getFileName());
                if (file.toString().endsWith(TABLE_FILE)) {
                    Files.createLink(restored, file);
                } else {
                    Files.copy(file, restored);
                }
                sync(restored);
            }
            syncNames(data);
            writeFormat(target, StoreKind.UNLOGGED.version());
        } catch (IOException e) {
            throw RocksFailure.ofFiles(target, e);
        }
    }

    private static void sync(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    Path path() {
        return path;
    }

    StoreKind kind() {
        return kind;
    }

    Path data() {
        return copy == null ? path.resolve(DATA) : copy.path();
    }

    boolean isReadOnly() {
        return copy != null;
    }

    /**
     * Takes RocksDB's own lock, which still protects a running store whose file LOCK was removed. The caller closes the
     * channel before it opens the database.
     *
     * @throws StoreException LOCKED if another process has the database open
     */
    FileChannel lockData() throws IOException {
        return DirectoryLock.lockFile(path, data().resolve(LOCK), false);
    }

    /** Whether the device has room for some bytes, and for as much as a recovery may write: what lies in logs, and some more. */
    boolean hasRoomToRecover(long more) {
        return hasRoom(dataBytes(".log") + (1 << 20) + more);
    }

    boolean hasRoom(long bytes) {
        return data().toFile().getUsableSpace() >= bytes;
    }

    /** Adds up RocksDB's files whose names have a suffix. A file that disappears meanwhile counts as empty. */
    long dataBytes(String suffix) {
        File[] files = data().toFile().listFiles((parent, name) -> name.endsWith(suffix));
        return files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum();
    }

    /**
     * Closes the files to other accounts. RocksDB makes them as the process makes any file, so that those of a store that is
     * open are protected by the directory alone.
     */
    void closeFiles() {
        if (isReadOnly()) {
            return;
        }
        try {
            OwnerAccess.closeFiles(path);
            OwnerAccess.closeFiles(data());
        } catch (IOException e) {
            throw RocksFailure.ofFiles(path, e);
        }
    }

    /** Lets go of the directory. */
    @Override
    public void close() {
        try (copy) {
            lock.close();
        } catch (IOException e) {
            throw RocksFailure.ofFiles(path, e);
        }
    }
}
