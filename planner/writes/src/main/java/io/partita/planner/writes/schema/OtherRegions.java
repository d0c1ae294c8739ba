package io.partita.planner.writes.schema;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.region.RegionReplica;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowRewrite;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;

/**
 * Guards the definitions of a global table, which act in one region. A rewritten row beats every earlier write of another region, and
 * only Partita's engine replicates declarations. For one execution.
 */
record OtherRegions(ItemStore store, SqlCatalog catalog, Execution execution) {

    /** Refuses a change that would overwrite what an absent region has written, and warns of what the others do not get. */
    void check(Plan.ChangingTable plan) {
        SqlTable table = plan.before();
        if (!table.definition().settings().replication().isGlobal()) {
            return;
        }
        boolean rewrites = rewrites(plan);
        if (rewrites) {
            store.regions().replicas(table.name()).forEach(replica -> requireReach(table.name(), replica));
        }
        if (rewrites || plan.rows().dependsOnRows()) {
            warn("this change reaches only the rows of \"" + table.name()
                    + "\" that this region has; check the rows that other regions have written meanwhile");
        }
        if (!catalog.isOnPartita()
                && !plan.after().schema().equals(table.definition().schema())) {
            warnOfDeclarations(table);
        }
    }

    /** Warns of a new replica that lacks the columns of its table. */
    void added(SqlTable table) {
        if (!catalog.isOnPartita() && !table.definition().columns().isEmpty()) {
            warnOfDeclarations(table);
        }
    }

    private static boolean rewrites(Plan.ChangingTable plan) {
        RowRewrite rows = plan.rows();
        return !rows.renamed().isEmpty()
                || !rows.computed().isEmpty()
                || !rows.filled().isEmpty()
                || !rows.removed().isEmpty()
                || !plan.before()
                        .rules()
                        .packed()
                        .equals(TableRules.of(plan.after().schema()).packed());
    }

    private static void requireReach(String table, RegionReplica replica) {
        if (replica.state() == RegionReplica.State.STALLED) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "this change rewrites the rows of \"" + table
                            + "\", which would undo the writes of the stalled region " + replica.region() + " ("
                            + replica.problem() + "); wait until SHOW REPLICAS says active, or drop that replica");
        }
    }

    private void warnOfDeclarations(SqlTable table) {
        warn("this endpoint does not replicate the declarations of \"" + table.name()
                + "\"; declare the same in each region with ALTER TABLE before SQL writes there");
    }

    private void warn(String message) {
        execution.warn(new Execution.Warning(Execution.Warning.OTHER_REGIONS, message));
    }
}
