package io.partita.planner.execute;

import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Execution.Warning;
import org.jspecify.annotations.Nullable;

/** Warns of the name of a table that this store has taken, and that Amazon DynamoDB would not. */
final class ShortNames {
    private static final int SHORTEST = 3;

    private ShortNames() {}

    /** Refuses such a name beforehand if the session has Amazon's limits. */
    static void check(Plan.Defining plan, Execution execution) {
        String name = given(plan);
        if (name != null
                && name.length() < SHORTEST
                && execution.options().transactions().hasAmazonLimits()) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "the name " + name + " is too short for limits=amazon; a table name there has at least " + SHORTEST
                            + " characters");
        }
    }

    static void warn(Plan.Defining plan, Execution execution) {
        String name = given(plan);
        if (name != null && name.length() < SHORTEST) {
            execution.warn(new Warning(
                    Warning.SHORT_NAME,
                    "the name " + name + " works here; Amazon DynamoDB and its SDKs want at least " + SHORTEST
                            + " characters"));
        }
    }

    /** The name that the plan gives to a table, or null. */
    private static @Nullable String given(Plan.Defining plan) {
        if (plan instanceof Plan.CreatingTable creating) {
            return creating.definition().name();
        } else if (plan instanceof Plan.Restoring restoring) {
            return restoring.target();
        }
        return plan instanceof Plan.ChangingTable changing
                        && !changing.after().name().equals(changing.before().name())
                ? changing.after().name()
                : null;
    }
}
