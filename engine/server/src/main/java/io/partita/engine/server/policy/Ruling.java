package io.partita.engine.server.policy;

import io.partita.engine.server.policy.PolicyStatement.BoundStatement;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What is known of all accesses with one action to one resource before any of them is looked at.
 *
 * @param otherwise the decision if no condition holds
 * @param denying statements that deny on conditions
 * @param allowing statements that allow on conditions, none if one allows without
 */
record Ruling(Decision otherwise, List<BoundStatement> denying, List<BoundStatement> allowing) {
    Ruling {
        denying = List.copyOf(denying);
        allowing = List.copyOf(allowing);
    }

    static Ruling of(List<BoundStatement> statements) {
        boolean isAllowed = false;
        for (BoundStatement statement : statements) {
            if (statement.isUnconditional() && statement.effect() == Effect.DENY) {
                return new Ruling(Decision.DENIED, List.of(), List.of());
            }
            isAllowed |= statement.isUnconditional();
        }
        List<BoundStatement> denying = conditional(statements, Effect.DENY);
        return isAllowed
                ? new Ruling(Decision.ALLOWED, denying, List.of())
                : new Ruling(Decision.NOT_ALLOWED, denying, conditional(statements, Effect.ALLOW));
    }

    private static List<BoundStatement> conditional(List<BoundStatement> statements, Effect effect) {
        return statements.stream()
                .filter(statement -> !statement.isUnconditional() && statement.effect() == effect)
                .toList();
    }

    Decision decide(Access access, Principal principal) {
        for (int i = 0; i < denying.size(); i++) {
            if (denying.get(i).applies(access, principal)) {
                return Decision.DENIED;
            }
        }
        for (int i = 0; i < allowing.size(); i++) {
            if (allowing.get(i).applies(access, principal)) {
                return Decision.ALLOWED;
            }
        }
        return otherwise;
    }

    /** Whether a condition makes it depend on the keys or the attributes that a request reads. */
    boolean limitsItems() {
        return asks(key -> key.hasSeveralValues() || key == ConditionKey.SELECT);
    }

    boolean asks(Predicate<ConditionKey> keys) {
        return Stream.concat(denying.stream(), allowing.stream())
                .flatMap(statement -> statement.conditions().stream())
                .anyMatch(condition -> keys.test(condition.key()));
    }

    /** Whether it is certain that the other ruling allows every access that this one allows. */
    boolean isWithin(Ruling other) {
        if (otherwise != Decision.ALLOWED && allowing.isEmpty()) {
            return true;
        }
        return conditions(denying).containsAll(conditions(other.denying))
                && (other.otherwise == Decision.ALLOWED
                        || (otherwise != Decision.ALLOWED
                                && conditions(other.allowing).containsAll(conditions(allowing))));
    }

    private static List<List<PolicyCondition>> conditions(List<BoundStatement> statements) {
        return statements.stream()
                .map(statement -> statement.conditions().stream()
                        .map(PolicyCondition.BoundCondition::condition)
                        .toList())
                .toList();
    }
}
