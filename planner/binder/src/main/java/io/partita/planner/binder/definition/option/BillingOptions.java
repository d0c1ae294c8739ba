package io.partita.planner.binder.definition.option;

import io.partita.engine.api.billing.CapacityRules;
import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.capacity.ScalingPolicy;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.capacity.ServiceQuotas;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement.Option;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.Ordering;
import io.partita.planner.plans.CapacityPlan;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The options of a table or global index for billing, units and auto scaling. */
public final class BillingOptions {
    private static final String BILLING = "billing";
    private static final String TARGET = "target_utilization";
    private static final String SCALE_IN = "scale_in_cooldown";
    private static final String SCALE_OUT = "scale_out_cooldown";

    static final List<String> NAMES = List.of(
            BILLING,
            "read_units",
            "write_units",
            "min_read_units",
            "max_read_units",
            "min_write_units",
            "max_write_units",
            TARGET,
            SCALE_IN,
            SCALE_OUT,
            "warm_read_units",
            "warm_write_units");

    private final Map<String, Option> given = new LinkedHashMap<>();
    private final String index;
    private final TableSettings now;

    private BillingOptions(List<Option> options, String index, TableSettings now) {
        this.index = index;
        this.now = now;
        for (Option option : options) {
            String name = option.name().text().toLowerCase(Locale.ROOT);
            if (!index.equals(Dimension.TABLE)
                    && !name.equals(Ordering.OPTION)
                    && (name.equals(BILLING) || !NAMES.contains(name))) {
                throw Refusal.invalid(
                        "there is no index option " + name + "; there is ordered, "
                                + String.join(", ", NAMES.subList(1, NAMES.size())),
                        option.position());
            } else if (NAMES.contains(name) && given.put(name, option) != null) {
                throw Refusal.twice("option", option.name());
            }
        }
    }

    /** Whether the options of a table say anything about capacity. */
    public static boolean areAmong(List<Option> options) {
        return !new BillingOptions(options, Dimension.TABLE, TableSettings.DEFAULT).given.isEmpty();
    }

    /**
     * What some options ask for.
     *
     * @param index {@link Dimension#TABLE}, or the global index that has them
     * @param table with its auto scaling, as the statement has left it so far
     */
    public static CapacityPlan bind(List<Option> options, String index, TableDefinition table) {
        return new BillingOptions(options, index, table.settings()).plan();
    }

    /** The same for a table or index that is being created. An index starts with the units of its table, as far as its bounds allow. */
    public static CapacityPlan bindNew(List<Option> options, String index, TableDefinition table) {
        CapacityPlan plan = bind(options, index, table);
        TableSettings.Throughput inherited = table.settings().throughput();
        UnitRates units = UnitRates.NONE;
        for (Map.Entry<Dimension, Optional<ScalingTarget>> each : plan.targets().entrySet()) {
            Direction direction = each.getKey().direction();
            units = inherited == null
                    ? units
                    : units.with(
                            direction,
                            each.getValue()
                                    .orElseThrow()
                                    .bounded(inherited.rates().get(direction)));
        }
        return new CapacityPlan(CapacityChange.of(index, units, UnitRates.NONE, UnitRates.NONE), Map.of()).and(plan);
    }

    /**
     * The table after a plan.
     *
     * @param created {@link Dimension#TABLE} or the index that is being created; null if nothing is
     * @throws QueryException at the first option, if the store would refuse the plan
     */
    public static TableDefinition after(
            TableDefinition table, CapacityPlan plan, @Nullable String created, List<Option> options) {
        try {
            TableSettings settings = created == null
                    ? CapacityRules.changed(table, plan.change(), Instant.EPOCH, Instant.EPOCH)
                    : created.equals(Dimension.TABLE)
                            ? CapacityRules.initial(table, plan.change())
                            : CapacityRules.withIndex(table, created, plan.change());
            Map<Dimension, ScalingTarget> targets =
                    new HashMap<>(settings.capacity().targets());
            plan.targets()
                    .forEach((dimension, target) -> targets.compute(dimension, (key, old) -> target.orElse(null)));
            return table.withSettings(settings.withCapacity(settings.capacity().withScaling(targets, List.of())));
        } catch (StoreException refusal) {
            throw Refusal.invalid(
                    String.valueOf(refusal.getMessage()), options.get(0).position());
        }
    }

