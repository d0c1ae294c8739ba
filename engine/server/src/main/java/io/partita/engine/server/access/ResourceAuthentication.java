package io.partita.engine.server.access;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.table.ResourcePolicy;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.http.HttpCall;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.BuiltInPolicies;
import io.partita.engine.server.policy.Grant;
import io.partita.engine.server.policy.Permissions;
import io.partita.engine.server.policy.Policy;
import io.partita.engine.server.policy.PolicyException;
import io.partita.engine.server.policy.Principal;
import io.partita.engine.server.protocol.Authentication;
import io.partita.engine.server.protocol.Authentication.Caller;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds the policies of tables and streams to what another authentication allows. They also apply on a server without users. Safe for many threads. */
public final class ResourceAuthentication implements Authentication {
    /** Stands for the root of the account, who can always delete a resource policy. */
    private static final String ROOT_USER = "admin";

    private static final int MOST_POLICIES = 1024;

    private final Authentication users;
    private final ItemStore store;
    private final Resources resources;
    private final GuardOwners owners;
    private final SystemItemRights systemItems;
    private final boolean isEngine;
    private final Permissions anonymous;
    private final Map<String, Policy> parsed = new ConcurrentHashMap<>();

    public ResourceAuthentication(Authentication users, ItemStore store, Resources resources) {
        this.users = users;
        this.store = store;
        this.isEngine = store.capabilities().asynchronous();
        this.owners = new GuardOwners(store);
        this.systemItems = new SystemItemRights(store, resources);
        this.resources = resources;
        this.anonymous = Permissions.of(
                new Principal(resources.account(), "anonymous"),
                List.of(BuiltInPolicies.byName().get("full-access")));
    }

    @Override
    public Caller authenticate(HttpCall call) {
        return underPolicies(users.authenticate(call), call.peer());
    }

    @Override
    public Admission admit(HttpCall call) {
        return underPolicies(users.admit(call), call.peer());
    }

    @Override
    public @Nullable Claim claim(String keyId, InetSocketAddress peer) {
        Claim own = users.claim(keyId, peer);
        return own == null ? null : new Claim(underPolicies(own.admission(), peer), own.password());
    }

    private Admission underPolicies(Admission own, InetSocketAddress peer) {
        return new Admission(
                own.identity(),
                networksOf(own, peer),
                () -> underPolicies(own.caller().get(), peer));
    }

    private Set<String> networksOf(Admission own, InetSocketAddress peer) {
        String address = PolicyPermission.addressOf(peer);
        try {
            Stream<Policy> ofUser =
                    Objects.requireNonNullElse(own.caller().get().permission().ofUser(), anonymous).policies().stream();
            Stream<Policy> ofTables = store.catalogWatch().tables().stream()
                    .flatMap(table -> table.settings().policies().values().stream()
                            .map(policy -> parse(policy.text(), table.name())));
            return Stream.concat(ofUser, ofTables)
                    .flatMap(policy -> policy.networksOf(address))
                    .collect(Collectors.toSet());
        } catch (ServiceException revokedOrUnreadable) {
            return Set.of(address);
        }
    }

    private Caller underPolicies(Caller caller, InetSocketAddress peer) {
        Permission own = new UnderPolicies(caller.permission(), peer);
        // A cache node without users leaves all rights to its endpoint.
        boolean derivesRights = isEngine || caller.permission() instanceof PolicyPermission;
        return new Caller(
                caller.name(),
                derivesRights
                        ? new ForkPermission(
                                new GuardPermission(own, store, owners, systemItems, resources),
                                caller.permission(),
                                store,
                                resources)
                        : own);
    }

    /** The policy of a table is also that of its indexes. Backups and exports have none. */
    private @Nullable Policy policyOf(String resource) {
        String path = resources.tableOf(resource);
        int slash = path == null ? -1 : path.indexOf('/');
        boolean isStream = slash >= 0 && path.startsWith("/stream/", slash);
        if (path == null || path.equals("*") || (slash >= 0 && !isStream && !path.startsWith("/index/", slash))) {
            return null;
        }
        TableDefinition table = GatedTables.find(store, slash < 0 ? path : path.substring(0, slash));
        ResourcePolicy policy = table == null
                ? null
                : table.settings()
                        .policies()
                        .get(isStream ? path.substring(slash + "/stream/".length()) : ResourcePolicy.OF_TABLE);
        return policy == null ? null : parse(policy.text(), resource);
    }

    private Policy parse(String text, String resource) {
        if (parsed.size() >= MOST_POLICIES) {
            parsed.clear();
        }
        try {
            return parsed.computeIfAbsent(text, any -> Policy.parseOfResource(text, null));
        } catch (PolicyException unreadable) {
            throw new ServiceException(
                    ErrorType.ACCESS_DENIED,
                    "The resource policy of " + resource + " cannot be read; the user " + ROOT_USER + " can delete it");
        }
    }

    private final class UnderPolicies implements Permission {
        private final Permission own;
        private final InetSocketAddress peer;

        UnderPolicies(Permission own, InetSocketAddress peer) {
            this.own = own;
            this.peer = peer;
        }

        private Permission under(@Nullable Policy policy) {
            return policy == null
                    ? own
                    : new PolicyPermission(
                            (own instanceof PolicyPermission user ? user.permissions() : anonymous).under(policy),
                            peer);
        }

        private boolean isRoot() {
            return !(own instanceof PolicyPermission user)
                    || user.permissions().principal().userName().equals(ROOT_USER);
        }

        @Override
        public void check(Access access) {
            boolean isExempt = access.action() == Action.DELETE_RESOURCE_POLICY && isRoot();
            under(isExempt ? null : policyOf(access.resource())).check(access);
        }

        @Override
        public void checkWholeTable(String resource) {
            under(policyOf(resource)).checkWholeTable(resource);
        }

        @Override
        public boolean denies(Access access) {
            return under(policyOf(access.resource())).denies(access);
        }

        @Override
        public Grant grant(Access access) {
            return under(policyOf(access.resource())).grant(access);
        }

        /** The store renames no table that has a policy. */
        @Override
        public void checkRenaming(String oldResource, String newResource) {
            own.checkRenaming(oldResource, newResource);
        }

        @Override
        public @Nullable Permissions ofUser() {
            return own.ofUser();
        }

        @Override
        public void checkKeepsPolicyAccess(String resource, Policy policy) {
            if (!under(policy).allows(Access.of(Action.PUT_RESOURCE_POLICY, resource))) {
                throw new ServiceException(
                        ErrorType.ACCESS_DENIED,
                        "The new resource policy will not allow you to update the resource policy in the future. To attach it nevertheless, use PutResourcePolicy with ConfirmRemoveSelfResourceAccess");
            }
        }
    }
}
