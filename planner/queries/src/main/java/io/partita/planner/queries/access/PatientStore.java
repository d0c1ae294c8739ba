package io.partita.planner.queries.access;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ReadThroughStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Workers;
import java.util.List;
import java.util.function.Supplier;

/**
 * Makes reads and commits wait for capacity, and so slows a long statement down instead of failing it. Writes that have outcomes of their own wait in
 * {@code HeldBackWrites}. Safe for any number of threads.
 */
public final class PatientStore extends ReadThroughStore {
    private final Workers.Pause pause;
    private final SessionOptions options;
    private final boolean isForCommit;

    private PatientStore(ItemStore store, Workers.Pause pause, SessionOptions options, boolean isForCommit) {
        super(store);
        this.pause = pause;
        this.options = options;
        this.isForCommit = isForCommit;
    }

    /** A store for all statements: each call waits as the execution of its thread says. */
    public PatientStore(ItemStore store, Workers.Pause pause) {
        this(store, pause, SessionOptions.DEFAULT, false);
    }

    /** A store for the commit of a transaction, which also waits if it comes down to a single write. */
    public static PatientStore forCommit(ItemStore store, Workers.Pause pause, SessionOptions options) {
        return new PatientStore(store, pause, options, true);
    }

    private Execution execution() {
        return CallLimit.current() instanceof Execution current ? current : Execution.of(options);
    }

    private <T> T patiently(Supplier<String> table, boolean isOfMany, Supplier<T> request) {
        CapacityWait wait = null;
        while (true) {
            try {
                return request.get();
            } catch (StoreException failure) {
                if (!CapacityWait.mayCure(failure)) {
                    throw failure;
                }
                wait = wait == null ? new CapacityWait(pause, execution(), isOfMany) : wait;
                if (!pause(wait, table.get())) {
                    throw failure;
                }
            }
        }
    }

    private <T> T read(Supplier<String> table, boolean isOfMany, Supplier<T> request) {
        if (CallLimit.current() instanceof Execution current) {
            current.meter().beforeRead();
        }
        return patiently(table, isOfMany, request);
    }

    private static boolean pause(CapacityWait wait, String table) {
        try {
            return wait.pause(table);
        } catch (QueryException stopped) {
            throw CallLimit.stopped(stopped);
        }
    }

    @Override
    public GetResponse get(GetRequest request) {
        return read(request::table, false, () -> super.get(request));
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        return read(request::table, request.keys().size() > 1, () -> super.batchGet(request));
    }

    @Override
    public Page query(QueryRequest request) {
        return read(request::table, request.options().startKey() != null, () -> super.query(request));
    }

    @Override
    public SearchResponse search(SearchRequest request) {
        return read(request::table, true, () -> super.search(request));
    }

    @Override
    public Page scan(ScanRequest request) {
        return read(request::table, true, () -> super.scan(request));
    }

    @Override
    public List<GetResponse> transactGet(TransactGetRequest request) {
        return read(() -> request.reads().get(0).table(), true, () -> super.transactGet(request));
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return isForCommit ? patiently(request::table, true, () -> super.write(request)) : super.write(request);
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        return patiently(() -> request.writes().get(0).table(), true, () -> super.batchWrite(request));
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        return patiently(() -> request.writes().get(0).table(), true, () -> super.commit(request));
    }
}
