package io.partita.planner.plans.path;

import java.util.ArrayList;
import java.util.List;

/** The keys that lists of values for each of their attributes stand for. */
public final class Combinations {
    private Combinations() {}

    /** Every way to take one element of each list, in order; one empty way if there is no list. */
    public static <T> List<List<T>> of(List<List<T>> choices) {
        List<List<T>> ways = List.of(List.of());
        for (List<T> choice : choices) {
            List<List<T>> longer = new ArrayList<>(ways.size() * choice.size());
            for (List<T> way : ways) {
                for (T next : choice) {
                    List<T> extended = new ArrayList<>(way.size() + 1);
                    extended.addAll(way);
                    extended.add(next);
                    longer.add(extended);
                }
            }
            ways = longer;
        }
        return ways;
    }

    /** How many there are, without overflow. */
    public static <T> double count(List<List<T>> choices) {
        double count = 1;
        for (List<T> choice : choices) {
            count *= choice.size();
        }
        return count;
    }
}
