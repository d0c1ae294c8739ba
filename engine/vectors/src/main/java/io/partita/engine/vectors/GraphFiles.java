package io.partita.engine.vectors;

import io.partita.engine.api.file.OwnerAccess;
import io.partita.engine.api.table.VectorDistance;
import io.partita.engine.api.table.VectorIndex;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The files of one vector index. They only save work: the entries are compared with the items after they are read.
 *
 * <pre>
 * NUMBER/vectors   see {@link VectorFile}; a graph that is built anew gets the next number
 * NUMBER/graph     version, number of vectors, their checksum; of each its key and stamp; the edges; the checksum of all this
 * </pre>
 */
final class GraphFiles {

    private static final int VERSION = 1;
    private static final String VECTORS = "vectors";
    private static final String GRAPH = "graph";
    private static final int BUFFER_BYTES = 1 << 16;

    private final @Nullable Path directory;
    private final int dimensions;
    private final VectorDistance distance;

    /** @param directory null for an index in memory */
    GraphFiles(@Nullable Path directory, VectorIndex index) {
        this.directory = directory;
        this.dimensions = index.dimensions();
        this.distance = index.distance();
    }

    GraphEntries create() throws IOException {
        if (directory == null) {
            return new GraphEntries(null, new VectorFile(null, dimensions), distance);
        }
        OwnerAccess.create(directory);
        Path own = directory.resolve(String.valueOf(1 + numbers(directory).max().orElse(0)));
        OwnerAccess.create(own);
        return open(own);
    }

    private GraphEntries open(Path own) throws IOException {
        GraphEntries entries = new GraphEntries(own, new VectorFile(own.resolve(VECTORS), dimensions), distance);
        OwnerAccess.closeFiles(own);
        return entries;
    }

    private static LongStream numbers(Path directory) {
        return DerivedFiles.namesIn(directory).stream()
                .filter(name -> name.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong);
    }

    /**
     * Returns the newest saved entries, or null if there are none.
     *
     * @throws IOException if they are damaged, or of another version
     */
    @Nullable
    GraphEntries read() throws IOException {
        Optional<Path> newest = directory == null
                ? Optional.empty()
                : numbers(directory)
                        .sorted()
                        .mapToObj(number -> directory.resolve(String.valueOf(number)))
                        .filter(own -> Files.exists(own.resolve(GRAPH)))
                        .reduce((older, newer) -> newer);
        if (newest.isEmpty()) {
            return null;
        }
        verify(newest.get().resolve(GRAPH));
        GraphEntries entries = open(newest.get());
        try (DataInputStream in = new DataInputStream(
                new BufferedInputStream(Files.newInputStream(newest.get().resolve(GRAPH)), BUFFER_BYTES))) {
            read(in, entries);
            return entries;
        } catch (IOException | RuntimeException failure) {
            entries.vectors.close();
            throw failure;
        }
    }

    private static void verify(Path file) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
            in.skipNBytes(Math.max(0, Files.size(file) - Integer.BYTES));
            int found = (int) in.getChecksum().getValue();
            if (new DataInputStream(in).readInt() != found) {
                throw new IOException("its checksum is wrong");
            }
        }
    }

    private static void read(DataInputStream in, GraphEntries entries) throws IOException {
        int version = in.readInt();
        if (version != VERSION) {
            throw new IOException("its version is " + version);
        }
        int count = in.readInt();
        entries.vectors.resume(count);
        if (in.readInt() != entries.vectors.checksum()) {
            throw new IOException("the checksum of its vectors is wrong");
        }
        for (int i = 0; i < count; i++) {
            entries.append(in.readNBytes(in.readInt()), in.readLong());
        }
        entries.graph.read(in, count);
        entries.markSaved();
    }

    /** Replaces the graph of some linked entries as a whole. */
    void save(GraphEntries entries) throws IOException {
        if (entries.directory != null) {
            entries.vectors.sync();
            Path unfinished = entries.directory.resolve(GRAPH + ".new");
            try (FileOutputStream file = new FileOutputStream(unfinished.toFile())) {
                OwnerAccess.closeFile(unfinished);
                CheckedOutputStream checked = new CheckedOutputStream(file, new CRC32C());
                DataOutputStream out = new DataOutputStream(new BufferedOutputStream(checked, BUFFER_BYTES));
                write(out, entries);
                out.flush();
                out.writeInt((int) checked.getChecksum().getValue());
                out.flush();
                file.getFD().sync();
            }
            Files.move(unfinished, entries.directory.resolve(GRAPH), StandardCopyOption.ATOMIC_MOVE);
        }
        entries.markSaved();
    }

    private static void write(DataOutputStream out, GraphEntries entries) throws IOException {
        out.writeInt(VERSION);
        out.writeInt(entries.size());
        out.writeInt(entries.vectors.checksum());
        for (GraphEntries.Entry entry : entries.of(null)) {
            byte[] key = entries.isCurrent(entry) ? entry.key : new byte[0];
            out.writeInt(key.length);
            out.write(key);
            out.writeLong(entry.stamp);
        }
        entries.graph.write(out, entries.size());
    }

    /** Removes the files of all other entries, or with null all files. */
    void keepOnly(@Nullable GraphEntries entries) {
        if (entries != null && directory != null) {
            DerivedFiles.removeOthers(directory, name -> directory.resolve(name).equals(entries.directory));
        } else if (directory != null) {
            DerivedFiles.remove(directory);
        }
    }
}
