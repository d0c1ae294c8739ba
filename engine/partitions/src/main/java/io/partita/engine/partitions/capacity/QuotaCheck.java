package io.partita.engine.partitions.capacity;

import io.partita.engine.api.billing.CapacityRules;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.capacity.ServiceQuotas;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.TableSettings.Throughput;
import io.partita.engine.partitions.catalog.Table;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Refuses changes of capacity that the service's quotas do not allow, if the store throttles. Two changes at the same moment may both pass. */
record QuotaCheck(CapacityContext context) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "EEEE, MMMM d, yyyy h:mm:ss a 'UTC'", Locale.US)
            .withZone(ZoneOffset.UTC);

    /** @throws StoreException LIMIT_EXCEEDED */
    void checkNew(TableDefinition table) {
        if (context.options().throttles()) {
            checkCeilings(table.withSettings(TableSettings.DEFAULT), table);
        }
    }

    /** @throws StoreException LIMIT_EXCEEDED, or why the update makes no sense */
    void check(TableUpdate update) {
        Table table =
                context.options().throttles() ? context.catalog().refreshed().table(update.table()) : null;
        if (table == null) {
            return;
        }
        TableDefinition before = table.definition();
        Instant now = context.clock().instant();
        if (update instanceof TableUpdate.ChangeCapacity change) {
            checkChange(before, CapacityRules.changed(before, change.change(), table.created(), now), now);
        } else if (update instanceof TableUpdate.Configure configure) {
            checkChange(
                    before,
                    before.settings()
                            .withThroughput(
                                    configure.settings().throughput(),
                                    configure.settings().indexThroughput()),
                    now);
        } else if (update instanceof TableUpdate.Scale scale) {
            checkCeilings(
                    before,
                    before.withSettings(CapacityRules.withTarget(before, scale.dimension(), scale.target(), now)));
        } else if (update instanceof TableUpdate.AddIndex add
                && add.index().isGlobal()
                && table.index(add.index().name()) == null) {
            TableDefinition after = before.withIndexes(Stream.concat(before.indexes().stream(), Stream.of(add.index()))
                    .toList());
            checkCeilings(
                    before,
                    after.withSettings(
                            CapacityRules.withIndex(after, add.index().name(), add.capacity())));
        }
    }

    private void checkChange(TableDefinition table, TableSettings after, Instant now) {
        checkCeilings(table, table.withSettings(after));
        for (String index : table.capacityHolders()) {
            Throughput from = table.settings().throughputOf(index);
            Throughput to = after.throughputOf(index);
            Instant next = from == null ? null : from.changes().nextDecrease(now);
            if (next != null && to != null && !to.rates().max(from.rates()).equals(to.rates())) {
                throw exceeded(
                        "Subscriber limit exceeded: Provisioned throughput decreases are limited within a given UTC day. After the first 4 decreases, each subsequent decrease in the same UTC day can be performed at most once every 3600 seconds. Number of decreases today: "
                                + from.changes().decreases() + ". Last decrease at "
                                + TIME.format(from.changes().lastDecrease()) + ". Next decrease can be made at "
                                + TIME.format(next));
            }
        }
        List<Instant> switches = table.settings().capacity().onDemandSince().stream()
                .filter(time -> CapacityRules.isWithinDay(time, now))
                .toList();
        int allowed = context.options().billingSwitches();
        if (table.settings().throughput() != null && after.throughput() == null && switches.size() >= allowed) {
            throw exceeded("Subscriber limit exceeded: Update to PayPerRequest mode is limited to " + allowed
                    + " times in 24 hours. Next update can be made at "
                    + TIME.format(switches.get(switches.size() - allowed).plus(Duration.ofDays(1))));
        }
    }

    /** Only what rises is refused, so that a table from a time without throttling can still be changed. */
    private void checkCeilings(TableDefinition before, TableDefinition after) {
        for (Direction direction : Direction.values()) {
            for (String index : after.capacityHolders()) {
                long wanted = highest(after.settings(), new Dimension(index, direction));
                if (wanted
                        > Math.max(
                                ServiceQuotas.TABLE_UNITS,
                                highest(before.settings(), new Dimension(index, direction)))) {
                    throw exceeded("The requested " + direction.word() + "CapacityUnits, " + wanted
                            + ", is above the per table maximum for the account. Per table maximum: "
                            + ServiceQuotas.TABLE_UNITS + ".");
                }
            }
            long rise = provisioned(after, direction) - provisioned(before, direction);
            long total = rise
                    + context.catalog().catalog().tables().stream()
                            .filter(table -> !ForkName.isFork(table.name()))
                            .mapToLong(table -> provisioned(table.definition(), direction))
                            .sum();
            if (rise > 0 && total > ServiceQuotas.ACCOUNT_UNITS) {
                throw exceeded("This request would have caused the " + direction.word()
                        + "CapacityUnits limit to be exceeded for the account. Reserved with it: " + total + ". Limit: "
                        + ServiceQuotas.ACCOUNT_UNITS + ".");
            }
        }
    }

    private static long highest(TableSettings settings, Dimension dimension) {
        ScalingTarget target = settings.capacity().targets().get(dimension);
        return Math.max(
                settings.warmOf(dimension.index())
                        .max(settings.capacity().maximum(dimension.index()))
                        .get(dimension.direction()),
                target == null ? 0 : target.max());
    }

    private static long provisioned(TableDefinition table, Direction direction) {
        return table.capacityHolders().stream()
                .map(table.settings()::throughputOf)
                .mapToLong(units -> units == null ? 0 : units.rates().get(direction))
                .sum();
    }

    private static StoreException exceeded(String message) {
        return new StoreException(ErrorCode.LIMIT_EXCEEDED, message);
    }
}
