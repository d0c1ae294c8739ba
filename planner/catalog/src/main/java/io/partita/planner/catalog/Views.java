package io.partita.planner.catalog;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.catalog.table.ViewSuccessor;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The views of a store, read together and kept until they are forgotten. Safe to share between threads. */
final class Views {
    private final ItemStore store;
    private final Runnable onChange;

    private final Map<String, String> marks = new ConcurrentHashMap<>();
    private final AtomicLong generation = new AtomicLong();
    private volatile @Nullable Map<String, View> known;
    private volatile Map<String, View> expired = Map.of();

    /** @param onChange runs when a read finds other views than were known */
    Views(ItemStore store, Runnable onChange) {
        this.onChange = onChange;
        this.store = store;
    }

    /** The view of exactly this name, if that is known already. One with a successor can change at any moment, so it never is. */
    @Nullable
    View known(String name) {
        Map<String, View> views = known;
        View view = views == null ? null : views.get(name);
        return view == null || view.successor() != null || view.isMaterialized() ? null : view;
    }

    /** All views by name, read anew. */
    Map<String, View> read() {
        long begun = generation.get();
        Map<String, View> read = ViewTable.readVisible(store);
        read.replaceAll((name, view) -> inForce(view));
        Map<String, View> before = known;
        known = read;
        expired = Map.of();
        if (generation.get() != begun) {
            // One was made or dropped meanwhile: whoever asks next reads again.
            known = null;
        }
        if (before != null && !before.equals(read)) {
            onChange.run();
        }
        return read;
    }

    /** The definition that holds now. A user who may not describe the tables cannot read the view with any. */
    private View inForce(View view) {
        Function<String, TableDefinition> describe =
                name -> store.describeTable(name).definition();
        ViewSuccessor successor = view.successor();
        try {
            if (successor == null) {
                return view.confirmed(describe);
            }
            return successor
                            .after()
                            .equals(ViewSuccessor.Mark.of(
                                    describe.apply(successor.after().table())))
                    ? successor.view().withSuccessor(successor)
                    : view;
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND || failure.code() == ErrorCode.ACCESS_DENIED) {
                return view;
            }
            throw failure;
        }
    }

    /** Notes the mark of a table, and returns whether views may have followed the table since the last call. */
    boolean haveFollowed(SqlTable table) {
        String mark = ViewSuccessor.Mark.of(table.definition()).id();
        return !mark.isEmpty() && !mark.equals(marks.put(table.name(), mark));
    }

    /** Reads the views again if they are known. */
    void refresh() {
        if (known != null) {
            read();
        }
    }

    /** Forgets the views, but keeps them for {@link #revive}. */
    synchronized void expire() {
        Map<String, View> last = Objects.requireNonNullElse(known, expired);
        forget();
        expired = last;
    }

    Map<String, View> expired() {
        return expired;
    }

    /** Takes the expired views as known again. */
    synchronized void revive() {
        if (known == null && !expired.isEmpty()) {
            known = expired;
        }
    }

    synchronized void forget() {
        expired = Map.of();
        generation.incrementAndGet();
        known = null;
    }
}
