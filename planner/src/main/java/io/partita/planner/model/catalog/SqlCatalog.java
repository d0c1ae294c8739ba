package io.partita.planner.model.catalog;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lease.Leases;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TimeToLive;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.SessionOptions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The tables and views of a store, cached. Safe to share between threads.
 *
 * <p>Names are case-sensitive as stored; an unquoted name that does not match exactly falls back to the one
 * name that matches without case, and is ambiguous if two do.
 */
public final class SqlCatalog {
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
    private final TableUpkeep upkeep;
    private final Map<String, SqlTable> tables = new ConcurrentHashMap<>();
    private final Map<String, TimeToLive> timesToLive = new ConcurrentHashMap<>();
    private final AtomicLong version = new AtomicLong();
    private volatile long refreshAt;

    /** The descriptions that have expired. They show whether samples still hold, and serve while the store gives no new ones. */
    private final Map<String, SqlTable> expired = new ConcurrentHashMap<>();

    private final Map<String, AtomicLong> written = new ConcurrentHashMap<>();

    /** The schema versions of the restored tables that this user may not adopt. They draw from the sequences of their sources meanwhile. */
    private final Map<String, Long> unadopted = new ConcurrentHashMap<>();

    /**
     * The catalog of a store.
     *
     * @param clock tells when descriptions are old
     * @param refresher asks for them again, beside whoever noticed
     */
    public SqlCatalog(ItemStore store, InstantSource clock, Executor refresher) {
        this(store, clock, refresher, TableUpkeep.NONE);
    }

    /** The same for tables that may have rules. */
    public SqlCatalog(ItemStore store, InstantSource clock, Executor refresher, TableUpkeep upkeep) {
        this.upkeep = upkeep;
        this.store = store;
        this.clock = clock;
        this.refresher = refresher;
        this.sampledCollections = new SampleCache<>(clock);
        this.samples = new TableSamples(store, clock, this::inBackground, version::incrementAndGet);
        this.collections = new CollectionSamples(store, sampledCollections);
        this.views = new Views(store, version::incrementAndGet);
        this.refreshAt = clock.millis() + REFRESH_MILLIS - LEAD_MILLIS;
    }

    /**
     * The table or view of this name.
     *
     * @throws io.partita.planner.model.error.QueryException UNKNOWN_TABLE, naming those that come close, or AMBIGUOUS_NAME
     */
    public Named named(Identifier name) {
        SqlTable table = tables.get(name.text());
        if (table != null) {
            return table;
        }
        View view = views.known(name.text());
        if (view != null) {
            return view;
        }
        try {
            return lookUp(name);
        } catch (QueryException failure) {
            return lastKnown(name, failure);
        }
    }

