package io.partita.engine.api.request;

import io.partita.engine.api.error.StoreException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Opens a {@link Snapshot}.
 *
 * @param indexes by table, the global indexes that are going to be read beside the table and its local indexes. Names that
 *     nothing has are passed over. Null for all tables with all their indexes. Not to be changed afterwards
 * @param maxAge after which the store releases it; at most {@link #LONGEST}
 * @param lease after which the store releases it if it is neither read nor renewed
 */
public record SnapshotRequest(@Nullable Map<String, Set<String>> indexes, Duration maxAge, Duration lease) {

    public static final Duration LONGEST = Duration.ofHours(24);

    public SnapshotRequest {
        if (maxAge.isNegative() || maxAge.isZero() || maxAge.compareTo(LONGEST) > 0) {
            throw StoreException.validation(
                    "A snapshot cannot last " + maxAge.toSeconds() + " seconds; the most is " + LONGEST.toSeconds());
        }
    }

    /** A snapshot that needs no renewal. A client of a server renews it by itself. */
    public SnapshotRequest(@Nullable Map<String, Set<String>> indexes, Duration maxAge) {
        this(indexes, maxAge, maxAge);
    }
}
