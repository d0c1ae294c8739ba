package io.partita.engine.accelerator.group;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.cache.CacheListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The store below the cache of a group's node. A replica sends its writes through the primary. It makes changes of
 * tables itself, as well as commits that are too large for a message, depend on a snapshot or publish forks, and then announces their tables.
 */
final class WritesOfGroup extends ForwardingStore {
    private static final int MAX_REQUEST_BYTES = 8 << 20;

    /** The answer to so many writes fits into a message, whatever items they return. */
    private static final int WRITES_WITH_ITEMS = 25;

    private static final Duration ELECTION = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final ItemStore upstream;
    private final Primary primary;
    private final PrimaryLink link;

    WritesOfGroup(ItemStore upstream, Primary primary, PrimaryLink link) {
        super(upstream);
        this.upstream = upstream;
        this.primary = primary;
        this.link = link;
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return send(new WriteCall(WriteCall.Kind.WRITE, List.of(request), null))
                .get(0)
                .response();
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        boolean returnsItems = writes.stream()
                .map(WriteRequest::options)
                .anyMatch(options -> options.returnItemOnFailure() || options.returnValues() != ReturnValues.NONE);
        int most = returnsItems && !primary.isInOffice() ? WRITES_WITH_ITEMS : writes.size();
        List<WriteOutcome> outcomes = new ArrayList<>(writes.size());
        while (outcomes.size() < writes.size()) {
            List<WriteRequest> some = writes.subList(outcomes.size(), Math.min(writes.size(), outcomes.size() + most));
            try {
                outcomes.addAll(send(new WriteCall(WriteCall.Kind.WRITE_EACH, some, null)));
            } catch (StoreException failure) {
                outcomes.addAll(Collections.nCopies(some.size(), new WriteOutcome.Failed(failure)));
            }
        }
        return outcomes;
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        WriteCall call = new WriteCall(WriteCall.Kind.BATCH_WRITE, request.writes(), null);
        return call.batchResponse(send(call));
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        return request.reads() != null
                ? upstream.transactWrite(request)
                : new TransactWriteResponse(
                        send(new WriteCall(WriteCall.Kind.TRANSACT_WRITE, request.writes(), request.token())).stream()
                                .map(WriteOutcome::response)
                                .toList());
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        return request.reads() != null || request.publication() != null
                ? directly(
                        Stream.concat(request.writes().stream().map(WriteRequest::table), request.published().stream()),
                        () -> upstream.commit(request))
                : send(new WriteCall(WriteCall.Kind.COMMIT, request.writes(), request.token()))
                        .get(0)
                        .response()
                        .consumed();
    }

    private List<WriteOutcome> send(WriteCall call) {
        byte[] request = null;
        for (Duration waited = Duration.ZERO; !primary.isInOffice(); waited = waited.plus(PAUSE)) {
            request = request == null ? encoded(call) : request;
            if (request == null) {
                return directly(call.writes().stream().map(WriteRequest::table), () -> call.on(upstream));
            }
            List<WriteOutcome> outcomes = link.write(request);
            if (outcomes != null) {
                return outcomes;
            } else if (waited.compareTo(ELECTION) > 0) {
                throw new StoreException(
                        ErrorCode.UNAVAILABLE,
                        "The cache group has no primary, so nothing was written; start a majority of its nodes");
            }
            LockSupport.parkNanos(PAUSE.toNanos());
            CallLimit.current().check();
        }
        return call.on(upstream);
    }

    /** Null if no message can carry the call. If it is invalid, the store says so in its own words. */
    private static byte @Nullable [] encoded(WriteCall call) {
        try {
            byte[] request =
                    GroupMessages.request(GroupMessages.WRITE, writer -> WriteCallEncoding.write(writer, call));
            return request.length > MAX_REQUEST_BYTES ? null : request;
        } catch (StoreException invalid) {
            return null;
        }
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        return directly(Stream.of(definition.name()), () -> upstream.createTable(definition));
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        return directly(Stream.of(update.table(), update.nameAfter()), () -> upstream.updateTable(update));
    }

    @Override
    public void deleteTable(String table) {
        directly(Stream.of(table), () -> {
            upstream.deleteTable(table);
            return table;
        });
    }

    private <T> T directly(Stream<String> tables, Supplier<T> change) {
        boolean isUnknown = false;
        try {
            return change.get();
        } catch (StoreException failure) {
            isUnknown = failure.code().outcome() == ErrorCode.Outcome.UNKNOWN;
            throw failure;
        } finally {
            if (!primary.isInOffice()) {
                boolean mayComeLater = isUnknown;
                link.announce(tables.distinct()
                        .filter(table -> !ForkName.isFork(table))
                        .map(table -> new CacheListener.Change(table, null, mayComeLater))
                        .toList());
            }
        }
    }
}
