package io.partita.planner.execute.transaction;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one request that a transaction comes down to. Its token makes it happen once however often it is sent, for 10 minutes after it
 * was done; a store without transactions does not know tokens, and gets it once.
 */
public final class Commit {
    private final String token;
    private final TransactWriteRequest request;
    private final CommitFailures failures;
    /** Whether sending it again cannot do it again. */
    private final boolean isRepeatable;
    /** What is sent instead of the request if nothing is to be written. */
    private final @Nullable ReadValidation validation;

    private Commit(
            String token,
            TransactWriteRequest request,
            CommitFailures failures,
            boolean isRepeatable,
            @Nullable ReadValidation validation) {
        this.token = token;
        this.request = request;
        this.failures = failures;
        this.isRepeatable = isRepeatable;
        this.validation = validation;
    }

    static Commit of(
            List<TrackedItem> items,
            Function<String, TableDefinition> definitions,
            String token,
            Capabilities capabilities) {
        List<KeySchema> schemas = new ArrayList<>(items.size());
        List<WriteRequest> writes = new ArrayList<>(items.size());
        for (TrackedItem item : items) {
            KeySchema schema = schema(item, definitions);
            schemas.add(schema);
            writes.add(MergedWrite.of(schema, item));
        }
        return new Commit(
                token,
                new TransactWriteRequest(writes, new RequestToken(token)),
                new CommitFailures(items, schemas),
                capabilities.transactions(),
                items.stream().allMatch(TrackedItem::isUnchanged) ? new ReadValidation(items) : null);
    }

    private static KeySchema schema(TrackedItem item, Function<String, TableDefinition> definitions) {
        try {
            return definitions.apply(item.id().table()).key();
        } catch (QueryException missing) {
            throw missing.code() == QueryErrorCode.UNKNOWN_TABLE
                    ? CommitFailures.ofMissingTable(List.of(item), missing)
                    : missing;
        }
    }

    public String token() {
        return token;
    }

    /**
     * Sends it.
     *
     * @throws QueryException OUTCOME_UNKNOWN if it may have happened; after everything else it has not: TRANSACTION_CONFLICT if the
     *     transaction may succeed when it is run again, DUPLICATE_KEY, or what keeps the store from doing it
     */
    public void send(ItemStore store) {
        try {
            if (validation != null) {
                validation.validate(store);
            } else if (isRepeatable) {
                store.transactWrite(request);
            } else {
                store.write(request.writes().get(0));
            }
        } catch (StoreException failure) {
            // Reads leave nothing unknown.
            boolean isReadFailure = validation != null && failure.reasons().isEmpty();
            throw isReadFailure ? QueryException.of(failure) : failures.of(failure);
        }
    }

    /**
     * Finds out what became of it by sending it again, which may do it only now. To be asked in the 10 minutes after it was sent first.
     * A copy that is still on its way in the network may be done after the answer NOT_COMMITTED.
     */
    public Resolution resolve(ItemStore store) {
        if (!isRepeatable) {
            return Resolution.UNKNOWN;
        }
        try {
            store.transactWrite(request);
            return Resolution.COMMITTED;
        } catch (StoreException failure) {
            return CommitFailures.isProof(failure) ? Resolution.NOT_COMMITTED : Resolution.UNKNOWN;
        }
    }

    /** The tables that it writes or checks. */
    public Stream<String> tables() {
        return request.writes().stream().map(WriteRequest::table);
    }
}
