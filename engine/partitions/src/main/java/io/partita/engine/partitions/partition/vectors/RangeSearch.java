package io.partita.engine.partitions.partition.vectors;

import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.partitions.keyspace.KeyRanges;

/**
 * The part of a search that one replica set answers.
 *
 * @param table its id
 * @param ranges of its items, which the caller expects in that set
 */
public record RangeSearch(int table, KeyRanges ranges, SearchRequest request) {}
