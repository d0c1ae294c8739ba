package io.partita.planner.statements;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.scope.MarkedTables;
import io.partita.engine.api.scope.TemporarySweep;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.OnCommit;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The temporary tables of one connection. They are ordinary tables in a {@link TemporarySchema}, so transactions, constraints and indexes need nothing of their own for them.
 * The connection keeps a lock on the schema, and a {@link TemporarySweep} drops it if that lock stays free. Safe to share between threads.
 */
public final class TemporaryTables {
    private final QueryEngine engine;
    private final ItemStore store;
    private final Runnable renewal = this::renew;
    private volatile @Nullable TemporarySchema schema;
    private volatile String owner = "";

    /** The names under which a table may have an {@link OnCommit} that does something. A listing would need a further right. */
    private final Set<String> withActions = ConcurrentHashMap.newKeySet();

    private volatile boolean areActionsDue;

    public TemporaryTables(QueryEngine engine) {
        this.engine = engine;
        this.store = engine.transactions().store();
    }

    /** The prefix of the tables; empty if there is no schema. */
    public String prefix() {
        TemporarySchema open = schema;
        return open == null ? "" : open.prefix();
    }

    /** The temporary table that a plan creates, if any. */
    public static Optional<TableDefinition> createdBy(Plan plan) {
        if (plan instanceof Plan.InOrder several) {
            return several.plans().stream()
                    .flatMap(each -> createdBy(each).stream())
                    .findFirst();
        }
        return plan instanceof Plan.CreatingTable creating
                        && StoredNames.isTemporary(creating.definition().name())
                ? Optional.of(creating.definition())
                : Optional.empty();
    }

    /** Creates the schema, unless the connection has one. */
    public synchronized void open(SessionOptions options) {
        if (schema != null) {
            return;
        }
        try {
            if (options.transactions().hasAmazonLimits() || !isSwept()) {
                throw new QueryException(
                        QueryErrorCode.NOT_SUPPORTED,
                        "temporary tables need Partita's engine without limits=amazon, because elsewhere a killed client would leave them behind; use WITH or a temporary view");
            }
            TemporarySchema created = TemporarySchema.of(
                    store.rights(null).user(), engine.catalog().randomUuid().getLeastSignificantBits());
            MarkedTables.mark(store, created.mark());
            owner = engine.catalog().randomUuid().toString();
            schema = created;
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
        renew();
        engine.transactions().locks().watch(renewal);
    }

    /** The servers that sweep are those that have a registry of sessions. */
    private boolean isSwept() {
        try {
            return store.capabilities().hasGate()
                    && (!store.capabilities().mayLoseAnswers()
                            || store.activity(ActivityRequest.of(ActivityRequest.Step.HOLDERS)) != null);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.NOT_SUPPORTED) {
                throw failure;
            }
            return false;
        }
    }

    private void renew() {
        TemporarySchema open = schema;
        try {
            if (open != null) {
                store.lock(new LockRequest(
                        LockRequest.Step.TRY,
                        owner,
                        List.of(new Lock(open.mark(), null, LockMode.ACCESS_SHARE)),
                        List.of()));
            }
        } catch (StoreException unanswered) {
            // The sweep waits for many renewals.
        }
    }

    /** Notes a statement that is about to run. */
    public void note(Plan plan) {
        TableDefinition created = plan.defines() ? createdBy(plan).orElse(null) : null;
        if (created != null && schema == null) {
            throw new QueryException(
                    QueryErrorCode.WRONG_STATE,
                    "the statement was prepared while the connection was read-only; prepare it again");
        } else if (created != null && OnCommit.of(created) != OnCommit.PRESERVE_ROWS) {
            withActions.add(created.name());
        } else if (plan instanceof Plan.InOrder several) {
            several.plans().forEach(this::note);
        } else if (plan instanceof Plan.ChangingTable changing
                && withActions.contains(changing.before().name())) {
            withActions.add(changing.after().name());
        }
    }

    public void endTransaction() {
        if (!withActions.isEmpty()) {
            areActionsDue = true;
        }
    }

    /** Carries out ON COMMIT. It comes before the next statement, so that its failure cannot be taken for that of the commit. */
    public void catchUp() {
        if (!areActionsDue) {
            return;
        }
        SessionOptions options = SessionOptions.DEFAULT.withTemporarySchema(prefix());
        SqlCatalog catalog = engine.catalog().with(options);
        Map<OnCommit, String> tables = withActions.stream()
                .filter(catalog::hasTable)
                .collect(Collectors.groupingBy(
                        name -> OnCommit.of(catalog.table(name).definition()),
                        Collectors.joining("\", \"", "\"", "\"")));
        Stream.concat(
                        Stream.ofNullable(tables.get(OnCommit.DROP)).map("DROP TABLE "::concat),
                        Stream.ofNullable(tables.get(OnCommit.DELETE_ROWS)).map("TRUNCATE "::concat))
                .forEach(statement ->
                        engine.prepare(statement + " CASCADE", options).execute(List.of(), Execution.of(options)));
        withActions.removeIf(name ->
                !catalog.hasTable(name) || OnCommit.of(catalog.table(name).definition()) != OnCommit.DELETE_ROWS);
        areActionsDue = false;
    }

    /** Drops all tables with their schema. */
    public synchronized void discard() {
        TemporarySchema ending = schema;
        if (ending == null) {
            return;
        }
        schema = null;
        withActions.clear();
        areActionsDue = false;
        engine.transactions().locks().forget(renewal);
        try {
            TemporarySweep.drop(store, ending);
        } catch (StoreException unfinished) {
            // The lock expires, and the sweep of the server drops the rest.
        }
    }
}
