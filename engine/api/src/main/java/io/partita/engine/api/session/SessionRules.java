package io.partita.engine.api.session;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What the operator of a process has decided about its sessions.
 *
 * @param most the most sessions at a time; 0 for none
 * @param idleInTransaction after which an idle session with a transaction ends; zero for never
 * @param slowStatement from which a statement is logged; null for none
 */
public record SessionRules(
        int most, Duration idleInTransaction, @Nullable Duration slowStatement) {
    public static SessionRules of(int most) {
        return new SessionRules(most, Duration.ZERO, null);
    }
}
