package io.partita.engine.server.session;

import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.Permissions;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The calls that one caller was allowed whatever their keys. A right stands until the user's policies change, or the definition of the table, which
 * holds its resource policy. Safe for any number of threads.
 */
final class StandingRights {
    private static final int MOST_RIGHTS = 1_024;

    private final Map<Right, Grounds> granted = new ConcurrentHashMap<>();

    record Right(Action action, String table, @Nullable String index, boolean inTransaction) {}

    /** What a decision depends on. Both are immutable, and are replaced when they change. */
    record Grounds(Permissions user, TableDefinition table) {
        @SuppressWarnings("ReferenceEquality") // Comparing two definitions would cost more than the decision.
        boolean areSameAs(@Nullable Grounds other) {
            return other != null && user == other.user && table == other.table;
        }
    }

    boolean stands(Right right, Grounds now) {
        return now.areSameAs(granted.get(right));
    }

    void keep(Right right, Grounds grounds) {
        if (granted.size() >= MOST_RIGHTS) {
            granted.clear();
        }
        granted.put(right, grounds);
    }
}
