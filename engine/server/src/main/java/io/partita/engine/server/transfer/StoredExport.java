package io.partita.engine.server.transfer;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.mirror.TableExport;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.api.objects.ObjectStores;
import io.partita.engine.server.files.ItemFile;
import io.partita.engine.server.protocol.JsonFormat;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/** An export in the folder that has its manifests. Safe for any number of threads. */
public final class StoredExport implements TableExport {

    private static final String SUMMARY = "manifest-summary.json";
    private static final String FILES = "manifest-files.json";

    private final String location;
    private @Nullable Contents known;

    private record Contents(Manifest manifest, String format, List<String> keys) {}

    /** The export in a directory, or at an address such as {@code s3://bucket/AWSDynamoDB/ID}. */
    public StoredExport(String location) {
        this.location = location;
    }

    @Override
    public Manifest manifest() {
        return contents().manifest;
    }

    private synchronized Contents contents() {
        if (known == null) {
            known = read();
        }
        return known;
    }

    private Contents read() {
        try (ObjectStore folder = ObjectStores.at(location)) {
            List<String> times = texts(folder, SUMMARY, "exportTime");
            List<String> tables = texts(folder, SUMMARY, "tableArn");
            List<String> formats = texts(folder, SUMMARY, "outputFormat");
            if (times.size() != 1 || tables.size() != 1 || formats.size() != 1) {
                throw StoreException.validation(
                        folder.location() + " is no full export of a table; make one with ExportTableToPointInTime");
            }
            // Only the name of a file counts, so that it is found in the folder and nowhere else.
            List<String> keys = texts(folder, FILES, "dataFileS3Key").stream()
                    .map(key -> "data/" + lastPart(key))
                    .toList();
            return new Contents(
                    new Manifest(lastPart(tables.get(0)), Instant.parse(times.get(0)), keys.size()),
                    formats.get(0),
                    keys);
        } catch (DateTimeException malformed) {
            throw StoreException.validation(SUMMARY + " has no time in exportTime: " + malformed.getMessage());
        }
    }

    private static String lastPart(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    /** The texts that a file of JSON has under a name. */
    private static List<String> texts(ObjectStore folder, String key, String name) {
        List<String> texts = new ArrayList<>();
        try (InputStream bytes = open(folder, key);
                JsonParser json = JsonFormat.parser(bytes)) {
            while (json.nextToken() != null) {
                if (json.currentToken() == JsonToken.VALUE_STRING && name.equals(json.currentName())) {
                    texts.add(json.getText());
                }
            }
        } catch (IOException e) {
            throw unreadable(folder, key, e);
        }
        return texts;
    }

    private static InputStream open(ObjectStore folder, String key) {
        InputStream bytes = folder.open(key);
        if (bytes == null) {
            throw StoreException.validation(
                    folder.location() + " lacks " + key + "; name the folder AWSDynamoDB/ID of a whole export");
        }
        return bytes;
    }

    private static StoreException unreadable(ObjectStore folder, String key, Exception cause) {
        return new StoreException(
                ErrorCode.UNAVAILABLE,
                key + " in " + folder.location() + " cannot be read: " + cause.getMessage(),
                cause);
    }

    @Override
    public Items open(int file) {
        String key = contents().keys.get(file);
        ObjectStore folder = ObjectStores.at(location);
        try {
            return items(folder, key, open(folder, key));
        } catch (RuntimeException failure) {
            folder.close();
            throw failure;
        }
    }

    private Items items(ObjectStore folder, String key, InputStream bytes) {
        ItemFile items = new ItemFile(bytes, new ItemFile.Form(contents().format, "GZIP", ',', List.of(), Map.of()));
        return new Items() {
            @Override
            public @Nullable Item next() {
                try {
                    return items.next();
                } catch (IOException | IllegalArgumentException e) {
                    throw unreadable(folder, key, e);
                }
            }

            @Override
            public void close() {
                try (folder) {
                    bytes.close();
                } catch (IOException e) {
                    throw unreadable(folder, key, e);
                }
            }
        };
    }
}
