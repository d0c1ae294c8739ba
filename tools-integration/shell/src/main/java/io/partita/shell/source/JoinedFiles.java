package io.partita.shell.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Files one after another, each unpacked and ended with a line break. */
final class JoinedFiles extends InputStream {
    private final List<Path> files;
    /** The files that have been begun, by the line of the whole where they begin. */
    private final TreeMap<Long, Path> begun = new TreeMap<>();

    private int next;
    private @Nullable InputStream current;
    private @Nullable CountingStream counted;
    private long bytesBefore;
    private long lines;
    private byte last = '\n';

    JoinedFiles(List<Path> files) {
        this.files = List.copyOf(files);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (current != null || open()) {
            int read = current.read(bytes, offset, length);
            if (read > 0) {
                count(bytes, offset, offset + read);
                return read;
            }
            finish();
            if (last != '\n') {
                bytes[offset] = '\n';
                count(bytes, offset, offset + 1);
                return 1;
            }
        }
        return -1;
    }

    private boolean open() throws IOException {
        if (next == files.size()) {
            return false;
        }
        Path file = files.get(next);
        next++;
        begun.put(lines + 1, file);
        counted = new CountingStream(Files.newInputStream(file));
        InputStream content = SourceFile.unpacked(counted);
        current = SourceFile.uncompressedName(file.toString()).endsWith(".ion") ? new IonAsJson(content) : content;
        return true;
    }

    private void finish() throws IOException {
        if (current != null && counted != null) {
            current.close();
            bytesBefore += counted.count();
        }
        current = null;
        counted = null;
    }

    private void count(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            lines += bytes[i] == '\n' ? 1 : 0;
        }
        last = bytes[to - 1];
    }

    long bytesRead() {
        return bytesBefore + (counted == null ? 0 : counted.count());
    }

    /** The file and line of a line of the whole. */
    String place(long line) {
        Map.Entry<Long, Path> file = begun.floorEntry(line);
        return file == null ? "line " + line : file.getValue().getFileName() + ", line " + (line - file.getKey() + 1);
    }

    @Override
    public void close() throws IOException {
        finish();
    }
}
