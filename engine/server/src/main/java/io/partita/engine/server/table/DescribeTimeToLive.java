package io.partita.engine.server.table;

import static io.partita.engine.server.table.TableMembers.TABLE_NAME;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;

/** Says by which attribute the items of a table expire. */
final class DescribeTimeToLive implements Operation {
    private static final Structure REQUEST = Structure.of("DescribeTimeToLiveInput", TABLE_NAME);

    private final ItemStore store;
    private final TableStates states;
    private final Resources resources;

    DescribeTimeToLive(ItemStore store, TableStates states, Resources resources) {
        this.store = store;
        this.states = states;
        this.resources = resources;
    }

    @Override
    public String name() {
        return "DescribeTimeToLive";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        String table = call.read(REQUEST).require(TABLE_NAME);
        call.permission().require(name(), resources.table(table));
        Status status = states.describe(table).status();
        if (status == Status.CREATING || status == Status.DELETING) {
            throw ServiceException.validation("Cannot describe time to live while table is in " + status
                    + " state: Current table state is " + status);
        }
        String attribute = store.timeToLive(table).attribute();
        return json -> {
            json.writeStartObject();
            json.writeObjectFieldStart("TimeToLiveDescription");
            if (attribute != null) {
                json.writeStringField("AttributeName", attribute);
            }
            json.writeStringField("TimeToLiveStatus", attribute == null ? "DISABLED" : "ENABLED");
            json.writeEndObject();
            json.writeEndObject();
        };
    }
}
