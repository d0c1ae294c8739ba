package io.partita.planner.catalog;

import com.google.common.collect.Maps;
import io.partita.engine.api.CallLimit;
import io.partita.engine.api.CallerRights;
import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lease.Leases;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TimeToLive;
import io.partita.parser.script.Qualifiers;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.sample.SampledOffsets;
import io.partita.planner.catalog.sample.TableSamples;
import io.partita.planner.catalog.statistics.StatisticsCache;
import io.partita.planner.catalog.table.CollectionSizes;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.NameCase;
import io.partita.planner.catalog.table.NameMatch;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableColumns;
import io.partita.planner.catalog.table.TemporaryNames;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.HandlerState;
import io.partita.planner.values.error.Permitted;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.TemporaryView;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tables and views of a store, cached. Safe to share between threads.
 *
 * <p>Names are case-sensitive as stored; an unquoted name that does not match exactly falls back to the one
 * name that matches without case, and is ambiguous if two do.
 */
public final class SqlCatalog {
    private final ItemStore store;
    private final TableUpkeep upkeep;
    private final CatalogCache cache;

    /** The schema versions of the restored tables that this user may not adopt. They draw from the sequences of their sources meanwhile. */
    private final Map<String, Long> unadopted;

    private final Map<String, View> temporary;
    private final TemporaryNames temporaryNames;

