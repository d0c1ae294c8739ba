package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.ForeignTimes;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.PlacementOption;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.engine.partitions.catalog.Table;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Spreads a table and gathers it again by its option, while it is written to. */
record TableMover(WorldCluster cluster, String table) {
    private static final Duration LULL = Duration.ofMillis(700);
    private static final int MOST_LULLS = 30;

    /** The same table as one of SQL, which a cluster colocates. */
    static TableDefinition ofSql(TableDefinition table) {
        return new TableDefinition(
                table.name(), table.key(), table.columns(), table.indexes(), Map.of(ForeignTimes.KIND_OPTION, "sql"));
    }

    static TableDescription place(ItemStore store, String table, PlacementOption option) {
        return store.updateTable(new TableUpdate.Redefine(
                table, table, List.of(), Map.of(ForeignTimes.KIND_OPTION, "sql", PlacementOption.TAG, option.text())));
    }

    void use(int roundTrips) {
        for (int i = 0; i < roundTrips; i++) {
            move(PlacementOption.SPREAD, "spread table");
            move(PlacementOption.COLOCATED, "gathered table");
        }
    }

    private void move(PlacementOption option, String event) {
        Scheduler scheduler = cluster.network().scheduler();
        for (int lulls = 0; lulls < MOST_LULLS; lulls++) {
            scheduler.pause(scheduler.about(LULL));
            try {
                if (new Asking<>(cluster, cluster.anySite(), node -> hasArrived(node, option)).answer()) {
                    scheduler.note(event, table);
                    return;
                }
            } catch (StoreException failure) {
                assertThat(failure.code())
                        .as(failure.getMessage())
                        .isNotIn(ErrorCode.INTERNAL, ErrorCode.CORRUPTION, ErrorCode.VALIDATION);
            }
        }
    }

    private boolean hasArrived(NodeProcess node, PlacementOption option) {
        Table known = node.catalog().table(table);
        if (known == null || PlacementOption.of(known.definition()) != option) {
            place(node.store(), table, option);
            return false;
        }
        return option == PlacementOption.SPREAD
                ? !known.locality().isColocated() && known.allReplicaSetIds().size() > 1
                : known.isGatheredIn(known.locality().home());
    }
}
