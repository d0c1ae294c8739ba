package io.partita.session.registry;

import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.scope.Databases;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.session.Execution;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the statements of each shape have cost, for each user and database. Safe for any number of threads. */
final class StatementTotals {
    static final int MOST_SHAPES = 1_000;

    private final Map<ShapeKey, Sums> shapes = new ConcurrentHashMap<>();

    /** Those of the shapes that were dropped, so that the metrics do not fall. Guarded by this. */
    private long formerCalls;

    private long formerNanos;

    private record ShapeKey(String text, String owner, String user, String prefix) {}

    /** The sums of a shape. */
    static final class Sums {
        private final String dialect;
        private final @Nullable String example;
        private long calls;
        private long failures;
        private long nanos;
        private long mostNanos;
        private long rows;
        private long items;
        private double readUnits;
        private double writeUnits;

        private Sums(String dialect, @Nullable String example) {
            this.dialect = dialect;
            this.example = example;
        }

        /** Adds a step of an execution, which has taken {@code wholeNanos} so far. */
        synchronized void add(int newCalls, long stepNanos, long wholeNanos, long newRows, Execution.Tally cost) {
            calls += newCalls;
            nanos += stepNanos;
            mostNanos = Math.max(mostNanos, wholeNanos);
            rows += newRows;
            items += cost.itemsRead();
            readUnits += cost.consumed().readUnits();
            writeUnits += cost.consumed().writeUnits();
        }

        synchronized void addFailure() {
            failures++;
        }

        private synchronized long calls() {
            return calls;
        }

        private synchronized long nanos() {
            return nanos;
        }

        private synchronized ActivityRow row() {
            return new ActivityRow()
                    .with("calls", calls)
                    .with("failures", failures)
                    .with("total_exec_time", millis(nanos))
                    .with("max_exec_time", millis(mostNanos))
                    .with("mean_exec_time", millis(nanos / Math.max(1, calls)))
                    .with("rows", rows)
                    .with("items_read", items)
                    .with("read_units", readUnits)
                    .with("write_units", writeUnits)
                    .with("dialect", dialect)
                    .with("example", example);
        }

        private static double millis(long nanos) {
            return TimeUnit.NANOSECONDS.toMicros(nanos) / 1e3;
        }
    }

    Sums of(SessionOrigin origin, PreparedQuery query, List<@Nullable AttributeValue> parameters) {
        ShapeKey key = new ShapeKey(query.maskedText(), origin.owner(), origin.user(), origin.prefix());
        Sums known = shapes.get(key);
        return known != null
                ? known
                : enter(
                        key,
                        new Sums(
                                query.source().options().dialect().name().toLowerCase(Locale.ROOT),
                                StatementExample.of(query, parameters)));
    }

    /** When the table is full, the tenth that has taken the least time makes room. */
    private synchronized Sums enter(ShapeKey key, Sums sums) {
        if (shapes.size() >= MOST_SHAPES) {
            shapes.entrySet().stream()
                    .map(each -> Map.entry(each.getKey(), each.getValue().nanos()))
                    .sorted(Map.Entry.comparingByValue())
                    .limit(MOST_SHAPES / 10)
                    .map(Map.Entry::getKey)
                    .toList()
                    .forEach(this::drop);
        }
        return shapes.computeIfAbsent(key, absent -> sums);
    }

    private void drop(ShapeKey key) {
        Sums dropped = shapes.remove(key);
        formerCalls += dropped.calls();
        formerNanos += dropped.nanos();
    }

    synchronized void forget(ActivityRequest request) {
        shapes.keySet().stream()
                .filter(key -> request.covers(key.owner()))
                .toList()
                .forEach(this::drop);
    }

    Stream<ActivityRow> rows(ActivityRequest request) {
        return shapes.entrySet().stream()
                .filter(each -> request.covers(each.getKey().owner()))
                .map(each -> named(each.getValue().row(), each.getKey()));
    }

    private static ActivityRow named(ActivityRow row, ShapeKey key) {
        return row.with("query", key.text())
                .with(
                        "queryid",
                        UUID.nameUUIDFromBytes(key.text().getBytes(StandardCharsets.UTF_8))
                                .getMostSignificantBits())
                .with("usename", key.user())
                .with("datname", Databases.nameIn(key.prefix()));
    }

    synchronized long calls() {
        return formerCalls + shapes.values().stream().mapToLong(Sums::calls).sum();
    }

    synchronized Duration time() {
        return Duration.ofNanos(
                formerNanos + shapes.values().stream().mapToLong(Sums::nanos).sum());
    }
}
