package io.partita.engine.server.item.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.RefusalReason;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.error.StoreException.Reason;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.request.AuthorizedTables;
import io.partita.engine.server.item.request.ItemMembers;
import io.partita.engine.server.item.request.Keys;
import io.partita.engine.server.item.request.Writes;
import io.partita.engine.server.wire.Parameters;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes and checks up to 100 items, of any number of tables: all of it happens, or nothing. */
public final class TransactWriteItems implements Operation {
    private static final Set<RefusalReason> OF_WHOLE_CALL =
            Set.of(RefusalReason.EMPTY_STRING_KEY, RefusalReason.EMPTY_BINARY_KEY, RefusalReason.ITEM_TOO_LARGE);

    private final ItemStore store;
    private final AuthorizedTables tables;

    public TransactWriteItems(ItemStore store, AuthorizedTables tables) {
        this.store = store;
        this.tables = tables;
    }

    @Override
    public String name() {
        return "TransactWriteItems";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.readUnchecked(TransactWriteMembers.REQUEST);
        Allowed allowed = check(call, request);
        try {
            TransactWriteResponse response =
                    store.transactWrite(new TransactWriteRequest(allowed.requests(), token(request)));
            return new TransactWriteAnswer(request, allowed.writes(), allowed.definitions(), response);
        } catch (StoreException failure) {
            throw refusal(failure);
        }
    }

    /** The entries of a request, with the table of each and what each asks of the store. */
    public record Allowed(
            List<TransactedWrite> writes, List<TableDefinition> definitions, List<WriteRequest> requests) {}

    /** Checks a request, and asks the caller's policy about each of its entries. */
    public Allowed check(Call call, Parameters request) {
        List<TransactedWrite> writes = TransactWriteMembers.checked(request).writes().stream()
                .map(TransactedWrite::of)
                .toList();
        writes.forEach(write -> Writes.checkUpdate(write.update()));
        List<TableDefinition> definitions = new ArrayList<>(writes.size());
        for (TransactedWrite write : writes) {
            definitions.add(open(call, request, write));
        }
        List<WriteRequest> requests = new ArrayList<>(writes.size());
        for (int i = 0; i < writes.size(); i++) {
            requests.add(writes.get(i).on(definitions.get(i)));
        }
        checkTogether(writes, definitions);
        return new Allowed(writes, definitions, requests);
    }

    private TableDefinition open(Call call, Parameters request, TransactedWrite write) {
        return tables.openForPart(
                call,
                write.action().permission(),
                write.tableName(),
                write.showsItemOnFailure(),
                (definition, facts) -> facts.leadingKeys(definition, List.of(write.item()))
                        .attributes(write.expressions().attributes(write.item().keySet()))
                        .returnValues(write.request())
                        .returnConsumedCapacity(request)
                        .enclosing(this));
    }

    /** What the writes must hold to together, and the store need not be asked for. */
    private static void checkTogether(List<TransactedWrite> writes, List<TableDefinition> definitions) {
        DistinctItems distinct = new DistinctItems();
        long bytes = 0;
        for (int i = 0; i < writes.size(); i++) {
            Map<String, AttributeValue> item = writes.get(i).item();
            PrimaryKey key = Keys.find(definitions.get(i).key(), item);
            if (key != null) {
                distinct.add(definitions.get(i).name(), key);
            }
            bytes += ItemSize.of(item);
        }
        if (bytes > TransactWriteRequest.MAX_BYTES) {
            throw ServiceException.validation("Transaction payload size cannot exceed 4MB. Payload Size: " + bytes);
        }
    }

    /** Who repeats a request must ask for the same answer as well. */
    private static @Nullable RequestToken token(Parameters request) {
        String text = request.get(TransactMembers.CLIENT_TOKEN);
        return text == null
                ? null
                : new RequestToken(
                        text,
                        request.get(ItemMembers.RETURN_CONSUMED_CAPACITY, "NONE") + " "
                                + request.get(ItemMembers.RETURN_COLLECTION_METRICS, "NONE"));
    }

    /** An empty key or an item that is too large is no reason of a cancellation: it is the whole call that is refused. */
    private static StoreException refusal(StoreException failure) {
        return failure.reasons().stream()
                .map(Reason::failure)
                .filter(fault -> fault != null && OF_WHOLE_CALL.contains(fault.refusalReason()))
                .findFirst()
                .orElse(failure);
    }
}
