package io.partita.planner.plans;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.TimeToLive;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.Objects;
import java.util.function.BiFunction;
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

    /** Refuses another attribute of expiry where the store would switch the old one off, and then refuse the new one. */
    public void check(String table, ItemStore store) {
        String wanted = timeToLive == null ? null : timeToLive.attribute();
        String now = wanted != null && store.capabilities().spacesExpiryChanges()
                ? store.timeToLive(table).attribute()
                : null;
        if (now != null && !now.equals(wanted)) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED_YET,
                    "rows of \"" + table + "\" expire by " + now
                            + ", and this endpoint takes no two changes of ttl in a row; use SET (ttl = NULL) now, and SET (ttl = "
                            + wanted + ") later, at Amazon after an hour");
        }
    }

    /** Changes capacity, time to live and stream. A store changes neither of the last two in place, so another view or attribute takes two requests. */
    public void apply(String table, ItemStore store) {
        capacity.updates(table).forEach(store::updateTable);
        if (timeToLive != null) {
            switchOver(
                    store,
                    "ttl",
                    store.timeToLive(table).attribute(),
                    timeToLive.attribute(),
                    (attribute, isOn) -> new TableUpdate.SwitchTimeToLive(table, attribute, isOn));
        }
        if (stream != null) {
            switchOver(
                    store,
                    "stream",
                    store.describeKeys(table).definition().settings().stream().view(),
                    stream.view(),
                    (view, isOn) -> new TableUpdate.SwitchStream(table, isOn ? view : null));
        }
    }

    /** Switches the old value of an option off and the wanted one on. Null stands for none. */
    private static <T> void switchOver(
            ItemStore store,
            String option,
            @Nullable T old,
            @Nullable T wanted,
            BiFunction<T, Boolean, TableUpdate> switching) {
        if (Objects.equals(old, wanted)) {
            return;
        } else if (old != null) {
            store.updateTable(switching.apply(old, false));
        }
        try {
            if (wanted != null) {
                store.updateTable(switching.apply(wanted, true));
            }
        } catch (StoreException failure) {
            throw old == null
                    ? failure
                    : new StoreException(
                            failure.code(),
                            failure.getMessage() + "; the former " + option
                                    + " has been switched off, so set the option again",
                            failure);
        }
    }

    public TableSwitches with(CapacityPlan more) {
        return new TableSwitches(stream, timeToLive, recoveryDays, capacity.and(more));
    }
}
