package io.partita.engine.partitions.catalog;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Values by ascending ids, in arrays. A search allocates nothing, and a change copies the arrays in runs. Immutable. */
final class ById<T> {
    private final int[] ids;
    private final T[] values;

    /** Computed at its first use. */
    private volatile @Nullable NavigableMap<Integer, T> map;

    private ById(int[] ids, T[] values) {
        this.ids = ids;
        this.values = values;
    }

    static <T> ById<T> empty(T[] none) {
        return new ById<>(new int[0], none);
    }

    @Nullable
    T get(int id) {
        int position = Arrays.binarySearch(ids, id);
        return position < 0 ? null : values[position];
    }

    NavigableMap<Integer, T> asMap() {
        NavigableMap<Integer, T> known = map;
        if (known == null) {
            NavigableMap<Integer, T> all = new TreeMap<>();
            for (int i = 0; i < ids.length; i++) {
                all.put(ids[i], values[i]);
            }
            known = Collections.unmodifiableNavigableMap(all);
            map = known;
        }
        return known;
    }

    /** Without some ids, and then with further values. */
    ById<T> after(Iterable<Integer> removed, Map<Integer, T> added) {
        NavigableSet<Integer> changed = new TreeSet<>(added.keySet());
        removed.forEach(changed::add);
        int[] nextIds = new int[ids.length + added.size()];
        T[] nextValues = Arrays.copyOf(values, nextIds.length);
        int from = 0;
        int size = 0;
        for (int id : changed) {
            int found = Arrays.binarySearch(ids, from, ids.length, id);
            int run = (found < 0 ? -found - 1 : found) - from;
            System.arraycopy(ids, from, nextIds, size, run);
            System.arraycopy(values, from, nextValues, size, run);
            size += run;
            from += found < 0 ? run : run + 1;
            if (added.containsKey(id)) {
                nextIds[size] = id;
                nextValues[size++] = added.get(id);
            }
        }
        System.arraycopy(ids, from, nextIds, size, ids.length - from);
        System.arraycopy(values, from, nextValues, size, ids.length - from);
        size += ids.length - from;
        return new ById<>(Arrays.copyOf(nextIds, size), Arrays.copyOf(nextValues, size));
    }
}