    /** Items may be readable while the store describes nothing, so an expired definition then holds until the next refresh. */
    private Named lastKnown(Identifier name, QueryException failure) {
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

    private Named lookUp(Identifier name) {
        SqlTable table;
        try {
            table = describe(name.text());
        } catch (QueryException failure) {
            return inOtherCase(name, failure);
        }
        return table == null ? similar(name, views()) : table;
    }

    /** A policy denies a name in another letter case before the store says that no table has it. */
    private Named inOtherCase(Identifier name, QueryException failure) {
        if (!name.quoted()
                && failure.getCause() instanceof StoreException denial
                && denial.code() == ErrorCode.ACCESS_DENIED) {
            try {
                return similar(name, views());
            } catch (QueryException none) {
                failure.addSuppressed(none);
            }
        }
        throw failure;
    }

    /** The one that is meant by a name which no table has exactly. */
    private Named similar(Identifier name, Map<String, View> all) {
        View exact = all.get(name.text());
        if (exact != null) {
            return exact;
        }
        List<String> names = new ArrayList<>(tableNames());
        names.addAll(all.keySet());
        NameMatch match = NameMatch.of(name, names);
        if (match.found() == null) {
            throw match.refusal(QueryErrorCode.UNKNOWN_TABLE, "there is no table", name.position());
        }
        View found = all.get(match.found());
        return found == null ? table(match.found()) : found;
    }

    /**
     * The table of this name.
     *
     * @throws io.partita.planner.model.error.QueryException UNKNOWN_TABLE, naming those that come close, AMBIGUOUS_NAME, or
     *     WRONG_OBJECT if it is a view
     */
    public SqlTable table(Identifier name) {
        Named named = named(name);
        if (named instanceof View view) {
            throw view.isNoTable(name.position());
        }
        return (SqlTable) named;
    }

    /** The table of exactly this name as the store describes it now, or else the view; null if there is neither. */
    public @Nullable Named exactly(String name) {
        SqlTable table = describeOrRecover(name);
        if (table == null && tables.containsKey(name)) {
            invalidate(name);
        }
        return table == null ? views().get(name) : table;
    }

    /** A table as statements see it, which need not exist. */
    public SqlTable of(TableDescription description) {
        List<Column> columns = TableColumns.of(description.definition());
        return new SqlTable(
                description,
                columns,
                CollectionSizes.UNKNOWN,
                KeptRules.of(
                        description.definition(),
                        stored -> upkeep.bind(new SqlTable(description, columns, CollectionSizes.UNKNOWN, stored))));
    }

    /**
     * The table once no change keeps a statement from using it.
     *
     * @throws QueryException LOCK_NOT_AVAILABLE after the lock time-out
     */
    public SqlTable settled(SqlTable table, boolean writes, SessionOptions options) {
        SqlTable now = table;
        while (now.isUnsettled(writes)) {
            Long schema = now.description().schemaStatus().version();
            if (schema.equals(unadopted.get(now.name()))) {
                return now;
            }
            try {
                upkeep.settle(table.name(), writes, options);
            } catch (QueryException failure) {
                if (!now.lacksOnlyAdoption()
                        || !(failure.getCause() instanceof StoreException cause)
                        || cause.code() != ErrorCode.ACCESS_DENIED) {
                    throw failure;
                }
                unadopted.put(now.name(), schema);
            }
            invalidate(table.name());
            now = table(table.name());
        }
        return now;
    }

    /** Waits for the change that hides the rows of a table. The table may be gone afterwards. */
    public void settle(String table, SessionOptions options) {
        upkeep.settle(table, false, options);
        invalidate(table);
    }

    /** If the guard table of a table is gone, marks its guards as missing, so that the next write rebuilds them. */
    public boolean disownIfGuardsAreLost(SqlTable table) {
        invalidate(table.rules().guards().name());
        if (hasTable(table.rules().guards().name())) {
            return false;
        }
        try {
            store.updateTable(new TableUpdate.Alter(
                    table.name(),
                    table.name(),
                    table.rules().withGuards(null).in(table.definition().schema()),
                    null,
                    table.description().schemaStatus().version()));
        } catch (StoreException failure) {
            if (!failure.isSchemaChanged() && failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw QueryException.of(failure);
            }
        }
        invalidate(table.name());
        return true;
    }

    /** The columns of a view, which is bound for that. */
    public List<Column> columns(View view) {
        return upkeep.columns(view);
    }

    /** The leases of other clients on tables. They outlive a statement, which may not wait for a whole lease. */
    public Leases<String> leases() {
        return upkeep.leases();
    }

    public UUID randomUuid() {
        return upkeep.randomUuid();
    }

    /** Whether there is a table of exactly this name. */
    public boolean hasTable(String name) {
        return find(name) != null;
    }

    /** The sequences; not cached. */
    public Sequences sequences() {
        return new Sequences(store);
    }

    /** The table as the store describes it now, for a statement that changes its schema. */
    public SqlTable fresh(SqlTable table) {
        SqlTable now = describe(table.name());
        if (now == null) {
            invalidate(table.name());
        }
        return now == null ? table(table.name()) : now;
    }

    /** When the items of a table expire. It is believed for as long as a description. */
    public TimeToLive timeToLive(String table) {
        try {
            return timesToLive.computeIfAbsent(table, store::timeToLive);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.NOT_SUPPORTED) {
                return TimeToLive.NONE;
            }
            throw QueryException.of(failure);
        }
    }

    /** What the store can do. */
    public Capabilities capabilities() {
        return store.capabilities();
    }

