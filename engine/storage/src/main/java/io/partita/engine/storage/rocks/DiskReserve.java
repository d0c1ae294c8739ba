package io.partita.engine.storage.rocks;

import io.partita.engine.api.file.OwnerAccess;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/**
 * A file that grows with a store, and is given up when the device is full. That leaves room to recover the store and to drop a table.
 * It holds random bytes, because a file system that compresses or deduplicates gives zeros no space.
 * An empty file means that the reserve is spent. Safe for any number of threads.
 */
final class DiskReserve {
    /** Enough to put two write buffers into files, and to compact them. */
    private static final long MOST_BYTES = 96 << 20;

    /** A smaller store has no reserve, because dropping its tables would free little. */
    private static final long LEAST_BYTES = 16 << 20;

    private static final int STEP_BYTES = 1 << 20;
    private static final int WRITE_BYTES = 64 << 10;
    private static final int BLOCK_BYTES = 4 << 10;

    private final DataDirectory directory;
    private final Path file;
    private volatile boolean isKept;
    private volatile boolean isSpent;
    private long writtenBytes;

    /** Whether this process has looked at the content of the file. Guarded by this. */
    private boolean isExamined;

    DiskReserve(DataDirectory directory) {
        this.directory = directory;
        this.file = directory.path().resolve("RESERVE");
        this.isSpent = !directory.isReadOnly() && Files.exists(file) && size() == 0;
    }

    void keep() {
        isKept = true;
    }

    private long size() {
        return file.toFile().length();
    }

    /** Even the least reserve takes a whole log, which goes on growing on a full device into the space that RocksDB has allocated for it. */
    private long wanted() {
        long stored = directory.dataBytes("");
        return stored < LEAST_BYTES ? 0 : Math.min(MOST_BYTES, 3 * stored);
    }

    /** Lets the reserve catch up in steps, so that no commit waits long. For the committing thread. */
    void written(long bytes) {
        writtenBytes += bytes;
        if (isKept && writtenBytes >= STEP_BYTES) {
            fit(LEAST_BYTES);
            writtenBytes = 0;
        }
    }

    /** Follows the size of the store, but grows by at most so many bytes. */
    synchronized void fit(long growth) {
        if (isKept
                && !isSpent
                && (growth == 0 || !isExamined || size() < MOST_BYTES)
                && directory.hasRoom(2 * growth)) {
            resize(Math.min(wanted(), size() + growth));
        }
    }

    synchronized void spend() {
        if (!directory.isReadOnly() && size() > 0) {
            isSpent = true;
            resize(0);
        }
    }

    /** Returns whether it is spent, after an attempt to set it aside again. */
    boolean isSpent() {
        return isSpent && !restore();
    }

    private synchronized boolean restore() {
        if (isSpent && directory.hasRoomToRecover(wanted())) {
            isSpent = false;
            resize(wanted());
        }
        return !isSpent;
    }

    /** A step is too long to compress together with the next. So they can share their noise, if a number makes each block unique. */
    private static void fill(RandomAccessFile filling, long end) throws IOException {
        if (filling.getFilePointer() >= end) {
            return;
        }
        SplittableRandom noise = new SplittableRandom();
        byte[] step = new byte[STEP_BYTES];
        noise.nextBytes(step);
        for (long left = end - filling.getFilePointer(); left > 0; left -= STEP_BYTES) {
            for (int block = 0; block < STEP_BYTES; block += BLOCK_BYTES) {
                ByteBuffer.wrap(step).putLong(block, noise.nextLong());
            }
            for (int from = 0; from < Math.min(left, STEP_BYTES); from += WRITE_BYTES) {
                filling.write(step, from, WRITE_BYTES);
            }
        }
    }

    private void resize(long bytes) {
        isExamined = true;
        try {
            if (bytes == 0 && !isSpent) {
                Files.deleteIfExists(file);
                return;
            }
            try (RandomAccessFile filling = new RandomAccessFile(file.toFile(), "rw")) {
                // Earlier releases have written zeros, which are replaced in place.
                boolean hasZeros = filling.length() >= Long.BYTES && filling.readLong() == 0;
                filling.setLength(Math.min(bytes, filling.length()));
                filling.seek(hasZeros ? 0 : filling.length());
                fill(filling, bytes);
            }
            OwnerAccess.closeFiles(directory.path());
        } catch (IOException failure) {
            // A smaller reserve still helps, and the next commit reports a full or broken device.
        }
    }
}
