package io.partita.engine.storage.open;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.WriteBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A store that nothing has to outlive. It begins on the heap, and moves into a temporary directory when it has grown. One thread at a time commits. */
final class ScratchStore implements OrderedStore {

    private static final String PREFIX = "partita-scratch-";
    private static final long MOST_ON_HEAP = 4 << 20;
    private static final StoreBudget BUDGET = new StoreBudget(16 << 20, 16 << 20, 0);

    /** The heap store is never closed, because frozen states and walks of it may be open. */
    private volatile OrderedStore store = OrderedStores.inMemory();

    private @Nullable Path directory;
    private long written;

    @Override
    public void commit(WriteBatch batch) {
        if (directory == null) {
            batch.changes()
                    .forEach(change ->
                            written += change.key().length + (change.operand() == null ? 0 : change.operand().length));
            if (written > MOST_ON_HEAP) {
                moveToDisk();
            }
        }
        store.commit(batch);
    }

    private void moveToDisk() {
        WriteBatch all = new WriteBatch();
        try (OrderedStore.Entries entries = store.range(new byte[0], new byte[] {(byte) 0xff}, false)) {
            while (entries.next()) {
                all.put(entries.key(), entries.value());
            }
        }
        Path made = newDirectory();
        OrderedStore onDisk = null;
        try {
            onDisk = OrderedStores.unloggedAt(made, BUDGET);
            onDisk.commit(all);
        } catch (StoreException failure) {
            if (onDisk != null) {
                onDisk.close();
            }
            remove(made);
            throw failure;
        }
        directory = made;
        store = onDisk;
    }

    /** It first removes the directories that killed processes have left. */
    private static Path newDirectory() {
        try {
            Path made =
                    Files.createTempDirectory(PREFIX + ProcessHandle.current().pid() + "-");
            try (Stream<Path> others = Files.list(made.getParent())) {
                others.filter(ScratchStore::isAbandoned).forEach(ScratchStore::remove);
            }
            return made;
        } catch (IOException failure) {
            throw new StoreException(
                    ErrorCode.STORAGE_FULL,
                    "No temporary directory can be made; check java.io.tmpdir: " + failure,
                    failure);
        }
    }

    /** The owner may live in another container, so only the lock of the store proves that it is gone. */
    private static boolean isAbandoned(Path other) {
        Matcher name = Pattern.compile(PREFIX + "(\\d{1,18})-.*")
                .matcher(other.getFileName().toString());
        if (!name.matches()
                || Long.parseLong(name.group(1)) == ProcessHandle.current().pid()
                || !Files.exists(other.resolve("FORMAT"))) {
            return false;
        }
        try (FileChannel lock = FileChannel.open(other.resolve("LOCK"), StandardOpenOption.WRITE)) {
            return lock.tryLock() != null;
        } catch (IOException foreign) {
            return false;
        }
    }

    private static void remove(Path tree) {
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException | UncheckedIOException kept) {
            // The next process tries again.
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return store.get(key);
    }

    @Override
    public List<byte @Nullable []> multiGet(List<byte[]> keys) {
        return store.multiGet(keys);
    }

    @Override
    public OrderedStore.Entries range(byte[] from, byte[] to, boolean descending) {
        return store.range(from, to, descending);
    }

    @Override
    public OrderedStore.State freeze() {
        return store.freeze();
    }

    @Override
    public long approximateBytes(byte[] from, byte[] to) {
        return store.approximateBytes(from, to);
    }

    @Override
    public void close() {
        try {
            store.close();
        } finally {
            if (directory != null) {
                remove(directory);
            }
        }
    }
}
