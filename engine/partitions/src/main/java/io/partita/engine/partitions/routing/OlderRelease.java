package io.partita.engine.partitions.routing;

import io.partita.engine.api.capacity.CapacitySettings;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.partitions.metadata.FeatureLevel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Requests in the terms of release 0.1.0, for a cluster that is being upgraded. All replicas apply a command by themselves,
 * and would diverge if it meant something else to the newer ones.
 */
public final class OlderRelease {
    private OlderRelease() {}

    /** The settings without what the replicas of a feature level would drop: the history of capacity, and below level 2 the times of changes. */
    static TableSettings settings(TableSettings settings, int featureLevel) {
        if (featureLevel >= FeatureLevel.COMMIT_TIMES) {
            return settings;
        }
        TableSettings known = settings.withCapacity(CapacitySettings.NONE);
        return featureLevel < FeatureLevel.TRANSACTIONS ? settings(known) : known;
    }

    /** The settings without the times of changes, which older replicas drop. */
    public static TableSettings settings(TableSettings settings) {
        Map<String, TableSettings.Throughput> indexes = new HashMap<>();
        settings.indexThroughput().forEach((index, throughput) -> indexes.put(index, throughput.units()));
        return settings.withThroughput(
                settings.throughput() == null ? null : settings.throughput().units(), indexes);
    }

    /** The condition with sizes of strings in code points. Its depth must have been checked. */
    static Condition condition(Condition condition) {
        if (condition instanceof Condition.And and) {
            return new Condition.And(conditions(and.conditions()));
        } else if (condition instanceof Condition.Or or) {
            return new Condition.Or(conditions(or.conditions()));
        } else if (condition instanceof Condition.Not not) {
            return new Condition.Not(condition(not.condition()));
        } else if (condition instanceof Condition.Comparison comparison) {
            return new Condition.Comparison(
                    comparison.comparator(), operand(comparison.left()), operand(comparison.right()));
        } else if (condition instanceof Condition.Between between) {
            return new Condition.Between(operand(between.operand()), operand(between.low()), operand(between.high()));
        } else if (condition instanceof Condition.In in) {
            return new Condition.In(
                    operand(in.operand()),
                    in.candidates().stream().map(OlderRelease::operand).toList());
        } else if (condition instanceof Condition.Contains contains) {
            return new Condition.Contains(operand(contains.path()), operand(contains.element()));
        } else if (condition instanceof Condition.BeginsWith begins) {
            return new Condition.BeginsWith(operand(begins.path()), operand(begins.prefix()));
        } else if (condition instanceof Condition.HasType type) {
            return new Condition.HasType(operand(type.path()), type.attributeType());
        }
        return condition;
    }

    private static List<Condition> conditions(List<Condition> conditions) {
        return conditions.stream().map(OlderRelease::condition).toList();
    }

    private static Operand operand(Operand operand) {
        return operand instanceof Operand.Size size ? new Operand.Size(size.path(), true) : operand;
    }
}
