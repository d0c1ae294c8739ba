package io.partita.engine.api.capacity;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A change of billing and units. The maps are by the name of a global index, or {@link Dimension#TABLE}. What they lack or give as 0 stays as it is.
 *
 * @param provisioned the billing mode from now on, or null to keep it
 * @param maxima of an on-demand table; {@link #NO_MAXIMUM} removes one
 * @param warm never below what the table has
 */
public record CapacityChange(
        @Nullable Boolean provisioned,
        Map<String, UnitRates> units,
        Map<String, UnitRates> maxima,
        Map<String, UnitRates> warm) {
    public static final long NO_MAXIMUM = -1;

    public static final CapacityChange NONE = new CapacityChange(null, Map.of(), Map.of(), Map.of());

    public CapacityChange {
        units = given(units);
        maxima = given(maxima);
        warm = given(warm);
    }

    private static Map<String, UnitRates> given(Map<String, UnitRates> rates) {
        Map<String, UnitRates> given = new HashMap<>(rates);
        given.values().removeIf(UnitRates.NONE::equals);
        return Map.copyOf(given);
    }

    /** A change of one table or index. */
    public static CapacityChange of(String index, UnitRates units, UnitRates maximum, UnitRates warm) {
        return new CapacityChange(null, Map.of(index, units), Map.of(index, maximum), Map.of(index, warm));
    }

    public CapacityChange withBilling(@Nullable Boolean isProvisioned) {
        return new CapacityChange(isProvisioned, units, maxima, warm);
    }

    /** This change and a later one as one. */
    public CapacityChange and(CapacityChange later) {
        return new CapacityChange(
                later.provisioned == null ? provisioned : later.provisioned,
                merged(units, later.units),
                merged(maxima, later.maxima),
                merged(warm, later.warm));
    }

    private static Map<String, UnitRates> merged(Map<String, UnitRates> earlier, Map<String, UnitRates> later) {
        Map<String, UnitRates> all = new HashMap<>(later);
        earlier.forEach((index, rates) -> all.merge(index, rates, UnitRates::or));
        return all;
    }
}
