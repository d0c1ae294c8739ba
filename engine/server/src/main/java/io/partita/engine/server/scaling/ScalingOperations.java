package io.partita.engine.server.scaling;

import io.partita.engine.api.ItemStore;
import io.partita.engine.server.call.MissingOperation;
import io.partita.engine.server.call.NamedOperation;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * The operations of Application Auto Scaling. Reading needs the permission DescribeTable, and changing UpdateTable.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/autoscaling/application/APIReference/API_Operations.html">API reference</a>.
 */
public final class ScalingOperations {
    private ScalingOperations() {}

    public static List<Operation> of(ItemStore store, Resources resources, InstantSource clock) {
        ScalableTargets targets = new ScalableTargets(store, resources);
        TargetOperations ofTargets = new TargetOperations(targets, clock);
        TrackingOperations ofPolicies = new TrackingOperations(targets, clock);
        List<Operation> operations = new ArrayList<>(List.of(
                new NamedOperation("RegisterScalableTarget", ofTargets::register),
                new NamedOperation("DeregisterScalableTarget", ofTargets::deregister),
                new NamedOperation("DescribeScalableTargets", ofTargets::describe),
                new NamedOperation("ListTagsForResource", ofTargets::listTags),
                new NamedOperation("TagResource", ofTargets::tag),
                new NamedOperation("UntagResource", ofTargets::untag),
                new NamedOperation("PutScalingPolicy", ofPolicies::put),
                new NamedOperation("DeleteScalingPolicy", ofPolicies::delete),
                new NamedOperation("DescribeScalingPolicies", ofPolicies::describe),
                new NamedOperation("DescribeScalingActivities", ofPolicies::describeActivities)));
        operations.addAll(MissingOperation.of(
                "scheduled actions", "PutScheduledAction", "DeleteScheduledAction", "DescribeScheduledActions"));
        operations.addAll(MissingOperation.of("predictive scaling", "GetPredictiveScalingForecast"));
        return operations;
    }

    /** Those that neither protocol knows. */
    public static List<Operation> own(ItemStore store, Resources resources) {
        CapacityOperations capacity = new CapacityOperations(store, resources);
        return List.of(
                new NamedOperation("DescribeCapacity", capacity::describe),
                new NamedOperation("DescribeHotKeys", capacity::hotKeys),
                new NamedOperation("DescribePartitions", capacity::partitions),
                new NamedOperation("DescribeNodes", capacity::nodes),
                new NamedOperation("ScaleTable", capacity::scale));
    }
}
