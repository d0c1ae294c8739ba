package io.partita.session.registry;

import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.system.SystemTable;
import io.partita.parser.script.MaskedText;
import io.partita.planner.values.session.SessionObserver;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The locks that a session holds, and the one that it waits for. Its transactions keep the locks, so taking one costs nothing here. Safe for any number of threads. */
final class SessionLocks {
    private static final int MOST_CHARACTERS = 200;

    private final String prefix;
    private final Set<SessionObserver.LockHolder> holders = new CopyOnWriteArraySet<>();
    private volatile @Nullable Awaited awaited;

    private record Awaited(Lock lock, Function<Lock, String> names, long sinceNanos) {}

    private record LockedObject(String table, @Nullable PrimaryKey key) {}

    SessionLocks(String prefix) {
        this.prefix = prefix;
    }

    void add(SessionObserver.LockHolder holder) {
        holders.add(holder);
    }

    void remove(SessionObserver.LockHolder holder) {
        holders.remove(holder);
    }

    void beginWait(Lock lock, Function<Lock, String> names) {
        if (awaited == null) {
            awaited = new Awaited(lock, names, System.nanoTime());
        }
    }

    void endWait(LongConsumer waitedNanos) {
        Awaited ended = awaited;
        if (ended != null) {
            awaited = null;
            waitedNanos.accept(System.nanoTime() - ended.sinceNanos());
        }
    }

    boolean isWaiting() {
        return awaited != null;
    }

    /** Those of some locks, with the stored names of their tables, that conflict with a lock of this session. */
    Stream<Lock> inTheWayOf(List<Lock> wanted) {
        if (holders.isEmpty() || wanted.isEmpty()) {
            return Stream.empty();
        }
        Map<LockedObject, List<Lock>> byObject =
                wanted.stream().collect(Collectors.groupingBy(lock -> new LockedObject(lock.table(), lock.key())));
        return holders.stream()
                .flatMap(SessionObserver.LockHolder::held)
                .flatMap(held ->
                        byObject.getOrDefault(new LockedObject(prefix + held.table(), held.key()), List.of()).stream()
                                .filter(held::conflictsWith))
                .distinct();
    }

    /** Adds the wait, if there is one, to the row of the session. */
    ActivityRow withWait(ActivityRow row) {
        Awaited now = awaited;
        return now == null
                ? row
                : row.with("wait_event_type", "Lock")
                        .with("wait_event", type(now.lock()))
                        .with("awaited", text(now.lock(), now.names()))
                        .with(
                                ActivityReport.LOCK,
                                AttributeValue.of(now.lock()
                                        .on(prefix + now.lock().table())
                                        .encode()));
    }

    Stream<ActivityRow> rows(Supplier<ActivityRow> identity) {
        return Stream.concat(
                Stream.ofNullable(awaited)
                        .map(now -> row(identity.get(), now.lock(), now.names())
                                .with("granted", false)
                                .with("waitstart", Instant.now().minusNanos(System.nanoTime() - now.sinceNanos()))),
                holders.stream()
                        .flatMap(holder -> holder.held()
                                .map(lock -> row(identity.get(), lock, holder::describe)
                                        .with("granted", true))));
    }

    private static ActivityRow row(ActivityRow row, Lock lock, Function<Lock, String> names) {
        row.with("locktype", type(lock)).with("object", text(lock, names));
        if (!isAdvisory(lock)) {
            return row.with("table", lock.table()).with("mode", mode(lock.mode()));
        }
        // PostgreSQL shows a pair of numbers as it is, and one number in two halves.
        long[] numbers = Stream.of(((AttributeValue.StringValue) lock.key().partition())
                        .value()
                        .split(", ", -1))
                .mapToLong(number -> new BigInteger(number).longValue())
                .toArray();
        return row.with("mode", mode(lock.mode().isWeak() ? LockMode.SHARE : LockMode.EXCLUSIVE))
                .with("objsubid", numbers.length)
                .with("classid", Integer.toUnsignedLong((int)
                        (numbers.length == 1 ? numbers[0] >> Integer.SIZE : numbers[0])))
                .with("objid", Integer.toUnsignedLong((int) numbers[numbers.length - 1]));
    }

    private static boolean isAdvisory(Lock lock) {
        return lock.table().equals(SystemTable.ROW_LOCKS.tableName())
                && lock.key() != null
                && lock.key().partition() instanceof AttributeValue.StringValue numbers
                && numbers.value().matches("-?[0-9]{1,19}(, -?[0-9]{1,19})?");
    }

    private static String type(Lock lock) {
        return lock.key() == null ? "relation" : isAdvisory(lock) ? "advisory" : "tuple";
    }

    private static String mode(LockMode mode) {
        return Stream.of(mode.name().split("_", -1))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining("", "", "Lock"));
    }

    private static String text(Lock lock, Function<Lock, String> names) {
        return MaskedText.cut(names.apply(lock), MOST_CHARACTERS);
    }
}
