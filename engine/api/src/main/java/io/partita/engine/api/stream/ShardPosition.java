package io.partita.engine.api.stream;

import java.time.Instant;

/** Where the reading of a shard begins. */
public sealed interface ShardPosition {
    /** One of the two ends. */
    enum End implements ShardPosition {
        /** The oldest record that is kept. */
        TRIM_HORIZON,
        /** After the newest record. */
        LATEST
    }

    /** At or after the record of a sequence number. */
    record Numbered(String sequenceNumber, boolean isIncluded) implements ShardPosition {}

    /** The first record that is kept of those from this time on. */
    record Timed(Instant time) implements ShardPosition {}
}
