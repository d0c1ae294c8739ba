package io.partita.engine.api.billing;

import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.CapacitySettings;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.capacity.ScalingActivity;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.capacity.ServiceQuotas;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.TableSettings.Throughput;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How billing, units and auto scaling change the settings of a table. The texts are those of the service, where they are known. */
public final class CapacityRules {
    private static final String INVALID = "One or more parameter values were invalid: ";
    private static final int MOST_ACTIVITIES = 100;

    private CapacityRules() {}

    /**
     * The settings of a table that is being created with some capacity.
     *
     * @throws StoreException VALIDATION
     */
    public static TableSettings initial(TableDefinition table, CapacityChange change) {
        check(table, change);
        change.maxima()
                .forEach((index, rates) -> checkRange("Max%sRequestUnits for OnDemandThroughput", index, rates, 0));
        return withUnits(table, change, Instant.EPOCH)
                .withCapacity(CapacitySettings.NONE.withMaxima(change.maxima()).withWarm(change.warm()));
    }

    /**
     * The settings after a change.
     *
     * @param created when the table was made
     * @throws StoreException VALIDATION; RESOURCE_NOT_FOUND for an unknown index
     */
    public static TableSettings changed(TableDefinition table, CapacityChange change, Instant created, Instant now) {
        check(table, change);
        TableSettings before = table.settings();
        change.warm().forEach((index, wanted) -> checkWarm(index, wanted, before.warmOf(index)));
        TableSettings after = withUnits(table, change, now);

        Map<String, UnitRates> maxima =
                new HashMap<>(after.throughput() == null ? before.capacity().maxima() : Map.of());
        change.maxima()
                .forEach((index, wanted) -> maxima.put(
                        index, wanted.or(before.capacity().maximum(index)).max(UnitRates.NONE)));
        maxima.values().removeIf(UnitRates.NONE::equals);

        Map<String, UnitRates> warm = new HashMap<>(before.capacity().warm());
        for (String index : table.capacityHolders()) {
            UnitRates reached = before.warmOf(index).max(change.warm().getOrDefault(index, UnitRates.NONE));
            if (!after.warmOf(index).max(reached).equals(after.warmOf(index))) {
                warm.put(index, reached);
            }
        }
        return after.withCapacity(before.capacity()
                .withMaxima(maxima)
                .withWarm(warm)
                .withOnDemandSince(switches(before, after, created, now)));
    }

    /** The settings of a table that has just got an index, with the capacity of that index. */
    public static TableSettings withIndex(TableDefinition table, String index, CapacityChange change) {
        check(table, change);
        TableSettings settings = withoutIndex(table.settings(), index);
        Throughput ofTable = settings.throughput();
        Map<String, Throughput> units = new HashMap<>(settings.indexThroughput());
        if (ofTable != null) {
            UnitRates rates = change.units().getOrDefault(index, UnitRates.NONE).or(ofTable.rates());
            units.put(index, new Throughput(rates.read(), rates.write()));
        }
        CapacitySettings capacity = settings.capacity();
        Map<String, UnitRates> maxima = new HashMap<>(capacity.maxima());
        change.maxima()
                .forEach((name, rates) -> checkRange("Max%sRequestUnits for OnDemandThroughput", name, rates, 0));
        maxima.putAll(change.maxima());
        Map<String, UnitRates> warm = new HashMap<>(capacity.warm());
        warm.putAll(change.warm());
        return settings.withThroughput(ofTable, units)
                .withCapacity(capacity.withMaxima(maxima).withWarm(warm));
    }

    /** Without all that they say of an index. */
    public static TableSettings withoutIndex(TableSettings settings, String index) {
        CapacitySettings capacity = settings.capacity();
        return settings.withThroughput(settings.throughput(), without(settings.indexThroughput(), index::equals))
                .withCapacity(capacity.withMaxima(without(capacity.maxima(), index::equals))
                        .withWarm(without(capacity.warm(), index::equals))
                        .withScaling(
                                without(
                                        capacity.targets(),
                                        dimension -> dimension.index().equals(index)),
                                capacity.activities().stream()
                                        .filter(activity ->
                                                !activity.dimension().index().equals(index))
                                        .toList()));
    }

