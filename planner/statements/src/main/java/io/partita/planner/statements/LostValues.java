package io.partita.planner.statements;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.TimeToLive;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowRewrite;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Hidden;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the values that a definition would remove or rewrite, for a transaction whose rollback could not bring them back. */
public record LostValues(QueryEngine engine) {
    /** The first loss in words. An empty table has nothing to lose, so a tool can still set up a new database in transactions. */
    public Optional<String> of(Plan plan) {
        return plan instanceof Plan.Defining defining
                ? defining.steps().flatMap(this::losses).findFirst()
                : Optional.empty();
    }

    private Stream<String> losses(Plan.Defining step) {
        if (step instanceof Plan.DroppingTable drop) {
            return ofRows("remove the rows of", Stream.of(drop.table()));
        } else if (step instanceof Plan.TruncatingTable truncation) {
            return ofRows("remove the rows of", truncation.tables().stream());
        } else if (step instanceof Plan.RefreshingView refreshing) {
            return ofRows("replace the rows of", Stream.of(refreshing.table()));
        } else if (step instanceof Plan.ChangingTable change && altersValues(change)) {
            return ofRows(
                    "remove or rewrite values of", Stream.of(change.before().name()));
        }
        return step instanceof Plan.DroppingBackup ? Stream.of("remove a backup") : Stream.empty();
    }

    /** A new column only adds values. A time to live removes the rows whose time is over. */
    private static boolean altersValues(Plan.ChangingTable change) {
        RowRewrite rows = change.rows();
        TimeToLive expiry = change.switches().timeToLive();
        return (expiry != null && expiry.attribute() != null)
                || !rows.renamed().isEmpty()
                || rows.removed().stream().anyMatch(name -> !Hidden.isName(name))
                || rows.computed().keySet().stream().anyMatch(change.keptColumns()::containsValue);
    }

    private Stream<String> ofRows(String effect, Stream<String> tables) {
        return tables.filter(this::mayHaveRows).map(table -> effect + " \"" + StoredNames.shown(table) + '"');
    }

    private boolean mayHaveRows(String table) {
        try {
            Page first = engine.transactions()
                    .store()
                    .scan(new ScanRequest(
                            table,
                            null,
                            0,
                            1,
                            ReadOptions.DEFAULT.withConsistent(true).withLimit(1)));
            return first.count() > 0 || first.lastKey() != null;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND && failure.code() != ErrorCode.ACCESS_DENIED) {
                throw QueryException.of(failure);
            }
            return failure.code() == ErrorCode.ACCESS_DENIED;
        }
    }
}
