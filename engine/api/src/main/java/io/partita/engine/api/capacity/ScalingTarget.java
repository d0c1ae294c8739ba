package io.partita.engine.api.capacity;

import io.partita.engine.api.error.StoreException;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The bounds within which auto scaling keeps the units of a dimension. It rests while the table is on demand.
 *
 * @param policy null if only the bounds apply
 */
public record ScalingTarget(
        long min,
        long max,
        @Nullable ScalingPolicy policy,
        Set<Suspension> suspended,
        Map<String, String> tags,
        Instant created) {

    /** What is switched off for a while. */
    public enum Suspension {
        SCALE_IN,
        SCALE_OUT,
        /** Partita has no scheduled actions, so this stops nothing. */
        SCHEDULED
    }

    public ScalingTarget {
        if (min < 1 || max > ServiceQuotas.MAX_UNITS) {
            throw StoreException.validation(
                    "The capacity of a scalable target must be from 1 to " + ServiceQuotas.MAX_UNITS);
        } else if (min > max) {
            throw StoreException.validation(
                    "Maximum capacity cannot be less than minimum capacity: " + max + " is less than " + min);
        }
        suspended = Set.copyOf(suspended);
        tags = Map.copyOf(tags);
    }

    public ScalingTarget(long min, long max, @Nullable ScalingPolicy policy, Instant created) {
        this(min, max, policy, Set.of(), Map.of(), created);
    }

    /** The nearest units within the bounds. */
    public long bounded(long units) {
        return Math.max(min, Math.min(max, units));
    }

    public ScalingTarget withBounds(long newMin, long newMax) {
        return new ScalingTarget(newMin, newMax, policy, suspended, tags, created);
    }

    public ScalingTarget withPolicy(@Nullable ScalingPolicy newPolicy) {
        return new ScalingTarget(min, max, newPolicy, suspended, tags, created);
    }

    public ScalingTarget withSuspended(Set<Suspension> newSuspended) {
        return new ScalingTarget(min, max, policy, newSuspended, tags, created);
    }

    public ScalingTarget withTags(Map<String, String> newTags) {
        return new ScalingTarget(min, max, policy, suspended, newTags, created);
    }

    /** With this time in place of {@link Instant#EPOCH}, by which a caller without a clock says "now". */
    public ScalingTarget registeredAt(Instant now) {
        ScalingPolicy dated = policy == null || !policy.created().equals(Instant.EPOCH)
                ? policy
                : new ScalingPolicy(
                        policy.name(),
                        policy.targetPercent(),
                        policy.scaleInSeconds(),
                        policy.scaleOutSeconds(),
                        policy.scalesIn(),
                        now);
        return new ScalingTarget(min, max, dated, suspended, tags, created.equals(Instant.EPOCH) ? now : created);
    }
}