    private static <K, V> Map<K, V> without(Map<K, V> map, Predicate<K> isDropped) {
        Map<K, V> rest = new HashMap<>(map);
        rest.keySet().removeIf(isDropped);
        return rest;
    }

    /**
     * The settings with another target, and with units within its bounds.
     *
     * @throws StoreException VALIDATION if the table is on demand; RESOURCE_NOT_FOUND for an unknown index
     */
    public static TableSettings withTarget(
            TableDefinition table, Dimension dimension, @Nullable ScalingTarget target, Instant now) {
        checkIndex(table, dimension.index());
        TableSettings settings = table.settings();
        Map<Dimension, ScalingTarget> targets = without(settings.capacity().targets(), dimension::equals);
        Throughput units = settings.throughputOf(dimension.index());
        List<ScalingActivity> moves = new ArrayList<>();
        if (target != null) {
            ScalingTarget old = settings.capacity().targets().get(dimension);
            if (units == null && old == null) {
                throw StoreException.validation("PAY_PER_REQUEST table mode is not scalable; give table " + table.name()
                        + " provisioned units first");
            }
            targets.put(dimension, target.registeredAt(now));
            boolean hasNewBounds = old == null || old.min() != target.min() || old.max() != target.max();
            long from = units == null ? target.min() : units.rates().get(dimension.direction());
            if (hasNewBounds && target.bounded(from) != from) {
                moves.add(new ScalingActivity(
                        dimension,
                        now,
                        from,
                        target.bounded(from),
                        (from < target.min() ? "minimum" : "maximum") + " capacity was set to "
                                + target.bounded(from)));
            }
        }
        return scaled(
                table.withSettings(settings.withCapacity(settings.capacity()
                        .withScaling(targets, settings.capacity().activities()))),
                moves);
    }

    /** The settings after some activities of one moment. Decreases of reads and writes together count as one. */
    public static TableSettings scaled(TableDefinition table, List<ScalingActivity> moves) {
        if (moves.isEmpty()) {
            return table.settings();
        }
        CapacityChange change = CapacityChange.NONE;
        for (ScalingActivity move : moves) {
            change = change.and(CapacityChange.of(
                    move.dimension().index(),
                    UnitRates.NONE.with(move.dimension().direction(), move.to()),
                    UnitRates.NONE,
                    UnitRates.NONE));
        }
        Instant now = moves.get(0).time();
        TableSettings settings = changed(table, change, now, now);
        List<ScalingActivity> all = new ArrayList<>(settings.capacity().activities());
        all.addAll(moves);
        return settings.withCapacity(settings.capacity()
                .withScaling(
                        settings.capacity().targets(),
                        all.subList(Math.max(0, all.size() - MOST_ACTIVITIES), all.size())));
    }

    private static boolean isProvisioned(TableDefinition table, CapacityChange change) {
        return Objects.requireNonNullElse(change.provisioned(), table.settings().throughput() != null);
    }

    private static void check(TableDefinition table, CapacityChange change) {
        Stream.of(change.units(), change.maxima(), change.warm())
                .flatMap(rates -> rates.keySet().stream())
                .forEach(index -> checkIndex(table, index));
        change.units().forEach((index, rates) -> checkRange("%sCapacityUnits", index, rates, 0));
        change.warm().forEach((index, rates) -> checkRange("%sUnitsPerSecond for WarmThroughput", index, rates, 0));
        change.maxima()
                .forEach((index, rates) -> checkRange(
                        "Max%sRequestUnits for OnDemandThroughput", index, rates, CapacityChange.NO_MAXIMUM));
        if (!isProvisioned(table, change)) {
            if (!change.units().isEmpty()) {
                throw StoreException.validation(
                        INVALID
                                + "Neither ReadCapacityUnits nor WriteCapacityUnits can be specified when BillingMode is PAY_PER_REQUEST");
            }
            return;
        }
        for (UnitRates maximum : change.maxima().values()) {
            if (!maximum.max(UnitRates.NONE).equals(UnitRates.NONE)) {
                throw StoreException.validation(
                        INVALID + "Max" + (maximum.read() > 0 ? "Read" : "Write")
                                + "RequestUnits for OnDemandThroughput cannot be specified when the table BillingMode is PROVISIONED");
            }
        }
    }

