package io.partita.planner.model.catalog;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TimeToLive;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.SessionOptions;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Keeps what a store has said of its tables and views, and decides for how long that is believed. Safe to share between threads. */
final class CatalogCache {
    /** How long descriptions are believed at most. Tests that record plans set it. */
    static final long REFRESH_MILLIS = Long.getLong("partita.refreshMillis", 30_000);

    /** This long before descriptions expire, a catalog that is in use asks for them in the background. */
    private static final long LEAD_MILLIS = REFRESH_MILLIS / 3;

    private final ItemStore store;
    private final InstantSource clock;
    private final Executor refresher;
    private final SampleCache<CollectionSizes> sampledCollections;
    private final TableSamples samples;
    private final CollectionSamples collections;
    private final Views views;
    private final UserTypes types;
    private final TableUpkeep upkeep;
    private final Map<String, SqlTable> tables = new ConcurrentHashMap<>();
    private final Map<String, TimeToLive> timesToLive = new ConcurrentHashMap<>();
    private final AtomicLong version = new AtomicLong();
    private volatile long refreshAt;

    /** The descriptions that have expired. They show whether samples still hold, and serve while the store gives no new ones. */
    private final Map<String, SqlTable> expired = new ConcurrentHashMap<>();

    private final Map<String, AtomicLong> written = new ConcurrentHashMap<>();

    CatalogCache(ItemStore store, InstantSource clock, Executor refresher, TableUpkeep upkeep) {
        this.store = store;
        this.upkeep = upkeep;
        this.clock = clock;
        this.refresher = refresher;
        this.sampledCollections = new SampleCache<>(clock);
        this.samples = new TableSamples(store, clock, this::inBackground, version::incrementAndGet);
        this.collections = new CollectionSamples(store, sampledCollections);
        this.types = new UserTypes(store, version::incrementAndGet);
        this.views = new Views(store, version::incrementAndGet);
        this.refreshAt = clock.millis() + REFRESH_MILLIS - LEAD_MILLIS;
    }

    Views views() {
        return views;
    }

    UserTypes types() {
        return types;
    }

    boolean refreshTypes() {
        long before = version.get();
        tables.values().stream()
                .filter(table -> !table.rules().declarations().types().isEmpty())
                .map(SqlTable::name)
                .toList()
                .forEach(this::describeAgain);
        types.refresh();
        return version.get() != before;
    }

    TableSamples samples() {
        return samples;
    }

    CollectionSamples collections() {
        return collections;
    }

    /** The table of exactly this name, if its description is at hand. */
    @Nullable
    SqlTable known(String name) {
        return tables.get(name);
    }

    /** Items may be readable while the store describes nothing, so an expired definition then holds until the next refresh. */
    Named lastKnown(Identifier name, QueryException failure) {
        if (!(failure.getCause() instanceof StoreException)) {
            throw failure;
        }
        Map<String, Named> former = new HashMap<>(views.expired());
        former.putAll(expired);
        Named found = former.get(NameMatch.of(name, former.keySet()).found());
        if (found == null) {
            throw failure;
        } else if (found instanceof View) {
            views.revive();
        }
        // This is atomic with the removal by which a change invalidates the table.
        expired.computeIfPresent(found.name(), (key, table) -> tables.computeIfAbsent(key, absent -> table));
        return found;
    }

    @Nullable
    SqlTable find(String name) {
        SqlTable known = tables.get(name);
        try {
            return known == null ? describeOrRecover(name) : known;
        } catch (QueryException failure) {
            return lastKnown(new Identifier(name, true, Position.NONE), failure) instanceof SqlTable table
                    ? table
                    : null;
        }
    }

    /** A table is missing for a moment while its key changes, and stays so if that was interrupted. */
    @Nullable
    SqlTable describeOrRecover(String name) {
        SqlTable table = describe(name);
        if (table != null || SystemTable.isCompanion(name) || SystemTable.contains(name) || !hasSuccessor(name)) {
            return table;
        }
        upkeep.settle(name, false, SessionOptions.DEFAULT);
        return describe(name);
    }

    private boolean hasSuccessor(String name) {
        try {
            return store.describeKeys(SystemTable.NEXT + name) != null;
        } catch (StoreException absentOrDenied) {
            CallLimit.current().check();
            return false;
        }
    }

