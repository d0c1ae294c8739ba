package io.partita.engine.remote.item;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.table.KnownKeys;
import io.partita.engine.remote.table.KnownKeys.Shape;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Does by itself what was refused among others and may succeed alone: at another node, at a later moment, or with the keys
 * that the table has by now. Safe to share between threads.
 */
final class SecondAttempts {
    private final ConcurrentWrites singles;
    private final KnownKeys knownKeys;

    SecondAttempts(ConcurrentWrites singles, KnownKeys knownKeys) {
        this.singles = singles;
        this.knownKeys = knownKeys;
    }

    /** Puts the outcomes of second attempts in the place of the first. */
    void make(WritePage page, List<WriteOutcome> outcomes) {
        List<Integer> positions = positions(page, outcomes);
        if (!positions.isEmpty()) {
            List<WriteOutcome> second =
                    singles.write(positions.stream().map(page.writes()::get).toList());
            for (int i = 0; i < second.size(); i++) {
                outcomes.set(positions.get(i), second.get(i));
            }
        }
    }

    /** Of what may succeed and would not come behind a later write on its item. */
    private List<Integer> positions(WritePage page, List<WriteOutcome> outcomes) {
        Set<String> outdated = outdated(page, outcomes);
        List<Integer> positions = new ArrayList<>();
        Set<Object> written = new HashSet<>();
        if (outdated.isEmpty() && outcomes.stream().noneMatch(SecondAttempts::wasUntimely)) {
            return positions;
        }
        for (int i = outcomes.size() - 1; i >= 0; i--) {
            WriteRequest write = page.writes().get(i);
            boolean maySucceed = wasUntimely(outcomes.get(i))
                    || (outdated.contains(write.table()) && hasWrongKey(write, outcomes.get(i)));
            Object item = singles.item(write);
            if (!maySucceed) {
                written.add(item);
            } else if (!written.contains(item)) {
                positions.add(0, i);
            }
        }
        return positions;
    }

    /** The tables that turn out to have other keys than the page says. */
    private Set<String> outdated(WritePage page, List<WriteOutcome> outcomes) {
        Set<String> refusing = new HashSet<>();
        for (int i = 0; i < outcomes.size(); i++) {
            WriteRequest write = page.writes().get(i);
            if (hasWrongKey(write, outcomes.get(i))) {
                refusing.add(write.table());
            }
        }
        return page.shapes().values().stream()
                .filter(shape -> refusing.contains(shape.table()) && !knownKeys.isCurrent(shape))
                .map(Shape::table)
                .collect(Collectors.toSet());
    }

    /** Or something else that is wrong with it. A put names no key of its own. */
    private static boolean hasWrongKey(WriteRequest write, WriteOutcome outcome) {
        return !(write instanceof WriteRequest.Put)
                && outcome instanceof WriteOutcome.Failed failed
                && failed.failure().code() == ErrorCode.VALIDATION;
    }

    private static boolean wasUntimely(WriteOutcome outcome) {
        return outcome instanceof WriteOutcome.Failed failed
                && (failed.failure().code() == ErrorCode.THROTTLED
                        || failed.failure().code() == ErrorCode.TRANSACTION_CONFLICT
                        || failed.failure().code() == ErrorCode.UNAVAILABLE);
    }
}
