package io.partita.planner.model.plan;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TimeToLive;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the options {@code stream}, {@code ttl}, {@code pitr} and those of capacity in a statement ask for. Unlike other options, they are no part of the schema record.
 *
 * @param stream null to leave it as it is
 * @param timeToLive null to leave it as it is
 * @param recoveryDays 0 for no point-in-time recovery; null to leave it as it is
 */
public record TableSwitches(
        @Nullable StreamSettings stream,
        @Nullable TimeToLive timeToLive,
        @Nullable Integer recoveryDays,
        CapacityPlan capacity) {
    public static final TableSwitches NONE = new TableSwitches(null, null, null, CapacityPlan.NONE);

    /** These, and of the earlier ones what these leave as it is. */
    public TableSwitches after(TableSwitches earlier) {
        return new TableSwitches(
                stream == null ? earlier.stream : stream,
                timeToLive == null ? earlier.timeToLive : timeToLive,
                recoveryDays == null ? earlier.recoveryDays : recoveryDays,
                earlier.capacity.and(capacity));
    }

    /** The updates of capacity, time to live and stream. A store changes neither of the last two in place, so another view or attribute takes two. */
    public List<TableUpdate> updates(String table, ItemStore store) {
        List<TableUpdate> updates = new ArrayList<>(capacity.updates(table));
        if (timeToLive != null) {
            String now = store.timeToLive(table).attribute();
            if (now != null && !now.equals(timeToLive.attribute())) {
                updates.add(new TableUpdate.SwitchTimeToLive(table, now, false));
            }
            if (timeToLive.attribute() != null && !timeToLive.attribute().equals(now)) {
                updates.add(new TableUpdate.SwitchTimeToLive(table, timeToLive.attribute(), true));
            }
        }
        if (stream != null) {
            StreamView now =
                    store.describeKeys(table).definition().settings().stream().view();
            if (now != null && now != stream.view()) {
                updates.add(new TableUpdate.SwitchStream(table, null));
            }
            if (stream.isOn() && now != stream.view()) {
                updates.add(new TableUpdate.SwitchStream(table, stream.view()));
            }
        }
        return updates;
    }

    public TableSwitches with(CapacityPlan more) {
        return new TableSwitches(stream, timeToLive, recoveryDays, capacity.and(more));
    }
}
