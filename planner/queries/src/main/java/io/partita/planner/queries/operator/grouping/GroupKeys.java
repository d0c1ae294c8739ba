package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.operator.tuples.Columns;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.List;

/**
 * What rows are grouped by: the keys, or one after the other several sets of them. A key of several sets begins with the
 * number of its set, and is NULL where the set leaves a key out. Immutable.
 */
final class GroupKeys {
    private final int width;
    private final List<List<Integer>> places;
    private final Columns[] sets;

    private GroupKeys(int width, List<List<Integer>> places, List<Columns> sets) {
        this.width = width;
        this.places = places;
        this.sets = sets.toArray(Columns[]::new);
    }

    static GroupKeys of(List<Scalar> keys, List<List<Integer>> groupingSets, Arguments arguments) {
        if (groupingSets.isEmpty()) {
            return new GroupKeys(keys.size(), List.of(), List.of(new Columns(keys, arguments)));
        }
        List<Columns> sets = new ArrayList<>();
        for (List<Integer> places : groupingSets) {
            List<Scalar> columns = new ArrayList<>();
            columns.add(new Scalar.Constant(AttributeValue.of(sets.size())));
            for (int key = 0; key < keys.size(); key++) {
                columns.add(places.contains(key) ? keys.get(key) : new Scalar.Constant(AttributeValue.nullValue()));
            }
            sets.add(new Columns(columns, arguments));
        }
        return new GroupKeys(keys.size(), groupingSets, sets);
    }

    /** How many keys there are, which the tuple of a group begins with. */
    int width() {
        return width;
    }

    /** How many values the key of a group has. */
    int columns() {
        return sets[0].width();
    }

    int sets() {
        return sets.length;
    }

    /** Whether a set has no keys, so that there is a group of it even of no rows. */
    boolean isWhole(int set) {
        return !places.isEmpty() && places.get(set).isEmpty();
    }

    TupleKey fill(TupleKey key, int set, Row row) {
        return key.fill(sets[set], row);
    }

    AttributeValue value(TupleKey group, int key) {
        return group.value(places.isEmpty() ? key : key + 1);
    }

    /** GROUPING of some keys for a group: a bit for each, the last one lowest, which is set where its set leaves it out. */
    long bits(TupleKey group, List<Integer> keys) {
        long bits = 0;
        for (int key : keys) {
            bits = 2 * bits + (isLeftOut(group, key) ? 1 : 0);
        }
        return bits;
    }

    private boolean isLeftOut(TupleKey group, int key) {
        if (places.isEmpty()) {
            return false;
        }
        int set = ((AttributeValue.NumberValue) group.value(0)).value().intValueExact();
        return !places.get(set).contains(key);
    }
}
