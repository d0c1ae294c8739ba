package io.partita.engine.partitions.capacity;

import io.partita.engine.api.DirectTable;
import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.capacity.Capacity;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.reduction.Reduction;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.routing.RoutedStore;
import io.partita.engine.partitions.routing.units.CapacityUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store that meters the requests of its clients, and throttles them if its options say so. A refusal comes before any partition is asked, so
 * a throttled write has written nothing and costs other tables next to nothing. Index maintenance, expiry and backups do not pass through here. Safe
 * for any number of threads.
 */
public final class CapacityStore extends ForwardingStore {
    private final RoutedStore store;
    private final CapacityService service;
    private final Admission admission;

    public CapacityStore(RoutedStore store, CapacityService service) {
        super(store);
        this.store = store;
        this.service = service;
        this.admission = service.admission;
    }

    private <T> T admitted(@Nullable Claim claim, Supplier<T> request, Function<T, Consumed> consumed) {
        admission.admit(claim);
        return settled(claim, request, consumed);
    }

    private static <T> T settled(@Nullable Claim claim, Supplier<T> request, Function<T, Consumed> consumed) {
        if (claim == null) {
            return request.get();
        }
        T answer = unlessFailed(Collections.singletonList(claim), request);
        claim.settle(consumed.apply(answer));
        return answer;
    }

    private static <T> T unlessFailed(List<@Nullable Claim> claims, Supplier<T> request) {
        try {
            return request.get();
        } catch (StoreException failure) {
            claims.stream().filter(Objects::nonNull).forEach(claim -> claim.settle(failure));
            throw failure;
        }
    }

    private <T> Pending<T> begun(@Nullable Claim claim, Supplier<Pending<T>> request, Function<T, Consumed> consumed) {
        admission.admit(claim);
        Pending<T> pending = unlessFailed(Collections.singletonList(claim), request);
        return new Pending<>() {
            @Override
            public void onEnd(Runnable listener) {
                pending.onEnd(listener);
            }

            @Override
            public T get() {
                return settled(claim, pending::get, consumed);
            }
        };
    }

    private @Nullable Claim claim(GetRequest request) {
        return admission.get(request.table(), request.key(), CapacityUnits.read(0, request.consistent()));
    }

    @Override
    public GetResponse get(GetRequest request) {
        return admitted(claim(request), () -> store.get(request), GetResponse::consumed);
    }

    @Override
    public Pending<GetResponse> begin(GetRequest request) {
        return begun(claim(request), () -> store.begin(request), GetResponse::consumed);
    }

    @Override
    public @Nullable DirectTable direct(String table) {
        DirectTable rows = store.direct(table);
        return rows == null ? null : admission.metered(table, rows);
    }

    @Override
    public Page query(QueryRequest request) {
        return admitted(
                admission.page(request.table(), request.index(), key -> request.key()),
                () -> store.query(request.withOptions(paced(request.options()))),
                Page::consumed);
    }

    @Override
    public Page scan(ScanRequest request) {
        return admitted(
                admission.page(request.table(), request.index(), request::collection),
                () -> store.scan(request.withOptions(paced(request.options()))),
                Page::consumed);
    }

    /** A page is paid for afterwards, and other readers would wait for the debt of a large one. */
    private ReadOptions paced(ReadOptions options) {
        Reduction reduction = options.reduction();
        return reduction != null && service.throttles()
                ? options.reducedBy(new Reduction(reduction.reducer(), 1))
                : options;
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return admitted(admission.write(request, 1), () -> store.write(request), WriteResponse::consumed);
    }

    @Override
    public Pending<WriteResponse> begin(WriteRequest request) {
        return begun(admission.write(request, 1), () -> store.begin(request), WriteResponse::consumed);
    }

    /** Some requests that are admitted one by one. Once one is refused, so are the later ones of its key, which must not overtake it. */
    private final class Sorting<R> {
        private final List<R> admitted = new ArrayList<>();
        private final List<@Nullable Claim> claims = new ArrayList<>();
        private final List<R> refused = new ArrayList<>();

        /** For each request, null if it is admitted. */
        private final List<@Nullable StoreException> refusals = new ArrayList<>();

