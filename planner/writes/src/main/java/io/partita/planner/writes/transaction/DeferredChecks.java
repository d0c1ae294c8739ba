package io.partita.planner.writes.transaction;

import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.transaction.item.StatementOrigin;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.pcollections.ConsPStack;
import org.pcollections.PStack;

/**
 * The checks that a transaction has put off, and what SET CONSTRAINTS has said in it. Immutable, so a savepoint keeps it.
 *
 * @param ofAll whether all deferrable keys are deferred; null leaves that to their declarations
 * @param byName the same for single keys, which goes first
 * @param bytes the heap that the waiting checks take
 */
record DeferredChecks(@Nullable Boolean ofAll, Map<String, Boolean> byName, PStack<Check> waiting, long bytes) {
    static final DeferredChecks NONE = new DeferredChecks(null, Map.of(), ConsPStack.empty(), 0);

    /** So many checks share what they have read. */
    private static final int CHECKS_AT_A_TIME = 100;

    record Check(DeferredCheck again, StatementOrigin origin, long bytes) {
        void run(CurrentItems items) {
            try {
                again.run(items);
            } catch (QueryException failure) {
                throw failure.code() != QueryErrorCode.FOREIGN_KEY_VIOLATION
                                || !again.key().isDeferrable()
                        ? failure
                        : QueryException.of(
                                failure.code(),
                                "the deferred check of " + origin + " has failed: " + failure.getMessage(),
                                failure);
            }
        }
    }

    boolean defers(ForeignKey key) {
        return key.isDeferrable()
                && byName.getOrDefault(key.name(), Objects.requireNonNullElse(ofAll, key.isInitiallyDeferred()));
    }

    DeferredChecks with(Check check) {
        return new DeferredChecks(ofAll, byName, waiting.plus(check), bytes + check.bytes());
    }

    /** @param names none for all */
    DeferredChecks setting(Set<String> names, boolean defers) {
        Map<String, Boolean> modes = new HashMap<>(byName);
        names.forEach(name -> modes.put(name, defers));
        return names.isEmpty()
                ? new DeferredChecks(defers, Map.of(), waiting, bytes)
                : new DeferredChecks(ofAll, modes, waiting, bytes);
    }

    /** The same after a definition, which may have renamed or dropped keys, their tables and their columns. */
    DeferredChecks after(KeySuccession keys) {
        Map<String, Boolean> modes = new HashMap<>(byName);
        keys.forEachName((former, name) -> modes.compute(name, (same, mode) -> byName.getOrDefault(former, mode)));
        DeferredChecks following = new DeferredChecks(ofAll, modes, ConsPStack.empty(), 0);
        for (Check check : oldestFirst()) {
            DeferredCheck next = keys.of(check.again());
            if (next != null) {
                following = following.with(new Check(next, check.origin(), check.bytes()));
            }
        }
        return following;
    }

    private List<Check> oldestFirst() {
        List<Check> checks = new ArrayList<>(waiting);
        Collections.reverse(checks);
        return checks;
    }

    /** Runs the checks that are no longer deferred, the oldest first, and returns what remains. */
    DeferredChecks afterDue(Supplier<CurrentItems> items) {
        DeferredChecks remaining = new DeferredChecks(ofAll, byName, ConsPStack.empty(), 0);
        CurrentItems current = null;
        int done = 0;
        for (Check check : oldestFirst()) {
            if (defers(check.again().key())) {
                remaining = remaining.with(check);
            } else {
                current = done++ % CHECKS_AT_A_TIME == 0 ? items.get() : current;
                check.run(current);
            }
        }
        return remaining;
    }
}
