package io.partita.engine.server.table;

import io.partita.engine.api.CallerRights;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.Grant;
import io.partita.engine.server.policy.Permissions;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Structure;
import io.partita.engine.server.wire.TableNames;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the caller, and the writes that the caller may not make on one table, or on any. A tool then need not offer them. */
public record DescribeRights(ItemStore store, Resources resources) implements Operation {

    private static final Member<String> TABLE = Member.of("TableName", TableNames.SHAPE)
            .with(Constraint.NAME_CHARACTERS)
            .with(Constraint.maxLength(255));
    private static final Structure REQUEST = Structure.of("DescribeRightsInput", TABLE);
    private static final List<Action> WRITES = List.of(
            Action.PUT_ITEM,
            Action.UPDATE_ITEM,
            Action.DELETE_ITEM,
            Action.CREATE_TABLE,
            Action.UPDATE_TABLE,
            Action.DELETE_TABLE,
            Action.CREATE_BACKUP,
            Action.RESTORE_TABLE_FROM_BACKUP,
            Action.RESTORE_TABLE_TO_POINT_IN_TIME);

    private static final List<Action> OWNING = List.of(
            Action.GET_ITEM,
            Action.SCAN,
            Action.PUT_ITEM,
            Action.UPDATE_ITEM,
            Action.DELETE_ITEM,
            Action.CREATE_TABLE,
            Action.UPDATE_TABLE,
            Action.DELETE_TABLE,
            Action.TAG_RESOURCE);

    @Override
    public String name() {
        return "DescribeRights";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        String table = call.read(REQUEST).get(TABLE);
        Permission permission = call.permission();
        Permissions user = permission.ofUser();
        Predicate<Action> isDenied = action -> user != null && !user.allowsSomewhere(action);
        if (table != null) {
            permission.require("DescribeTable", resources.table(table));
            isDenied = action -> permission.grant(Access.of(action, resources.table(table))) == Grant.NO_ITEMS;
        }
        return Answer.of(new CallerRights(
                        user == null ? "" : user.principal().userName(),
                        Stream.concat(
                                        WRITES.stream().filter(isDenied).map(Action::operation),
                                        Stream.of(
                                                        deniedScans(table, permission),
                                                        deniedOwning(table, permission),
                                                        deniedForRemovals(table, permission))
                                                .flatMap(Function.identity()))
                                .collect(Collectors.toSet()))
                .encode());
    }

    /** TRUNCATE deletes the rows of a table with a stream in batches, and DROP TABLE changes the records of related tables. */
    private Stream<String> deniedForRemovals(@Nullable String table, Permission permission) {
        return Stream.of(Action.BATCH_WRITE_ITEM, Action.TAG_RESOURCE)
                .filter(action ->
                        table != null && permission.grant(Access.of(action, resources.table(table))) == Grant.NO_ITEMS)
                .map(Action::operation);
    }

    private Stream<String> deniedOwning(@Nullable String table, Permission permission) {
        return table == null || owns(permission, resources.table(table))
                ? Stream.empty()
                : Stream.of(CallerRights.OWNING);
    }

    /** Whether the caller may do all that the commit of a draft can do to a table. */
    public static boolean owns(Permission permission, String resource) {
        return OWNING.stream().allMatch(action -> permission.grant(Access.of(action, resource)) == Grant.ALL_ITEMS);
    }

    /** The right to scan a table includes its ordered indexes, unless a statement denies them. */
    private Stream<String> deniedScans(@Nullable String table, Permission permission) {
        TableDefinition known = table == null ? null : store.knownDefinition(table);
        if (known == null) {
            return Stream.empty();
        } else if (permission.grant(Access.of(Action.SCAN, resources.of(table, null))) == Grant.NO_ITEMS) {
            return Stream.of(Action.SCAN.operation());
        }
        return known.indexes().stream()
                .filter(index -> index.key().ordered()
                        && permission.denies(Access.of(Action.SCAN, resources.of(table, index.name()))))
                .map(index -> CallerRights.scanOf(index.name()));
    }
}
