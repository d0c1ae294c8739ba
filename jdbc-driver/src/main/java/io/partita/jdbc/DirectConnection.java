package io.partita.jdbc;

import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.copy.CopyLoad;
import io.partita.jdbc.metadata.DescribedTypes;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionSettings;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.DatabaseDefaults;
import io.partita.jdbc.open.StoreLease;
import io.partita.jdbc.open.StoreTarget;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.DeclaredParameters;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.session.LocalTransaction;
import io.partita.session.service.SessionLimits;
import io.partita.session.service.UserWorkspace;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection for a server of another protocol, and no part of the driver's API. It has the transactions, settings, locks and COPY of
 * JDBC, but works with the planner's statements and values, and lets the planner's exceptions pass. For one thread at a time.
 */
public final class DirectConnection implements AutoCloseable {
    private final SessionConnection connection;
    private final SessionTransactions transactions;

    private DirectConnection(SessionConnection connection) {
        this.connection = connection;
        this.transactions = connection.transactions();
    }

    /** Checks the values that a client gives to properties. */
    @FunctionalInterface
    public interface SettingRules {
        void requireAllowed(Plan.ChangingSettings plan) throws SQLException;
    }

    /** Lets the connection take the settings of PostgreSQL's port, as far as some rules allow them. */
    public void servePort(SettingRules rules) {
        transactions.servePort(rules);
    }

    /** Prepares a statement under the options that a supplier gives. It may ask twice. */
    public PreparedQuery prepare(String text, Supplier<SessionOptions> options) {
        return connection.prepareUnder(options, text, DeclaredParameters.NONE);
    }

    /** What the stored names of its tables begin with. */
    public String prefix() {
        return connection.settings().prefix();
    }

    /** Connects as the driver does. */
    public static DirectConnection to(String url, Properties properties) throws SQLException {
        return new DirectConnection(
                (SessionConnection) Objects.requireNonNull(new PartitaDriver().connect(url, properties)));
    }

    /** Connects to another database of the store that a connection has, with the properties that it was given. */
    public static Connection beside(Connection open, String database) throws SQLException {
        return new PartitaDriver().connectBeside((SessionConnection) open.unwrap(PartitaConnection.class), database);
    }

    /** Connects to a workspace of this process, which has the table prefix of the settings. */
    public static DirectConnection to(UserWorkspace workspace, ConnectionSettings settings, DatabaseSettings stored)
            throws SQLException {
        DirectConnection direct = new DirectConnection(SessionConnection.open(
                new DatabaseDefaults(
                        new ConnectionUrl(ConnectionUrl.PREFIX, new StoreTarget.PrivateMemory(false), settings),
                        stored),
                StoreLease.of(workspace, settings.prefix()),
                System::nanoTime));
        // Its client has no way to resolve a commit, so only a network between this process and the items needs a
        // token.
        if (!workspace.store().capabilities().mayLoseAnswers()) {
            direct.transactions.forgoTokens();
        }
        return direct;
    }

    /** The same connection, to end its transactions and to change its properties. */
    public PartitaConnection jdbc() {
        return connection;
    }

    public QueryEngine engine() {
        return connection.engine();
    }

    /** The options of the next statement. They are the same object until a setting changes. */
    public SessionOptions options() {
        return connection.optionsIn(timeZone());
    }

    public ZoneId timeZone() {
        return connection.timeZone();
    }

    public DescribedTypes types() {
        return new DescribedTypes(() -> engine().catalog(), connection.typeMapping());
    }

    public Execution newExecution(SessionOptions options, Execution.Deadline deadline) {
        Execution execution = new Execution(
                options, 0, (int) connection.settings().number(ConnectionProperty.FETCH_SIZE), deadline, timeZone());
        connection.attach(execution);
        return execution;
    }

    /** The deadline of a statement that begins now. */
    public Execution.Deadline deadline() {
        return connection.deadline(connection.settings().queryTimeout());
    }

    public Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution)
            throws SQLException {
        if (query.lastPlan() instanceof Plan.Transacting control
                && control.step() == Plan.TransactionStep.SAVEPOINT
                && transactions.savepoints().size() >= SessionLimits.SAVEPOINTS) {
            throw new QueryException(
                    QueryErrorCode.LIMIT_EXCEEDED,
                    "a transaction has at most " + SessionLimits.SAVEPOINTS + " savepoints; release some");
        }
        connection.requireMayLock(query, true);
        return connection.execute(query, parameters, execution);
    }

    /** Prepares the load of a COPY FROM. */
    public CopyLoad load(PreparedQuery copy, Execution execution) throws SQLException {
        connection.requireMayWrite(copy);
        return new CopyLoad((Plan.CopyingIn) copy.plan(), new ConnectionCopy(connection, execution), execution);
    }

    /** Sets a value with which the session begins, and to which RESET returns. */
    public void startWith(String name, String value) {
        transactions.settings().startWith(name, value);
        transactions.settings().set(name, value, false, false);
    }

    /** Executes SET or RESET.  */
    public void set(Plan.ChangingSettings plan, Execution execution) throws SQLException {
        transactions.changeSettings(plan, execution);
    }

    /** The values of SET by name. They are the same object until one changes. */
    public Map<String, String> settings() {
        return transactions.settings().state().current();
    }

    /** The property of a setting such as {@code partita.scan_policy}. */
    public static ConnectionProperty property(String setting) {
        return SettingStatements.property(setting);
    }

    /** The value of a property when the connection was opened. */
    public String initial(ConnectionProperty property) {
        return connection
                .url()
                .settings()
                .on(connection.engine().catalog()::isOnPartita)
                .text(property);
    }

    /** Warns if a definition has outlasted the last rollback. */
    public void warnOfRollback(Execution execution) {
        transactions.warnOfRollback(execution);
    }

    /** The modes of the transaction in progress, for {@link #setTransaction}. */
    public Plan.Transacting modes() {
        return transactions.modes();
    }

    /** Rolls back, and passes on the warning about what stays. */
    public void rollback(Consumer<Execution.Warning> warnings) {
        transactions.rollback();
        transactions.lastingDefinitions().warn(warnings);
    }

    public void discardTemporary() {
        connection.discardTemporary();
    }

    public void forgetDrawnNumbers() {
        connection.drawn().clear();
    }

    public void releaseAdvisoryLocks() {
        transactions.releaseAdvisoryLocks();
    }

    /** Does what SET TRANSACTION does. */
    public void setTransaction(Plan.Transacting modes) throws SQLException {
        transactions.set(modes);
    }

    /** Lets an error abort the transaction in progress, if there is one. */
    public void abort(SQLException failure) {
        transactions.abort(failure);
    }

    public boolean isAborted() {
        return transactions.hasFailed();
    }

    public void requireNotAborted() throws SQLException {
        transactions.requireNoFailure();
    }

    /** An estimate of the heap that the transaction takes. Any thread may ask. */
    public long heldBytes() {
        LocalTransaction local = transactions.local();
        return local == null ? 0 : local.heapBytes();
    }

    /** The size of the transaction's temporary file. Any thread may ask. */
    public long spilledBytes() {
        LocalTransaction local = transactions.local();
        return local == null ? 0 : local.spilledBytes();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
