package io.partita.shell.source;

import io.partita.shell.encoding.FileName;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.zip.GZIPInputStream;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.input.ProxyInputStream;
import org.jspecify.annotations.Nullable;

/** A file to import, or an export to S3. It can be read several times, and knows how far the latest reading is. For one thread. */
public final class SourceFile implements Closeable {
    private static final String STANDARD_INPUT = "-";

    private final String name;
    private final Path path;
    private final boolean isCopy;
    private final @Nullable ExportFolder folder;
    private final long size;
    private IOConsumer<SourceFile> watcher = file -> {};
    private LongSupplier bytesRead = () -> 0;
    private LongFunction<String> places = line -> "line " + line;

    private SourceFile(String name, Path path, boolean isCopy) throws IOException {
        this.name = name;
        this.path = path;
        this.isCopy = isCopy;
        this.folder = Files.isDirectory(path) ? ExportFolder.of(path) : null;
        this.size = folder == null ? Files.size(path) : folder.size();
    }

    /**
     * Opens a file, a pipe, or a folder with an export to S3.
     *
     * @param name a path, or {@code -} for the standard input
     */
    public static SourceFile open(String name, InputStream standardInput) throws IOException {
        if (name.equals(STANDARD_INPUT)) {
            return copyOf(name, standardInput::transferTo);
        }
        Path path = FileName.existing(name);
        return Files.isDirectory(path) || Files.isRegularFile(path)
                ? new SourceFile(name, path, false)
                : copyOf(name, target -> Files.copy(path, target));
    }

    /** Writes the bytes of a file. */
    public interface Content<E extends Exception> {
        void writeTo(OutputStream target) throws IOException, E;
    }

    /** Keeps some content in a temporary file that only its owner can read, until it is closed. */
    public static <E extends Exception> SourceFile copyOf(String name, Content<E> content) throws IOException, E {
        Path copy = Files.createTempFile("partita-import", "");
        copy.toFile().deleteOnExit();
        SourceFile file = null;
        try {
            try (OutputStream target = Files.newOutputStream(copy)) {
                content.writeTo(target);
            }
            file = new SourceFile(name, copy, true);
            return file;
        } finally {
            if (file == null) {
                Files.delete(copy);
            }
        }
    }

    /** The content of a file that may be packed: some programs unpack a file and leave it its name. */
    static InputStream unpacked(InputStream stored) throws IOException {
        PushbackInputStream content = new PushbackInputStream(stored, 2);
        byte[] beginning = content.readNBytes(2);
        content.unread(beginning);
        boolean isPacked = beginning.length == 2 && (beginning[0] & 0xFF) == 0x1F && (beginning[1] & 0xFF) == 0x8B;
        return isPacked ? new GZIPInputStream(content, 1 << 16) : content;
    }

    /** Whether a file of this name is to be compressed. */
    public static boolean isCompressed(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".gz");
    }

    /** The name without the ending of its compression: {@code cities.csv} of {@code cities.csv.gz}. */
    public static String uncompressedName(String name) {
        return isCompressed(name) ? name.substring(0, name.length() - ".gz".length()) : name;
    }

    String name() {
        return name;
    }

    public Path path() {
        return path;
    }

    /** Calls a watcher whenever a reading advances. A failure of the watcher ends the reading. */
    public void watch(IOConsumer<SourceFile> newWatcher) {
        watcher = newWatcher;
    }

    /** The unpacked content from its beginning. The caller closes it. */
    InputStream read() throws IOException {
        InputStream content;
        if (folder == null) {
            CountingStream counted = new CountingStream(Files.newInputStream(path));
            bytesRead = counted::count;
            content = unpacked(counted);
        } else {
            JoinedFiles files = new JoinedFiles(folder.files());
            bytesRead = files::bytesRead;
            places = files::place;
            content = files;
        }
        return new ProxyInputStream(content) {
            @Override
            protected void afterRead(int count) throws IOException {
                watcher.accept(SourceFile.this);
            }

            @Override
            protected void handleIOException(IOException failure) throws IOException {
                throw failure instanceof EOFException
                        ? new IOException("the compressed file ends too early; check that it is complete", failure)
                        : failure;
            }
        };
    }

    /** Tells how far a reader has come that does not use {@link #read}, from 0 to 1. */
    void advance(double fraction) throws IOException {
        bytesRead = () -> Math.round(fraction * size);
        watcher.accept(this);
    }

    /** Lets messages name the place of a record in other words than by its line. */
    void setPlaces(LongFunction<String> newPlaces) {
        places = newPlaces;
    }

    /** Where a line of the content stands, for messages: {@code line 12}. */
    public String place(long line) {
        return places.apply(line);
    }

    /** The share of the file that the latest reading has passed, from 0 to 1. */
    public double fraction() {
        return size == 0 ? 1 : (double) bytesRead.getAsLong() / size;
    }

    @Override
    public void close() throws IOException {
        if (isCopy) {
            Files.deleteIfExists(path);
        }
    }
}
