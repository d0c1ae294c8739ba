package io.partita.engine.api.table;

import io.partita.engine.api.error.StoreException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Which attribute says when the items of a table expire.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/TTL.html">Using time to live</a>.
 *
 * @param attribute null if items do not expire
 * @param changed when that was last changed; 1970 if never, or if the store does not say
 */
public record TimeToLive(@Nullable String attribute, Instant changed) {
    public static final TimeToLive NONE = new TimeToLive(null, Instant.EPOCH);

    /**
     * Checks that expiry by an attribute can be switched on or off.
     *
     * @throws StoreException VALIDATION in the words of the service
     */
    public void checkSwitch(String wanted, boolean isEnabled) {
        if (attribute != null && !attribute.equals(wanted)) {
            throw StoreException.validation(
                    "TimeToLive is active on a different AttributeName: current AttributeName is " + attribute);
        } else if (isEnabled == (attribute != null)) {
            throw StoreException.validation("TimeToLive is already " + (isEnabled ? "enabled" : "disabled"));
        }
    }
}
