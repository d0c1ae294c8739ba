package io.partita.planner.binder.bound;

import io.partita.planner.catalog.entity.EntityRules;
import io.partita.planner.plans.AccessHints;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessChoice;
import io.partita.planner.plans.path.PathRules;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.SessionOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the hints of a statement say, with the table's own policy settled into it.
 *
 * @param consistent whether reads are to be strongly consistent; null leaves it to the session
 * @param isScanDenied whether the user may not scan the table, so that a join should look its rows up
 */
public record BoundHints(
        PathRules rules, AccessHints access, @Nullable Boolean consistent, boolean isScanDenied) {
    public BoundHints(PathRules rules, AccessHints access, @Nullable Boolean consistent) {
        this(rules, access, consistent, false);
    }

    public BoundHints withoutScan() {
        return new BoundHints(rules, access, consistent, true);
    }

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
                (choice.departure().replacesKeys() ? access.withScanPolicy(SessionOptions.ScanPolicy.ALLOW) : access)
                        .trusting(choice.departure().trusted())
                        .givingOrder(choice.presorted() > 0));
    }

    /**
     * The items of that access, in the order that programs rely on.
     *
     * @param kept how many of them are needed at most, or null
     */
    public RowNode items(AccessChoice choice, @Nullable Scalar kept) {
        RowNode items = new RowNode.Access(access(choice));
        List<RowNode.SortTerm> order = choice.departure().order().stream()
                .map(value -> new RowNode.SortTerm(value, true, false))
                .toList();
        return order.isEmpty() ? items : new RowNode.Sort(items, order, kept);
    }

    /** The same with the rules that a read may trust. */
    public BoundHints trusting(@Nullable EntityRules trusted) {
        return new BoundHints(rules.trusting(trusted), access, consistent, isScanDenied);
    }
}
