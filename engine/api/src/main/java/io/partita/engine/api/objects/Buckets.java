package io.partita.engine.api.objects;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import org.jspecify.annotations.Nullable;

/** The object stores that requests for exports and imports may name. Safe for any number of threads. */
@FunctionalInterface
public interface Buckets extends AutoCloseable {
    /** Of a server that was given none. */
    Buckets NONE = (name, terms) -> {
        throw new StoreException(
                ErrorCode.RESOURCE_NOT_FOUND,
                "The specified bucket does not exist: this server was started without --buckets");
    };

    /**
     * What a request says beside the name of a bucket.
     *
     * @param owner the account that has to own it
     * @param encryption of new objects, as S3 names it
     */
    record Terms(
            @Nullable String owner,
            @Nullable String encryption,
            @Nullable String encryptionKey) {
        public static final Terms NONE = new Terms(null, null, null);
    }

    /**
     * A bucket, which needs no closing.
     *
     * @throws StoreException RESOURCE_NOT_FOUND, now or at its first use
     */
    ObjectStore bucket(String name, Terms terms);

    /** Whether buckets have owners and encrypt. Others are only asked with {@link Terms#NONE}. */
    default boolean takesTerms() {
        return false;
    }

    @Override
    default void close() {}
}
