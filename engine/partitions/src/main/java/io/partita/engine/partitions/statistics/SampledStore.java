package io.partita.engine.partitions.statistics;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.ReadThroughStore;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.statistics.StatisticsRequest;
import io.partita.engine.api.statistics.TableStatistics;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.load.job.EngineParts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A store with statistics. It counts the writes that pass through it, so that they are renewed in time. Safe for any number of threads. */
public final class SampledStore extends ReadThroughStore {
    private final StatisticsKeeper keeper;

    public SampledStore(ItemStore store, EngineParts engine) {
        super(store);
        this.keeper = new StatisticsKeeper(engine);
    }

    @Override
    public @Nullable TableStatistics statistics(StatisticsRequest request) {
        return keeper.of(describeKeys(request.table()), request.renews());
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        keeper.count(request);
        return super.write(request);
    }

    @Override
    public Pending<WriteResponse> begin(WriteRequest request) {
        keeper.count(request);
        return super.begin(request);
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        request.writes().forEach(keeper::count);
        return super.batchWrite(request);
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        writes.forEach(keeper::count);
        return super.writeEach(writes);
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        request.writes().forEach(keeper::count);
        return super.transactWrite(request);
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        request.writes().forEach(keeper::count);
        if (request.publication() == null) {
            return super.commit(request);
        }
        // The samples of the replaced tables may have columns and rows that are gone afterwards.
        List<Integer> replaced = request.published().stream().map(keeper::idOf).toList();
        Consumed consumed = super.commit(request);
        replaced.forEach(keeper::forget);
        return consumed;
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        TableDescription changed = super.updateTable(update);
        if (update instanceof TableUpdate.Truncate
                || (update instanceof TableUpdate.Alter alter && alter.conversion() != null)) {
            keeper.forget(keeper.idOf(update.table()));
        }
        return changed;
    }

    @Override
    public void deleteTable(String table) {
        int id = keeper.idOf(table);
        super.deleteTable(table);
        keeper.forget(id);
    }

    @Override
    public void close() {
        keeper.close();
        super.close();
    }
}
