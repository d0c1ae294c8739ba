package io.partita.engine.server.scaling;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.billing.CapacityEncoding;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.HotKey;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.request.LeadingKey;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.ConditionKey;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.AttributesShape;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import io.partita.engine.server.wire.TableNames;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Partita's own operations on capacity. They have the requests and answers of GetItem and PutItem, with the documents of {@link CapacityEncoding} as items. */
record CapacityOperations(ItemStore store, Resources resources) {
    private static final Member<String> TABLE = Member.of("TableName", TableNames.SHAPE)
            .notNull()
            .with(Constraint.NAME_CHARACTERS)
            .with(Constraint.maxLength(255));
    private static final Member<Attributes> ITEM =
            Member.of("Item", AttributesShape.MEMBER).notNull();
    private static final Structure DESCRIBE = Structure.of("DescribeCapacityInput", TABLE);
    private static final Structure NODES = Structure.of("DescribeNodesInput");
    private static final Structure SCALE = Structure.of("ScaleTableInput", TABLE, ITEM);

    /** A target with the most and longest tags is smaller. */
    private static final int MAX_TARGET_BYTES = 64 << 10;

    private String describable(Call call) throws IOException {
        String table = call.read(DESCRIBE).require(TABLE);
        call.permission().require("DescribeTable", resources.table(table));
        return table;
    }

    Answer describe(Call call) throws IOException {
        return Answer.of(CapacityEncoding.encode(store.capacity().describe(describable(call))));
    }

    Answer partitions(Call call) throws IOException {
        return Answer.of(CapacityEncoding.encodePartitions(store.capacity().partitions(describable(call))));
    }

    Answer nodes(Call call) throws IOException {
        call.read(NODES);
        call.permission().require("DescribeLimits", resources.all());
        return Answer.of(CapacityEncoding.encodeNodes(store.capacity().nodes()));
    }

    /** Shows only the keys that the caller may read. */
    Answer hotKeys(Call call) throws IOException {
        String name = describable(call);
        List<HotKey> all = store.capacity().hotKeys(name);
        TableDefinition table = store.definition(name);
        List<HotKey> shown = all.stream()
                .filter(key -> reads(table, key).anyMatch(call.permission()::allows))
                .toList();
        if (shown.isEmpty() && !all.isEmpty()) {
            reads(table, all.get(0)).forEach(call.permission()::check);
        }
        return Answer.of(CapacityEncoding.encode(shown));
    }

    /** The least reads that would show a key. */
    private Stream<Access> reads(TableDefinition table, HotKey hot) {
        String index = hot.dimension().index().equals(Dimension.TABLE)
                ? null
                : hot.dimension().index();
        KeySchema key =
                table.index(hot.dimension().index()).map(IndexDefinition::key).orElse(table.key());
        AttributeValue leading = hot.key() instanceof AttributeValue.ListValue parts
                ? parts.elements().get(0)
                : hot.key();
        Map<ConditionKey, List<String>> facts = Map.of(
                ConditionKey.LEADING_KEYS, List.of(LeadingKey.text(leading)),
                ConditionKey.ATTRIBUTES,
                        key.partitions().stream()
                                .map(KeySchema.KeyAttribute::name)
                                .toList(),
                ConditionKey.SELECT, List.of("SPECIFIC_ATTRIBUTES"),
                ConditionKey.FULL_TABLE_SCAN, List.of("false"));
        return (index == null
                        ? Stream.of(Action.QUERY, Action.GET_ITEM, Action.PARTIQL_SELECT)
                        : Stream.of(Action.QUERY, Action.PARTIQL_SELECT))
                .map(action -> Access.of(
                        action,
                        resources.of(table.name(), index),
                        fact -> action.keys().contains(fact) ? facts.get(fact) : null));
    }

    Answer scale(Call call) throws IOException {
        Parameters request = call.read(SCALE);
        String table = request.require(TABLE);
        call.permission().require("UpdateTable", resources.table(table));
        StoredMap item = new StoredMap(request.require(ITEM).checked());
        if (ItemSize.of(item.entries()) > MAX_TARGET_BYTES) {
            throw ServiceException.validation("A scalable target has at most " + MAX_TARGET_BYTES + " bytes");
        }
        TableUpdate.Scale scale;
        try {
            scale = new TableUpdate.Scale(table, CapacityEncoding.dimension(item), CapacityEncoding.target(item));
        } catch (IllegalArgumentException | ArithmeticException malformed) {
            throw ServiceException.validation("The item is no scalable target: " + malformed.getMessage());
        }
        store.updateTable(scale);
        return Answer.EMPTY;
    }
}
