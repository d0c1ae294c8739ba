package io.partita.engine.storage;

/**
 * Byte strings by byte string, in unsigned lexicographic order: what one replica keeps its data in.
 *
 * <p>Reads may run on any number of threads, also beside a commit; each sees some state between two
 * commits. Commits come from one thread at a time. A commit that returns is durable, as far as the
 * implementation is: the store on disk has synced it, the one on the heap lives as long as the process.
 *
 * <p>Arrays handed in and out belong to both sides afterwards and are never changed by either.
 *
 * <p>Failures are {@link io.partita.engine.api.error.StoreException}s: CORRUPTION, STORAGE_FULL or UNAVAILABLE, and of a
 * commit UNKNOWN_OUTCOME, after which reads show a state with or without it.
 */
public interface OrderedStore extends OrderedReads, AutoCloseable {

    /** The state as it is now, which later commits do not change. Must be closed. */
    State freeze();

    /**
     * Applies all changes of the batch, or none of them, in its order, and makes them durable.
     *
     * @throws io.partita.engine.api.error.StoreException with an outcome that says whether it can have happened
     */
    void commit(WriteBatch batch);

    /**
     * As {@link #commit}, except that a crash may undo the batch as long as no later one has been made durable: for
     * changes that would be made again then. A store that cannot tell makes it durable too.
     */
    default void commitLazily(WriteBatch batch) {
        commit(batch);
    }

    /** Sets room aside on the device from now on. The caller then commits only what makes room while the store {@link #isFull}. */
    default void keepReserve() {}

    /** Whether the device has no room, or only that of the reserve. */
    default boolean isFull() {
        return false;
    }

    /** About how many bytes a range takes; cheap, and not exact. */
    long approximateBytes(byte[] from, byte[] to);

    @Override
    void close();

    /** One state of a store. Its reads fail with UNAVAILABLE after it or the store was closed. */
    interface State extends OrderedReads, AutoCloseable {

        @Override
        void close();
    }

    /** A walk over entries, for one thread. Starts before the first. */
    interface Entries extends AutoCloseable {
        /** Steps to the next entry; false when there is none. */
        boolean next();

        /**
         * The key of this entry.
         *
         * @throws IllegalStateException unless the last {@link #next} returned true
         */
        byte[] key();

        /**
         * The value of this entry.
         *
         * @throws IllegalStateException unless the last {@link #next} returned true
         */
        byte[] value();

        @Override
        void close();
    }
}
