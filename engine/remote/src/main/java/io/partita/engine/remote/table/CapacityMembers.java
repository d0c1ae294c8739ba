package io.partita.engine.remote.table;

import io.partita.engine.api.billing.CapacityRules;
import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.GlobalSecondaryIndexUpdate;
import software.amazon.awssdk.services.dynamodb.model.OnDemandThroughput;
import software.amazon.awssdk.services.dynamodb.model.ProvisionedThroughput;
import software.amazon.awssdk.services.dynamodb.model.UpdateGlobalSecondaryIndexAction;
import software.amazon.awssdk.services.dynamodb.model.UpdateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.WarmThroughput;

/** The capacity of tables and global indexes in the requests and descriptions of the protocol. */
final class CapacityMembers {
    private CapacityMembers() {}

    static Map<String, UnitRates> maxima(software.amazon.awssdk.services.dynamodb.model.TableDescription table) {
        Map<String, UnitRates> maxima = new HashMap<>();
        maxima.put(Dimension.TABLE, rates(table.onDemandThroughput()));
        table.globalSecondaryIndexes()
                .forEach(index -> maxima.put(index.indexName(), rates(index.onDemandThroughput())));
        maxima.values().removeIf(UnitRates.NONE::equals);
        return maxima;
    }

    static Map<String, UnitRates> warm(software.amazon.awssdk.services.dynamodb.model.TableDescription table) {
        Map<String, UnitRates> warm = new HashMap<>();
        if (table.warmThroughput() != null) {
            warm.put(
                    Dimension.TABLE,
                    rates(
                            table.warmThroughput().readUnitsPerSecond(),
                            table.warmThroughput().writeUnitsPerSecond()));
        }
        table.globalSecondaryIndexes().stream()
                .filter(index -> index.warmThroughput() != null)
                .forEach(index -> warm.put(
                        index.indexName(),
                        rates(
                                index.warmThroughput().readUnitsPerSecond(),
                                index.warmThroughput().writeUnitsPerSecond())));
        return warm;
    }

    private static UnitRates rates(@Nullable OnDemandThroughput maximum) {
        return maximum == null ? UnitRates.NONE : rates(maximum.maxReadRequestUnits(), maximum.maxWriteRequestUnits());
    }

    /** Amazon describes a maximum that was removed as -1. */
    private static UnitRates rates(@Nullable Long read, @Nullable Long write) {
        return new UnitRates(read == null ? 0 : read, write == null ? 0 : write).max(UnitRates.NONE);
    }

    static @Nullable ProvisionedThroughput units(TableSettings.@Nullable Throughput units) {
        return units == null
                ? null
                : ProvisionedThroughput.builder()
                        .readCapacityUnits(units.readUnits())
                        .writeCapacityUnits(units.writeUnits())
                        .build();
    }

    static @Nullable OnDemandThroughput maximum(@Nullable UnitRates rates) {
        return rates == null
                ? null
                : OnDemandThroughput.builder()
                        .maxReadRequestUnits(given(rates.read()))
                        .maxWriteRequestUnits(given(rates.write()))
                        .build();
    }

    static @Nullable WarmThroughput warm(@Nullable UnitRates rates) {
        return rates == null
                ? null
                : WarmThroughput.builder()
                        .readUnitsPerSecond(given(rates.read()))
                        .writeUnitsPerSecond(given(rates.write()))
                        .build();
    }

    private static @Nullable Long given(long units) {
        return units == 0 ? null : (Long) units;
    }

    /** The request that leads to other billing and units, if they differ. The service refuses units that do not change. */
    static List<UpdateTableRequest> unitRequests(TableDefinition table, TableSettings after) {
        Function<String, @Nullable ProvisionedThroughput> changed = index -> {
            ProvisionedThroughput wanted = units(after.throughputOf(index));
            return Objects.equals(wanted, units(table.settings().throughputOf(index))) ? null : wanted;
        };
        boolean switches = (after.throughput() == null) != (table.settings().throughput() == null);
        List<String> indexes = table.capacityHolders().stream()
                .filter(index -> changed.apply(index) != null)
                .toList();
        return !switches && indexes.isEmpty()
                ? List.of()
                : List.of(request(table, indexes, (action, index) -> action.provisionedThroughput(changed.apply(index)))
                        .billingMode(
                                !switches
                                        ? null
                                        : after.throughput() == null
                                                ? BillingMode.PAY_PER_REQUEST
                                                : BillingMode.PROVISIONED)
                        .provisionedThroughput(changed.apply(Dimension.TABLE))
                        .build());
    }

    /** What makes a change, each part in a request of its own, because the service wants it so. */
    static List<UpdateTableRequest> requests(TableDefinition table, CapacityChange change) {
        TableSettings after = CapacityRules.changed(table, change, Instant.EPOCH, Instant.EPOCH);
        List<UpdateTableRequest> requests = new ArrayList<>(unitRequests(table, after));
        if (!change.maxima().isEmpty() && after.throughput() == null) {
            requests.add(request(
                            table,
                            change.maxima().keySet(),
                            (action, index) -> action.onDemandThroughput(
                                    maximum(change.maxima().get(index))))
                    .onDemandThroughput(maximum(change.maxima().get(Dimension.TABLE)))
                    .build());
        }
        if (!change.warm().isEmpty()) {
            requests.add(request(
                            table,
                            change.warm().keySet(),
                            (action, index) ->
                                    action.warmThroughput(warm(change.warm().get(index))))
                    .warmThroughput(warm(change.warm().get(Dimension.TABLE)))
                    .build());
        }
        return requests;
    }

    /** A request with an update of each index among some names. */
    private static UpdateTableRequest.Builder request(
            TableDefinition table,
            Collection<String> names,
            BiConsumer<UpdateGlobalSecondaryIndexAction.Builder, String> update) {
        List<GlobalSecondaryIndexUpdate> updates = names.stream()
                .filter(index -> !index.equals(Dimension.TABLE))
                .sorted()
                .map(index -> GlobalSecondaryIndexUpdate.builder()
                        .update(action -> update.accept(action.indexName(index), index))
                        .build())
                .toList();
        return UpdateTableRequest.builder()
                .tableName(table.name())
                .globalSecondaryIndexUpdates(updates.isEmpty() ? null : updates);
    }
}