        Sorting(List<R> requests, Function<R, @Nullable Claim> claimOf) {
            Map<List<?>, StoreException> refusedKeys = new HashMap<>();
            for (R request : requests) {
                Claim claim = claimOf.apply(request);
                StoreException refusal = refusedKeys.isEmpty() ? null : refusedKeys.get(keyOf(claim));
                refusal = refusal == null ? admission.tryAdmit(claim) : refusal;
                refusals.add(refusal);
                if (refusal == null) {
                    admitted.add(request);
                    claims.add(claim);
                } else {
                    refused.add(request);
                    refusedKeys.put(keyOf(claim), refusal);
                }
            }
        }

        private static List<?> keyOf(@Nullable Claim claim) {
            return claim == null ? List.of() : Arrays.asList(claim.account, claim.key());
        }

        /** The service refuses a batch of which it can do nothing. */
        void requireAny() {
            if (admitted.isEmpty() && !refused.isEmpty()) {
                throw Objects.requireNonNull(refusals.get(0));
            }
        }
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        store.check(request);
        Sorting<PrimaryKey> keys = new Sorting<>(
                request.keys(),
                key -> admission.get(request.table(), key, CapacityUnits.read(0, request.consistent())));
        keys.requireAny();
        BatchGetRequest part = keys.refused.isEmpty()
                ? request
                : new BatchGetRequest(
                        request.table(), keys.admitted, request.projection(), request.consistent(), request.snapshot());
        BatchGetResponse response = unlessFailed(keys.claims, () -> store.batchGet(part));
        double each = response.consumed().readUnits() / keys.admitted.size();
        for (Claim claim : keys.claims) {
            if (claim != null) {
                claim.settle(each);
            }
        }
        return keys.refused.isEmpty()
                ? response
                : new BatchGetResponse(
                        response.items(),
                        Stream.concat(response.unprocessed().stream(), keys.refused.stream())
                                .toList(),
                        response.consumed());
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        return store.batchWrite(request, this::writeEach);
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> requests) {
        Sorting<WriteRequest> writes = new Sorting<>(requests, request -> admission.write(request, 1));
        List<WriteOutcome> done = store.writeEach(writes.admitted);
        for (int i = 0; i < done.size(); i++) {
            Claim claim = writes.claims.get(i);
            if (claim != null && done.get(i) instanceof WriteOutcome.Failed failed) {
                claim.settle(failed.failure());
            } else if (claim != null) {
                claim.settle(done.get(i).response().consumed());
            }
        }
        Iterator<WriteOutcome> next = done.iterator();
        return writes.refusals.stream()
                .map(refusal -> refusal == null ? next.next() : new WriteOutcome.Failed(refusal))
                .toList();
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        return transact(request, request.limit());
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        return transact(request, TransactionLimit.PARTITA).consumed();
    }

    private TransactWriteResponse transact(TransactWriteRequest request, TransactionLimit limit) {
        List<@Nullable Claim> claims = request.writes().size() > limit.items()
                ? List.of()
                : request.writes().stream()
                        .map(write -> admission.write(write, 2))
                        .toList();
        try {
            admission.admitTogether(claims);
        } catch (StoreException refusal) {
            // A refusal says that nothing was written, which is false for the repeat of a committed transaction.
            if (!store.isRepeat(request, limit)) {
                throw refusal;
            }
            return store.transactWrite(request, limit);
        }
        TransactWriteResponse response = unlessFailed(claims, () -> store.transactWrite(request, limit));
        settle(claims, i -> response.writes().get(i).consumed());
        return response;
    }

    @Override
    public List<GetResponse> transactGet(TransactGetRequest request) {
        List<@Nullable Claim> claims = request.reads().size() > TransactWriteRequest.MAX_WRITES
                ? List.of()
                : request.reads().stream()
                        .map(read -> admission.get(read.table(), read.key(), 2))
                        .toList();
        admission.admitTogether(claims);
        List<GetResponse> responses = unlessFailed(claims, () -> store.transactGet(request));
        settle(claims, i -> responses.get(i).consumed());
        return responses;
    }

    private static void settle(List<@Nullable Claim> claims, IntFunction<Consumed> consumed) {
        for (int i = 0; i < claims.size(); i++) {
            Claim claim = claims.get(i);
            if (claim != null) {
                claim.settle(consumed.apply(i));
            }
        }
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        service.quotas.checkNew(definition);
        return service.afterChange(store.createTable(definition));
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        service.quotas.check(update);
        return service.afterChange(store.updateTable(update));
    }

    @Override
    public Capacity capacity() {
        return service;
    }
}
