package io.partita.engine.api.capacity;

import io.partita.engine.api.error.StoreException;
import java.time.Instant;

/**
 * Target tracking: the provisioned units follow the used ones.
 *
 * @param targetPercent the share of the provisioned units that should be in use, from 20 to 90
 * @param scaleInSeconds the cool-down between two decreases
 * @param scaleOutSeconds the cool-down between two increases
 * @param scalesIn whether the units ever fall
 */
public record ScalingPolicy(
        String name,
        double targetPercent,
        long scaleInSeconds,
        long scaleOutSeconds,
        boolean scalesIn,
        Instant created) {
    public static final int DEFAULT_PERCENT = 70;

    public ScalingPolicy {
        if (!(targetPercent >= 20 && targetPercent <= 90)) {
            throw StoreException.validation(
                    "The target utilization must be from 20 to 90 percent, but was " + targetPercent);
        } else if (scaleInSeconds < 0 || scaleOutSeconds < 0) {
            throw StoreException.validation("A cool-down cannot be negative");
        }
    }
}
