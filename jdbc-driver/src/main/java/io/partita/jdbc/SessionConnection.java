package io.partita.jdbc;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.scope.Databases;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.metadata.ReportedProduct;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionSettings;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.DatabaseDefaults;
import io.partita.jdbc.open.StoreLease;
import io.partita.jdbc.open.StoreTarget;
import io.partita.jdbc.open.ViewsFile;
import io.partita.jdbc.statement.KeyColumns;
import io.partita.jdbc.statement.KeyedQuery;
import io.partita.jdbc.statement.QueryDeadline;
import io.partita.jdbc.statement.Quoting;
import io.partita.jdbc.statement.ResultKind;
import io.partita.jdbc.statement.StatementKind;
import io.partita.jdbc.value.MemoryBlob;
import io.partita.jdbc.value.MemoryClob;
import io.partita.jdbc.value.TypeMapping;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.DeclaredParameters;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.TemporaryTables;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.session.DrawnNumbers;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Setting;
import io.partita.planner.values.session.TemporaryView;
import io.partita.planner.values.session.TimeoutText;
import io.partita.planner.values.session.TransactionOptions;
import io.partita.planner.values.session.WritePace;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.DatabaseMetaData;
import java.sql.NClob;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A connection: a share of an open store, the options of its session, its transactions, and its statements. */
final class SessionConnection extends TransactedConnection {
    private final DatabaseDefaults defaults;
    private final ConnectionUrl url;
    private final StoreLease store;
    private final QueryEngine engine;
    private final LongSupplier nanoClock;
    private final @Nullable WritePace writePace;
    private final List<TemporaryView> viewsOfFile;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final DrawnNumbers drawn = new DrawnNumbers();
    // Weak, because a statement that its user forgot has nothing left to close.
    private final Set<SessionStatement> statements =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    /** The properties without the values of SET. */
    private volatile ConnectionSettings properties;

    private volatile ConnectionSettings settings;
    private volatile SessionOptions options;
    private volatile @Nullable ZoneId zoneOfOptions;

    /** The values of SET on which only PostgreSQL's port acts. */
    private volatile Map<String, String> ofProtocol = Map.of();

    private volatile Duration statementTimeout = Duration.ZERO;

    static SessionConnection open(DatabaseDefaults defaults, StoreLease store, LongSupplier nanoClock)
            throws SQLException {
        ConnectionUrl url = defaults.url();

        return new SessionConnection(
                defaults, url, ViewsFile.read(url.settings()), store, store.engine(url.settings()), nanoClock);
    }

    private SessionConnection(
            DatabaseDefaults defaults,
            ConnectionUrl url,
            List<TemporaryView> viewsOfFile,
            StoreLease store,
            QueryEngine engine,
            LongSupplier nanoClock) {
        super(
                url.settings().is(ConnectionProperty.READ_ONLY),
                new SessionTransactions(store.session(url.settings()), engine, url.target(), nanoClock));
        this.defaults = defaults;

        this.url = url;
        this.store = store;
        this.engine = engine;
        this.nanoClock = nanoClock;
        this.settings = url.settings().on(engine.catalog()::isOnPartita);
        this.options = settings.options().in(settings.timeZone());
        this.properties = settings;
        transactions().settings().startWith(Setting.TIME_ZONE, settings.text(ConnectionProperty.TIME_ZONE));
        transactions().settings().onChange(this::apply);
        long rate = settings.number(ConnectionProperty.WRITE_UNITS_PER_SECOND);
        this.writePace = rate == 0 ? null : new WritePace((double) rate, nanoClock);
        this.viewsOfFile = viewsOfFile;
        transactions().settings().setViews(viewsOfFile, false);
    }

    /** Drops the temporary tables and views, except for the views of the file. */
    void discardTemporary() {
        transactions().temporaryTables().discard();
        transactions().settings().setViews(viewsOfFile, transactions().isInProgress());
        apply(transactions().settings().state().current());
    }

