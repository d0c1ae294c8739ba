package io.partita.planner.queries.access;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.WorkTable;
import io.partita.engine.api.table.KeySchema;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A sequence of batches of rows in a table of its own. A batch is cut into items, which are numbered from 0. For one thread. */
public final class RowLog {

    public static final KeySchema KEY =
            new KeySchema(new KeySchema.KeyAttribute(WorkTable.POSITION, AttributeType.N), null);

    private static final int PIECE_BYTES = 256 << 10;
    private static final String BYTES = "bytes";
    private static final String IS_LAST = "last";

    private final ItemStore store;
    private final String table;
    private final Consumer<WriteRequest> sender;

    /** A row of a table, or with {@code exists} false the key of one that is absent. */
    public record Image(String table, Item item, boolean exists) {

        public static Image of(String table, KeySchema schema, PrimaryKey key, @Nullable Item row) {
            return new Image(table, row == null ? schema.itemOf(key) : row, row != null);
        }
    }

    public RowLog(ItemStore store, String table) {
        this(store, table, store::write);
    }

    public RowLog(ItemStore store, String table, Consumer<WriteRequest> sender) {
        this.sender = sender;
        this.store = store;
        this.table = table;
    }

    public static PrimaryKey key(long position) {
        return PrimaryKey.of(AttributeValue.of(position));
    }

    /** Writes a batch at a position, and returns that of the next one. */
    public long write(long position, List<Image> batch) {
        ByteWriter writer = new ByteWriter(64 * batch.size());
        writer.writeVariable(batch.size());
        for (Image image : batch) {
            writer.writeString(image.table());
            writer.writeBytes(ItemEncoding.encodeWithoutTime(image.item()));
            writer.writeByte(image.exists() ? 1 : 0);
        }
        byte[] bytes = writer.toByteArray();
        long next = position;
        for (int from = 0; from < bytes.length; from += PIECE_BYTES) {
            int to = Math.min(bytes.length, from + PIECE_BYTES);
            Item piece = Item.of(Map.of(
                    KEY.partition().name(),
                    AttributeValue.of(next++),
                    BYTES,
                    AttributeValue.of(Arrays.copyOfRange(bytes, from, to)),
                    IS_LAST,
                    AttributeValue.of(to == bytes.length)));
            sender.accept(new WriteRequest.Put(table, piece, WriteOptions.DEFAULT));
        }
        return next;
    }

    /** Passes on the batch at a position, and returns that of the next one. */
    public long read(long position, Consumer<List<Image>> action) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        long next = position;
        Item piece;
        do {
            piece = store.get(new GetRequest(table, key(next++), Projection.ALL, true))
                    .item();
            if (piece == null || !(piece.get(BYTES) instanceof AttributeValue.BinaryValue part)) {
                throw new StoreException(ErrorCode.CORRUPTION, "The table " + table + " lacks a batch of its rows");
            }
            bytes.writeBytes(part.bytes());
        } while (!AttributeValue.of(true).equals(piece.get(IS_LAST)));
        action.accept(new ByteReader(bytes.toByteArray(), 0, bytes.size(), "A batch of rows")
                .readList(
                        each -> new Image(each.readString(), ItemEncoding.decode(each.readBytes()), each.readFlag())));
        return next;
    }
}
