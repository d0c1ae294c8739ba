package io.partita.engine.server.session;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A shortcut for the reads that a user may make whatever their keys and attributes are: they go straight to the store. Every other
 * call takes the way of a request, whose operation decides and words the refusal.
 */
final class DirectReads extends ForwardingStore {
    private final ItemStore store;
    private final SessionEntrance.Tables tables;
    private final Supplier<Permission> permission;
    private final Set<Snapshot> snapshots = ConcurrentHashMap.newKeySet();

    DirectReads(ItemStore requests, SessionEntrance.Tables tables, Supplier<Permission> permission) {
        super(requests);
        this.store = tables.store();
        this.tables = tables;
        this.permission = permission;
    }

    @Override
    public GetResponse get(GetRequest request) {
        return read(isFree(Action.GET_ITEM, request.table(), null), request, store::get, super::get);
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        return read(isFree(Action.BATCH_GET_ITEM, request.table(), null), request, store::batchGet, super::batchGet);
    }

    @Override
    public Page query(QueryRequest request) {
        return read(isFree(Action.QUERY, request.table(), request.index()), request, store::query, super::query);
    }

    @Override
    public Page scan(ScanRequest request) {
        boolean isFree = isFree(Action.SCAN, request.table(), request.index())
                && (request.range() == null || isFree(Action.QUERY, request.table(), request.index()));
        return read(isFree, request, store::scan, super::scan);
    }

    /** A snapshot of a cluster takes the way of a request, so that its lease ends it if this node dies. */
    @Override
    public Snapshot openSnapshot(SnapshotRequest request) {
        boolean isFree = request.indexes() != null
                && capabilities().snapshots() == Snapshot.Support.LOCAL
                && request.indexes().keySet().stream().allMatch(table -> isFree(Action.DESCRIBE_TABLE, table, null));
        if (!isFree) {
            return super.openSnapshot(request);
        }
        Snapshot snapshot = store.openSnapshot(request);
        snapshots.add(snapshot);
        return snapshot;
    }

    @Override
    public void release(Snapshot snapshot) {
        if (snapshots.remove(snapshot)) {
            store.release(snapshot);
        } else {
            super.release(snapshot);
        }
    }

    private static <Q, A> A read(boolean isFree, Q request, Function<Q, A> direct, Function<Q, A> asRequest) {
        if (isFree) {
            try {
                return direct.apply(request);
            } catch (StoreException failure) {
                // Other failures get the retries and the words of a request.
                if (failure.code() == ErrorCode.UNAVAILABLE) {
                    throw failure;
                }
            }
        }
        return asRequest.apply(request);
    }

    /** Whether the policies allow an action without asking anything about the request. */
    private boolean isFree(Action action, String table, @Nullable String index) {
        AtomicBoolean isAsked = new AtomicBoolean();
        try {
            permission.get().check(Access.of(action, tables.resources().of(table, index), key -> {
                isAsked.set(true);
                return null;
            }));
            tables.states().checkUsable(table);
            return !isAsked.get();
        } catch (ServiceException refused) {
            return false;
        }
    }
}
