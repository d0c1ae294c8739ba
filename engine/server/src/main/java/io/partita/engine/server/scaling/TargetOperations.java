package io.partita.engine.server.scaling;

import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.capacity.ScalingTarget.Suspension;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.table.DescriptionWriter;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.ListShape;
import io.partita.engine.server.wire.MapShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Registers, describes and tags scalable targets. */
record TargetOperations(ScalableTargets targets, InstantSource clock) {
    private static final int MAX_TAGS = 50;

    private static final Member<Long> MIN = Member.of("MinCapacity", Shapes.INTEGER);
    private static final Member<Long> MAX = Member.of("MaxCapacity", Shapes.INTEGER);
    private static final Member<String> ROLE = Member.of("RoleARN", Shapes.TEXT);
    private static final Map<Suspension, Member<Boolean>> SUSPENSIONS = new EnumMap<>(Map.of(
            Suspension.SCALE_IN, Member.of("DynamicScalingInSuspended", Shapes.FLAG),
            Suspension.SCALE_OUT, Member.of("DynamicScalingOutSuspended", Shapes.FLAG),
            Suspension.SCHEDULED, Member.of("ScheduledScalingSuspended", Shapes.FLAG)));
    private static final Member<Parameters> SUSPENDED = Member.of(
            "SuspendedState",
            Structure.of("SuspendedState", SUSPENSIONS.values().toArray(Member<?>[]::new)));
    private static final Member<Map<String, String>> TAGS = Member.of(
                    "Tags", MapShape.of("java.lang.String", Shapes.TEXT))
            .with(Constraint.keys(List.of(Constraint.minLength(1), Constraint.maxLength(128))))
            .with(Constraint.values(List.of(Constraint.maxLength(256))));
    private static final Member<Map<String, String>> GIVEN_TAGS = TAGS.notNull();
    private static final Member<List<String>> TAG_KEYS =
            Member.of("TagKeys", ListShape.of(Shapes.TEXT)).notNull();
    private static final Member<String> ARN =
            Member.of("ResourceARN", Shapes.TEXT).notNull();
    private static final Member<List<String>> IDS =
            Member.of("ResourceIds", ListShape.of(Shapes.TEXT)).with(Constraint.maxLength(50));

    private static final Structure REGISTER = Structure.of(
            "RegisterScalableTargetRequest",
            ScaledResource.NAMESPACE,
            ScaledResource.ID,
            ScaledResource.DIMENSION,
            MIN,
            MAX,
            ROLE,
            SUSPENDED,
            TAGS);
    private static final Structure DEREGISTER = Structure.of(
            "DeregisterScalableTargetRequest", ScaledResource.NAMESPACE, ScaledResource.ID, ScaledResource.DIMENSION);
    private static final Structure DESCRIBE = Structure.of(
            "DescribeScalableTargetsRequest",
            ScaledResource.NAMESPACE,
            IDS,
            ScaledResource.ANY_DIMENSION,
            ScalableTargets.MAX_RESULTS,
            ScalableTargets.NEXT_TOKEN);
    private static final Structure LIST_TAGS = Structure.of("ListTagsForResourceRequest", ARN);
    private static final Structure TAG = Structure.of("TagResourceRequest", ARN, GIVEN_TAGS);
    private static final Structure UNTAG = Structure.of("UntagResourceRequest", ARN, TAG_KEYS);

    Answer register(Call call) throws IOException {
        Parameters request = call.read(REGISTER);
        ScaledResource resource = ScaledResource.of(request);
        if (!request.get(ROLE, targets.role()).equals(targets.role())) {
            throw ServiceException.validation(
                    "RoleARN is not supported by this endpoint, except for the service-linked role; leave it out");
        }
        targets.change(call, resource, old -> {
            if (old == null && !(request.has(MIN) && request.has(MAX))) {
                throw ServiceException.validation(
                        "MinCapacity and MaxCapacity are required to register a new scalable target");
            }
            ScalingTarget bounded = old == null
                    ? new ScalingTarget(request.require(MIN), request.require(MAX), null, clock.instant())
                    : old.withBounds(request.get(MIN, old.min()), request.get(MAX, old.max()));
            return tagged(
                    bounded.withSuspended(suspended(request.get(SUSPENDED), bounded.suspended())),
                    request.get(TAGS, Map.of()));
        });
        return json -> {
            json.writeStartObject();
            json.writeStringField("ScalableTargetARN", targets.arn(resource));
            json.writeEndObject();
        };
    }

