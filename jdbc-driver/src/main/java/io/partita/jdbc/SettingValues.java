package io.partita.jdbc;

import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Setting;
import io.partita.planner.values.session.TemporaryView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The settings and temporary views of one connection, and how transactions and savepoints take them back. Safe to share between threads. */
final class SettingValues {

    private final Map<String, String> atStart = new HashMap<>();
    private Consumer<Map<String, String>> listener = values -> {};
    private volatile State state = new State(Map.of(), Map.of(), List.of());
    private @Nullable State beforeTransaction;

    /**
     * Values by the names of their settings.
     *
     * @param lasting those that hold after a commit
     * @param current those that hold now, with the values of SET LOCAL
     */
    record State(Map<String, String> lasting, Map<String, String> current, List<TemporaryView> views) {}

    /** Names the listener that gets the current values after each change. */
    synchronized void onChange(Consumer<Map<String, String>> newListener) {
        listener = newListener;
    }

    State state() {
        return state;
    }

    /** Sets the value to which RESET returns. */
    synchronized void startWith(String name, String value) {
        atStart.put(name, value);
    }

    /** @param given null for the value at the start */
    synchronized void set(String name, @Nullable String given, boolean isLocal, boolean isInTransaction) {
        beforeChange(isInTransaction);
        String value = given == null ? atStart.get(name) : given;
        become(new State(
                isLocal ? state.lasting() : with(state.lasting(), name, value),
                with(state.current(), name, value),
                state.views()));
    }

    synchronized void setViews(List<TemporaryView> views, boolean isInTransaction) {
        beforeChange(isInTransaction);
        become(new State(state.lasting(), state.current(), views));
    }

    private void beforeChange(boolean isInTransaction) {
        if (isInTransaction && beforeTransaction == null) {
            beforeTransaction = state;
        }
    }

    private static Map<String, String> with(Map<String, String> values, String name, @Nullable String value) {
        Map<String, String> changed = new HashMap<>(values);
        changed.compute(name, (same, old) -> value);
        Setting.requireFew(changed.size());
        return Map.copyOf(changed);
    }

    synchronized void endTransaction(boolean commits, SessionOptions options) {
        if (beforeTransaction != null) {
            if (!commits) {
                restore(beforeTransaction, options);
            }
            beforeTransaction = null;
            become(new State(state.lasting(), state.lasting(), state.views()));
        }
    }

    /** Takes back as much of what was set after a savepoint as the dialect says. */
    synchronized void restore(State saved, SessionOptions options) {
        become(
                options.has(Meaning.TRANSACTIONAL_SETTINGS)
                        ? saved
                        : new State(state.lasting(), state.current(), saved.views()));
    }

    private void become(State next) {
        boolean differs =
                !next.current().equals(state.current()) || !next.views().equals(state.views());
        state = next;
        if (differs) {
            listener.accept(next.current());
        }
    }
}
