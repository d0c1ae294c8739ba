package io.partita.engine.storage.rocks;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The lock of a data directory, which ends with its process.
 *
 * <p>A process loses its POSIX locks on a file when it closes any channel to that file. So a second caller in this JVM
 * must be refused before it opens the lock file, even if another class loader has loaded it. The JVM has one table of
 * file locks for all class loaders, by device and inode. A lock on the directory itself, the claim, makes an entry
 * there. Only that entry counts, so it does no harm that a refused caller closes its channel to the directory.
 */
final class DirectoryLock implements Closeable {
    /** After everything in the file, because on Windows no other process can read what is locked. */
    private static final long LOCKED_BYTE = 1L << 40;

    private static final int MAX_ID_LENGTH = 20;
    private static final String THIS_PROCESS = "this process";
    private static final String ANOTHER_PROCESS = "another process";

    /**
     * Channels to files that this JVM has locked without a claim, as where a directory cannot be locked. They must stay
     * open. The next attempt on the same file uses the channel again.
     */
    private static final Map<ChannelKey, FileChannel> KEPT_OPEN = new ConcurrentHashMap<>();

    private record ChannelKey(Object file, boolean shared) {}

    private final @Nullable FileChannel claim;
    private @Nullable FileChannel locked;

    private DirectoryLock(@Nullable FileChannel claim) {
        this.claim = claim;
    }

    /**
     * Takes the lock.
     *
     * @param shared whether the caller only reads: it writes nothing, and admits other processes that only read
     * @throws StoreException LOCKED with the holder's process id, if it is known
     */
    static DirectoryLock take(Path directory, Path file, boolean shared) throws IOException {
        DirectoryLock lock = new DirectoryLock(claim(directory));
        try {
            if (!shared || Files.exists(file)) {
                FileChannel channel = lockFile(directory, file, shared);
                lock.locked = channel;
                if (!shared) {
                    channel.truncate(0);
                    channel.write(
                            StandardCharsets.ISO_8859_1.encode(
                                    Long.toString(ProcessHandle.current().pid())),
                            0);
                }
            }
            return lock;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Null where directories cannot be locked, as on Windows, whose locks belong to their channel. */
    private static @Nullable FileChannel claim(Path directory) throws IOException {
        FileChannel channel = null;
        boolean claimed = false;
        try {
            channel = FileChannel.open(directory, StandardOpenOption.READ);
            claimed = channel.tryLock(0, 1, true) != null;
            return claimed ? channel : null;
        } catch (OverlappingFileLockException e) {
            throw inUse(directory, THIS_PROCESS);
        } catch (IOException unsupported) {
            return null;
        } finally {
            if (channel != null && !claimed) {
                channel.close();
            }
        }
    }

    /**
     * Locks a file in a directory that the caller has claimed; closing the channel unlocks it.
     *
     * @throws StoreException LOCKED if another holder has it
     */
    static FileChannel lockFile(Path directory, Path file, boolean shared) throws IOException {
        ChannelKey key = key(file, shared);
        FileChannel kept = key == null ? null : KEPT_OPEN.remove(key);
        FileChannel channel = kept == null ? open(file, shared) : kept;
        try {
            if (channel.tryLock(LOCKED_BYTE, 1, shared) == null) {
                throw inUse(directory, holder(channel));
            }
            return channel;
        } catch (OverlappingFileLockException e) {
            if (key == null) {
                channel.close();
            } else {
                KEPT_OPEN.put(key, channel);
            }
            throw inUse(directory, THIS_PROCESS);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private static FileChannel open(Path file, boolean shared) throws IOException {
        return shared
                ? FileChannel.open(file, StandardOpenOption.READ)
                : FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    private static @Nullable ChannelKey key(Path file, boolean shared) throws IOException {
        Object inode = Files.exists(file)
                ? Files.readAttributes(file, BasicFileAttributes.class).fileKey()
                : null;
        return inode == null ? null : new ChannelKey(inode, shared);
    }

    private static String holder(FileChannel channel) throws IOException {
        if (channel.tryLock(LOCKED_BYTE, 1, true) != null) {
            // The id in the file is that of the last writer.
            return "a process that reads it";
        }
        ByteBuffer text = ByteBuffer.allocate(MAX_ID_LENGTH);
        channel.read(text, 0);
        String id = StandardCharsets.ISO_8859_1.decode(text.flip()).toString();
        return id.isEmpty() || !id.chars().allMatch(Character::isDigit) ? ANOTHER_PROCESS : "process " + id;
    }

    private static StoreException inUse(Path directory, String holder) {
        return new StoreException(
                ErrorCode.LOCKED,
                "The data directory " + directory + " is in use by " + holder + ". One process at a time can open it.");
    }

    /** Closes the file before the claim, so that it cannot end the lock of the next holder in this JVM. */
    @Override
    public void close() throws IOException {
        try (claim) {
            if (locked != null) {
                locked.close();
            }
        }
    }
}