    private static Set<Suspension> suspended(@Nullable Parameters wanted, Set<Suspension> now) {
        return wanted == null
                ? now
                : SUSPENSIONS.keySet().stream()
                        .filter(each -> wanted.get(SUSPENSIONS.get(each), now.contains(each)))
                        .collect(Collectors.toSet());
    }

    private static ScalingTarget tagged(ScalingTarget target, Map<String, String> added) {
        Map<String, String> tags = new HashMap<>(target.tags());
        tags.putAll(added);
        if (tags.size() > MAX_TAGS) {
            throw ServiceException.validation("Too many tags: a scalable target has at most " + MAX_TAGS);
        }
        return target.withTags(tags);
    }

    Answer deregister(Call call) throws IOException {
        ScaledResource resource = ScaledResource.of(call.read(DEREGISTER));
        targets.change(call, resource, old -> {
            ScalableTargets.registered(resource, old);
            return null;
        });
        return Answer.EMPTY;
    }

    Answer describe(Call call) throws IOException {
        Parameters request = call.read(DESCRIBE);
        List<ScalableTargets.Found> all = targets.all(call)
                .filter(found -> found.resource().matches(request, request.get(IDS, List.of())))
                .toList();
        return ScalableTargets.page(request, "ScalableTargets", all, (json, found) -> {
            found.resource().write(json);
            json.writeNumberField(MIN.name(), found.target().min());
            json.writeNumberField(MAX.name(), found.target().max());
            json.writeStringField(ROLE.name(), targets.role());
            json.writeStringField("ScalableTargetARN", targets.arn(found.resource()));
            DescriptionWriter.writeTime(json, "CreationTime", found.target().created());
            json.writeObjectFieldStart(SUSPENDED.name());
            for (Map.Entry<Suspension, Member<Boolean>> each : SUSPENSIONS.entrySet()) {
                json.writeBooleanField(
                        each.getValue().name(), found.target().suspended().contains(each.getKey()));
            }
            json.writeEndObject();
        });
    }

    private ScalableTargets.Found byArn(Call call, Parameters request) {
        return targets.all(call)
                .filter(found -> targets.arn(found.resource()).equals(request.require(ARN)))
                .findFirst()
                .orElseThrow(() ->
                        new ServiceException(ErrorType.RESOURCE_NOT_FOUND, "No scalable target has this ResourceARN"));
    }

    Answer listTags(Call call) throws IOException {
        Map<String, String> tags =
                new TreeMap<>(byArn(call, call.read(LIST_TAGS)).target().tags());
        return Answer.of(TAGS.name(), json -> {
            for (Map.Entry<String, String> tag : tags.entrySet()) {
                json.writeStringField(tag.getKey(), tag.getValue());
            }
        });
    }

    Answer tag(Call call) throws IOException {
        Parameters request = call.read(TAG);
        ScaledResource resource = byArn(call, request).resource();
        targets.change(
                call, resource, old -> tagged(ScalableTargets.registered(resource, old), request.require(GIVEN_TAGS)));
        return Answer.EMPTY;
    }

    Answer untag(Call call) throws IOException {
        Parameters request = call.read(UNTAG);
        ScaledResource resource = byArn(call, request).resource();
        targets.change(call, resource, old -> {
            ScalingTarget target = ScalableTargets.registered(resource, old);
            Map<String, String> tags = new HashMap<>(target.tags());
            request.require(TAG_KEYS).forEach(tags::remove);
            return target.withTags(tags);
        });
        return Answer.EMPTY;
    }
}