    /** Null unless this is the catalog of one compilation. The methods that do not put their question to it reach the state only through accessors that stop it. */
    private final @Nullable CatalogWitness witness;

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
        this.cache = new CatalogCache(store, clock, refresher, upkeep);
        this.unadopted = new ConcurrentHashMap<>();
        this.temporary = Map.of();
        this.temporaryNames = TemporaryNames.NONE;
        this.witness = null;
    }

    private SqlCatalog(SqlCatalog shared, Map<String, View> temporary, TemporaryNames temporaryNames) {
        this(shared, temporary, temporaryNames, null);
        shared.stopWitness();
    }

    private SqlCatalog(
            SqlCatalog shared,
            Map<String, View> temporary,
            TemporaryNames temporaryNames,
            @Nullable CatalogWitness witness) {
        this.witness = witness;
        this.temporaryNames = temporaryNames;
        this.upkeep = shared.upkeep;
        this.store = shared.store;
        this.cache = shared.cache;
        this.unadopted = shared.unadopted;
        this.temporary = temporary;
    }

    SqlCatalog watchedBy(CatalogWitness ofCompilation) {
        return new SqlCatalog(this, temporary, temporaryNames, ofCompilation);
    }

    private void stopWitness() {
        if (witness != null) {
            witness.stop();
        }
    }

    /** The name of this database, for telling it from other names in a text. */
    public String nameInTexts() {
        return upkeep.databases() == null
                ? Databases.DEFAULT
                : upkeep.databases().current();
    }

    /** The same catalog as a connection sees it. Its temporary views and tables hide stored ones. */
    public SqlCatalog with(SessionOptions options) {
        List<TemporaryView> views = options.temporaryViews();
        return views.isEmpty()
                        && temporary.isEmpty()
                        && options.temporarySchema().isEmpty()
                        && temporaryNames.equals(TemporaryNames.NONE)
                ? this
                : new SqlCatalog(
                        this,
                        views.stream()
                                .collect(Collectors.toMap(
                                        TemporaryView::name,
                                        view -> new View(
                                                view.name(),
                                                NameCase.parse(null),
                                                view.columns(),
                                                view.query(),
                                                List.of(),
                                                Instant.EPOCH),
                                        (first, last) -> last)),
                        new TemporaryNames(
                                options.temporarySchema(),
                                Qualifiers.NONE,
                                views.stream()
                                        .filter(TemporaryView::isOfFile)
                                        .map(TemporaryView::name)
                                        .collect(Collectors.toSet())));
    }

    /** The same catalog for a text whose names have these schemas. */
    public SqlCatalog qualified(Qualifiers qualifiers) {
        return temporary.isEmpty()
                        && temporaryNames.prefix().isEmpty()
                        && qualifiers.temporary().isEmpty()
                ? this
                : new SqlCatalog(
                        this,
                        temporary,
                        new TemporaryNames(temporaryNames.prefix(), qualifiers, temporaryNames.ofFile()));
    }

    /** The stored name that CREATE TABLE gives a table. */
    public String newName(Identifier name) {
        return temporaryNames.ofNew(reachable(name));
    }

    /** Each name that a statement gives for a table passes this check. */
    public Identifier reachable(Identifier name) {
        if (databases().isOutOfReach(StoredNames.of(name.text()))) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_TABLE,
                    "the name \"" + name.text()
                            + "\" is reserved for keeping databases apart; connect to the database of a table, and use its name there",
                    name.position());
        }
        return name;
    }

    /** Whether a name means the table with a stored name, once that table exists. */
    public boolean wouldMean(Identifier name, String stored) {
        return StoredNames.isTemporary(stored)
                ? !temporaryNames.isPermanent(name) && stored.equals(temporaryNames.within(name))
                : temporaryTable(name) == null && stored.equals(StoredNames.of(name.text()));
    }

    /** The stored name of the temporary table that a name means, or null if it means none. */
    public @Nullable String temporaryTable(Identifier name) {
        return temporaryNames.find(reachable(name), this::hasTable);
    }

    /** The stored name of the table that has exactly this name in SQL. A temporary table hides a permanent one. */
    public String storedName(String name) {
        return Objects.requireNonNullElse(
                temporaryTable(new Identifier(name, true, Position.NONE)), StoredNames.of(name));
    }

    /** The catalog without temporary views and tables. */
    public SqlCatalog stored() {
        return with(SessionOptions.DEFAULT);
    }

    /** The catalog in which the query of a view is read. */
    public SqlCatalog within(View view) {
        return view.equals(temporary.get(view.name())) ? qualified(Qualifiers.read(view.query(), Set.of())) : stored();
    }

    public Optional<View> temporaryView(Identifier name) {
        return temporary.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(NameMatch.of(name, temporary.keySet()).found())
                        .filter(found -> !temporaryNames.isPermanent(name)
                                || temporaryNames.ofFile().contains(found))
                        .map(temporary::get);
    }

    /**
     * The table or view of this name.
     *
     * @throws io.partita.planner.values.error.QueryException UNKNOWN_TABLE, naming those that come close, or AMBIGUOUS_NAME
     */
    public Named named(Identifier name) {
        if (witness != null) {
            return witness.ask(other -> other.named(name));
        }
        Optional<View> own = temporaryView(name);
        if (own.isPresent()) {
            return own.get();
        }
        cache().catchUp();
        String hiding = temporaryTable(name);
        if (hiding != null && !hasTable(hiding)) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_TABLE,
                    "there is no temporary table \"" + name.text() + '"',
                    name.position());
        }
        SqlTable table = hiding != null ? table(hiding) : cache().known(StoredNames.of(name.text()));
        if (table != null) {
            return table;
        }
        View view = cache().views().known(name.text());
        if (view != null) {
            return view;
        }
        try {
            return lookUp(name);
        } catch (QueryException failure) {
            return cache().lastKnown(name, failure);
        }
    }

    private Named lookUp(Identifier name) {
        SqlTable table;
        try {
            table = cache().describe(StoredNames.of(name.text()));
        } catch (QueryException failure) {
            return inOtherCase(name, failure);
        }
        return table == null ? similar(name, temporaryNames.isPermanent(name) ? storedViews() : views()) : table;
    }

    /** A policy denies the name of a view, or one in another letter case, before the store says that no table has it. */
    private Named inOtherCase(Identifier name, QueryException failure) {
        if (failure.isDenial()) {
            try {
                return similar(name, temporaryNames.isPermanent(name) ? storedViews() : views());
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
        List<String> names = new ArrayList<>(
                stored().tableNames().stream().map(StoredNames::shown).toList());
        names.addAll(all.keySet());
        NameMatch match = NameMatch.of(name, names);
        if (match.found() == null
                && hasTable(SystemTable.SEQUENCES.tableName())
                && Permitted.answer(() -> sequences().find(name.text()))
                        .findAny()
                        .isPresent()) {
            throw new QueryException(
                            QueryErrorCode.UNKNOWN_TABLE,
                            "there is no table \"" + name.text() + "\", but a sequence; read its state in pg_sequences",
                            name.position())
                    .inHandlers(HandlerState.UNSUPPORTED);
        } else if (match.found() == null) {
            throw match.refusal(QueryErrorCode.UNKNOWN_TABLE, "there is no table", name.position());
        }
        View found = all.get(match.found());
        return found == null ? table(StoredNames.of(match.found())) : found;
    }

    /**
     * The table of this name.
     *
     * @throws io.partita.planner.values.error.QueryException UNKNOWN_TABLE, naming those that come close, AMBIGUOUS_NAME, or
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
        String stored = StoredNames.of(name);
        SqlTable table = cache().describeOrRecover(stored);
        if (table == null && cache().known(stored) != null) {
            invalidate(stored);
        }
        return table == null ? views().get(name) : table;
    }

    /** A table as statements see it, which need not exist. */
    public SqlTable of(TableDescription description) {
        return cache().of(description);
    }

    /**
     * The table once no change keeps a statement from using it.
     *
     * @throws QueryException LOCK_NOT_AVAILABLE after the lock time-out
     */
    public SqlTable settled(SqlTable table, TableIntent intent, SessionOptions options) {
        SqlTable now = table;
        while (now.isUnsettled(intent)) {
            Long schema = now.description().schemaStatus().version();
            if (schema.equals(unadopted.get(now.name()))) {
                return now;
            }
            try {
                upkeep().settle(table.name(), intent, options);
            } catch (QueryException failure) {
                if (!now.lacksOnlyAdoption() || !failure.isDenial()) {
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
        upkeep().settle(table, TableIntent.READ, options);
        invalidate(table);
    }

    /** If the guard table of a table is gone, marks its guards as missing, so that the next write rebuilds them. */
    public boolean disownIfGuardsAreLost(SqlTable table) {
        invalidate(table.rules().guards().name());
        if (hasTable(table.rules().guards().name())) {
            return false;
        }
        try {
            store().updateTable(new TableUpdate.Alter(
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
        return upkeep().columns(view, this);
    }

    /** The columns that identify a row of an entity view; none for any other view. */
    public List<String> primaryKey(View view) {
        return upkeep().primaryKey(view, this);
    }

    public CatalogWatch watch() {
        return cache().watch();
    }

    /** The tables, views, types and sequences that a view uses, also through other views. */
    public Set<SchemaObject> usesOf(View view) {
        return upkeep().uses(view, this);
    }

    /** The sequence that a column owns, or null. */
    @Nullable
    String sequenceOf(SqlTable table, String column) {
        return upkeep().sequenceOf(table, column);
    }

    /** The leases of other clients on tables. They outlive a statement, which may not wait for a whole lease. */
    public Leases<String> leases() {
        return upkeep().leases();
    }

    public UUID randomUuid() {
        return upkeep().randomUuid();
    }

    /** Whether there is a table of exactly this name. */
    public boolean hasTable(String name) {
        return witness == null ? cache.find(name) != null : witness.ask(other -> other.hasTable(name));
    }

    ItemStore store() {
        stopWitness();
        return store;
    }

    private TableUpkeep upkeep() {
        stopWitness();
        return upkeep;
    }

    /** Asks the registry of sessions, and warns of what its answer lacks. */
    public List<StoredMap> activity(ActivityRequest request, Execution execution) {
        try {
            ActivityReport report = execution.session().ask(store(), request);
            report.gaps().forEach(gap -> execution.warn(new Execution.Warning(Execution.Warning.UNSEEN_SESSIONS, gap)));
            return report.rows();
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.NOT_SUPPORTED) {
                throw QueryException.of(failure);
            }
            execution.warn(new Execution.Warning(
                    Execution.Warning.UNSEEN_SESSIONS,
                    "only a server, node or gateway lists sessions and their statements"));
            return List.of();
        }
    }

    /** The database of this catalog, and the others beside it. */
    public Databases databases() {
        return Objects.requireNonNullElseGet(upkeep().databases(), () -> new Databases(store(), Databases.DEFAULT));
    }

    CatalogCache cache() {
        stopWitness();
        return cache;
    }

    /** The enums and domains. */
    public UserTypes types() {
        return cache().types();
    }

    /** Asks for the known types and their tables again, and returns whether plans have become stale. */
    public boolean refreshTypes() {
        return cache().refreshTypes();
    }

    /** The sequences; not cached. */
    public Sequences sequences() {
        return new Sequences(store(), temporaryNames::shows);
    }

    /** The stored name of the sequence that a name without a schema means. That of a temporary table hides a permanent one. */
    public String sequenceMeant(String name) {
        String own = temporaryNames.prefix() + name;
        return !own.equals(name)
                        && Permitted.answer(() -> sequences().find(own))
                                .findAny()
                                .isPresent()
                ? own
                : name;
    }

    /** The same for a name in a statement, which may follow {@code public}. */
    public String sequenceMeant(Identifier name) {
        return temporaryNames.isPermanent(name) ? name.text() : sequenceMeant(name.text());
    }

    /** The table as the store describes it now, for a statement that changes its schema. */
    public SqlTable fresh(SqlTable table) {
        SqlTable now = cache().describe(table.name());
        if (now == null) {
            invalidate(table.name());
        }
        return now == null ? table(table.name()) : now;
    }

    /** When the items of a table expire. It is believed for as long as a description. */
    public TimeToLive timeToLive(String table) {
        return cache().timeToLive(table);
    }

    /** The ordered indexes that this user may not scan, although she may scan their table. */
    public Set<String> deniedRanges(SqlTable table) {
        List<String> ordered = table.definition().indexes().stream()
                .filter(index -> index.key().ordered())
                .map(IndexDefinition::name)
                .toList();
        Set<String> denied = ordered.isEmpty() ? Set.of() : rights(table.name()).denied();
        return ordered.stream()
                .filter(index -> denied.contains(CallerRights.scanOf(index)))
                .collect(Collectors.toSet());
    }

    /** Returns false if the policies are sure to refuse an action on a table. */
    public boolean may(String action, SqlTable table) {
        return !rights(table.name()).denied().contains(action);
    }

    /** Whether a table has point-in-time recovery; not cached. */
    boolean hasHistory(String table) {
        return historyDays(table) > 0;
    }

    /** What the store is sure to refuse the caller on a table. */
    public CallerRights rights(String table) {
        return witness == null ? cache.rights(table) : witness.ask(other -> other.rights(table));
    }

    /** For how many days a table keeps its history; not cached. It is 0 without one, as for a table that only a draft has. */
    public int historyDays(String table) {
        try {
            RecoveryWindow window = store().backups().window(table);
            return window == null ? 0 : window.days();
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.NOT_SUPPORTED || failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                return 0;
            }
            throw QueryException.of(failure);
        }
    }

    /** Whether a table on Partita's engine has a resource policy, as far as this user may know; not cached. */
    public boolean hasResourcePolicy(String table) {
        return !attachments(table).isEmpty();
    }

    /** Names the resource policy of a table and what else the endpoint has attached to it, as far as this user may know; not cached. */
    public List<String> attachments(String table) {
        try {
            // Only the description from an embedded engine has the policies.
            return store().describeKeys(table)
                            .definition()
                            .settings()
                            .policies()
                            .isEmpty()
                    ? store().attachments(table)
                    : List.of("a resource policy");
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.ACCESS_DENIED) {
                return List.of();
            }
            throw QueryException.of(failure);
        }
    }

    /** What the store can do. */
    public Capabilities capabilities() {
        return store.capabilities();
    }

    /** Whether the user may describe the tables of a view, whose text reveals them. */
    public boolean shows(View view) {
        try {
            view.tables().forEach(this::keysOf);
            return true;
        } catch (QueryException failure) {
            if (!failure.isDenial()) {
                throw failure;
            }
            return false;
        }
    }

    /** The views that the store gives this user, by name; not cached. */
    public Map<String, View> views() {
        Map<String, View> views = new TreeMap<>(storedViews());
        views.putAll(temporary);
        return views;
    }

    /** The same with the queries of the materialized views. */
    public Map<String, View> allViews() {
        Map<String, View> views =
                new TreeMap<>(Maps.filterValues(readViews(), view -> !view.isMaterialized() || hasRows(view)));
        views.putAll(temporary);
        return views;
    }

    /** The query of a materialized view outlasts its table if another client has deleted that. */
    private boolean hasRows(View view) {
        String table = StoredNames.of(view.name());
        return Permitted.answer(() -> hasTable(table) && table(table).isMaterialized())
                .findAny()
                .orElse(true);
    }

    /** The query of a materialized view; empty for any other table, and if this user may not see it. */
    public Optional<View> queryOf(SqlTable table) {
        return table.isMaterialized()
                ? Optional.ofNullable(readViews().get(StoredNames.shown(table.name())))
                        .filter(View::isMaterialized)
                : Optional.empty();
    }

    /** Whether this user sees only the views whose tables she may read. */
    public boolean mayHideViews() {
        try {
            Map<String, View> unused = ViewTable.read(store());
            return false;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw QueryException.of(failure);
            }
            return true;
        }
    }

    private Map<String, View> storedViews() {
        return Maps.filterValues(readViews(), view -> !view.isMaterialized());
    }

    private Map<String, View> readViews() {
        try {
            return cache().views().read();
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
     * @throws io.partita.planner.values.error.QueryException UNKNOWN_TABLE
     */
    public SqlTable table(String name) {
        if (witness != null) {
            return witness.ask(other -> other.table(name));
        }
        SqlTable table = cache().find(name);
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
        return TableColumns.withSampled(table, samples().of(table));
    }

    /** The undeclared attributes of the tables. */
    public TableSamples samples() {
        return cache.samples();
    }

    /** What the sample of a table says of its times and usual values. */
    public SampledOffsets offsets(SqlTable table) {
        return new SampledOffsets(samples(), table, isOnEngine());
    }

    /**
     * The table with what a sample shows of the sizes of its item collections, on which the order of joins depends.
     * Reads up to 100 items of the table and of each of its indexes unless it did so lately.
     */
    public SqlTable withCollectionSizes(SqlTable table) {
        CollectionSizes sizes = cache.collections().of(table.description());
        if (witness != null) {
            String name = table.name();
            witness.note(other -> other.withCollectionSizes(other.table(name)).collections(), sizes);
        }
        return table.with(sizes);
    }

    /**
     * Keys, indexes and size of the table of exactly this name, for listings: declared columns may be missing.
     *
     * @return empty if there is no such table
     */
    public Optional<TableDescription> keysOf(String name) {
        SqlTable known = cache().known(name);
        return known == null ? freshKeysOf(name) : Optional.of(known.description());
    }

    /** The same as the store describes them now. Plans are not affected. */
    public Optional<TableDescription> freshKeysOf(String name) {
        try {
            return Optional.of(store().describeKeys(name));
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                return Optional.empty();
            }
            throw QueryException.of(failure);
        }
    }

    /** Drops what is known of the items of a table, because they are gone. */
    public void discardSamples(String table) {
        samples().discard(table);
        statistics().forget(table);
    }

    public StatisticsCache statistics() {
        return cache().statistics();
    }

    /** Whether a strong read of a global index may miss the latest writes. */
    public boolean hasLaggingIndexes() {
        return !store.capabilities().consistentIndexes();
    }

    /** A table of a plan as it was described last. Asks nobody. */
    public SqlTable latest(SqlTable planned) {
        return Objects.requireNonNullElse(cache().known(planned.name()), planned);
    }

    /** The names of all tables without their companions, in order; not cached. */
    public List<String> tableNames() {
        try {
            List<String> stored = store().listTables();
            return stored.stream()
                    .filter(name -> !Databases.hides(name) && temporaryNames.shows(name))
                    .map(name -> name.startsWith(SystemTable.NEXT) ? listedName(name, stored) : name)
                    .filter(name -> !SystemTable.isCompanion(name))
                    .distinct()
                    .sorted()
                    .toList();
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /** The stored names of the temporary tables of other connections, as far as the store shows them to this user. */
    public List<String> temporaryTablesOfOthers() {
        try {
            return store().listTables().stream()
                    .filter(name ->
                            !Databases.hides(name) && !SystemTable.isCompanion(name) && !temporaryNames.shows(name))
                    .toList();
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /** A successor stands for a table whose key is changing. That of a draft does so only if the draft commits, which this waits for. */
    private String listedName(String successor, List<String> stored) {
        String name = successor.substring(SystemTable.NEXT.length());
        try {
            return stored.contains(name) || !store.capabilities().hasGate() || cache().find(name) != null
                    ? name
                    : successor;
        } catch (QueryException deniedOrUnfinished) {
            CallLimit.current().check();
            return name;
        }
    }

    /**
     * Changes whenever something was noticed to have changed; plans made under another version are stale. Looks after
     * old descriptions now and then.
     */
    public long version() {
        return cache().version();
    }

    /**
     * Takes note that items of a table were written. When they are so many that it may not be the table any more for
     * which plans were made, it is looked after again.
     */
    public void wrote(String table, long items) {
        cache().wrote(table, items);
    }

    /** Takes note of items that a transaction writes. Its commit then calls {@link #wrote}. */
    public void writes(String table, long items) {
        cache().writes(table, items);
    }

    /** Forgets what is known of a table, because it was changed. */
    public void invalidate(String table) {
        cache().invalidate(table);
    }

    /** Forgets what may have changed without a notice from the engine. Plans stay unless one may have columns from a sample. */
    public void forgetUnwatched() {
        cache().forgetUnwatched();
    }

    /** Forgets everything. */
    public void invalidateAll() {
        cache().invalidateAll();
    }

    /** Whether the store is Partita's engine, in this process or behind an endpoint. */
    public boolean isOnPartita() {
        return store.capabilities().tableChanges();
    }

    /** A table with its warm throughput and its auto scaling as they are now, which the description from an endpoint lacks. */
    public TableDefinition withCapacity(TableDefinition table) {
        try {
            return table.withSettings(table.settings()
                    .withCapacity(store().capacity().describe(table.name()).settings()));
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.NOT_SUPPORTED || failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                return table;
            }
            throw QueryException.of(failure);
        }
    }

    /** Whether Partita's engine has the tables. That is not so at a cache node before Amazon. */
    public boolean isOnEngine() {
        return store.capabilities().hasEngine();
    }

    /** Whether this client can store rules with a table. On Partita, it has to be able to read the schema record of the table. */
    public boolean keepsRules(SqlTable table) {
        return isOnPartita() ? table.description().schemaStatus().guardsWrites() : keepsRules();
    }

    /** Whether this client can store rules. At other endpoints that takes the permission for a system table. */
    public boolean keepsRules() {
        if (isOnPartita()) {
            return isOnEngine();
        }
        try {
            store().get(new GetRequest(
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

    /** As {@link #version}, but it spares the look at the clock where the engine reports every change. */
    long versionAfterRead() {
        return cache().versionAfterRead();
    }

    /** No writer waits for a change that admits it, and so none would notice that its owner has died. Each new plan of a write looks instead. */
    public void endAbandonedChange(SqlTable table, SessionOptions options) {
        if (table.rules().change() != null && !table.isUnsettled(TableIntent.WRITE)) {
            try {
                upkeep().settle(table.name(), TableIntent.WRITE, options);
            } catch (QueryException failure) {
                if (!failure.isDenial()) {
                    throw failure;
                }
            }
        }
    }

    /** The table as it was described with a version of its schema, or null if that was too long ago. */
    public @Nullable SqlTable ofSchemaVersion(long version) {
        return cache().ofSchemaVersion(version);
    }
}
