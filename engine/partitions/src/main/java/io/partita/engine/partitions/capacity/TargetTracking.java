package io.partita.engine.partitions.capacity;

import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.ScalingActivity;
import io.partita.engine.api.capacity.ScalingPolicy;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.capacity.ScalingTarget.Suspension;
import io.partita.engine.api.table.TableSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.DoubleSummaryStatistics;
import java.util.Locale;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides how auto scaling changes the units of a dimension. The high alarm is two minutes above the target. The low alarm is 15 minutes at 20 points
 * below it. The gap between the two keeps the units from flapping.
 *
 * @param rate the units a second in a whole minute; the last one is 1 minute ago
 * @param minutes how many whole minutes are known
 */
record TargetTracking(TableSettings settings, Dimension dimension, IntToDoubleFunction rate, long minutes) {
    private static final int HIGH_MINUTES = 2;
    private static final int LOW_MINUTES = 15;
    private static final double LOW_POINTS = 20;

    /** The change that is due, or null. */
    @Nullable
    ScalingActivity due(Instant now) {
        ScalingTarget target = settings.capacity().targets().get(dimension);
        ScalingPolicy policy = target == null ? null : target.policy();
        TableSettings.Throughput provisioned = settings.throughputOf(dimension.index());
        if (policy == null || provisioned == null) {
            return null;
        }
        long units = provisioned.rates().get(dimension.direction());
        double high = policy.targetPercent();
        double low = Math.max(high - LOW_POINTS, high / 2);
        if (minutes >= HIGH_MINUTES && recent(HIGH_MINUTES).getMin() > units * high / 100) {
            long wanted = target.bounded(needed(HIGH_MINUTES, policy));
            boolean mayRise = !target.suspended().contains(Suspension.SCALE_OUT)
                    && hasCooled(true, policy.scaleOutSeconds(), now);
            return mayRise && wanted > units ? activity(now, units, wanted, "above", high, HIGH_MINUTES) : null;
        } else if (minutes >= LOW_MINUTES && recent(LOW_MINUTES).getMax() < units * low / 100) {
            long wanted = target.bounded(needed(LOW_MINUTES, policy));
            boolean mayFall = policy.scalesIn()
                    && !target.suspended().contains(Suspension.SCALE_IN)
                    && hasCooled(false, policy.scaleInSeconds(), now)
                    && provisioned.changes().nextDecrease(now) == null;
            return mayFall && wanted < units ? activity(now, units, wanted, "below", low, LOW_MINUTES) : null;
        }
        return null;
    }

    private DoubleSummaryStatistics recent(int count) {
        return IntStream.rangeClosed(1, count).mapToDouble(rate).summaryStatistics();
    }

    private long needed(int count, ScalingPolicy policy) {
        return (long) Math.ceil(recent(count).getMax() * 100 / policy.targetPercent());
    }

    /** An activity far in the future comes from a clock that has jumped, and holds nothing back. */
    private boolean hasCooled(boolean isIncrease, long seconds, Instant now) {
        return settings.capacity().activities().stream()
                .filter(activity ->
                        activity.dimension().equals(dimension) && (activity.to() > activity.from()) == isIncrease)
                .reduce((earlier, later) -> later)
                .map(last -> Duration.between(last.time(), now).abs().toSeconds() >= seconds)
                .orElse(true);
    }

    private ScalingActivity activity(Instant now, long from, long to, String side, double percent, int count) {
        return new ScalingActivity(
                dimension,
                now,
                from,
                to,
                String.format(Locale.ROOT, "utilization was %s %.0f %% for %d minutes", side, percent, count));
    }
}
