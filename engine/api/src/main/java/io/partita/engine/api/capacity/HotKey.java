package io.partita.engine.api.capacity;

import io.partita.engine.api.item.AttributeValue;

/**
 * A partition key that was used much in the last one to two minutes. The numbers are estimates.
 *
 * @param key a list if the partition key has several attributes
 * @param throttled the reads or writes that were refused
 */
public record HotKey(Dimension dimension, AttributeValue key, double units, long throttled) {}