    @Nullable
    SqlTable describe(String name) {
        try {
            long asked = version.get();
            TableDescription description = store.describeTable(name);
            SqlTable table = of(description);
            if (views.haveFollowed(table)) {
                forget(views::forget);
            }
            if (table.mayLackRecord() && hasSuccessor(name)) {
                upkeep.settle(name, false, SessionOptions.DEFAULT);
                return of(store.describeTable(name));
            }
            SqlTable replaced = tables.put(name, table);
            SqlTable former = expired.remove(name);
            SqlTable before = replaced == null ? former : replaced;
            if (version.get() != asked || description.status() == TableDescription.Status.CREATING) {
                // The table may have changed meanwhile, or is not complete yet. The next caller asks again.
                tables.remove(name, table);
                if (replaced != null) {
                    // No refresh looks at the table now, so no plan may rest on its former description.
                    version.incrementAndGet();
                }
            }
            if (before != null && Staleness.isStale(before.description(), description)) {
                forgetSamples(name);
                version.incrementAndGet();
            }
            return table;
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                if (expired.containsKey(name)) {
                    invalidate(name);
                }
                return null;
            }
            throw QueryException.of(failure);
        }
    }

    SqlTable of(TableDescription description) {
        List<Column> columns = TableColumns.of(description.definition());
        return new SqlTable(
                description,
                columns,
                CollectionSizes.UNKNOWN,
                KeptRules.of(
                        description.definition(),
                        stored -> upkeep.bind(new SqlTable(description, columns, CollectionSizes.UNKNOWN, stored))));
    }

    TimeToLive timeToLive(String table) {
        try {
            return timesToLive.computeIfAbsent(table, store::timeToLive);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.NOT_SUPPORTED) {
                return TimeToLive.NONE;
            }
            throw QueryException.of(failure);
        }
    }

    long version() {
        long now = clock.millis();
        if (now >= refreshAt && beginPeriod(now)) {
            inBackground(this::refresh);
        }
        return version.get();
    }

    /**
     * Returns whether the caller is to start a refresh. After an idle time it is too late for one, so the descriptions are forgotten
     * before any thread goes on, and each statement asks for those that it needs.
     */
    private synchronized boolean beginPeriod(long now) {
        if (now < refreshAt) {
            return false;
        }
        boolean isInTime = now <= refreshAt + LEAD_MILLIS;
        if (!isInTime) {
            forget(() -> {
                expired.putAll(tables);
                tables.clear();
                timesToLive.clear();
                views.expire();
                types.forget();
            });
        }
        refreshAt = now + REFRESH_MILLIS - LEAD_MILLIS;
        return isInTime;
    }

    private void refresh() {
        timesToLive.clear();
        tables.keySet().forEach(this::describeAgain);
        try {
            views.refresh();
            types.refresh();
        } catch (StoreException | QueryException unreachable) {
            // What is known stays as it is; the next statement will meet the same failure and report it.
        }
    }

    void wrote(String table, long items) {
        samples.wrote(table);
        long since = written.computeIfAbsent(table, name -> new AtomicLong()).addAndGet(items);
        SqlTable known = tables.get(table);
        if (known != null && Staleness.isMuch(since, known.description())) {
            written.remove(table);
            inBackground(() -> describeAgain(table));
        }
    }

    private void describeAgain(String table) {
        try {
            if (describe(table) == null) {
                invalidate(table);
            }
        } catch (QueryException unreachable) {
            // What is known stays as it is; the next statement will meet the same failure and report it.
        }
    }

    private void inBackground(Runnable task) {
        try {
            refresher.execute(task);
        } catch (RejectedExecutionException closed) {
            // A connection that still executes statements learns of changes from the store's answers.
        }
    }

    void invalidate(String table) {
        forget(() -> {
            expired.remove(table);
            tables.remove(table);
            timesToLive.remove(table);
            forgetSamples(table);
            views.forget();
        });
    }

    void invalidateAll() {
        forget(() -> {
            expired.clear();
            tables.clear();
            timesToLive.clear();
            views.forget();
            types.forget();
            samples.forgetAll();
            sampledCollections.forgetAll();
        });
    }

    private void forgetSamples(String table) {
        samples.forget(table);
        sampledCollections.forget(table);
    }

    /** A new version before, so that no description is kept that was on its way, and one after, for plans made meanwhile. */
    private void forget(Runnable what) {
        version.incrementAndGet();
        what.run();
        version.incrementAndGet();
    }
}
