package io.partita.jdbc;

import io.partita.planner.model.plan.Plan;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What SET and SET LOCAL have said of one time-out. */
final class TimeoutSetting {
    private volatile @Nullable Duration ofSession;
    private volatile Plan.@Nullable SettingTimeout local;

    void set(Plan.SettingTimeout setting) {
        local = setting.endsWithTransaction() ? setting : null;
        if (!setting.endsWithTransaction()) {
            ofSession = setting.timeout();
        }
    }

    void endTransaction() {
        local = null;
    }

    /** Null if the connection's property holds. */
    @Nullable
    Duration value() {
        Plan.SettingTimeout known = local;
        return known == null ? ofSession : known.timeout();
    }

    /** A time-out as SHOW gives it. */
    static String text(Duration time) {
        return time.toMillisPart() == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }
}