    /** Prepares a statement under the current options. The first CREATE TEMPORARY TABLE gives the connection its schema for them, and so changes those options. */
    PreparedQuery prepareUnder(Supplier<SessionOptions> current, String text, DeclaredParameters declared) {
        TemporaryTables temporary = transactions().temporaryTables();
        temporary.catchUp();
        PreparedQuery query = new PreparedQuery(this::engine, transactions()::queueFor, text, declared, current.get());
        if (!query.lastPlan().defines()
                || !temporary.prefix().isEmpty()
                || TemporaryTables.createdBy(query.lastPlan()).isEmpty()
                || refusesWrites()) {
            return query;
        }
        temporary.open(options);
        apply(transactions().settings().state().current());
        return new PreparedQuery(this::engine, transactions()::queueFor, text, declared, current.get());
    }

    @Override
    ReportedProduct product() {
        return ReportedProduct.of(typeMapping()).in(databases().current());
    }

    @Override
    Databases databases() {
        return engine.catalog().databases();
    }

    /** The catalog with the temporary tables and views. */
    SqlCatalog catalog() {
        return engine().catalog().with(options);
    }

    // ---- what statements ask ----

    DrawnNumbers drawn() {
        return drawn;
    }

    /** Gives a new execution what the connection remembers of earlier ones. */
    void attach(Execution execution) {
        execution.continueFrom(drawn);

        execution.setWritePace(writePace);
    }

    QueryEngine engine() {
        return transactions().engine();
    }

    @Override
    boolean mayDropAll() {
        return settings.is(ConnectionProperty.ALLOW_DROP_ALL)
                || !settings.prefix().isEmpty()
                || engine.catalog().isOnPartita();
    }

    /** The same object until a property is changed. */
    SessionOptions options() {
        return options;
    }

    /** The options for a statement that begins in this zone. The default zone of the JVM may have changed since the last one. */
    SessionOptions optionsIn(ZoneId zone) {

        if (!zone.equals(zoneOfOptions)) {
            options = options.in(zone);
            zoneOfOptions = zone;
        }
        return options;
    }

    ConnectionSettings settings() {
        return settings;
    }

    @Override
    SessionOptions.Dialect dialect() {
        return settings.dialect();
    }

    TypeMapping typeMapping() {
        return settings.typeMapping();
    }

    LongSupplier nanoClock() {
        return nanoClock;
    }

    DatabaseDefaults defaults() {
        return defaults;
    }

    StoreLease shareOfStore() {
        return store.again();
    }

    ConnectionUrl url() {
        return url;
    }

    KeyedQuery prepare(@Nullable String sql, KeyColumns keys) throws SQLException {
        return prepare(sql, DeclaredParameters.NONE, keys, this::options);
    }

    /** Prepares a statement that reads strongly, whatever the connection says. Its scans may read as many bytes as those of any other. */
    PreparedQuery prepareStrong(String sql, DeclaredParameters declared) throws SQLException {
        return prepare(
                        sql,
                        declared,
                        KeyColumns.NONE,
                        () -> options.consistentReads()
                                ? options
                                : options.withConsistentReads(true).withScanLimitUnits(2 * options.scanLimitUnits()))
                .query();
    }

    private KeyedQuery prepare(
            @Nullable String sql, DeclaredParameters declared, KeyColumns keys, Supplier<SessionOptions> current)
            throws SQLException {
        String text = Quoting.requireText(sql);
        try {
            return KeyedQuery.of(prepareUnder(current, text, declared), keys, engine().catalog());
        } catch (RuntimeException failure) {
            throw SqlErrors.in(dialect(), SqlErrors.of(failure));
        } catch (StackOverflowError tooDeep) {
            throw SqlErrors.of(tooDeep);
        }
    }

    /** Makes calls outside of an execution, for so many seconds; 0 leaves only the network time-out. */
    <T extends @Nullable Object> T within(long seconds, CallLimit.Calls<T, SQLException> calls) throws SQLException {
        return limited(() -> new Execution(options, 0, 0, QueryDeadline.after(nanoClock, seconds)).apply(calls));
    }

