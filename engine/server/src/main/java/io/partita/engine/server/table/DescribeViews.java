package io.partita.engine.server.table;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.Grant;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Structure;
import io.partita.engine.server.wire.TableNames;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Gives a user the views whose tables she may read. It needs no right on the table of views, but an explicit denial of Scan holds. */
public record DescribeViews(ItemStore store, Resources resources) implements Operation {
    private static final String VIEWS = SystemTable.VIEWS.tableName();
    private static final Member<String> TABLE = Member.of("TableName", TableNames.SHAPE)
            .notNull()
            .with(Constraint.NAME_CHARACTERS)
            .with(Constraint.maxLength(255));
    private static final Structure REQUEST = Structure.of("DescribeViewsInput", TABLE);
    private static final List<Action> READS = List.of(Action.GET_ITEM, Action.QUERY, Action.SCAN);

    @Override
    public String name() {
        return "DescribeViews";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        String table = call.read(REQUEST).require(TABLE);
        if (!table.endsWith(VIEWS)) {
            throw ServiceException.validation("TableName has to end with " + VIEWS);
        }
        String prefix = table.substring(0, table.length() - VIEWS.length());
        List<Item> all = call.permission().denies(Access.of(Action.SCAN, resources.table(table)))
                ? List.of()
                : SystemTable.VIEWS.readAll(store, prefix);
        return Answer.of(Item.of(Map.of(
                "views",
                new AttributeValue.ListValue(all.stream()
                        .filter(view -> view.get("tables") instanceof AttributeValue.ListValue tables
                                && !tables.elements().isEmpty()
                                && tables.elements().stream()
                                        .allMatch(each -> each instanceof AttributeValue.StringValue name
                                                && mayRead(prefix + name.value(), call.permission())))
                        .map(view -> AttributeValue.of(view.attributes()))
                        .toList()))));
    }

    private boolean mayRead(String table, Permission permission) {
        return READS.stream()
                .anyMatch(read -> permission.grant(Access.of(read, resources.table(table))) != Grant.NO_ITEMS);
    }
}
