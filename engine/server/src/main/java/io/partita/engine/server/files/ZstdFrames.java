package io.partita.engine.server.files;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Passes on the bytes of Zstandard, and refuses a frame with a large window. The decompressor would hold all of the window in memory.
 *
 * <p>Source: <a href="https://www.rfc-editor.org/rfc/rfc8878#section-3.1.1">RFC 8878, Zstandard frames</a>.
 */
final class ZstdFrames extends BlockStream {
    private static final int MAGIC = 0xFD2FB528;
    private static final int LARGEST_WINDOW = 8 << 20;
    private static final int LONGEST_HEADER = 18;
    private static final int RUN_BLOCK = 1;

    private final BufferedInputStream bytes;
    private boolean isInFrame;
    private int checksumBytes;

    /** Of the current header or block. */
    private long left;

    ZstdFrames(BufferedInputStream bytes) {
        this.bytes = bytes;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (left == 0) {
            bytes.mark(LONGEST_HEADER);
            ByteBuffer head = ByteBuffer.wrap(Arrays.copyOf(bytes.readNBytes(LONGEST_HEADER), LONGEST_HEADER))
                    .order(ByteOrder.LITTLE_ENDIAN);
            bytes.reset();
            left = isInFrame ? block(head.getInt(0) & 0xFFFFFF) : header(head);
        }
        int count = bytes.read(buffer, offset, (int) Math.min(length, left));
        left -= Math.max(0, count);
        return count;
    }

    private long block(int header) {
        isInFrame = (header & 1) == 0;
        return 3L + (((header >> 1) & 3) == RUN_BLOCK ? 1 : header >> 3) + (isInFrame ? 0 : checksumBytes);
    }

    private long header(ByteBuffer head) throws IOException {
        if (head.getInt(0) != MAGIC) {
            // The file ends here, or the decompressor refuses it.
            return Long.MAX_VALUE;
        }
        int flags = head.get(4) & 0xFF;
        boolean isOneSegment = (flags & 0x20) != 0;
        int sizeAt = (isOneSegment ? 5 : 6) + (1 << (flags & 3)) / 2;
        int sizeBytes = flags >> 6 == 0 && !isOneSegment ? 0 : 1 << (flags >> 6);
        int descriptor = head.get(5) & 0xFF;
        long window = isOneSegment
                ? head.getLong(sizeAt) & (-1L >>> (Long.SIZE - Byte.SIZE * sizeBytes))
                : (8L + (descriptor & 7)) << (7 + (descriptor >> 3));
        if (Long.compareUnsigned(window, LARGEST_WINDOW) > 0) {
            throw new IOException("The file needs a window of more than 8 MB; compress it without --long and --ultra");
        }
        isInFrame = true;
        checksumBytes = flags & 4;
        return (long) sizeAt + sizeBytes;
    }
}
