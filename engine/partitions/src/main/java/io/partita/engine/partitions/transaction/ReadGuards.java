package io.partita.engine.partitions.transaction;

import io.partita.engine.partitions.keyspace.KeyRanges;
import java.util.Map;

/**
 * What a transaction has read beside the items that it checks.
 *
 * @param ranges by their replica sets
 * @param pages how many the validation reads
 * @param validation runs while the ranges are guarded, and throws a {@link StoreException} if they are not as they were read
 */
public record ReadGuards(Map<Integer, KeyRanges> ranges, int pages, Runnable validation) {

    public static final ReadGuards NONE = new ReadGuards(Map.of(), 0, () -> {});
}
