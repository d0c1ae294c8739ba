package io.partita.engine.partitions.partition.vectors;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.VectorDistance;
import io.partita.engine.api.table.VectorIndex;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.load.job.JobRunner;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.storage.open.OrderedStores;
import io.partita.engine.vectors.DerivedGraphs;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReplicaVectorsTest {

    private static final TableDefinition PLAIN = TableDefinition.of("table", Samples.PK);
    private static final TableDefinition INDEXED = PLAIN.withVectorIndexes(
            List.of(new VectorIndex("near", "e", 2, VectorDistance.EUCLIDEAN, null, List.of(), IndexProjection.ALL)));

    private final Replica replica = Replica.open(OrderedStores.inMemory(), 0);

    private void apply(Command command) {
        long index = replica.appliedIndex() + 1;
        Result unused = replica.stage(index, command);
        replica.commit(index, false);
    }

    private Table table() {
        return Objects.requireNonNull(replica.catalog().table("table"));
    }

    /** An index without a state counts as active, so its creator would not wait for the graph. */
    @Test
    void anIndexHasAStateAsSoonAsTheCatalogShowsIt() {
        try (DerivedGraphs graphs = new DerivedGraphs(null, JobRunner.stepsOfReplicas())) {
            replica.vectors().derive(graphs, replica.catalog());
            apply(new CatalogCommand.CreateTable(PLAIN, Instant.EPOCH, 1, Placement.EMBEDDED));
            for (int round = 0; round < 50; round++) {
                CompletableFuture<Void> adding = CompletableFuture.runAsync(
                        () -> apply(new CatalogCommand.AlterTable("table", table().version(), INDEXED)));
                while (table().definition().vectorIndexes().isEmpty() && !adding.isDone()) {
                    Thread.onSpinWait();
                }

                assertThat(replica.vectors().describe(table())).containsKey("near");
                adding.join();
                apply(new CatalogCommand.AlterTable("table", table().version(), PLAIN));
            }
        }
    }
}
