package io.partita.engine.partitions.archive;

import io.partita.engine.api.digest.Digests;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.objects.ObjectStore;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * The files of one database in an object store. Each is written once, and holds its own name and a checksum. So a file that is damaged, cut short or
 * copied to another name is noticed. Safe for any number of threads.
 *
 * <pre>
 * databases/ID               says that the database has files here
 * ID/tables/TABLE/base/...   copies of a table with point-in-time recovery; see {@link Segment}
 * ID/tables/TABLE/log/...    its changes
 * ID/backups/LABEL/TABLE/... the copy of an on-demand backup; see {@link StoredBackup}
 * ID/inventories/...         see {@link Inventory}
 *
 * file   version (1 byte), name, length of the content, the content in zlib's format, SHA-256 of all that
 * </pre>
 */
public record ArchiveFiles(ObjectStore objects, String database) {
    private static final int VERSION = 1;
    private static final String DATABASES = "databases/";
    private static final int DIGEST_BYTES = 32;
    private static final int LARGEST = 64 << 20;
    private static final int READ_ATTEMPTS = 3;

    /** The databases that have files in an object store. */
    public static List<String> databases(ObjectStore objects) {
        return objects.all(DATABASES, "")
                .map(marker -> marker.key().substring(DATABASES.length()))
                .toList();
    }

    /** Whether the database has ever written here. */
    public boolean isMarked() {
        return objects.get(DATABASES + database, 1) != null;
    }

    public void mark() {
        objects.put(DATABASES + database, "This is an archive of Partita.\n".getBytes(StandardCharsets.US_ASCII));
    }

    /** Writes a file that no reader looks for, and returns what deletes it. */
    public Runnable probe(long random) {
        String key = key("probe-" + Long.toHexString(random));
        objects.put(key, new byte[1]);
        return () -> objects.delete(List.of(key));
    }

    private String key(String name) {
        return database + "/" + name;
    }

    void write(String name, byte[] content) {
        ByteWriter file = new ByteWriter(content.length / 2 + 256);
        file.writeByte(VERSION);
        file.writeString(name);
        file.writeVariable(content.length);
        file.writeBytes(deflated(content));
        byte[] body = file.toByteArray();
        objects.put(
                key(name),
                ByteBuffer.allocate(body.length + DIGEST_BYTES)
                        .put(body)
                        .put(Digests.sha256().digest(body))
                        .array());
    }

    private static byte[] deflated(byte[] content) {
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        try {
            deflater.setInput(content);
            deflater.finish();
            ByteArrayOutputStream out = new ByteArrayOutputStream(content.length / 4 + 64);
            byte[] buffer = new byte[Math.min(1 << 16, content.length + 64)];
            while (!deflater.finished()) {
                out.write(buffer, 0, deflater.deflate(buffer));
            }
            return out.toByteArray();
        } finally {
            deflater.end();
        }
    }

    /** @throws StoreException CORRUPTION with the name of the file */
    byte[] read(String name) {
        byte[] content = readIfThere(name);
        if (content == null) {
            throw fault(name, "is missing");
        }
        return content;
    }

    byte @Nullable [] readIfThere(String name) {
        byte[] file = fetch(name);
        if (file == null) {
            return null;
        }
        int end = Math.max(0, file.length - DIGEST_BYTES);
        MessageDigest digest = Digests.sha256();
        digest.update(file, 0, end);
        if (!Arrays.equals(digest.digest(), Arrays.copyOfRange(file, end, file.length))) {
            throw fault(name, "is damaged or cut short");
        }
        ByteReader reader = new ByteReader(file, 0, end, subject(name));
        if (reader.readByte() != VERSION) {
            throw new StoreException(
                    ErrorCode.FOREIGN_DATA,
                    subject(name) + " has a newer format; read it with the release that wrote it");
        }
        String own = reader.readString();
        if (!own.equals(name)) {
            throw fault(name, "is a copy of " + key(own));
        }
        return inflated(name, Math.min(LARGEST, reader.readVariableInt()), reader.readBytes());
    }

    /** A restore reads thousands of files, and should not start again because one answer has broken off. */
    private byte @Nullable [] fetch(String name) {
        for (int attempt = 1; ; attempt++) {
            try {
                return objects.get(key(name), LARGEST);
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.UNAVAILABLE || attempt == READ_ATTEMPTS) {
                    throw failure;
                }
            }
        }
    }

    private byte[] inflated(String name, int length, byte[] deflated) {
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(deflated);
            byte[] content = new byte[length];
            if (inflater.inflate(content) != length) {
                throw fault(name, "is shorter than it says");
            }
            return content;
        } catch (DataFormatException e) {
            throw fault(name, "cannot be unpacked");
        } finally {
            inflater.end();
        }
    }

    void write(String name, Document document) {
        write(name, document.encode());
    }

    <T> T read(String name, Function<StoredMap, T> decoding) {
        return Document.decode(read(name), subject(name), decoding);
    }

    /** The names that begin with a prefix and sort after another name. */
    Stream<String> names(String prefix, String after) {
        return objects.all(key(prefix), key(after)).map(listed -> listed.key().substring(key("").length()));
    }

    /** Deletes the files whose names begin with a prefix. */
    public void delete(String prefix) {
        objects.deleteWhile(key(prefix), key -> true);
    }

    /** Deletes those of them that sort before another name. */
    void deleteBefore(String prefix, String first) {
        objects.deleteWhile(key(prefix), key -> key.compareTo(key(first)) < 0);
    }

    String subject(String name) {
        return "The file " + key(name) + " of the archive " + objects.location();
    }

    StoreException fault(String name, String what) {
        return new StoreException(ErrorCode.CORRUPTION, subject(name) + " " + what);
    }
}
