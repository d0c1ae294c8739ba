package io.partita.engine.server.scaling;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.capacity.ScalingActivity;
import io.partita.engine.api.capacity.ScalingPolicy;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.table.DescriptionWriter;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.ListShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Puts, deletes and describes target tracking policies, and lists what they have done. */
record TrackingOperations(ScalableTargets targets, InstantSource clock) {
    private static final String TRACKING = "TargetTrackingScaling";

    private static final Member<String> NAME = Member.of("PolicyName", Shapes.TEXT)
            .notNull()
            .with(Constraint.minLength(1))
            .with(Constraint.maxLength(256));
    private static final Member<String> TYPE =
            Member.of("PolicyType", Shapes.TEXT).with(Constraint.oneOf(TRACKING));
    private static final Member<Double> TARGET =
            Member.of("TargetValue", Shapes.FRACTION).notNull();
    private static final Member<String> METRIC_TYPE =
            Member.of("PredefinedMetricType", Shapes.TEXT).notNull();
    private static final Member<Parameters> METRIC = Member.of(
                    "PredefinedMetricSpecification",
                    Structure.of("PredefinedMetricSpecification", METRIC_TYPE, Member.unsupported("ResourceLabel")))
            .notNull();
    private static final Member<Long> SCALE_IN = Member.of("ScaleInCooldown", Shapes.INTEGER);
    private static final Member<Long> SCALE_OUT = Member.of("ScaleOutCooldown", Shapes.INTEGER);
    private static final Member<Boolean> NO_SCALE_IN = Member.of("DisableScaleIn", Shapes.FLAG);
    private static final Member<Parameters> CONFIGURATION = Member.of(
                    "TargetTrackingScalingPolicyConfiguration",
                    Structure.of(
                            "TargetTrackingScalingPolicyConfiguration",
                            TARGET,
                            METRIC,
                            SCALE_IN,
                            SCALE_OUT,
                            NO_SCALE_IN,
                            Member.unsupported("CustomizedMetricSpecification")))
            .notNull();
    private static final Member<List<String>> NAMES =
            Member.of("PolicyNames", ListShape.of(Shapes.TEXT)).with(Constraint.maxLength(50));
    private static final Member<Boolean> NOT_SCALED = Member.of("IncludeNotScaledActivities", Shapes.FLAG);

    private static final Structure PUT = Structure.of(
            "PutScalingPolicyRequest",
            NAME,
            ScaledResource.NAMESPACE,
            ScaledResource.ID,
            ScaledResource.DIMENSION,
            TYPE,
            CONFIGURATION,
            Member.unsupported("StepScalingPolicyConfiguration"),
            Member.unsupported("PredictiveScalingPolicyConfiguration"));
    private static final Structure DELETE = Structure.of(
            "DeleteScalingPolicyRequest", NAME, ScaledResource.NAMESPACE, ScaledResource.ID, ScaledResource.DIMENSION);
    private static final Structure DESCRIBE = Structure.of(
            "DescribeScalingPoliciesRequest",
            NAMES,
            ScaledResource.NAMESPACE,
            ScaledResource.ANY_ID,
            ScaledResource.ANY_DIMENSION,
            ScalableTargets.MAX_RESULTS,
            ScalableTargets.NEXT_TOKEN);
    private static final Structure ACTIVITIES = Structure.of(
            "DescribeScalingActivitiesRequest",
            ScaledResource.NAMESPACE,
            ScaledResource.ANY_ID,
            ScaledResource.ANY_DIMENSION,
            ScalableTargets.MAX_RESULTS,
            ScalableTargets.NEXT_TOKEN,
            NOT_SCALED);

    private static String metric(ScaledResource resource) {
        return "DynamoDB" + resource.dimension().direction().word() + "CapacityUtilization";
    }

    private String arn(ScaledResource resource, String policy) {
        return targets.arn("autoscaling") + "scalingPolicy:" + resource.uuid() + ":resource/dynamodb/" + resource.id()
                + ":policyName/" + policy;
    }

    Answer put(Call call) throws IOException {
        Parameters request = call.read(PUT);
        ScaledResource resource = ScaledResource.of(request);
        Parameters wanted = request.require(CONFIGURATION);
        String name = request.require(NAME);
        if (!wanted.require(METRIC).require(METRIC_TYPE).equals(metric(resource))) {
            throw ServiceException.validation("Scalable dimension " + resource.dimensionName()
                    + " only supports the following predefined metric types: " + metric(resource));
        }
        targets.change(call, resource, old -> {
            ScalingTarget target = ScalableTargets.registered(resource, old);
            ScalingPolicy before = target.policy();
            if (before != null && !before.name().equals(name)) {
                throw ServiceException.validation(
                        "Only one TargetTrackingScaling policy for a given metric specification is allowed. Delete or replace the policy "
                                + before.name());
            }
            return target.withPolicy(new ScalingPolicy(
                    name,
                    wanted.require(TARGET),
                    wanted.get(SCALE_IN, 0L),
                    wanted.get(SCALE_OUT, 0L),
                    !wanted.get(NO_SCALE_IN, false),
                    before == null ? clock.instant() : before.created()));
        });
        return json -> {
            json.writeStartObject();
            writeIdentity(json, resource, name);
            json.writeEndObject();
        };
    }

