package io.partita.planner.writes.schema;

import io.partita.engine.api.CallerRights;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.scope.PrefixedStore;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.util.Map;
import java.util.Objects;

/** Executes one ALTER DATABASE. */
record DatabaseAlteration(Databases databases, Plan.AlteringDatabase plan, Execution execution) {

    void execute() {
        if (!databases.exists(plan.name())) {
            throw QueryException.unknownDatabase(plan.name());
        } else if (plan.ifEmpty()) {
            alterIfEmpty();
        } else {
            alter();
        }
    }

    /** A dump has this form, and has to load wherever its tables can be created. */
    private void alterIfEmpty() {
        Map<String, String> stored = databases.settings().values();
        if (plan.settings().stream().allMatch(name -> Objects.equals(stored.get(name), plan.value()))) {
            return;
        }
        try {
            if (PrefixedStore.of(databases.root(), Databases.prefixOf(plan.name())).listTables().stream()
                    .allMatch(Databases::hides)) {
                alter();
            } else {
                warn("it has tables; name it in ALTER DATABASE to change it all the same");
            }
        } catch (StoreException refused) {
            if (refused.code() != ErrorCode.ACCESS_DENIED && refused.code() != ErrorCode.NOT_SUPPORTED) {
                throw refused;
            }
            warn(String.valueOf(refused.getMessage()));
        }
    }

    private void warn(String reason) {
        execution.warn(new Execution.Warning(
                Execution.Warning.WITHOUT_EFFECT,
                "database \"" + plan.name() + "\" keeps its " + String.join(", ", plan.settings()) + ": " + reason));
    }

    private void alter() {
        if (!databases.settings().areKept()) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED,
                    "only Partita's engine stores the settings of a database; name them in the URL of each connection");
        } else if (!isAdministrator()) {
            throw new StoreException(
                    ErrorCode.ACCESS_DENIED,
                    "ALTER DATABASE needs an administrator, who may read, write, create, alter and drop the table "
                            + Databases.markOf(plan.name())
                            + "; a connection can choose its own dialect and timeZone");
        }
        databases.alter(
                plan.name(),
                values -> plan.settings().forEach(name -> values.compute(name, (same, old) -> plan.value())));
    }

    private boolean isAdministrator() {
        try {
            return !databases
                    .root()
                    .rights(Databases.markOf(plan.name()))
                    .denied()
                    .contains(CallerRights.OWNING);
        } catch (StoreException refused) {
            if (refused.code() != ErrorCode.ACCESS_DENIED) {
                throw refused;
            }
            return false;
        }
    }
}
