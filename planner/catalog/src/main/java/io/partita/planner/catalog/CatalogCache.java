package io.partita.planner.catalog;

import com.google.common.collect.Maps;
import io.partita.engine.api.CallLimit;
import io.partita.engine.api.CallerRights;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TimeToLive;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.sample.CollectionSamples;
import io.partita.planner.catalog.sample.SampleCache;
import io.partita.planner.catalog.sample.TableSamples;
import io.partita.planner.catalog.statistics.StatisticsCache;
import io.partita.planner.catalog.table.CollectionSizes;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.KeptRules;
import io.partita.planner.catalog.table.NameMatch;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableColumns;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.SessionOptions;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** Each heartbeat of a change is a version, so this lasts a transaction for ten minutes. */
    private static final int EARLIER_SCHEMAS = 256;

    private final ItemStore store;
    private final CatalogWatch watch;
    private final InstantSource clock;
    private final Executor refresher;
    private final SampleCache<CollectionSizes> sampledCollections;
    private final TableSamples samples;
    private final CollectionSamples collections;
    private final StatisticsCache statistics;
    private final Views views;
    private final UserTypes types;
    private final TableUpkeep upkeep;
    private final Map<String, SqlTable> tables = new ConcurrentHashMap<>();
    private final Map<String, TimeToLive> timesToLive = new ConcurrentHashMap<>();
    private final Map<String, CallerRights> rights = new ConcurrentHashMap<>();
    private final AtomicLong version = new AtomicLong();

    /** The tables as they were described lately, the latest last. Guarded by this. */
    private final Map<Long, SqlTable> bySchemaVersion = new LinkedHashMap<>(16, 0.75f, true);

    private volatile long refreshAt;

    /** The descriptions that have expired. They show whether samples still hold, and serve while the store gives no new ones. */
    private final Map<String, SqlTable> expired = new ConcurrentHashMap<>();

    /** What the watch showed of each table just before it was described. Guarded by this. */
    private final Map<String, Object> states = new HashMap<>();

    private List<Object> stateOfViewsAndTypes = List.of();
    private volatile long watched;
    private final Map<String, TableDescription> doubted = new ConcurrentHashMap<>();

    private final Map<String, AtomicLong> written = new ConcurrentHashMap<>();

    CatalogCache(ItemStore store, InstantSource clock, Executor refresher, TableUpkeep upkeep) {
        this.store = store;
        this.watch = store.catalogWatch();
        this.upkeep = upkeep;
        this.clock = clock;
        this.refresher = refresher;
        this.sampledCollections = new SampleCache<>(clock);
        this.samples = new TableSamples(store, clock, this::inBackground, version::incrementAndGet);
        this.collections = new CollectionSamples(store, sampledCollections);
        this.statistics = new StatisticsCache(store, clock, REFRESH_MILLIS);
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

    StatisticsCache statistics() {
        return statistics;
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
        Map<String, Named> former = new HashMap<>(Maps.filterValues(views.expired(), view -> !view.isMaterialized()));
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
        catchUp();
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
        upkeep.settle(name, TableIntent.READ, SessionOptions.DEFAULT);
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
            catchUp();
            long asked = version.get();
            Object state = watch.stateOf(name);
            TableDescription description = unlessUnchanged(name, store.describeTable(name));
            SqlTable table = of(description);
            if (views.haveFollowed(table)) {
                forget(views::forget);
            }
            if (table.mayLackRecord() && hasSuccessor(name)) {
                upkeep.settle(name, TableIntent.READ, SessionOptions.DEFAULT);
                return of(store.describeTable(name));
            }
            SqlTable replaced = keep(table, state);
            SqlTable former = expired.remove(name);
            SqlTable before = replaced == null ? former : replaced;
            boolean isOvertaken = !watch.stateOf(name).equals(state);
            if (isOvertaken || version.get() != asked || description.status() == TableDescription.Status.CREATING) {
                // The table may have changed meanwhile, or is not complete yet. The next caller asks again.
                tables.remove(name, table);
                doubted.put(name, description);
                if (replaced != null || isOvertaken) {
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

    private synchronized @Nullable SqlTable keep(SqlTable table, Object state) {
        states.put(table.name(), state);
        bySchemaVersion.put(table.description().schemaStatus().version(), table);
        if (bySchemaVersion.size() > tables.size() + EARLIER_SCHEMAS) {
            bySchemaVersion.remove(bySchemaVersion.keySet().iterator().next());
        }
        return tables.put(table.name(), table);
    }

    synchronized @Nullable SqlTable ofSchemaVersion(long schemaVersion) {
        return bySchemaVersion.get(schemaVersion);
    }

    CatalogWatch watch() {
        return watch;
    }

    /** Forgets what the engine has changed. It makes no request. */
    void catchUp() {
        try {
            watch.awaitPublished();
        } catch (StoreException stopping) {
            throw QueryException.of(stopping);
        }
        if (watch.version() != watched) {
            forgetChanged();
        }
    }

    private synchronized void forgetChanged() {
        long now = watch.version();
        List<String> changed = states.keySet().stream()
                .filter(table -> !watch.stateOf(table).equals(states.get(table)))
                .toList();
        changed.forEach(states::remove);
        // A server does not say which table has changed, so the samples stay until a description differs.
        changed.forEach(watch.isInProcess() ? this::invalidate : this::doubt);
        List<Object> state =
                List.of(watch.stateOf(SystemTable.VIEWS.tableName()), watch.stateOf(SystemTable.TYPES.tableName()));
        if (!state.equals(stateOfViewsAndTypes)) {
            stateOfViewsAndTypes = state;
            forget(() -> {
                views.expire();
                types.forget();
            });
        }
        watched = now;
    }

    private void doubt(String name) {
        forget(() -> {
            SqlTable known = tables.get(name);
            expire(name);
            if (known != null) {
                doubted.put(name, known.description());
            }
        });
    }

    /** Keeps the sizes, and with them the plans, of a table that was described again only because another one has changed. */
    private TableDescription unlessUnchanged(String name, TableDescription now) {
        TableDescription before = doubted.remove(name);
        return before != null && Staleness.areAlike(before, now) ? before : now;
    }

    private void expire(String name) {
        timesToLive.remove(name);
        rights.remove(name);
        SqlTable table = tables.remove(name);
        if (table != null) {
            expired.put(name, table);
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

    CallerRights rights(String table) {
        try {
            return rights.computeIfAbsent(table, store::rights);
        } catch (StoreException unanswered) {
            return CallerRights.UNKNOWN;
        }
    }

    long versionAfterRead() {
        if (!watch.isInProcess()) {
            return version();
        }
        catchUp();
        return version.get();
    }

    long version() {
        catchUp();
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
        doubted.clear();
        boolean isInTime = now <= refreshAt + LEAD_MILLIS;
        if (!isInTime) {
            forget(() -> {
                tables.keySet().forEach(this::expire);
                timesToLive.clear();
                rights.clear();
                views.expire();
                types.forget();
            });
        }
        refreshAt = now + REFRESH_MILLIS - LEAD_MILLIS;
        return isInTime;
    }

    private void refresh() {
        timesToLive.clear();
        rights.clear();
        tables.keySet().forEach(this::describeAgain);
        try {
            views.refresh();
            types.refresh();
        } catch (StoreException | QueryException unreachable) {
            // What is known stays as it is; the next statement will meet the same failure and report it.
        }
    }

    /** Counts written items, also before their commit, and returns the count since the last description. */
    long writes(String table, long items) {
        samples.wrote(table);
        statistics.wrote(table, items);
        AtomicLong known = written.get(table);
        return (known != null ? known : written.computeIfAbsent(table, name -> new AtomicLong())).addAndGet(items);
    }

    void wrote(String table, long items) {
        long since = writes(table, items);
        SqlTable known = tables.get(table);
        if (known != null && Staleness.isMuch(since, known.description())) {
            written.remove(table);
            inBackground(() -> describeAgain(table));
        }
    }

    /** Unlike {@link #describeAgain}, it keeps the sizes, and with them the plans, of an unchanged table. */
    void forgetIfChanged(SqlTable known) {
        try {
            if (!store.describeTable(known.name()).definition().equals(known.definition())) {
                invalidate(known.name());
            }
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                invalidate(known.name());
            }
        }
    }

    void describeAgain(String table) {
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
            doubted.remove(table);
            tables.remove(table);
            timesToLive.remove(table);
            rights.remove(table);
            written.remove(table);
            forgetSamples(table);
            views.forget();
        });
    }

    void invalidateAll() {
        forget(() -> {
            expired.clear();
            doubted.clear();
            tables.clear();
            timesToLive.clear();
            rights.clear();
            views.forget();
            types.forget();
            samples.forgetAll();
            statistics.expireAll();
            sampledCollections.forgetAll();
        });
    }

    void forgetUnwatched() {
        if (watch.isInProcess()
                && samples.doubt(name -> Optional.ofNullable(tables.get(name))
                        .filter(SqlTable::isSqlTable)
                        .isPresent())) {
            rights.clear();
            statistics.expireAll();
        } else {
            invalidateAll();
        }
    }

    private void forgetSamples(String table) {
        samples.forget(table);
        statistics.expire(table);
        sampledCollections.forget(table);
    }

    /** A new version before, so that no description is kept that was on its way, and one after, for plans made meanwhile. */
    private void forget(Runnable what) {
        version.incrementAndGet();
        what.run();
        version.incrementAndGet();
    }
}
