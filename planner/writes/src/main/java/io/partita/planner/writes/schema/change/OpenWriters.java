package io.partita.planner.writes.schema.change;

import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.LockHolders;
import io.partita.planner.writes.lock.TransactionLocks;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lets the open transactions end that a change would fail, and keeps new ones waiting until the record of the table does so. The locks
 * only spare them a conflict: each commit still carries the versions of its schemas. For one thread.
 */
final class OpenWriters {

    /** New writers queue up behind an attempt. It is shorter than their first look for a deadlock, so none of them gives way to it. */
    private static final Duration ATTEMPT = Duration.ofMillis(300);

    private static final Duration RESPITE = Duration.ofMillis(100);

    private final Supplier<TransactionLocks> owners;
    private final ReadContext context;
    private @Nullable TransactionLocks held;
    private Set<Lock> taken = Set.of();

    OpenWriters(Supplier<TransactionLocks> owners, ReadContext context) {
        this.owners = owners;
        this.context = context;
    }

    /** The locks against the writers of a table, of its children, and of the parents that it gets or loses. */
    static List<Lock> locks(SqlTable table, TableRules after) {
        Set<String> tables = new TreeSet<>(table.rules().referrers());
        tables.add(table.name());
        if (!table.rules().all(TableConstraint.ForeignKey.class).equals(after.all(TableConstraint.ForeignKey.class))) {
            tables.addAll(RelatedTables.parents(table.rules(), table.name()));
            tables.addAll(RelatedTables.parents(after, table.name()));
        }
        return locks(tables);
    }

    static List<Lock> locks(Collection<String> tables) {
        return tables.stream().map(name -> new Lock(name, null, LockMode.SHARE)).toList();
    }

    /**
     * Takes the locks of tables before a change.
     *
     * @param meanwhile runs between the attempts
     * @throws QueryException LOCK_NOT_AVAILABLE after the lock time-out
     */
    void await(List<Lock> tables, Runnable meanwhile) {
        if (outwait(tables, meanwhile)) {
            return;
        }
        String cause = "an open transaction has written "
                + tables.stream()
                        .map(lock -> '"' + lock.table() + '"')
                        .distinct()
                        .collect(Collectors.joining(" or "));

        throw new QueryException(
                QueryErrorCode.LOCK_NOT_AVAILABLE,
                cause + LockHolders.text(context.execution().session(), context.store(), tables)
                        + "; try again when it has ended, or raise lockTimeout");
    }

    /** Takes locks, and returns false after the lock time-out. */
    boolean outwait(List<Lock> locks, Runnable meanwhile) {
        Contention whole = new Contention(context.workers().pause(), context.execution());
        while (!take(locks, whole.hasTime() ? ATTEMPT : Duration.ZERO)) {
            whole.spend(ATTEMPT);
            if (!whole.hasTime()) {
                return false;
            }
            whole.pauseFor(RESPITE);
            meanwhile.run();
        }
        return true;
    }

    /** Takes all locks or none, in the place of those that it has. If it has them already, it keeps the others too, for the next tables of a DROP. */
    boolean take(List<Lock> wanted, Duration patience) {
        if (!wanted.isEmpty() && taken.containsAll(wanted)) {
            return true;
        }
        release();
        List<Lock> locks = wanted.stream()
                .filter(lock -> !context.execution().lockedTables().contains(lock.table()))
                .toList();
        if (locks.isEmpty() || !context.store().capabilities().hasGate()) {
            return true;
        }
        held = owners.get();
        boolean isTaken =
                held.lockIfOffered(locks, new Contention(context.workers().pause(), context.execution(), patience));
        if (isTaken) {
            taken = Set.copyOf(wanted);
        } else {
            release();
        }
        return isTaken;
    }

    void release() {
        if (held != null) {
            held.close();
            held = null;
            taken = Set.of();
        }
    }
}
