package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.LockAnswer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a request for locks, with their rows as the leader has them after the grant.
 *
 * @param rows none if a lock is missing, if a transaction has prepared one of them, or if they are large
 */
public record LocksWithRows(LockAnswer locks, List<@Nullable Item> rows) {

    static final int MOST_BYTES = 64 << 10;
}
