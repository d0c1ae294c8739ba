package io.partita.engine.server.call;

import io.partita.engine.api.system.TemporarySchema;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.ConditionKey;
import io.partita.engine.server.policy.Grant;
import io.partita.engine.server.policy.Permissions;
import io.partita.engine.server.policy.Policy;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a caller may do. */
@FunctionalInterface
public interface Permission {

    /** Everything, to everybody: of a server that was told not to ask. */
    Permission EVERYTHING = access -> {};

    /**
     * Refuses what the caller may not do.
     *
     * @throws io.partita.engine.server.error.ServiceException ACCESS_DENIED
     */
    void check(Access access);

    /**
     * Refuses what the caller may not do, or may not see of the item that it is done to.
     *
     * @param showsItemOnFailure whether the item comes back where its condition fails; policies look at it as at
     *     {@code ReturnValues} of {@code ALL_OLD}
     */
    default void check(Access access, boolean showsItemOnFailure) {
        check(access);
        if (showsItemOnFailure) {
            check(new ShownItem(access));
        }
    }

    /**
     * Refuses a read of an index whose key the caller may not see: the order of the items and the key at the end of each page
     * show it, whatever the projection.
     *
     * @param indexKey the names of its attributes; empty if no index is read
     */
    default void checkIndexKey(Access access, List<String> indexKey) {
        if (!indexKey.isEmpty()) {
            check(Access.of(access.action(), access.resource(), key -> {
                List<String> values = access.values(key);
                return key == ConditionKey.ATTRIBUTES
                        ? Stream.concat(values == null ? Stream.empty() : values.stream(), indexKey.stream())
                                .toList()
                        : values;
            }));
        }
    }

    /**
     * Refuses a new name for a table or index under which the caller could do more with its items than under the old one.
     * Permissions that do not depend on names have nothing to refuse.
     */
    default void checkRenaming(String oldResource, String newResource) {}

    /** Refuses a read that shows whole items of any key, such as that of a stream, if the caller may read only a part of the table. */
    default void checkWholeTable(String resource) {}

    /** Refuses a policy for a table or stream under which the caller could no longer change that policy. */
    default void checkKeepsPolicyAccess(String resource, Policy policy) {}

    /** Whether the caller may do something, for a listing that leaves out the rest. */
    default boolean allows(Access access) {
        try {
            check(access);
            return true;
        } catch (ServiceException denied) {
            return false;
        }
    }

    /** Whether no policy allows an access and none denies it. */
    default boolean isSilentOn(Access access) {
        return !denies(access) && !allows(access);
    }

    /** Whether a statement denies an access explicitly. */
    default boolean denies(Access access) {
        return false;
    }

    /** The policies of the user who calls, or null on a server without users. */
    default @Nullable Permissions ofUser() {
        return null;
    }

    /** Whether a table or resource is a temporary one of another user. */
    default boolean hidesTemporary(String name) {
        Permissions user = ofUser();
        TemporarySchema schema = user == null ? null : TemporarySchema.in(name);
        return schema != null && !schema.isOf(user.principal().userName());
    }

    /** For which items the caller may make an access that names none. */
    default Grant grant(Access access) {
        return allows(access) ? Grant.ALL_ITEMS : Grant.NO_ITEMS;
    }

    /** Refuses an operation on a resource, of which there is nothing else to say, if the caller may not do it. */
    default void require(String operation, String resource) {
        check(Access.of(Action.of(operation), resource));
    }
}
