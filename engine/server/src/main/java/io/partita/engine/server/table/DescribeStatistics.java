package io.partita.engine.server.table;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.statistics.StatisticsRequest;
import io.partita.engine.api.statistics.TableStatistics;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.Grant;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.AttributesShape;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import io.partita.engine.server.wire.TableNames;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Answers the statistics of a table. They have values of its rows, and lead the planner to any of its keys, so the caller has to have the right to read
 * all of it in every way. Planners ask by themselves, so the lack of that right is an answer, and no refusal in the log.
 */
public record DescribeStatistics(ItemStore store, Resources resources) implements Operation {
    private static final Member<String> TABLE = Member.of("TableName", TableNames.SHAPE)
            .notNull()
            .with(Constraint.NAME_CHARACTERS)
            .with(Constraint.maxLength(255));
    private static final Member<Attributes> KEY =
            Member.of("Key", AttributesShape.MEMBER).notNull();
    private static final Structure REQUEST = Structure.of("DescribeStatisticsInput", TABLE, KEY);

    @Override
    public String name() {
        return "DescribeStatistics";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        String table = request.require(TABLE);
        Map<String, AttributeValue> parameters = request.require(KEY).checked();
        call.permission().require("DescribeTable", resources.table(table));
        if (!mayRead(table, call.permission())) {
            return item(
                    "denied",
                    AttributeValue.of(
                            "The statistics of " + table
                                    + " need GetItem, BatchGetItem, Query and Scan on all of its items and attributes, and Query on its indexes"));
        }
        TableStatistics statistics = store.statistics(
                new StatisticsRequest(table, null, AttributeValue.of(true).equals(parameters.get("renews"))));
        if (statistics == null) {
            return item("pending", AttributeValue.of(true));
        }
        return AttributeValue.of(statistics.takenAt()).equals(parameters.get("known"))
                ? item("unchanged", AttributeValue.of(true))
                : item("sample", AttributeValue.of(statistics.encode()));
    }

    private static Answer item(String name, AttributeValue value) {
        return Answer.of(Item.of(Map.of(name, value)));
    }

    private boolean mayRead(String table, Permission permission) {
        return Stream.of(Action.GET_ITEM, Action.BATCH_GET_ITEM, Action.QUERY, Action.SCAN)
                        .allMatch(read -> permission.grant(Access.of(read, resources.table(table))) == Grant.ALL_ITEMS)
                && store.definition(table).indexes().stream()
                        .allMatch(index -> permission.grant(Access.of(Action.QUERY, resources.of(table, index.name())))
                                == Grant.ALL_ITEMS);
    }
}
