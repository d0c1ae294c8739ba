package io.partita.engine.server.policy;

import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.PolicyStatement.BoundStatement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one user may do: all statements of the user's policies, made ready for that user. Safe for many threads.
 *
 * <p>Nothing is allowed but what a statement allows; a statement that denies has the last word. What depends on nothing
 * but action and resource is decided once.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_evaluation-logic.html">Policy
 * evaluation logic</a>.
 */
public final class Permissions {
    /** Resources are named by requests: whoever names many loses the rulings on others, and nothing more. */
    private static final int MOST_RULINGS = 1024;

    private static final List<Action> READS =
            List.of(Action.GET_ITEM, Action.BATCH_GET_ITEM, Action.QUERY, Action.SCAN, Action.PARTIQL_SELECT);

    private final Principal principal;
    private final List<Policy> policies;

    /** These without the policy of a resource, or null if they have none. */
    private final @Nullable Permissions own;

    private final Map<Policy, Permissions> underResourcePolicies = new ConcurrentHashMap<>(2);
    private final Map<Action, List<BoundStatement>> statements = new EnumMap<>(Action.class);
    private final Map<Action, Map<String, Ruling>> rulings = new EnumMap<>(Action.class);

    private Permissions(Principal principal, List<Policy> policies, @Nullable Permissions own) {
        this.policies = List.copyOf(policies);
        this.own = own;
        this.principal = principal;
        for (Action action : Action.values()) {
            statements.put(action, new ArrayList<>());
            rulings.put(action, new ConcurrentHashMap<>(2));
        }
    }

    /** What the policies of a user come to. */
    public static Permissions of(Principal principal, List<Policy> policies) {
        return of(principal, policies, null);
    }

    private static Permissions of(Principal principal, List<Policy> policies, @Nullable Permissions own) {
        Permissions permissions = new Permissions(principal, policies, own);
        for (Policy policy : policies) {
            for (PolicyStatement statement : policy.statements()) {
                if (statement.principals() == null || statement.principals().include(principal, statement.effect())) {
                    BoundStatement bound = statement.bind(principal.userName());
                    statement.actions().forEach(action -> permissions.of(action).add(bound));
                }
            }
        }
        return permissions;
    }

    /** What the user may do to a resource with this policy: what either allows, unless either denies it. */
    public Permissions under(Policy ofResource) {
        if (underResourcePolicies.size() >= MOST_RULINGS) {
            underResourcePolicies.clear();
        }
        return underResourcePolicies.computeIfAbsent(
                ofResource,
                policy -> of(
                        principal,
                        Stream.concat(policies.stream(), Stream.of(policy)).toList(),
                        this));
    }

    private List<BoundStatement> of(Action action) {
        return statements.getOrDefault(action, List.of());
    }

    public List<Policy> policies() {
        return policies;
    }

    public Principal principal() {
        return principal;
    }

    /** Whether a statement allows an action, on whatever resource and condition. */
    public boolean allowsSomewhere(Action action) {
        return of(action).stream().anyMatch(statement -> statement.effect() == Effect.ALLOW);
    }

    /** Whether an access is allowed. */
    public Decision decide(Access access) {
        return ruling(access.action(), access.resource()).decide(access, principal);
    }

    /** For which items an access is allowed that names no keys and attributes. */
    public Grant grant(Access access) {
        Ruling ruling = ruling(access.action(), access.resource());
        if (ruling.limitsItems()
                && (ruling.otherwise() == Decision.ALLOWED || !ruling.allowing().isEmpty())) {
            return ruling.asks(key -> key == ConditionKey.SELECT) ? Grant.SOME_ATTRIBUTES : Grant.SOME_ITEMS;
        }
        return decide(access) == Decision.ALLOWED ? Grant.ALL_ITEMS : Grant.NO_ITEMS;
    }

    private Ruling ruling(Action action, String resource) {
        Map<String, Ruling> known = rulings.getOrDefault(action, Map.of());
        Ruling ruling = known.get(resource);
        if (ruling == null) {
            ruling = Ruling.of(of(action).stream()
                    .filter(statement -> statement.isAbout(resource))
                    .toList());
            if (known.size() >= MOST_RULINGS) {
                known.clear();
            }
            known.put(resource, ruling);
        }
        return ruling;
    }

    /**
     * Lets an allowed access pass.
     *
     * @throws ServiceException ACCESS_DENIED in the words of the service, if it is not allowed
     */
    public void check(Access access) {
        Decision decision = decide(access);
        if (decision != Decision.ALLOWED) {
            throw new ServiceException(ErrorType.ACCESS_DENIED, refusal(access, decision));
        }
    }

    /**
     * Lets a table, index or stream take another name if the user gains no access to its items by that.
     *
     * @throws ServiceException ACCESS_DENIED
     */
    public void checkRenaming(String oldResource, String newResource) {
        boolean isIndex = oldResource.indexOf('/') != oldResource.lastIndexOf('/');
        boolean isStream =
                isIndex && oldResource.startsWith("/stream/", oldResource.indexOf('/', oldResource.indexOf('/') + 1));
        for (Action action : Action.values()) {
            boolean isConcerned =
                    isStream ? action == Action.GET_RECORDS : isIndex ? action.readsIndexes() : action.isAboutItems();
            if (isConcerned && !ruling(action, newResource).isWithin(ruling(action, oldResource))) {
                throw new ServiceException(
                        ErrorType.ACCESS_DENIED,
                        "User: " + principal.arn() + " is not authorized to rename resource: " + oldResource
                                + " because its policies allow more of " + action + " under the new name");
            }
        }
    }

    /**
     * Lets a user see whole items of any key, unless the policies say that the user may read only some items or attributes of the table, or none.
     * A user whose policies do not speak of the table passes, because the permission for its stream is then all that the user has.
     *
     * @param get a GetItem on the table, from the user's address
     * @throws ServiceException ACCESS_DENIED
     */
    public void checkWholeTable(Access get) {
        String resource = get.resource();
        List<Ruling> reads =
                READS.stream().map(action -> ruling(action, resource)).toList();
        boolean isLimited = decide(get) == Decision.DENIED || reads.stream().anyMatch(Ruling::limitsItems);
        if (isLimited) {
            throw new ServiceException(
                    ErrorType.ACCESS_DENIED,
                    "User: " + principal.arn() + " is not authorized to read all items and attributes of resource: "
                            + resource + " which this request would show");
        }
    }

    private String refusal(Access access, Decision decision) {
        String reason = decision == Decision.DENIED
                ? "with an explicit deny in "
                        + (own == null || own.decide(access) == Decision.DENIED
                                ? "an identity-based policy"
                                : "a resource-based policy")
                : "because no identity-based policy allows the " + access.action() + " action";
        return "User: " + principal.arn() + " is not authorized to perform: " + access.action() + " on resource: "
                + access.resource() + " " + reason;
    }
}
