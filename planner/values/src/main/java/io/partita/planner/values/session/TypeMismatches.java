package io.partita.planner.values.session;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.partita.planner.values.session.Execution.Warning;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Collects the one warning about the values of an attribute that had the wrong type. Not thread-safe. */
final class TypeMismatches implements Supplier<Warning> {
    private static final int REMEMBERED_ROWS = 1_000;

    private final String name;
    private String expected = "";

    /** Several expressions may see the same values, so each counts for itself and the warning shows the highest count. */
    private final Map<Object, Counter> counters = new HashMap<>();

    private static final class Counter {
        /** An expression may be evaluated again for a row, such as to sort by it. Weak keys compare by identity. */
        private final Cache<Object, Boolean> rows = Caffeine.newBuilder()
                .weakKeys()
                .maximumSize(REMEMBERED_ROWS)
                .executor(Runnable::run)
                .build();

        private long count;
    }

    TypeMismatches(String name) {
        this.name = name;
    }

    void count(Object expression, Object row, String type) {
        expected = counters.isEmpty() ? type : expected;
        Counter counter = counters.computeIfAbsent(expression, key -> new Counter());
        counter.count += counter.rows.asMap().put(row, true) == null ? 1 : 0;
    }

    @Override
    public Warning get() {
        long count = counters.values().stream()
                .mapToLong(counter -> counter.count)
                .max()
                .orElse(0);
        String finding = count + (count == 1 ? " value that is" : " values that are") + " not of type " + expected
                + " and could not be used";
        return new Warning(
                Warning.OTHER_TYPE,
                name + " has " + finding + "; convert with CAST or TRY_CAST, or find the items with TYPEOF");
    }
}