    /**
     * Refuses an advisory lock under the property readOnly. As in PostgreSQL, a read-only transaction may take one.
     *
     * @param onAnyStore false to allow it on Partita's engine, where its item costs nothing
     */
    void requireMayLock(PreparedQuery query, boolean onAnyStore) throws SQLException {
        Plan plan = query.lastPlan();
        if ((plan instanceof Plan.Explaining explaining && explaining.analyze() ? explaining.plan() : plan)
                        instanceof Plan.AdvisoryLocking advisory
                && advisory.takesLocks()
                && url.settings().is(ConnectionProperty.READ_ONLY)
                && isReadOnly()
                && (onAnyStore || !engine().catalog().isOnPartita())) {
            throw SqlErrors.of(
                    SqlState.READ_ONLY,
                    "the connection is read-only, and an advisory lock is an item that has to be written; take it on a connection without readOnly=true");
        }
    }

    void requireMayWrite(PreparedQuery query) throws SQLException {
        requireMayLock(query, false);
        if (url().target() instanceof StoreTarget.Directory directory
                && directory.readOnly()
                && StatementKind.of(query).writes()) {
            throw SqlErrors.of(
                    SqlState.READ_ONLY,
                    "the data directory " + directory.path() + " is read-only, and the statement writes");
        }
        if (refusesWrites() && StatementKind.of(query).writes()) {
            throw SqlErrors.of(
                    SqlState.READ_ONLY,
                    (isReadOnly() ? "the connection" : "the transaction") + " is read-only, and the statement writes");
        }
    }

    Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution)
            throws SQLException {
        requireMayWrite(query);

        if (query.lastPlan() instanceof Plan.RunningBlock running) {
            new ConnectionBlock(this, execution).run(running);
            return new Outcome.Done();
        }
        execution.show(shownSettings());
        return transactions().execute(query, parameters, execution);
    }

    /** The settings that differ from the defaults of SHOW. */
    private Map<String, String> shownSettings() {
        Map<String, String> shown = new HashMap<>();
        Duration lockTime = options.transactions().lockTimeout();
        Duration statementTime = statementTimeout(settings.queryTimeout());
        if (!lockTime.equals(TransactionOptions.DEFAULT.lockTimeout())) {
            shown.put(Setting.LOCK_TIMEOUT, TimeoutText.of(lockTime));
        }
        if (!statementTime.isZero()) {
            shown.put(Setting.STATEMENT_TIMEOUT, TimeoutText.of(statementTime));
        }
        if (transactions().isolation() == Isolation.SERIALIZABLE) {
            shown.put(Setting.DEFAULT_ISOLATION, "serializable");
        }
        if (transactions().currentIsolation() == Isolation.SERIALIZABLE) {
            shown.put(Setting.ISOLATION, "serializable");
        }
        if (refusesWrites()) {
            shown.put(Setting.READ_ONLY, "on");
        }
        if (applicationName() != null) {
            shown.put(Setting.APPLICATION, applicationName());
        }
        if (shown.isEmpty()) {
            return ofProtocol;
        }
        ofProtocol.forEach(shown::putIfAbsent);
        return shown;
    }

    /** The deadline of a statement that begins now, and has a time-out of so many seconds; 0 for none. */
    Execution.Deadline deadline(long seconds) {
        return QueryDeadline.after(nanoClock, statementTimeout(seconds));
    }

    void forget(SessionStatement statement) {
        statements.remove(statement);
    }

    // ---- statements ----

    @Override
    public Statement createStatement() throws SQLException {
        requireOpen();
        return remembered(new SessionStatement(this, ResultKind.DEFAULT));
    }

    @Override
    public Statement createStatement(int type, int concurrency) throws SQLException {
        return createStatement(type, concurrency, ResultSet.HOLD_CURSORS_OVER_COMMIT);
    }

    @Override
    public Statement createStatement(int type, int concurrency, int holdability) throws SQLException {
        requireOpen();
        return remembered(new SessionStatement(this, resultKind(type, concurrency, holdability)));
    }

    @Override
    public PreparedStatement prepareStatement(@Nullable String sql) throws SQLException {
        return prepareStatement(sql, ResultKind.DEFAULT, KeyColumns.NONE);
    }

    private PreparedStatement prepareStatement(@Nullable String sql, ResultKind kind, KeyColumns keys)
            throws SQLException {
        requireOpen();
        String text = Quoting.requireText(sql);
        try {
            return remembered(
                    within(settings.queryTimeout(), () -> new SessionPreparedStatement(this, text, kind, keys)));
        } catch (SQLException failure) {
            throw failed(failure);
        }
    }

    @Override
    public PreparedStatement prepareStatement(@Nullable String sql, int type, int concurrency) throws SQLException {
        return prepareStatement(sql, type, concurrency, ResultSet.HOLD_CURSORS_OVER_COMMIT);
    }

    @Override
    public PreparedStatement prepareStatement(@Nullable String sql, int type, int concurrency, int holdability)
            throws SQLException {
        requireOpen();
        return prepareStatement(sql, resultKind(type, concurrency, holdability), KeyColumns.NONE);
    }

    @Override
    public PreparedStatement prepareStatement(@Nullable String sql, int generatedKeys) throws SQLException {
        return prepareStatement(sql, ResultKind.DEFAULT, KeyColumns.of(generatedKeys));
    }

    @Override
    public PreparedStatement prepareStatement(@Nullable String sql, int @Nullable [] keyColumns) throws SQLException {
        return prepareStatement(sql, ResultKind.DEFAULT, KeyColumns.of(keyColumns));
    }

    @Override
    public PreparedStatement prepareStatement(@Nullable String sql, @Nullable String @Nullable [] keyColumns)
            throws SQLException {
        return prepareStatement(sql, ResultKind.DEFAULT, KeyColumns.of(keyColumns));
    }

    private <S extends SessionStatement> S remembered(S statement) {
        statements.add(statement);
        return statement;
    }

    /** The text itself: the parser understands JDBC's escapes. */
    @Override
    public String nativeSQL(@Nullable String sql) throws SQLException {
        requireOpen();
        return Quoting.requireText(sql);
    }

    @Override
    public Array createArrayOf(@Nullable String typeName, @Nullable Object @Nullable [] elements) throws SQLException {
        requireOpen();
        if (elements == null) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, "an array of what? null was given");
        }
        return ElementArray.of(Arrays.asList(elements), typeName);
    }

    @Override
    public Blob createBlob() throws SQLException {
        requireOpen();
        return new MemoryBlob(new byte[0]);
    }

    @Override
    public Clob createClob() throws SQLException {
        return createNClob();
    }

    @Override
    public NClob createNClob() throws SQLException {
        requireOpen();
        return new MemoryClob("");
    }

    @Override
    public DatabaseMetaData getMetaData() throws SQLException {
        requireOpen();
        return new StoreMetaData(this);
    }

    // ---- properties ----

    @Override
    public String getProperty(ConnectionProperty property) throws SQLException {
        requireOpen();
        return property.isSecret() ? "" : settings.text(property);
    }

    @Override
    public void setProperty(ConnectionProperty property, String value) throws SQLException {
        requireOpen();
        if (property.reachesStore()) {
            throw SqlErrors.of(
                    SqlState.INVALID_VALUE,
                    property.propertyName()
                            + " says how the store is reached; it is set before the connection is opened");
        }

        properties = properties.with(property, value);
        SettingValues values = transactions().settings();
        if (property == ConnectionProperty.TIME_ZONE) {
            values.set(Setting.TIME_ZONE, properties.text(property), false, false);
        }
        apply(values.state().current());
        if (property == ConnectionProperty.READ_ONLY) {
            setReadOnly(properties.is(property));
        }
    }

    /** Lays the values of SET over the properties. */
    private void apply(Map<String, String> values) {
        ConnectionSettings changed = properties;
        Map<String, String> others = new HashMap<>(values);
        others.keySet().removeAll(List.of(Setting.TIME_ZONE, Setting.LOCK_TIMEOUT, Setting.STATEMENT_TIMEOUT));
        try {
            for (Map.Entry<String, String> value : values.entrySet()) {
                if (value.getKey().equals(Setting.TIME_ZONE)) {
                    changed = changed.with(ConnectionProperty.TIME_ZONE, value.getValue());
                } else if (value.getKey().startsWith(Setting.PROPERTY)) {
                    changed = changed.with(SettingStatements.property(value.getKey()), value.getValue());
                }
            }
            if (changed.is(ConnectionProperty.READ_ONLY) != settings.is(ConnectionProperty.READ_ONLY) && !isClosed()) {
                setReadOnly(changed.is(ConnectionProperty.READ_ONLY));
            }
        } catch (SQLException unchecked) {
            throw new IllegalStateException("SET has kept a value that its property does not take", unchecked);
        }
        SessionOptions next = changed.options()
                .in(changed.timeZone())
                .withTemporaryViews(transactions().settings().state().views())
                .withTemporarySchema(transactions().temporaryTables().prefix());
        if (values.containsKey(Setting.LOCK_TIMEOUT)) {
            Duration wait = TimeoutText.read(values.get(Setting.LOCK_TIMEOUT));
            next = next.withTransactions(
                    next.transactions().withLockTimeout(wait.isZero() ? TimeoutText.LONGEST : wait));
        }
        settings = changed;
        options = next;
        zoneOfOptions = null;
        statementTimeout = TimeoutText.read(values.getOrDefault(Setting.STATEMENT_TIMEOUT, "0"));
        ofProtocol = Map.copyOf(others);
    }

    /** The shorter of a time-out in seconds and that of SET statement_timeout. Zero is none. */
    private Duration statementTimeout(long seconds) {
        Duration set = statementTimeout;
        return !set.isZero() && (seconds == 0 || set.toSeconds() < seconds) ? set : Duration.ofSeconds(seconds);
    }

    /** The time zone of the next statement. */
    ZoneId timeZone() {
        return settings.timeZone();
    }

    // ---- ending ----

    @Override
    public boolean isValid(int timeoutSeconds) throws SQLException {
        if (timeoutSeconds < 0) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, "a time-out must not be negative, as " + timeoutSeconds + " is");
        }
        return !closed.get() && within(timeoutSeconds, store::answers);
    }

    @Override
    public boolean isClosed() {
        return closed.get();
    }

    /** Closes the statements, cancelling those that are being executed, rolls back, and gives the store back. A commit in another thread ends first. */
    @Override
    public void close() throws SQLException {
        if (closed.compareAndSet(false, true)) {
            release();
        }
    }

    /** Closed for its users at once; the executor waits for what is being executed, which is cancelled. */
    @Override
    public void abort(@Nullable Executor executor) throws SQLException {
        if (executor == null) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, "abort needs an executor");
        }
        if (closed.compareAndSet(false, true)) {
            network().abort();
            open().forEach(SessionStatement::stop);
            executor.execute(() -> {
                try {
                    release();
                } catch (SQLException notClosed) {
                    throw new IllegalStateException(notClosed);
                }
            });
        }
    }

    private void release() throws SQLException {
        SQLException failure = null;
        for (SessionStatement statement : open()) {
            try {
                statement.close();
            } catch (SQLException notClosed) {
                failure = notClosed;
            }
        }
        transactions().close();
        try {
            store.close();
        } catch (RuntimeException notClosed) {
            failure = SqlErrors.of(notClosed);
        }
        if (failure != null) {
            throw failure;
        }
    }

    private List<SessionStatement> open() {
        synchronized (statements) {
            return List.copyOf(statements);
        }
    }

    @Override
    void requireOpen() throws SQLException {
        if (closed.get()) {
            throw SqlErrors.of(SqlState.CONNECTION_CLOSED, "the connection is closed");
        }
    }
}