    /** Refuses auto scaling where the store has none, before the statement has changed anything else. */
    public static void checkScales(CapacityPlan plan, SqlCatalog catalog, List<Option> options) {
        if (!plan.targets().isEmpty() && !catalog.isOnPartita()) {
            throw Refusal.invalid(
                    "only Partita takes auto scaling from SQL; at Amazon, use Application Auto Scaling",
                    options.get(0).position());
        }
    }

    private static String name(String prefix, Direction direction) {
        return prefix + direction.word().toLowerCase(Locale.ROOT) + "_units";
    }

    private CapacityPlan plan() {
        if (given.isEmpty()) {
            return CapacityPlan.NONE;
        }
        boolean isProvisioned = isProvisioned();
        UnitRates units = UnitRates.NONE;
        UnitRates maximum = UnitRates.NONE;
        UnitRates warm = UnitRates.NONE;
        Map<Dimension, Optional<ScalingTarget>> targets = new HashMap<>();
        for (Direction direction : Direction.values()) {
            warm = warm.with(direction, units(name("warm_", direction)));
            if (isProvisioned) {
                ScalingTarget old = now.capacity().targets().get(new Dimension(index, direction));
                ScalingTarget target = target(direction, old);
                if (!Objects.equals(old, target)) {
                    targets.put(new Dimension(index, direction), Optional.ofNullable(target));
                }
                units = units.with(direction, provisioned(direction, target));
            } else if (!isNull(name("max_", direction))) {
                maximum = maximum.with(direction, units(name("max_", direction)));
            } else if (now.capacity().maximum(index).get(direction) > 0) {
                maximum = maximum.with(direction, CapacityChange.NO_MAXIMUM);
            }
        }
        checkPolicyApplies(targets);
        boolean switches = isProvisioned != (now.throughput() != null);
        return new CapacityPlan(
                CapacityChange.of(index, units, maximum, warm).withBilling(switches ? (Boolean) isProvisioned : null),
                targets);
    }

    /** Units and their lower bounds imply that a table is provisioned. */
    private boolean isProvisioned() {
        Option needing = Stream.of(
                        "read_units", "write_units", "min_read_units", "min_write_units", TARGET, SCALE_IN, SCALE_OUT)
                .filter(name -> given.containsKey(name) && !isNull(name))
                .map(given::get)
                .findFirst()
                .orElse(null);
        Option billing = given.get(BILLING);
        boolean isProvisioned = billing != null
                ? mode(billing.value())
                : now.throughput() != null || (needing != null && index.equals(Dimension.TABLE));
        if (!isProvisioned && needing != null) {
            throw Refusal.invalid(
                    needing.name().text()
                            + " needs a table with billing = 'provisioned'; on demand, max_read_units and max_write_units limit the rate",
                    needing.position());
        }
        return isProvisioned;
    }

    private static boolean mode(Expression value) {
        Identifier name = SwitchOptions.name(value);
        String text = name == null ? "" : name.text().toLowerCase(Locale.ROOT).replace('-', '_');
        if (!List.of("provisioned", "on_demand", "pay_per_request").contains(text)) {
            throw Refusal.invalid("billing is 'on_demand' or 'provisioned'", value.position());
        }
        return text.equals("provisioned");
    }

