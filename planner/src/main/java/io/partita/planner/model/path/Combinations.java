package io.partita.planner.model.path;

import java.util.List;
import java.util.stream.Stream;

/** The keys that lists of values for each of their attributes stand for. */
public final class Combinations {
    private Combinations() {}

    /** Every way to take one element of each list, in order; one empty way if there is no list. */
    public static <T> List<List<T>> of(List<List<T>> choices) {
        List<List<T>> ways = List.of(List.of());
        for (List<T> choice : choices) {
            ways = ways.stream()
                    .flatMap(way -> choice.stream()
                            .map(next ->
                                    Stream.concat(way.stream(), Stream.of(next)).toList()))
                    .toList();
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
