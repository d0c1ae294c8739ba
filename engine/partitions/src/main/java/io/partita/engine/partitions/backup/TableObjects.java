package io.partita.engine.partitions.backup;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.partitions.load.job.OwnTable;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An archive in a hidden table, for a database that was given no other place. Every node reaches it, and it is lost with the database. */
final class TableObjects implements ObjectStore {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final String NAMES = "/";
    private static final String BYTES = "bytes";

    private final OwnTable table;

    TableObjects(BackupContext context) {
        this.table = new OwnTable(context.engine(), OwnTable.PREFIX + "archive");
    }

    /** The name is written last, so an object is whole or absent. */
    @Override
    public void put(String key, byte[] bytes) {
        if (content(key) != null) {
            requireSame(key, bytes);
            return;
        }
        for (int from = 0; from < bytes.length; from += CHUNK_BYTES) {
            table.put(
                    key,
                    chunk(from),
                    Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + CHUNK_BYTES)),
                    Map.of(),
                    null);
        }
        table.put(NAMES, key, new byte[0], Map.of(BYTES, (long) bytes.length), null);
    }

    private static String chunk(int offset) {
        return String.format(Locale.ROOT, "%010d", offset);
    }

    @Override
    public @Nullable InputStream open(String key) {
        byte[] content = content(key);
        return content == null ? null : new ByteArrayInputStream(content);
    }

    /** An object is absent from the delete of its first chunk on. Its name goes last, so that an interrupted delete is found again. */
    private byte @Nullable [] content(String key) {
        Item name = table.get(NAMES, key);
        if (name == null) {
            return null;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        table.all(key).forEach(chunk -> bytes.writeBytes(OwnTable.data(chunk)));
        return bytes.size() < OwnTable.number(name, BYTES) ? null : bytes.toByteArray();
    }

    @Override
    public List<Listed> list(String prefix, String after) {
        return table.page(NAMES, prefix, after, PAGE).stream()
                .map(name -> new Listed(OwnTable.id(name), OwnTable.number(name, BYTES)))
                .toList();
    }

    @Override
    public void delete(List<String> keys) {
        for (String key : keys) {
            Item name = table.get(NAMES, key);
            for (int from = 0; name != null && from < OwnTable.number(name, BYTES); from += CHUNK_BYTES) {
                table.delete(key, chunk(from), null);
            }
            table.delete(NAMES, key, null);
        }
    }

    @Override
    public String location() {
        return "inside the database";
    }
}
