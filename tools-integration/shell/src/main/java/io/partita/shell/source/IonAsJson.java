package io.partita.shell.source;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.server.files.ItemFile;
import io.partita.engine.server.files.JsonLineItems;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/** A data file of an export in Amazon Ion, as the lines of DynamoDB JSON that it stands for. */
final class IonAsJson extends InputStream {
    private final InputStream ion;
    private final ItemFile items;
    private InputStream line = InputStream.nullInputStream();

    IonAsJson(InputStream ion) {
        this.ion = ion;
        this.items = new ItemFile(ion, ItemFile.Form.ION);
    }

    @Override
    public int read() throws IOException {
        return hasLine() ? line.read() : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return hasLine() ? line.read(bytes, offset, length) : -1;
    }

    private boolean hasLine() throws IOException {
        try {
            Item item = line.available() == 0 ? items.next() : null;
            if (item != null) {
                ByteArrayOutputStream json = new ByteArrayOutputStream();
                JsonLineItems.write(json, Map.of("Item", item));
                line = new ByteArrayInputStream(json.toByteArray());
            }
            return line.available() > 0;
        } catch (IllegalArgumentException | StoreException unreadable) {
            throw new IOException("an item of the export cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }

    @Override
    public void close() throws IOException {
        ion.close();
    }
}
