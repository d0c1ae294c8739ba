package io.partita.engine.partitions.capacity;

/**
 * Whether a store limits requests to the units of their tables.
 *
 * @param throttles also applies the quotas of the service to changes of units
 * @param billingSwitches how often a table may go on demand in 24 hours, if the store throttles
 */
public record CapacityOptions(boolean throttles, int billingSwitches) {
    public static final CapacityOptions OFF = new CapacityOptions(false, 4);
    public static final CapacityOptions THROTTLING = new CapacityOptions(true, 4);
}