    /** The units of a direction, or 0 to leave them. */
    private long provisioned(Direction direction, @Nullable ScalingTarget target) {
        String name = name("", direction);
        long units = units(name);
        if (units > 0 && target != null && target.bounded(units) != units) {
            throw Refusal.invalid(
                    name + " is outside the bounds of auto scaling, " + target.min() + " to " + target.max(),
                    given.get(name).position());
        } else if (units > 0 || now.throughput() != null) {
            return units;
        } else if (target == null) {
            throw Refusal.invalid(
                    "a provisioned table needs read_units and write_units; add " + name + " = 5, for instance",
                    given.values().iterator().next().position());
        }
        return target.min();
    }

    private @Nullable ScalingTarget target(Direction direction, @Nullable ScalingTarget old) {
        String min = name("min_", direction);
        String max = name("max_", direction);
        Option bound = given.getOrDefault(max, given.get(min));
        if (isNull(min) || isNull(max) || (bound == null && old == null)) {
            return null;
        } else if (old == null && !(given.containsKey(min) && given.containsKey(max))) {
            throw Refusal.invalid(
                    "auto scaling of a provisioned table needs both " + min + " and " + max, bound.position());
        }
        long least = given.containsKey(min) ? units(min) : old.min();
        long most = given.containsKey(max) ? units(max) : old.max();
        if (least > most) {
            throw Refusal.invalid(min + " is above " + max + ": " + least + " and " + most, bound.position());
        }
        if (old == null) {
            return new ScalingTarget(least, most, policy(direction, null), Instant.EPOCH);
        }
        return old.withBounds(least, most)
                .withPolicy(old.policy() == null && policyOption() == null ? null : policy(direction, old.policy()));
    }

    private ScalingPolicy policy(Direction direction, @Nullable ScalingPolicy old) {
        ScalingPolicy base = old != null
                ? old
                : new ScalingPolicy(
                        direction.word() + "CapacityUtilization",
                        ScalingPolicy.DEFAULT_PERCENT,
                        0,
                        0,
                        true,
                        Instant.EPOCH);
        return new ScalingPolicy(
                base.name(),
                given.containsKey(TARGET) ? (double) number(TARGET, 20, 90) : base.targetPercent(),
                given.containsKey(SCALE_IN) ? number(SCALE_IN, 0, Integer.MAX_VALUE) : base.scaleInSeconds(),
                given.containsKey(SCALE_OUT) ? number(SCALE_OUT, 0, Integer.MAX_VALUE) : base.scaleOutSeconds(),
                base.scalesIn(),
                base.created());
    }

    private @Nullable Option policyOption() {
        return Stream.of(TARGET, SCALE_IN, SCALE_OUT)
                .map(given::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private void checkPolicyApplies(Map<Dimension, Optional<ScalingTarget>> changed) {
        Option option = policyOption();
        boolean scales = Stream.of(Direction.values())
                .map(direction -> new Dimension(index, direction))
                .anyMatch(dimension -> changed.getOrDefault(
                                dimension,
                                Optional.ofNullable(now.capacity().targets().get(dimension)))
                        .isPresent());
        if (option != null && !scales) {
            throw Refusal.invalid(
                    option.name().text()
                            + " needs auto scaling; add min_write_units and max_write_units, or the same for reads",
                    option.position());
        }
    }

    private boolean isNull(String name) {
        return given.containsKey(name) && given.get(name).value() instanceof Expression.NullLiteral;
    }

    /** 0 if the option is not given. */
    private long units(String name) {
        return given.containsKey(name) ? number(name, 1, ServiceQuotas.MAX_UNITS) : 0;
    }

    private long number(String name, long least, long most) {
        Expression value = given.get(name).value();
        String text = value instanceof Expression.NumberLiteral number
                ? number.value().toString()
                : value instanceof Expression.StringLiteral quoted
                        ? quoted.value().strip()
                        : "";
        if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) < least || Long.parseLong(text) > most) {
            throw Refusal.invalid(name + " is a whole number from " + least + " to " + most, value.position());
        }
        return Long.parseLong(text);
    }
}
