package io.partita.engine.server.item.extension;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.extension.WriteItemsAnswer.Outcome;
import io.partita.engine.server.item.request.AuthorizedTables;
import io.partita.engine.server.item.request.ItemMembers;
import io.partita.engine.server.item.single.DeleteItem;
import io.partita.engine.server.item.single.ItemWrite;
import io.partita.engine.server.item.single.ItemWrite.Checked;
import io.partita.engine.server.item.single.PutItem;
import io.partita.engine.server.item.single.UpdateItem;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.ListShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Does many writes that have nothing to do with each other. The protocol does not know it. Each write is the request of
 * PutItem, UpdateItem or DeleteItem, under that name, and is checked, allowed and refused as if it had come alone.
 */
public final class WriteItems implements Operation {
    private static final int MAX_WRITES = 500;

    // What is wrong with one write is no matter of the others, so that none is checked while they are read.
    private static final Member<Parameters> PUT = Member.of("PutItem", PutItem.REQUEST.unchecked());
    private static final Member<Parameters> UPDATE = Member.of("UpdateItem", UpdateItem.REQUEST.unchecked());
    private static final Member<Parameters> DELETE = Member.of("DeleteItem", DeleteItem.REQUEST.unchecked());
    private static final Member<List<Parameters>> WRITES = Member.of(
                    "Writes", ListShape.of(Structure.element("ItemWrite", PUT, UPDATE, DELETE)))
            .notNull()
            .with(Constraint.minLength(1))
            .with(Constraint.maxLength(MAX_WRITES));
    private static final Structure REQUEST =
            Structure.of("WriteItemsInput", ItemMembers.RETURN_CONSUMED_CAPACITY, WRITES);

    private final ItemStore store;
    private final Map<Member<Parameters>, ItemWrite> operations = new LinkedHashMap<>();

    public WriteItems(ItemStore store, AuthorizedTables tables) {
        this.store = store;
        operations.put(PUT, new PutItem(store, tables));
        operations.put(UPDATE, new UpdateItem(store, tables));
        operations.put(DELETE, new DeleteItem(store, tables));
    }

    @Override
    public String name() {
        return "WriteItems";
    }

    /** A write, or why it is not done. */
    private sealed interface Asked {
        record Allowed(Checked write) implements Asked {}

        record Refused(ServiceException refusal) implements Asked {}
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        List<Asked> asked = new ArrayList<>();
        for (Parameters write : request.require(WRITES)) {
            asked.add(check(call, write));
        }
        return new WriteItemsAnswer(request, write(asked));
    }

    private Asked check(Call call, Parameters write) throws IOException {
        try {
            for (Map.Entry<Member<Parameters>, ItemWrite> operation : operations.entrySet()) {
                Parameters parameters = write.get(operation.getKey());
                if (parameters != null) {
                    return new Asked.Allowed(operation.getValue().check(call.part(parameters)));
                }
            }
            throw ServiceException.validation("A write is one of "
                    + operations.keySet().stream().map(Member::name).toList());
        } catch (ServiceException refusal) {
            return new Asked.Refused(refusal);
        } catch (StoreException failure) {
            return new Asked.Refused(ServiceException.of(failure));
        }
    }

    private List<Outcome> write(List<Asked> asked) {
        List<Checked> allowed = new ArrayList<>();
        for (Asked each : asked) {
            if (each instanceof Asked.Allowed write) {
                allowed.add(write.write());
            }
        }
        List<WriteOutcome> done =
                store.writeEach(allowed.stream().map(Checked::write).toList());
        checkAvailable(done);
        Iterator<WriteOutcome> next = done.iterator();
        List<Outcome> outcomes = new ArrayList<>(asked.size());
        for (Asked each : asked) {
            outcomes.add(
                    each instanceof Asked.Allowed write
                            ? Outcome.of(write.write().table(), next.next())
                            : new Outcome.Failed(((Asked.Refused) each).refusal()));
        }
        return outcomes;
    }

    /** Where nothing could be done at all, the whole request may be sent to another process, as a single write is. */
    private static void checkAvailable(List<WriteOutcome> outcomes) {
        StoreException last = null;
        for (WriteOutcome outcome : outcomes) {
            if (!(outcome instanceof WriteOutcome.Failed failed)
                    || failed.failure().code() != ErrorCode.UNAVAILABLE) {
                return;
            }
            last = failed.failure();
        }
        if (last != null) {
            throw last;
        }
    }
}
