package io.partita.engine.api.lock;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a node in this process read rows together with their locks, for one statement and its thread. The next read of such a row then sends no message.
 * No other node has confirmed that their leader still leads. So the caller has its commit check them, or asks whether they {@link #areCurrent}.
 */
public final class GrantedRows implements AutoCloseable {

    private static final ThreadLocal<@Nullable GrantedRows> CURRENT = new ThreadLocal<>();

    private final @Nullable GrantedRows outer = CURRENT.get();
    private final Map<ByteBuffer, Granted> unread = new HashMap<>();
    private final List<BooleanSupplier> checks = new ArrayList<>();

    /** @param item null if the row does not exist */
    private record Granted(@Nullable Item item) {}

    private GrantedRows() {}

    public static GrantedRows open() {
        GrantedRows rows = new GrantedRows();
        CURRENT.set(rows);
        return rows;
    }

    public static @Nullable GrantedRows current() {
        return CURRENT.get();
    }

    /** Comes before each request for locks, because a wait outdates the rows that others may write. */
    public void clear() {
        unread.clear();
    }

    public void put(byte[] storageKey, @Nullable Item item) {
        unread.put(ByteBuffer.wrap(storageKey), new Granted(item));
    }

    /**
     * Hands rows out once, or returns null unless it has them all.
     *
     * @param strongly reads the same rows from a confirmed leader
     */
    public @Nullable List<@Nullable Item> take(List<byte[]> storageKeys, Supplier<List<@Nullable Item>> strongly) {
        List<@Nullable Item> items = new ArrayList<>(storageKeys.size());
        for (byte[] key : storageKeys) {
            Granted row = unread.remove(ByteBuffer.wrap(key));
            if (row == null) {
                return null;
            }
            items.add(row.item());
        }
        checks.add(() -> items.equals(strongly.get()));
        return items;
    }

    /** Reads the rows again that it has handed out, and returns whether it finds them as they were. */
    public boolean areCurrent() {
        try {
            return checks.stream().allMatch(BooleanSupplier::getAsBoolean);
        } catch (StoreException unconfirmed) {
            return false;
        }
    }

    @Override
    public void close() {
        CURRENT.set(outer);
    }
}
