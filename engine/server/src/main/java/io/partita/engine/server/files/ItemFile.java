package io.partita.engine.server.files;

import io.airlift.compress.zstd.ZstdInputStream;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/** A data file of an import. It unpacks the file, and bounds what one item may take. For one thread. */
public final class ItemFile implements ItemReader {
    /** Forty times the largest item, which leaves room for any spelling of it. */
    static final int MAX_ITEM_BYTES = 16 << 20;

    private static final int GZIP = 0x1F8B;
    private static final int ZSTD = 0x28B5;

    private final InputStream source;
    private final Form form;
    private @Nullable ItemReader reader;
    private long bytes;
    private long itemStart;

    /**
     * How the files of an import are written.
     *
     * @param format CSV, DYNAMODB_JSON or ION
     * @param compression NONE, GZIP or ZSTD
     * @param header the names of the columns of CSV; empty if the first line has them
     * @param keyTypes of the columns of CSV that are keys of the table or of its indexes
     */
    public record Form(
            String format,
            String compression,
            char delimiter,
            List<String> header,
            Map<String, AttributeType> keyTypes) {
        /** Ion that is not compressed. */
        public static final Form ION = new Form("ION", "NONE", ',', List.of(), Map.of());
    }

    /** @param source stays the caller's. Its failures are thrown as UNAVAILABLE, unlike those of the content */
    public ItemFile(InputStream source, Form form) {
        this.source = source;
        this.form = form;
    }

    /** How many bytes have been unpacked. */
    public long bytes() {
        return bytes;
    }

    @Override
    public @Nullable Item next() throws IOException {
        itemStart = bytes;
        if (reader == null) {
            BufferedInputStream text = new BufferedInputStream(new Bounded(unpacked()), 1 << 16);
            int start = firstTwo(text);
            if (start == GZIP || start == ZSTD) {
                throw new IOException(
                        "The file is compressed; set InputCompressionType to " + (start == GZIP ? "GZIP" : "ZSTD"));
            }
            reader = switch (form.format()) {
                case "CSV" -> new CsvItems(text, form);
                case "ION" ->
                    new IonItems(BOMInputStream.builder().setInputStream(text).get());
                default -> new JsonLineItems(text);
            };
        }
        return reader.next();
    }

    private static int firstTwo(BufferedInputStream stream) throws IOException {
        stream.mark(2);
        int start = stream.read() << Byte.SIZE | stream.read();
        stream.reset();
        return start;
    }

    private InputStream unpacked() throws IOException {
        BufferedInputStream stored = new BufferedInputStream(new Stored(), 1 << 16);
        if (firstTwo(stored) < 0) {
            // An empty object, such as the marker of a folder, has no items in any form.
            return stored;
        }
        return switch (form.compression()) {
            case "GZIP" -> new GZIPInputStream(stored, 1 << 16);
            case "ZSTD" -> new ZstdInputStream(new ZstdFrames(stored));
            default -> stored;
        };
    }

    private final class Stored extends BlockStream {
        @Override
        public int read(byte[] buffer, int offset, int length) {
            try {
                return source.read(buffer, offset, length);
            } catch (IOException e) {
                throw new StoreException(
                        ErrorCode.UNAVAILABLE, "A file of the import cannot be read: " + e.getMessage(), e);
            }
        }

        /** GZIPInputStream looks for a further member of the file only if this is above 0. */
        @Override
        public int available() {
            return 1;
        }
    }

    private final class Bounded extends BlockStream {
        private final InputStream unpacked;

        private Bounded(InputStream unpacked) {
            this.unpacked = unpacked;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count;
            try {
                count = unpacked.read(buffer, offset, length);
            } catch (StoreException ofSource) {
                throw ofSource;
            } catch (RuntimeException malformed) {
                throw new IOException(
                        "The file is not in the format " + form.compression() + ": " + malformed.getMessage(),
                        malformed);
            }
            bytes += Math.max(0, count);
            if (bytes - itemStart > MAX_ITEM_BYTES) {
                throw new IOException("An item takes more than " + (MAX_ITEM_BYTES >> 20) + " MB of the file");
            }
            return count;
        }
    }
}
