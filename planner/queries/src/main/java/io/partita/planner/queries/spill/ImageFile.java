package io.partita.planner.queries.spill;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A temporary file of items that are read singly. It ends with its last user. Safe for any number of threads. */
public final class ImageFile {
    private final SpillFile file;
    private final Execution account;

    /** A file with one user. It outlasts the running statement, so no time-out of that applies. */
    public ImageFile(SessionOptions options) {
        this.account = CallLimit.none().apply(() -> Execution.of(options));
        this.file = new SpillFile(account);
        file.retain();
    }

    /**
     * Writes an item, and returns an equal one that reads the file on each access.
     *
     * @param kept the attributes that stay in memory
     * @throws QueryException SPILL_EXCEEDED or SPILL_FAILED
     */
    public synchronized Item add(Item item, List<String> kept) {
        byte[] bytes = ItemEncoding.encode(item);
        return new Filed(file.append(bytes), bytes.length, item, kept);
    }

    public static boolean holds(@Nullable Item item) {
        return item instanceof Filed;
    }

    /** Returns an equal item that needs no file. */
    public static @Nullable Item loaded(@Nullable Item item) {
        return item instanceof Filed filed ? filed.load() : item;
    }

    public long bytes() {
        return account.spill(0);
    }

    public synchronized void retain() {
        file.retain();
    }

    public synchronized void release() {
        file.release();
    }

    private synchronized byte[] read(long start, int length) {
        if (bytes() == 0) {
            throw new QueryException(
                    QueryErrorCode.CANCELLED, "another thread has ended the transaction of the statement");
        }
        return file.read(start, length);
    }

    private final class Filed implements Item {
        private final long start;
        private final int length;
        private final int sizeBytes;
        private final List<String> names;
        private final @Nullable AttributeValue[] values;

        Filed(long start, int length, Item item, List<String> names) {
            this.start = start;
            this.length = length;
            this.sizeBytes = item.sizeBytes();
            this.names = names;
            this.values = names.stream().map(item::get).toArray(AttributeValue[]::new);
        }

        Item load() {
            return ItemEncoding.decode(read(start, length));
        }

        @Override
        public @Nullable AttributeValue get(String name) {
            int place = names.indexOf(name);
            return place < 0 ? load().get(name) : values[place];
        }

        @Override
        public ShapedItem select(ItemShape wanted) {
            return load().select(wanted);
        }

        @Override
        public Map<String, AttributeValue> attributes() {
            return load().attributes();
        }

        @Override
        public int sizeBytes() {
            return sizeBytes;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Item item && sizeBytes == item.sizeBytes() && load().equals(loaded(item));
        }

        @Override
        public int hashCode() {
            return load().hashCode();
        }
    }
}
