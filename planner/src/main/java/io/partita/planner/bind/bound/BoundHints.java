package io.partita.planner.bind.bound;

import io.partita.planner.model.path.AccessChoice;
import io.partita.planner.model.path.PathRules;
import io.partita.planner.model.plan.AccessHints;
import io.partita.planner.model.plan.TableAccess;
import org.jspecify.annotations.Nullable;

/**
 * What the hints of a statement say, with the table's own policy settled into it.
 *
 * @param consistent whether reads are to be strongly consistent; null leaves it to the session
 */
public record BoundHints(
        PathRules rules, AccessHints access, @Nullable Boolean consistent) {
    /** The table access by a chosen path, under these hints. */
    public TableAccess access(AccessChoice choice) {
        return new TableAccess(
                choice.path(),
                choice.filter(),
                choice.remainder(),
                choice.projection(),
                consistent,
                choice.estimate(),
                choice.considered(),
                choice.advice(),
                access);
    }
}
