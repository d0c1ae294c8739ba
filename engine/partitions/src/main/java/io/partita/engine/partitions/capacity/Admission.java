package io.partita.engine.partitions.capacity;

import io.partita.engine.api.DirectTable;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.error.Throttling;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import io.partita.engine.partitions.routing.units.CapacityUnits;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the claims of requests, and admits or refuses them. A claim is null if this node does not know its table; the store then finds out. Safe for any number of threads. */
final class Admission {
    /** A transaction beyond the service's size may leave debts for this long, which a client's retries outlast. */
    private static final double DEBT_SECONDS = 2;

    private final CatalogSource catalog;
    private final CapacityAccounts accounts;
    private final Map<Direction, Map<Throttling.Cause, LongAdder>> refused = new EnumMap<>(Direction.class);

    Admission(CatalogSource catalog, CapacityAccounts accounts) {
        this.catalog = catalog;
        this.accounts = accounts;
        for (Direction direction : Direction.values()) {
            refused.put(direction, new EnumMap<>(Throttling.Cause.class));
            Stream.of(Throttling.Cause.values())
                    .forEach(cause -> refused.get(direction).put(cause, new LongAdder()));
        }
    }

    /** A fork counts as the table in its name, unless it is new. Its new indexes count as that table too. */
    private @Nullable Table charged(String name) {
        Catalog now = catalog.catalog();
        Table table = now.table(name);
        Table origin = table != null && ForkName.isFork(name) ? now.table(ForkName.tableOf(name)) : null;
        return origin != null && origin.key().equals(table.key()) ? origin : table;
    }

    @Nullable
    Claim get(String name, PrimaryKey key, double estimate) {
        Table table = charged(name);
        return table == null
                ? null
                : new Claim(accounts.of(table, null, Direction.READ), partitionKey(table, key), estimate, List.of());
    }

    /** Returns a table whose reads are metered, or null if each has to be admitted. */
    @Nullable
    DirectTable metered(String name, DirectTable rows) {
        Table table = charged(name);
        return table == null || accounts.throttles() || !rows.isCurrent()
                ? null
                : new MeteredTable(rows, table, accounts);
    }

    /** @param collection of the key that is read; it gives null for a scan */
    @Nullable
    Claim page(String name, @Nullable String indexName, Function<KeySchema, @Nullable KeyCondition> collection) {
        Table table = charged(name);
        if (table == null) {
            return null;
        }
        Index index = indexName == null ? null : table.index(indexName);
        CapacityAccount account = accounts.of(table, index != null && index.isGlobal() ? index : null, Direction.READ);
        KeyCondition key = indexName != null && ForkName.isFork(name) ? null : collection.apply(account.keyspace.key());
        return new Claim(
                account,
                key == null ? null : account.keyspace.partitionOf(key),
                CapacityUnits.read(0, false),
                List.of());
    }

    /** @param factor 2 in a transaction */
    @Nullable
    Claim write(WriteRequest request, int factor) {
        Table table = charged(request.table());
        if (table == null) {
            return null;
        }
        Item item = request instanceof WriteRequest.Put put ? put.item() : null;
        double units = CapacityUnits.written(null, item);
        List<Claim> indexes = table.globalIndexes().isEmpty() ? List.of() : new ArrayList<>();
        for (Index index : table.globalIndexes()) {
            AttributeValue key = item == null ? null : index.keyspace().partitionOf(item);
            indexes.add(new Claim(accounts.of(table, index, Direction.WRITE), key, key == null ? 0 : 1, List.of()));
        }
        AttributeValue key = item == null
                ? partitionKey(table, keyOf(request))
                : table.items().partitionOf(item);
        return new Claim(accounts.of(table, null, Direction.WRITE), key, factor * units, indexes);
    }

    private static PrimaryKey keyOf(WriteRequest request) {
        if (request instanceof WriteRequest.UpdateItem update) {
            return update.key();
        }
        return request instanceof WriteRequest.Delete delete ? delete.key() : ((WriteRequest.Check) request).key();
    }

    private static @Nullable AttributeValue partitionKey(Table table, PrimaryKey key) {
        return key.partition().type() == table.key().partition().type() ? key.partition() : null;
    }

    /** Reserves a claim, or returns why it is refused. */
    @Nullable
    StoreException tryAdmit(@Nullable Claim claim) {
        StoreException refusal = refusal(claim);
        if (refusal == null && claim != null) {
            claim.reserve();
        }
        return refusal;
    }

    /** @throws StoreException THROTTLED */
    void admit(@Nullable Claim claim) {
        StoreException refusal = tryAdmit(claim);
        if (refusal != null) {
            throw refusal;
        }
    }

    private @Nullable StoreException refusal(@Nullable Claim claim) {
        Throttling refusal = claim == null ? null : claim.refusal();
        if (refusal == null) {
            return null;
        }
        refused.get(refusal.isWrite() ? Direction.WRITE : Direction.READ)
                .get(refusal.cause())
                .increment();
        return new StoreException(refusal);
    }

    /**
     * Reserves all claims of a transaction, or none.
     *
     * @throws StoreException TRANSACTION_CANCELED; THROTTLED if it is larger than those of the service and than the units at hand
     */
    void admitTogether(List<@Nullable Claim> claims) {
        if (accounts.throttles()) {
            checkTogether(claims);
        }
        for (Claim claim : claims) {
            if (claim != null) {
                claim.reserve();
            }
        }
    }

    private void checkTogether(List<@Nullable Claim> claims) {
        if (claims.size() > TransactWriteRequest.MAX_WRITES) {
            checkCovered(claims);
        }
        List<StoreException.Reason> reasons = claims.stream()
                .map(claim -> new StoreException.Reason(refusal(claim)))
                .toList();
        if (reasons.stream().anyMatch(reason -> reason.failure() != null)) {
            throw StoreException.cancelled(reasons);
        }
    }

    /** The debt of such a transaction would otherwise stop all other writes of the table, perhaps for hours. */
    private static void checkCovered(List<@Nullable Claim> claims) {
        Map<CapacityAccount, Double> needed = new LinkedHashMap<>();
        claims.stream()
                .filter(claim -> claim != null && claim.account.throttle != null)
                .flatMap(Claim::parts)
                .forEach(claim -> needed.merge(claim.account, claim.estimate(), Double::sum));
        needed.forEach((account, units) -> {
            double available =
                    Math.max(0, Objects.requireNonNull(account.throttle).unitsWithin(DEBT_SECONDS));
            if (units > Math.max(available, 2 * TransactWriteRequest.MAX_WRITES)) {
                account.meter.refused(null);
                throw new StoreException(
                        ErrorCode.THROTTLED,
                        String.format(
                                Locale.ROOT,
                                "%s: %.0f of %.0f. Write fewer items in one transaction, or raise the capacity",
                                RefusalTexts.BEYOND_CAPACITY,
                                units,
                                available));
            }
        });
    }

    /** The refusals since the process started. */
    Map<Throttling.Cause, Long> refused(Direction direction) {
        Map<Throttling.Cause, Long> counts = new EnumMap<>(Throttling.Cause.class);
        refused.get(direction).forEach((cause, count) -> counts.put(cause, count.sum()));
        return counts;
    }
}
