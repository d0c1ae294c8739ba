package io.partita.engine.server.table;

import static io.partita.engine.server.table.TableMembers.TABLE_NAME;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.OrderEncoding;
import io.partita.engine.api.stream.StreamTags;
import io.partita.engine.api.table.SchemaEncoding;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.wire.ItemJsonWriter;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reports the schema record of a table with its version, the other tags and the ordered keys, in the shape of an answer to GetItem. The
 * protocol does not know it. The caller needs the right to list tags, as at Amazon.
 */
final class DescribeSchema implements Operation {

    private static final Structure REQUEST = Structure.of("DescribeSchemaInput", TABLE_NAME);

    private final ItemStore store;
    private final Resources resources;

    DescribeSchema(ItemStore store, Resources resources) {
        this.store = store;
        this.resources = resources;
    }

    @Override
    public String name() {
        return "DescribeSchema";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        String name = call.read(REQUEST).require(TABLE_NAME);
        call.permission().require("ListTagsOfResource", resources.table(name));
        TableDescription table = withRecord(store.describeTable(name));
        Map<String, AttributeValue> tags = new TreeMap<>();
        TableSchema.otherTags(StreamTags.without(table.definition().tags()))
                .forEach((key, value) -> tags.put(key, AttributeValue.of(value)));
        Map<String, AttributeValue> item = new TreeMap<>();
        item.put("schema", SchemaEncoding.encode(table.definition().schema()));
        item.put("version", AttributeValue.of(table.schemaStatus().version()));
        item.put("tags", AttributeValue.of(tags));
        if (table.definition().hasOrderedKeys()) {
            item.put("order", AttributeValue.of(OrderEncoding.keys(table.definition())));
        }
        String fault = table.schemaStatus().fault();
        if (fault != null) {
            item.put("fault", AttributeValue.of(fault));
        }
        return json -> {
            json.writeStartObject();
            ItemJsonWriter.writeMember(json, "Item", Item.of(item));
            json.writeEndObject();
        };
    }

    /**
     * The table, if the catalog holds schema records.
     *
     * @throws StoreException NOT_SUPPORTED at a cache node before Amazon, whose clients use {@link DeclarationTags}
     */
    static TableDescription withRecord(TableDescription table) {
        if (!table.schemaStatus().guardsWrites()) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED, "The store behind this server keeps no schema records in its catalog");
        }
        return table;
    }
}
