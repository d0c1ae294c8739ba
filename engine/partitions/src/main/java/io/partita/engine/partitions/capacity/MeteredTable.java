package io.partita.engine.partitions.capacity;

import io.partita.engine.api.DirectTable;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.partitions.catalog.Table;
import java.util.List;

/** Counts the units of direct reads in a store that does not throttle. */
record MeteredTable(DirectTable rows, Table table, CapacityAccounts accounts) implements DirectTable {
    @Override
    public boolean isCurrent() {
        return rows.isCurrent();
    }

    @Override
    public GetResponse get(PrimaryKey key, boolean consistent) {
        GetResponse response = rows.get(key, consistent);
        meter().used(key.partition(), response.consumed().readUnits());
        return response;
    }

    @Override
    public BatchGetResponse getEach(List<PrimaryKey> keys, boolean consistent) {
        BatchGetResponse response = rows.getEach(keys, consistent);
        UsageMeter meter = meter();
        for (PrimaryKey key : keys) {
            meter.used(key.partition(), response.consumed().readUnits() / keys.size());
        }
        return response;
    }

    /** An idle account is closed, so each read asks for it. */
    private UsageMeter meter() {
        return accounts.of(table, null, Direction.READ).meter;
    }
}
