package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Query.GroupItem;
import io.partita.parser.syntax.Query.GroupKeys;
import io.partita.parser.syntax.Query.GroupingSets;
import io.partita.parser.syntax.Query.Rollup;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.limit.PlanningWork;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;

/** The keys of GROUP BY, and the grouping sets that ROLLUP, CUBE and GROUPING SETS make of them. */
final class GroupingSetsBinder {
    private static final int MOST_SETS = 256;
    private static final int MOST_OF_CUBE = 8;

    private final GroupBinder groups;
    private final Function<Expression, Scalar> binder;

    /**
     * A binder of one GROUP BY.
     *
     * @param binder binds a key
     */
    GroupingSetsBinder(GroupBinder groups, Function<Expression, Scalar> binder) {
        this.groups = groups;
        this.binder = binder;
    }

    void bind(List<GroupItem> items) {
        List<List<Integer>> sets = List.of(List.of());
        for (GroupItem item : items) {
            sets = product(sets, sets(item), item);
        }
        if (items.stream().anyMatch(item -> !(item instanceof GroupKeys))) {
            groups.useSets(sets);
        } else if (!items.isEmpty() && sets.get(0).isEmpty()) {
            groups.groupAll();
        }
    }

    private static void checkCount(long sets, GroupItem at) {
        if (sets > MOST_SETS) {
            throw BindingRefusals.invalid(
                    "this GROUP BY has more than " + MOST_SETS
                            + " grouping sets; name those that are needed by GROUPING SETS",
                    at.position());
        }
    }

    /** Each set of the one with each of the other. */
    private static List<List<Integer>> product(List<List<Integer>> left, List<List<Integer>> right, GroupItem at) {
        checkCount((long) left.size() * right.size(), at);
        PlanningWork.checkRunning();
        List<List<Integer>> product = new ArrayList<>();
        for (List<Integer> one : left) {
            for (List<Integer> other : right) {
                TreeSet<Integer> both = new TreeSet<>(one);
                both.addAll(other);
                product.add(List.copyOf(both));
            }
        }
        return product;
    }

    private List<List<Integer>> sets(GroupItem item) {
        if (item instanceof GroupKeys keys) {
            return List.of(places(keys.keys()));
        } else if (item instanceof Rollup rollup) {
            return rollup.cube() ? cube(rollup) : rollup(rollup);
        }
        List<List<Integer>> sets = new ArrayList<>();
        for (GroupItem each : ((GroupingSets) item).sets()) {
            sets.addAll(sets(each));
            checkCount(sets.size(), item);
        }
        return sets;
    }

    private List<Integer> places(List<Expression> keys) {
        return keys.stream()
                .map(key -> groups.addKey(binder.apply(key)))
                .distinct()
                .toList();
    }

    /** The places of each element; a row has several. */
    private List<List<Integer>> elements(Rollup rollup) {
        return rollup.elements().stream()
                .map(element -> places(element instanceof Expression.RowValue row ? row.elements() : List.of(element)))
                .toList();
    }

    /** All, all but the last one, and so on down to none. */
    private List<List<Integer>> rollup(Rollup rollup) {
        checkCount(rollup.elements().size() + 1L, rollup);
        List<List<Integer>> elements = elements(rollup);
        List<List<Integer>> sets = new ArrayList<>();
        for (int count = elements.size(); count >= 0; count--) {
            sets.add(elements.subList(0, count).stream()
                    .flatMap(List::stream)
                    .distinct()
                    .toList());
        }
        return sets;
    }

    private List<List<Integer>> cube(Rollup cube) {
        List<List<Integer>> elements = elements(cube);
        if (elements.size() > MOST_OF_CUBE) {
            throw BindingRefusals.invalid(
                    "CUBE takes up to " + MOST_OF_CUBE + " elements, because each of them doubles the grouping sets",
                    cube.position());
        }
        List<List<Integer>> sets = List.of(List.of());
        for (List<Integer> element : elements) {
            sets = product(sets, List.of(element, List.of()), cube);
        }
        return sets;
    }
}