    /** All views, by name; not cached. A user who may not read them has none. */
    public Map<String, View> views() {
        try {
            return views.read();
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.ACCESS_DENIED) {
                return Map.of();
            }
            throw QueryException.of(failure);
        }
    }

    /**
     * The table of exactly this name.
     *
     * @throws io.partita.planner.model.error.QueryException UNKNOWN_TABLE
     */
    public SqlTable table(String name) {
        SqlTable table = find(name);
        if (table == null) {
            throw QueryException.unknownTable(name);
        }
        return table;
    }

    /**
     * The table with the attributes that a sample of its items shows, beside its key and its declared columns. Reads
     * up to 100 items unless it did so lately.
     */
    public SqlTable withSample(SqlTable table) {
        return TableColumns.withSampled(table, samples.of(table));
    }

    /** The undeclared attributes of the tables. */
    public TableSamples samples() {
        return samples;
    }

    /**
     * The table with what a sample shows of the sizes of its item collections, on which the order of joins depends.
     * Reads up to 100 items of the table and of each of its indexes unless it did so lately.
     */
    public SqlTable withCollectionSizes(SqlTable table) {
        return new SqlTable(table.description(), table.columns(), collections.of(table.description()), table.kept());
    }

    /**
     * Keys, indexes and size of the table of exactly this name, for listings: declared columns may be missing.
     *
     * @return empty if there is no such table
     */
    public Optional<TableDescription> keysOf(String name) {
        SqlTable known = tables.get(name);
        return known == null ? freshKeysOf(name) : Optional.of(known.description());
    }

    /** The same as the store describes them now. Plans are not affected. */
    public Optional<TableDescription> freshKeysOf(String name) {
        try {
            return Optional.of(store.describeKeys(name));
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                return Optional.empty();
            }
            throw QueryException.of(failure);
        }
    }

    /** A table of a plan as it was described last. Asks nobody. */
    public SqlTable latest(SqlTable planned) {
        return tables.getOrDefault(planned.name(), planned);
    }

    /** The names of all tables without their companions, in order; not cached. */
    public List<String> tableNames() {
        try {
            return store.listTables().stream()
                    .map(name -> name.startsWith(SystemTable.NEXT) ? name.substring(SystemTable.NEXT.length()) : name)
                    .filter(name -> !SystemTable.isCompanion(name))
                    .distinct()
                    .sorted()
                    .toList();
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /**
     * Changes whenever something was noticed to have changed; plans made under another version are stale. Looks after
     * old descriptions now and then.
     */
    public long version() {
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
            });
        }
        refreshAt = now + REFRESH_MILLIS - LEAD_MILLIS;
        return isInTime;
    }

    /**
     * Takes note that items of a table were written. When they are so many that it may not be the table any more for
     * which plans were made, it is looked after again.
     */
    public void wrote(String table, long items) {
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
            // Whoever still executes statements will learn of changes from the store's answers.
        }
    }

    /** Forgets what is known of a table, because it was changed. */
    public void invalidate(String table) {
        forget(() -> {
            expired.remove(table);
            tables.remove(table);
            timesToLive.remove(table);
            forgetSamples(table);
            views.forget();
        });
    }

    /** Forgets everything. */
    public void invalidateAll() {
        forget(() -> {
            expired.clear();
            tables.clear();
            timesToLive.clear();
            views.forget();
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

    private @Nullable SqlTable find(String name) {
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
    private @Nullable SqlTable describeOrRecover(String name) {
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

    private @Nullable SqlTable describe(String name) {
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

    private void refresh() {
        timesToLive.clear();
        tables.keySet().forEach(this::describeAgain);
        try {
            views.refresh();
        } catch (StoreException unreachable) {
            // What is known stays as it is; the next statement will meet the same failure and report it.
        }
    }

    /** Whether the store is Partita's engine, in this process or behind an endpoint. */
    public boolean isOnPartita() {
        return store.capabilities().tableChanges();
    }

    /** A table with its warm throughput and its auto scaling as they are now, which the description from an endpoint lacks. */
    public TableDefinition withCapacity(TableDefinition table) {
        try {
            return table.withSettings(table.settings()
                    .withCapacity(store.capacity().describe(table.name()).settings()));
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.NOT_SUPPORTED) {
                return table;
            }
            throw QueryException.of(failure);
        }
    }

    /** Whether the store is an engine of Partita that has schema records. */
    public boolean isOnCurrentEngine() {
        return store.capabilities().snapshots() != Snapshot.Support.NONE;
    }

    /** Whether this client can store rules with a table. A server of an older release says so in its description. */
    public boolean keepsRules(SqlTable table) {
        return isOnPartita() ? table.description().schemaStatus().guardsWrites() : keepsRules();
    }

    /** Whether this client can store rules. At other endpoints that takes the permission for a system table. */
    public boolean keepsRules() {
        if (isOnPartita()) {
            return isOnCurrentEngine();
        }
        try {
            store.get(new GetRequest(
                    TableSchema.SYSTEM_TABLE,
                    new PrimaryKey(AttributeValue.of("-"), AttributeValue.of("-")),
                    Projection.ALL,
                    false));
            return true;
        } catch (StoreException failure) {
            CallLimit.current().check();
            return failure.code() != ErrorCode.ACCESS_DENIED;
        }
    }
}
