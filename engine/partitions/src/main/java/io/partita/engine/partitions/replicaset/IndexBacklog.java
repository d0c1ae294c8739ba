package io.partita.engine.partitions.replicaset;

/** What global indexes have yet to take in of the changes of a replica set, and who waits for it. */
public interface IndexBacklog {
    /** Nobody waits. */
    IndexBacklog IGNORED = new IndexBacklog() {
        @Override
        public void beforeWrite(int partition) {
            // However far indexes lag behind.
        }

        @Override
        public boolean isShort(int partition) {
            return true;
        }

        @Override
        public void beforeRead(int table) {
            // Whatever they hold.
        }

        @Override
        public boolean catchUp(int table) {
            return false;
        }
    };

    /**
     * Called before a write to a partition of a table that has global indexes is put into the log; may wait, but not for long.
     *
     * @throws io.partita.engine.api.error.StoreException THROTTLED if the write should be sent again later
     */
    void beforeWrite(int partition);

    /** Whether a write to a partition would neither be held back nor refused now. */
    boolean isShort(int partition);

    /**
     * Waits until the indexes of a table have taken in every change here that was acknowledged before the call, but not for
     * long: what they hold then is all that the service promises.
     */
    void beforeRead(int table);

    /** Waits for the same for up to a second, whatever the options say, and returns whether the indexes have caught up. */
    boolean catchUp(int table);
}
