package io.partita.engine.server.table;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.region.RegionReplica;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.NamedOperation;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.AttributesShape;
import io.partita.engine.server.wire.ItemJsonWriter;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Partita's own operations on global tables. They have the requests and answers of GetItem, and of PutItem. */
record RegionOperations(ItemStore store, Resources resources) {
    private static final String MESSAGE = "message";
    private static final Member<Attributes> ITEM =
            Member.of("Item", AttributesShape.MEMBER).notNull();
    private static final Structure DESCRIBE = Structure.of("DescribeReplicasInput", TableMembers.TABLE_NAME);
    private static final Structure REPLICATE = Structure.of("ReplicateInput", TableMembers.TABLE_NAME, ITEM);

    List<Operation> operations() {
        return List.of(
                new NamedOperation("DescribeReplicas", this::describe),
                new NamedOperation("Replicate", this::replicate));
    }

    private Answer describe(Call call) throws IOException {
        String table = call.read(DESCRIBE).require(TableMembers.TABLE_NAME);
        call.permission().require("DescribeTable", resources.table(table));
        return answer("Item", RegionReplica.encode(store.regions().replicas(table)));
    }

    /** Another region may create the table, change it, write any item of it, and drop it. */
    private Answer replicate(Call call) throws IOException {
        Parameters request = call.read(REPLICATE);
        String table = request.require(TableMembers.TABLE_NAME);
        call.permission().require("WriteDataForReplication", resources.table(table));
        call.permission().require("ReplicateSettings", resources.table(table));
        if (!(request.require(ITEM).checked().get(MESSAGE) instanceof AttributeValue.BinaryValue message)) {
            throw ServiceException.validation("The item needs the message of a region");
        }
        return answer(
                "Attributes",
                Item.of(Map.of(MESSAGE, AttributeValue.of(store.regions().exchange(table, message.bytes())))));
    }

    private static Answer answer(String member, Item item) {
        return json -> {
            json.writeStartObject();
            ItemJsonWriter.writeMember(json, member, item);
            json.writeEndObject();
        };
    }
}
