package io.partita.engine.server.item.transaction;

import static io.partita.engine.server.item.request.ItemMembers.CONDITION;
import static io.partita.engine.server.item.request.ItemMembers.ITEM;
import static io.partita.engine.server.item.request.ItemMembers.KEY;
import static io.partita.engine.server.item.request.ItemMembers.NAMES;
import static io.partita.engine.server.item.request.ItemMembers.RETURN_ON_FAILURE;
import static io.partita.engine.server.item.request.ItemMembers.VALUES;
import static io.partita.engine.server.item.transaction.TransactMembers.TABLE_NAME;

import io.partita.engine.server.item.request.ItemMembers;
import io.partita.engine.server.item.single.DeleteItem;
import io.partita.engine.server.item.single.PutItem;
import io.partita.engine.server.item.single.UpdateItem;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.util.stream.Stream;

/**
 * What an entry of TransactWriteItems does to its item. The members of each are in the order in which the service looks whether
 * they are there.
 */
enum TransactAction {
    CONDITION_CHECK(
            Action.CONDITION_CHECK_ITEM,
            DeleteItem.REQUEST,
            member("ConditionCheck", CONDITION.notNull(), RETURN_ON_FAILURE, KEY, TABLE_NAME, VALUES, NAMES)),
    PUT(Action.PUT_ITEM, PutItem.REQUEST, member("Put", ITEM, RETURN_ON_FAILURE, TABLE_NAME, CONDITION, VALUES, NAMES)),
    DELETE(
            Action.DELETE_ITEM,
            DeleteItem.REQUEST,
            member("Delete", RETURN_ON_FAILURE, KEY, TABLE_NAME, CONDITION, VALUES, NAMES)),
    UPDATE(
            Action.UPDATE_ITEM,
            UpdateItem.REQUEST,
            member(
                    "Update",
                    RETURN_ON_FAILURE,
                    ItemMembers.UPDATE.notNull(),
                    KEY,
                    TABLE_NAME,
                    CONDITION,
                    VALUES,
                    NAMES));

    /** An entry, which should have one of them. */
    static final Structure ENTRY = Structure.element(
            "TransactWriteItem", Stream.of(values()).map(TransactAction::member).toArray(Member<?>[]::new));

    private final Action permission;

    @SuppressWarnings("ImmutableEnumChecker") // it is
    private final Structure alone;

    @SuppressWarnings("ImmutableEnumChecker") // it is
    private final Member<Parameters> member;

    TransactAction(Action permission, Structure alone, Member<Parameters> member) {
        this.permission = permission;
        this.alone = alone;
        this.member = member;
    }

    private static Member<Parameters> member(String name, Member<?>... members) {
        return Member.of(name, Structure.of(name, members));
    }

    /** The member of an entry that asks for it. */
    Member<Parameters> member() {
        return member;
    }

    /** What the caller must be allowed. */
    Action permission() {
        return permission;
    }

    /** The request that does the same without a transaction, or has at least the same members. */
    Structure alone() {
        return alone;
    }

    /** The member that says which item it is. */
    Member<Attributes> item() {
        return this == PUT ? ITEM : KEY;
    }
}