    private static void checkIndex(TableDefinition table, String index) {
        if (!table.capacityHolders().contains(index)) {
            throw new StoreException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "Requested resource not found: Table " + table.name() + " has no global index " + index);
        }
    }

    /** @param member with {@code %s} in place of Read or Write */
    private static void checkRange(String member, String index, UnitRates rates, long least) {
        for (Direction direction : Direction.values()) {
            if (rates.get(direction) < least || rates.get(direction) > ServiceQuotas.MAX_UNITS) {
                throw outOfRange(member.replace("%s", direction.word()), index);
            }
        }
    }

    /** The refusal of a number that a member of a request cannot have. */
    public static StoreException outOfRange(String member, String index) {
        return StoreException.validation(
                INVALID + "Requested " + member + " for " + holder(index) + " is outside of valid range");
    }

    private static String holder(String index) {
        return index.equals(Dimension.TABLE) ? "table" : "index " + index;
    }

    private static void checkWarm(String index, UnitRates wanted, UnitRates current) {
        for (Direction direction : Direction.values()) {
            if (wanted.or(current).get(direction) < current.get(direction)) {
                throw StoreException.validation(INVALID + "Requested " + direction.word()
                        + "UnitsPerSecond for WarmThroughput for " + holder(index)
                        + " is lower than current WarmThroughput, decreasing WarmThroughput is not supported");
            }
        }
    }

    private static TableSettings withUnits(TableDefinition table, CapacityChange change, Instant now) {
        TableSettings before = table.settings();
        if (!isProvisioned(table, change)) {
            return before.withThroughput(null, Map.of());
        }
        Throughput ofTable =
                units(before.throughput(), change.units().getOrDefault(Dimension.TABLE, UnitRates.NONE), now);
        Map<String, Throughput> ofIndexes = new HashMap<>();
        for (String index : table.capacityHolders()) {
            UnitRates wanted = change.units().getOrDefault(index, UnitRates.NONE);
            Throughput old = before.throughputOf(index);
            if (!index.equals(Dimension.TABLE)) {
                ofIndexes.put(index, units(old, old == null ? wanted.or(ofTable.rates()) : wanted, now));
            }
        }
        return before.withThroughput(ofTable, ofIndexes);
    }

    private static Throughput units(@Nullable Throughput old, UnitRates wanted, Instant now) {
        UnitRates rates = old == null ? wanted : wanted.or(old.rates());
        if (rates.read() == 0 || rates.write() == 0) {
            throw StoreException.validation(
                    INVALID
                            + "ReadCapacityUnits and WriteCapacityUnits must both be specified when BillingMode is PROVISIONED");
        }
        Throughput units = new Throughput(rates.read(), rates.write());
        return old == null ? units : old.changedTo(units, now);
    }

    private static List<Instant> switches(TableSettings before, TableSettings after, Instant created, Instant now) {
        List<Instant> times = before.capacity().onDemandSince();
        if (before.throughput() != null && after.throughput() == null) {
            return Stream.concat(times.stream().filter(time -> isWithinDay(time, now)), Stream.of(now))
                    .skip(times.size() < MOST_ACTIVITIES ? 0 : 1)
                    .toList();
        }
        return before.throughput() == null && after.throughput() != null && times.isEmpty()
                ? List.of(created.truncatedTo(ChronoUnit.MILLIS))
                : times;
    }

    /** Whether a switch to on demand still counts. One that a clock has put into the future counts for at most two days. */
    public static boolean isWithinDay(Instant time, Instant now) {
        return Duration.between(time, now).abs().toHours() < 24;
    }
}
