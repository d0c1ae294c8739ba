package io.partita.engine.api.objects;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Files by key, with the promises of S3. Safe for any number of threads. Every failure is a {@link StoreException}: UNAVAILABLE if it may pass,
 * RESOURCE_NOT_FOUND without the bucket, ACCESS_DENIED, STORAGE_FULL, or VALIDATION for a key that the store cannot have.
 */
public interface ObjectStore extends AutoCloseable {
    /** The most objects of a listing, and of a deletion. */
    int PAGE = 1_000;

    /** An object in a listing. */
    record Listed(String key, long bytes) {}

    /**
     * Stores an object whole and durably, or not at all. It never replaces one.
     *
     * @throws StoreException RESOURCE_IN_USE if the key has other bytes already
     */
    void put(String key, byte[] bytes);

    /** The bytes of an object, or null if there is none. The caller closes the stream. */
    @Nullable
    InputStream open(String key);

    /** Up to {@link #PAGE} objects whose keys begin with a prefix and sort after a key, in order. An empty page is the end. */
    List<Listed> list(String prefix, String after);

    /** Deletes up to {@link #PAGE} objects, as far as they exist. */
    void delete(List<String> keys);

    /** Where the objects are, for messages. */
    String location();

    /** Reads up to a number of bytes of an object; null if there is none. */
    default byte @Nullable [] get(String key, int limit) {
        try (InputStream bytes = open(key)) {
            return bytes == null ? null : bytes.readNBytes(limit);
        } catch (IOException e) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE, key + " in " + location() + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** All objects that {@link #list} finds. Pages are read as the stream needs them. */
    default Stream<Listed> all(String prefix, String after) {
        return Stream.iterate(
                        list(prefix, after),
                        page -> !page.isEmpty(),
                        page -> list(prefix, page.get(page.size() - 1).key()))
                .flatMap(List::stream);
    }

    /** Deletes the objects with a prefix, in order, as long as their keys pass a test. */
    default void deleteWhile(String prefix, Predicate<String> isDoomed) {
        for (String after = ""; ; ) {
            List<String> keys = list(prefix, after).stream()
                    .map(Listed::key)
                    .takeWhile(isDoomed)
                    .toList();
            if (keys.isEmpty()) {
                return;
            }
            delete(keys);
            after = keys.get(keys.size() - 1);
        }
    }

    /** Completes a put that has found an object. The same bytes are those of an earlier attempt whose answer was lost. */
    default void requireSame(String key, byte[] bytes) {
        byte[] stored = get(key, bytes.length + 1);
        if (stored == null) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE, key + " in " + location() + " can neither be written nor read");
        } else if (!Arrays.equals(stored, bytes)) {
            throw new StoreException(
                    ErrorCode.RESOURCE_IN_USE, key + " exists in " + location() + " with other content");
        }
    }

    @Override
    default void close() {}
}
