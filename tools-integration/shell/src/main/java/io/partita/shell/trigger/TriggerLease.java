package io.partita.shell.trigger;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lease.Leases;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Lets one process at a time run a trigger. For one thread. */
final class TriggerLease {
    /** How long others wait for a process that has died. */
    static final Duration LENGTH = Duration.ofSeconds(15);

    static final Duration RENEWAL = LENGTH.dividedBy(3);

    /** The attribute of the heartbeat. Other processes only watch whether it changes. */
    private static final String EXPIRES = "expires";

    private final OwnedItem item;
    private final LongSupplier nanoTime;
    private final Leases<String> leases;
    private long heartbeat;
    private long renewedAt;

    TriggerLease(OwnedItem item, LongSupplier nanoTime) {
        this.item = item;
        this.nanoTime = nanoTime;
        this.leases = new Leases<>(nanoTime);
    }

    /** Takes the lease, and returns the trigger's item. Returns null while another process has the lease. */
    @Nullable
    Item take() {
        return take(new Condition.Or(List.of(new Condition.NotExists(Path.of(OwnedItem.OWNER)), item.isOwned())));
    }

    private @Nullable Item take(Condition condition) {
        try {
            renewedAt = nanoTime.getAsLong();
            return item.claim(condition, beat());
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED) {
                throw failure;
            }
            Item held = item.read();
            Condition isUnchanged = new Condition.And(List.of(same(held, OwnedItem.OWNER), same(held, EXPIRES)));
            return leases.hasExpired(item.id(), isUnchanged, LENGTH) ? take(isUnchanged) : null;
        }
    }

    private static Condition same(Item held, String attribute) {
        AttributeValue value = held.get(attribute);
        return value == null ? new Condition.NotExists(Path.of(attribute)) : Condition.equal(Path.of(attribute), value);
    }

    /** @throws StoreException CONDITIONAL_CHECK_FAILED after another process has taken over */
    void renewIfDue() {
        long now = nanoTime.getAsLong();
        if (now - renewedAt >= RENEWAL.toNanos() / 2) {
            item.write(beat());
            renewedAt = now;
        }
    }

    /** Lets another process begin at once. */
    void release() {
        item.write(new Update.Remove(Path.of(OwnedItem.OWNER)));
    }

    private Update.Action beat() {
        heartbeat++;
        return OwnedItem.set(EXPIRES, AttributeValue.of(heartbeat));
    }
}
