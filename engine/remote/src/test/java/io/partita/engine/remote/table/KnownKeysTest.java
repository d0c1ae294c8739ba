package io.partita.engine.remote.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.remote.doctored.DoctoredEndpoint;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class KnownKeysTest {
    @AutoClose
    private final DoctoredEndpoint endpoint = new DoctoredEndpoint();

    @AutoClose
    private final ItemStore client = endpoint.client(1);

    /** A description that arrives late leaves the client with older keys in the same way. */
    @Test
    void aCommitThatHasReadAnIndexFindsItsKey() {
        client.createTable(TableDefinition.of("things", Samples.PK));
        assertThat(client.describeTable("things").indexes()).isEmpty();
        endpoint.store()
                .updateTable(new TableUpdate.AddIndex("things", Samples.global("by_g", "g", IndexProjection.ALL)));

        Snapshot snapshot =
                client.openSnapshot(new SnapshotRequest(Map.of("things", Set.of("by_g")), SnapshotRequest.LONGEST));
        QueryRequest read =
                new QueryRequest("things", "by_g", KeyCondition.of(Samples.value("g")), true, ReadOptions.DEFAULT);
        client.commit(new TransactWriteRequest(
                List.of(new WriteRequest.Put("things", Samples.item("pk", "a"), WriteOptions.DEFAULT)),
                null,
                new RangeReads(snapshot, List.of(read), List.of())));

        assertThat(endpoint.store().describeTable("things").size().items()).isEqualTo(1);
    }
}
