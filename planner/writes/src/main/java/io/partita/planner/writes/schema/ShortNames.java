package io.partita.planner.writes.schema;

import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.util.List;
import java.util.stream.Stream;

/** Finds the name of a table that this store would take, and Amazon DynamoDB would not. */
public final class ShortNames {
    private static final int SHORTEST = 3;

    private ShortNames() {}

    /** Refuses such a name beforehand if the session has Amazon's limits. */
    public static void check(Plan.Defining plan, Execution execution) {
        List<String> names = tooShort(plan);
        if (!names.isEmpty() && execution.options().transactions().hasAmazonLimits()) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "the name " + names.get(0) + " is too short for limits=amazon; a table name there has at least "
                            + SHORTEST + " characters");
        }
    }

    private static List<String> tooShort(Plan.Defining plan) {
        return given(plan).filter(name -> name.length() < SHORTEST).toList();
    }

    /** The names that the plan gives to tables. */
    private static Stream<String> given(Plan.Defining plan) {
        if (plan instanceof Plan.CreatingTable creating) {
            return Stream.of(creating.definition().name());
        } else if (plan instanceof Plan.Restoring restoring) {
            return restoring.tables().stream().map(Plan.RestoredTable::target);
        }
        return plan instanceof Plan.ChangingTable changing
                        && !changing.after().name().equals(changing.before().name())
                ? Stream.of(changing.after().name())
                : Stream.empty();
    }
}
