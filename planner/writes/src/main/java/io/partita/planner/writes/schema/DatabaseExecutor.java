package io.partita.planner.writes.schema;

import io.partita.engine.api.CallerRights;
import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.image.DatabaseImage;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Workers;
import io.partita.planner.writes.schema.change.RemovalObstacles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Executes CREATE DATABASE, ALTER DATABASE and DROP DATABASE. */
public record DatabaseExecutor(Databases databases, Workers.Pause pause, Execution execution) {
    /** A client that has just disconnected gets this long to leave the registry. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    public void execute(Plan.OfDatabase plan) {
        try {
            if (plan instanceof Plan.DroppingDatabase drop) {
                drop(drop);
            } else if (plan instanceof Plan.AlteringDatabase alter) {
                new DatabaseAlteration(databases, alter, execution).execute();
            } else if (plan instanceof Plan.CreatingDatabase creating && !create(creating) && !creating.ifNotExists()) {
                throw new QueryException(
                        QueryErrorCode.DUPLICATE_DATABASE, "database \"" + plan.name() + "\" already exists");
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    private boolean create(Plan.CreatingDatabase plan) {
        if (plan.template() == null) {
            return databases.create(plan.name(), databases.settings().values());
        } else if (!databases.exists(plan.template())) {
            throw QueryException.unknownDatabase(plan.template());
        }
        return DatabaseImage.copy(databases, plan.template(), plan.name());
    }

    private void drop(Plan.DroppingDatabase plan) {
        if (Databases.DEFAULT_NAMES.contains(plan.name())) {
            throw new QueryException(
                    QueryErrorCode.OBJECT_IN_USE, "the default database cannot be dropped; drop its tables");
        } else if (plan.name().equals(databases.current())) {
            throw new QueryException(
                    QueryErrorCode.OBJECT_IN_USE,
                    "a connection cannot drop its own database; connect to the database partita");
        } else if (databases.exists(plan.name())) {
            for (String table : databases.tablesOf(plan.name())) {
                requireDroppable(plan.name(), table);
                RemovalObstacles.requireArchive(
                        databases.root(), table, "database \"" + plan.name() + "\" stays as it is");
            }
            outwaitSessions(plan);
            dropTables(plan.name());
        } else if (!plan.ifExists()) {
            throw QueryException.unknownDatabase(plan.name());
        }
    }

    private void dropTables(String database) {
        List<String> dropped = new ArrayList<>();
        try {
            databases.drop(
                    database,
                    table -> dropped.add('"'
                            + StoredNames.shown(
                                    table.substring(Databases.prefixOf(database).length()))
                            + '"'));
        } catch (StoreException | QueryException failure) {
            QueryException cause = QueryException.ofEither(failure);
            throw dropped.isEmpty()
                    ? cause
                    : cause.reworded(cause.getMessage() + "; the statement has already dropped "
                            + String.join(", ", dropped) + "; repeat it to drop the rest");
        }
    }

    /** Finds a refusal before any session is ended or any table is dropped. */
    private void requireDroppable(String database, String table) {
        String refusal = "database \"" + database + "\" stays as it is, because its table \""
                + StoredNames.shown(table.substring(Databases.prefixOf(database).length())) + '"';
        TableDefinition definition;
        CallerRights rights;
        try {
            definition = databases.root().describeKeys(table).definition();
            rights = databases.root().rights(table);
        } catch (StoreException failure) {
            // A user may have the right to drop a table without the right to describe it.
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND || failure.code() == ErrorCode.ACCESS_DENIED) {
                return;
            }
            throw failure;
        }
        RemovalObstacles.requireDroppable(definition, databases.rootPrefix(), rights, refusal);
    }

    private void outwaitSessions(Plan.DroppingDatabase plan) {
        Contention waiting = new Contention(
                pause,
                execution,
                plan.forces()
                        ? PATIENCE
                        : Collections.min(List.of(
                                PATIENCE, execution.options().transactions().lockTimeout())));
        for (List<Integer> open = sessions(plan.name()); !open.isEmpty(); open = sessions(plan.name())) {
            if (plan.forces()) {
                open.forEach(session -> ask(new ActivityRequest(ActivityRequest.Step.END, session, List.of(), null)));
            }
            if (!waiting.pause()) {
                throw new QueryException(
                        QueryErrorCode.OBJECT_IN_USE,
                        "database \"" + plan.name() + "\" is being accessed by session " + open.get(0)
                                + (plan.forces()
                                        ? "; ending it needs dynamodb:EndSessions"
                                        : "; close its connections, or add WITH (FORCE)"));
            }
        }
    }

    private List<Integer> sessions(String database) {
        return ask(ActivityRequest.of(ActivityRequest.Step.SESSIONS)).stream()
                .filter(row -> row.text("datname").equals(database))
                .map(row -> row.integer(ActivityReport.SESSION))
                .toList();
    }

    private List<StoredMap> ask(ActivityRequest request) {
        try {
            return execution.session().ask(databases.root(), request).rows();
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.NOT_SUPPORTED) {
                throw failure;
            }
            return List.of();
        }
    }
}
