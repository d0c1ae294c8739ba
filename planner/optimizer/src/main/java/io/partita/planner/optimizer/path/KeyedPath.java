package io.partita.planner.optimizer.path;

import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.AccessPath.KeyGroup;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.Combinations;
import io.partita.planner.plans.path.KeyMatch;
import io.partita.planner.plans.path.KeyedAccess;
import io.partita.planner.plans.path.QueryRange;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.TimeKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes a path of what is said of a key. */
final class KeyedPath {
    /** Lists of values multiply. No query reads so many ranges, even if most of them are equal. */
    private static final int MOST_RANGES = 200_000;

    private final AccessTarget target;
    private final KeyedAccess access;

    KeyedPath(AccessTarget target, KeyedAccess access) {
        this.target = target;
        this.access = access;
    }

    /** Whether every branch says whole primary keys of the table. */
    boolean isLookup() {
        return target.index() == null
                && access.branches().stream().allMatch(branch -> !target.key().hasSort() || branch.hasSortValues());
    }

    List<Set<Scalar>> narrowing() {
        return access.branches().stream().map(KeyMatch::narrowing).toList();
    }

    /** Whether other rows give values of the key, so that it stands for any number of keys. */
    boolean isLookedUp() {
        return narrowing().stream().flatMap(Set::stream).anyMatch(LookedUp::isIn);
    }

    boolean isOneKey() {
        return isLookup()
                && !isLookedUp()
                && access.branches().size() == 1
                && isOneKey(access.branches().get(0));
    }

    private static boolean isOneKey(KeyMatch branch) {
        return branch.isOnePartition()
                && (!(branch.sort() instanceof KeyMatch.Values values) || KeyMatch.isOne(values.values()));
    }

    /** How many keys or ranges are read. */
    int combinations() {
        return access.branches().stream().mapToInt(KeyMatch::combinations).sum();
    }

    AccessPath lookup() {
        KeyMatch first = access.branches().get(0);
        if (isOneKey()) {
            Scalar sort = first.sort() instanceof KeyMatch.Values values
                    ? values.values().get(0)
                    : null;
            return new AccessPath.KeyLookup(target.table(), first.partitions().get(0), sort);
        }
        List<KeyGroup> groups = new ArrayList<>();
        for (KeyMatch branch : access.branches()) {
            groups.add(new KeyGroup(
                    branch.partitions(),
                    branch.sort() instanceof KeyMatch.Values values ? values.values() : List.of()));
        }
        return new AccessPath.BatchKeyLookup(target.table(), groups);
    }

    /** The ranges to query; none if they are too many, or if one would have to spread over a sort key, which a query cannot. */
    Optional<List<QueryRange>> ranges() {
        List<QueryRange> ranges = new ArrayList<>();
        for (KeyMatch branch : access.branches()) {
            if (branch.sort() instanceof KeyMatch.Values values
                    && values.values().stream().anyMatch(KeyMatch::isMany)) {
                return Optional.empty();
            }
            for (Scalar partition : branch.partitions()) {
                for (List<Scalar> further : Combinations.of(branch.further())) {
                    sortRanges(branch).forEach(sort -> ranges.add(new QueryRange(partition, further, sort)));
                    if (ranges.size() > MOST_RANGES) {
                        return Optional.empty();
                    }
                }
            }
        }
        return Optional.of(ranges);
    }

    private static List<QueryRange.@Nullable SortRange> sortRanges(KeyMatch branch) {
        List<QueryRange.@Nullable SortRange> ranges = new ArrayList<>();
        if (branch.sort() instanceof KeyMatch.Values values) {
            values.values().forEach(value -> ranges.add(only(value)));
        } else {
            ranges.add(branch.sort() instanceof KeyMatch.Range range ? range.range() : null);
        }
        return ranges;
    }

    private static QueryRange.SortRange only(Scalar value) {
        Scalar time = TimeKeys.time(value);
        return time == null
                ? new QueryRange.Compare(Comparator.EQUAL, value)
                : new QueryRange.Times(time, time, TimeKeys.type(value));
    }

    AccessPath queries(List<QueryRange> ranges, DeliveredOrder order, boolean fetches) {
        List<AccessPath> branches = new ArrayList<>(ranges.size());
        for (QueryRange range : ranges) {
            branches.add(
                    target.index() == null
                            ? new AccessPath.KeyQuery(target.table(), range, order.ascending())
                            : new AccessPath.IndexQuery(
                                    target.table(), target.name(), range, order.ascending(), fetches));
        }
        boolean one = branches.size() == 1
                && !isLookedUp()
                && ranges.get(0).values().stream().noneMatch(KeyMatch::isMany);
        return one ? branches.get(0) : new AccessPath.FanOut(branches, order.merged());
    }
}
