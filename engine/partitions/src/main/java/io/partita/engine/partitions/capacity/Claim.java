package io.partita.engine.partitions.capacity;

import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.error.Throttling;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.partitions.keyspace.KeyPosition;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one read or write takes from the account of its table or index, and a write also from those of the global indexes. An estimate is reserved when
 * it is admitted, so that a batch cannot pass on one positive balance. For one thread at a time.
 */
final class Claim {
    final CapacityAccount account;
    private final @Nullable AttributeValue key;
    private final @Nullable KeyPosition at;
    private final double estimate;
    private final List<Claim> indexes;
    private boolean isReserved;

    /** @param key the partition key, or null if the request may concern any partition */
    Claim(CapacityAccount account, @Nullable AttributeValue key, double estimate, List<Claim> indexes) {
        this.account = account;
        this.key = key;
        this.at = key == null || account.throttle == null ? null : account.keyspace.positionOf(key);
        this.estimate = estimate;
        this.indexes = indexes;
    }

    @Nullable
    AttributeValue key() {
        return key;
    }

    /** This claim and those on indexes. */
    Stream<Claim> parts() {
        return Stream.concat(Stream.of(this), indexes.stream());
    }

    double estimate() {
        return estimate;
    }

    /** Why the request is refused now, or null if it is not. The meter counts a refusal. */
    @Nullable
    Throttling refusal() {
        if (account.throttle == null) {
            return null;
        }
        Throttling refusal = account.throttle.refusal(at);
        if (refusal != null) {
            account.meter.refused(key);
        }
        for (int i = 0; refusal == null && i < indexes.size(); i++) {
            refusal = indexes.get(i).refusal();
        }
        return refusal;
    }

    void reserve() {
        isReserved = true;
        charge(estimate);
        for (int i = 0; i < indexes.size(); i++) {
            indexes.get(i).reserve();
        }
    }

    private void charge(double units) {
        if (account.throttle != null && units != 0) {
            account.throttle.charge(at, units);
        }
    }

    /** Replaces the estimate by what the request has consumed. Only the first call counts. */
    void settle(Consumed consumed) {
        boolean isWrite = account.dimension.direction() == Direction.WRITE;
        double rest = isWrite ? consumed.writeUnits() : consumed.readUnits();
        for (int i = 0; i < indexes.size(); i++) {
            Claim index = indexes.get(i);
            double units = index.unitsIn(consumed);
            index.settle(units);
            rest -= units;
        }
        settle(rest);
    }

    private double unitsIn(Consumed consumed) {
        for (Consumed.IndexUnits units : consumed.indexes()) {
            if (units.index().equals(account.dimension.index())) {
                return units.writeUnits();
            }
        }
        return 0;
    }

    /** A request that has looked at its item costs the estimate, although it has failed. Any other failure is free. */
    void settle(StoreException failure) {
        boolean hasLooked = failure.code() == ErrorCode.CONDITIONAL_CHECK_FAILED
                || failure.code() == ErrorCode.TRANSACTION_CANCELED
                || failure.code().outcome() == ErrorCode.Outcome.UNKNOWN;
        indexes.forEach(index -> index.settle(0));
        settle(hasLooked ? estimate : 0);
    }

    void settle(double units) {
        if (isReserved) {
            isReserved = false;
            charge(units - estimate);
            if (units > 0) {
                account.meter.used(key, units);
            }
        }
    }
}
