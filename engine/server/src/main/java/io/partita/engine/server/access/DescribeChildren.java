package io.partita.engine.server.access;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Children;
import io.partita.engine.api.request.ChildrenRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.AttributesShape;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import io.partita.engine.server.wire.TableNames;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Answers the foreign keys of a table to a parent whose schema the caller may read, and the children of a row that the caller may change. It
 * names only the children that the caller could also find by their guards.
 */
public record DescribeChildren(ItemStore store, Resources resources) implements Operation {

    private static final Member<String> TABLE = Member.of("TableName", TableNames.SHAPE)
            .notNull()
            .with(Constraint.NAME_CHARACTERS)
            .with(Constraint.maxLength(255));
    private static final Member<Attributes> KEY =
            Member.of("Key", AttributesShape.MEMBER).notNull();
    private static final Structure REQUEST = Structure.of("DescribeChildrenInput", TABLE, KEY);

    @Override
    public String name() {
        return "DescribeChildren";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        String table = request.require(TABLE);
        Map<String, AttributeValue> parameters = request.require(KEY).checked();
        if (!(parameters.get("parent") instanceof AttributeValue.StringValue parent)
                || !(parameters.get("key") instanceof AttributeValue.MapValue key)) {
            throw ServiceException.validation("Key needs the string parent and the map key");
        }
        TableValidation.checkTableName(parent.value());
        Permission permission = call.permission();
        permission.require("DescribeTable", resources.table(table));
        permission.require("ListTagsOfResource", resources.table(parent.value()));
        if (!key.entries().isEmpty()) {
            requireWriter(permission, parent.value(), key.entries());
        }
        Children found = store.children(new ChildrenRequest(table, parent.value(), Item.of(key.entries())));
        Map<String, List<Item>> rows = new HashMap<>(found.rows());
        rows.replaceAll((name, all) -> shown(permission, table, all));
        return Answer.of(new Children(found.rules(), rows).encode());
    }

    private void requireWriter(Permission permission, String parent, Map<String, AttributeValue> key) {
        KeySchema schema = store.definition(parent).key();
        if (!schema.attributes().stream()
                .allMatch(part ->
                        key.containsKey(part.name()) && key.get(part.name()).type() == part.type())) {
            throw ServiceException.validation("The key does not match the schema of table " + parent);
        }
        AttributeValue partition = key.get(schema.partition().name());
        if (!mayWrite(permission, parent, partition)) {
            permission.check(GuardPermission.asDriver(Action.DELETE_ITEM, resources.table(parent), partition));
        }
    }

    private boolean mayWrite(Permission permission, String table, AttributeValue partition) {
        return Stream.of(Action.DELETE_ITEM, Action.UPDATE_ITEM, Action.PUT_ITEM)
                .anyMatch(
                        write -> permission.allows(GuardPermission.asDriver(write, resources.table(table), partition)));
    }

    /** One child that the caller cannot have removed keeps the parent, so the others do not matter. */
    private List<Item> shown(Permission permission, String table, List<Item> rows) {
        String attribute = store.definition(table).key().partition().name();
        boolean seesAll = rows.stream()
                .map(row -> row.get(attribute))
                .allMatch(partition -> partition != null
                        && mayWrite(permission, table, partition)
                        && permission.allows(
                                GuardPermission.asDriver(Action.GET_ITEM, resources.table(table), partition)));
        return seesAll ? rows : List.of(Item.EMPTY);
    }
}