    /** The alarms are a part of the policy here, and no resources of their own. */
    private void writeIdentity(JsonGenerator json, ScaledResource resource, String policy) throws IOException {
        json.writeStringField("PolicyARN", arn(resource, policy));
        json.writeArrayFieldStart("Alarms");
        json.writeEndArray();
    }

    Answer delete(Call call) throws IOException {
        Parameters request = call.read(DELETE);
        ScaledResource resource = ScaledResource.of(request);
        targets.change(call, resource, old -> {
            if (old == null || old.policy() == null || !old.policy().name().equals(request.require(NAME))) {
                throw new ServiceException(
                        ErrorType.OBJECT_NOT_FOUND,
                        "No scaling policy found for " + resource + ", policy name: " + request.require(NAME));
            }
            return old.withPolicy(null);
        });
        return Answer.EMPTY;
    }

    private static boolean matches(ScaledResource resource, Parameters request) {
        return resource.matches(
                request, Stream.ofNullable(request.get(ScaledResource.ANY_ID)).toList());
    }

    Answer describe(Call call) throws IOException {
        Parameters request = call.read(DESCRIBE);
        List<String> names = request.get(NAMES, List.of());
        List<ScalableTargets.Found> all = targets.all(call)
                .filter(found -> found.target().policy() != null && matches(found.resource(), request))
                .filter(found -> names.isEmpty()
                        || names.contains(found.target().policy().name()))
                .toList();
        return ScalableTargets.page(request, "ScalingPolicies", all, (json, found) -> {
            ScalingPolicy policy = Objects.requireNonNull(found.target().policy());
            found.resource().write(json);
            writeIdentity(json, found.resource(), policy.name());
            json.writeStringField(NAME.name(), policy.name());
            json.writeStringField(TYPE.name(), TRACKING);
            DescriptionWriter.writeTime(json, "CreationTime", policy.created());
            json.writeObjectFieldStart(CONFIGURATION.name());
            json.writeNumberField(TARGET.name(), policy.targetPercent());
            json.writeNumberField(SCALE_IN.name(), policy.scaleInSeconds());
            json.writeNumberField(SCALE_OUT.name(), policy.scaleOutSeconds());
            json.writeBooleanField(NO_SCALE_IN.name(), !policy.scalesIn());
            json.writeObjectFieldStart(METRIC.name());
            json.writeStringField(METRIC_TYPE.name(), metric(found.resource()));
            json.writeEndObject();
            json.writeEndObject();
        });
    }

    /** The newest first. */
    Answer describeActivities(Call call) throws IOException {
        Parameters request = call.read(ACTIVITIES);
        if (request.get(NOT_SCALED, false)) {
            throw ServiceException.validation(
                    NOT_SCALED.name() + " is not supported by this endpoint, which records only changes");
        }
        List<Map.Entry<ScaledResource, ScalingActivity>> all = new ArrayList<>(targets.tables(call)
                .flatMap(table -> table.settings().capacity().activities().stream()
                        .map(activity -> Map.entry(new ScaledResource(table.name(), activity.dimension()), activity)))
                .filter(entry -> matches(entry.getKey(), request))
                .sorted(Comparator.comparing(entry -> entry.getValue().time()))
                .toList());
        Collections.reverse(all);
        return ScalableTargets.page(request, "ScalingActivities", all, (json, entry) -> {
            ScalingActivity activity = entry.getValue();
            String units = activity.dimension().direction().word().toLowerCase(Locale.ROOT) + " capacity units to "
                    + activity.to() + ".";
            entry.getKey().write(json);
            json.writeStringField(
                    "ActivityId",
                    entry.getKey().uuid(activity.time(), activity.to()).toString());
            json.writeStringField("Description", "Setting " + units);
            json.writeStringField("Cause", activity.cause());
            DescriptionWriter.writeTime(json, "StartTime", activity.time());
            DescriptionWriter.writeTime(json, "EndTime", activity.time());
            json.writeStringField("StatusCode", "Successful");
            json.writeStringField("StatusMessage", "Successfully set " + units);
        });
    }
}
