package io.partita.engine.server.policy;

import io.partita.engine.server.policy.PolicyCondition.BoundCondition;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One statement of a policy.
 *
 * @param actions to which it applies, wildcards and NotAction resolved
 * @param resources of {@code Resource} or {@code NotResource}
 * @param isNotResource whether it applies to all other resources
 * @param principals null in a policy of a user
 */
record PolicyStatement(
        Effect effect,
        Set<Action> actions,
        List<PolicyText> resources,
        boolean isNotResource,
        List<PolicyCondition> conditions,
        @Nullable Principals principals) {

    PolicyStatement {
        actions = Set.copyOf(actions);
        resources = List.copyOf(resources);
        conditions = List.copyOf(conditions);
    }

    /** The statement for one user. */
    BoundStatement bind(String userName) {
        return new BoundStatement(
                effect,
                resources.stream()
                        .map(text -> ResourcePattern.of(text.pattern(userName)))
                        .toList(),
                isNotResource,
                conditions.stream().map(condition -> condition.bind(userName)).toList());
    }

    /** A statement whose texts are those of one user. */
    record BoundStatement(
            Effect effect, List<ResourcePattern> resources, boolean isNotResource, List<BoundCondition> conditions) {
        BoundStatement {
            resources = List.copyOf(resources);
            conditions = List.copyOf(conditions);
        }

        boolean isAbout(String resource) {
            return resources.stream().anyMatch(pattern -> pattern.matches(resource)) != isNotResource;
        }

        boolean isUnconditional() {
            return conditions.isEmpty();
        }

        /** Whether all conditions hold. A search may find any item and attribute, so a condition on those denies it and never allows it. */
        boolean applies(Access access, Principal principal) {
            for (BoundCondition condition : conditions) {
                List<String> values = condition.key() == ConditionKey.USER_NAME
                        ? List.of(principal.userName())
                        : access.values(condition.key());
                boolean isUndecidable = access.action() == Action.SEARCH_VECTORS
                        && (condition.key() == ConditionKey.LEADING_KEYS
                                || condition.key() == ConditionKey.ATTRIBUTES
                                || condition.key() == ConditionKey.SELECT);
                if (isUndecidable ? effect == Effect.ALLOW : !condition.holds(values)) {
                    return false;
                }
            }
            return true;
        }
    }
}
