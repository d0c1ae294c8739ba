package io.partita.engine.server.item.single;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.item.request.ItemMembers;
import io.partita.engine.server.legacy.AttributeUpdate;
import io.partita.engine.server.wire.Parameters;
import java.io.IOException;
import java.util.Map;

/** An operation that writes one item: it reads and checks the request, and the rest is the same for all. */
public abstract class ItemWrite implements Operation {
    private final ItemStore store;
    private final boolean asynchronous;

    ItemWrite(ItemStore store) {
        this.store = store;
        this.asynchronous = store.capabilities().asynchronous();
    }

    /**
     * A request that has been checked, and what it asks of the store.
     *
     * @param item attributes of the item, its key among them
     */
    public record Checked(
            Parameters request, TableDefinition table, Map<String, AttributeValue> item, WriteRequest write) {
        private Answer answer(WriteResponse response) {
            return new WriteAnswer(request, table, item, response);
        }

        private boolean hasAttributeUpdates() {
            return write instanceof WriteRequest.UpdateItem && request.has(ItemMembers.ATTRIBUTE_UPDATES);
        }
    }

    /**
     * Reads and checks the request, and does nothing yet.
     *
     * @throws io.partita.engine.server.error.ServiceException if it is refused
     * @throws IOException if the request is no JSON
     */
    public abstract Checked check(Call call) throws IOException;

    @Override
    public final Answer answer(Call call) throws IOException {
        Checked checked = check(call);
        try {
            return checked.answer(store.write(checked.write()));
        } catch (StoreException failure) {
            throw checked.hasAttributeUpdates() ? AttributeUpdate.reworded(failure) : failure;
        }
    }

    @Override
    public final boolean isAsynchronous() {
        return asynchronous;
    }

    @Override
    public final Pending<Answer> begin(Call call) throws IOException {
        Checked checked = check(call);
        // A worker does these, and rewords their failures.
        return checked.hasAttributeUpdates()
                ? Pending.refused()
                : store.begin(checked.write()).map(checked::answer);
    }
}
