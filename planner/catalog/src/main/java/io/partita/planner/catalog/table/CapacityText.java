package io.partita.planner.catalog.table;

import io.partita.engine.api.capacity.CapacitySettings;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.capacity.ScalingPolicy;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.table.TableSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The capacity of a table or global index as the options that would set it. */
public final class CapacityText {
    private CapacityText() {}

    /** Each as {@code name = value}. An index that has nothing but the units of its table needs none. */
    public static List<String> options(TableSettings settings, String index) {
        List<String> options = new ArrayList<>();
        TableSettings.Throughput units = settings.throughputOf(index);
        UnitRates implied = settings.withCapacity(CapacitySettings.NONE).warmOf(index);
        ScalingPolicy policy = null;
        for (Direction direction : Direction.values()) {
            String name = direction.word().toLowerCase(Locale.ROOT) + "_units = ";
            ScalingTarget target =
                    units == null ? null : settings.capacity().targets().get(new Dimension(index, direction));
            if (target != null) {
                options.addAll(List.of(
                        name + target.bounded(units.rates().get(direction)),
                        "min_" + name + target.min(),
                        "max_" + name + target.max()));
                policy = target.policy() == null ? policy : target.policy();
            } else if (units != null
                    && (index.equals(Dimension.TABLE)
                            || !units.rates().equals(settings.throughput().rates()))) {
                options.add(name + units.rates().get(direction));
            } else if (settings.capacity().maximum(index).get(direction) > 0) {
                options.add("max_" + name + settings.capacity().maximum(index).get(direction));
            }
            if (settings.warmOf(index).get(direction) > implied.get(direction)) {
                options.add("warm_" + name + settings.warmOf(index).get(direction));
            }
        }
        if (policy != null) {
            options.add("target_utilization = " + Math.round(policy.targetPercent()));
            if (policy.scaleInSeconds() > 0 || policy.scaleOutSeconds() > 0) {
                options.addAll(List.of(
                        "scale_in_cooldown = " + policy.scaleInSeconds(),
                        "scale_out_cooldown = " + policy.scaleOutSeconds()));
            }
        }
        return options;
    }
}
