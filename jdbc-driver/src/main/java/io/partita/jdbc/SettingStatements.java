package io.partita.jdbc;

import io.partita.jdbc.open.ConnectionProperty;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.Setting;
import io.partita.planner.values.session.SettingChange;
import io.partita.session.client.RemoteSession;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes SET and RESET on a connection.
 *
 * @param isOfPort whether the connection serves a client of PostgreSQL's port
 */
record SettingStatements(SessionTransactions transactions, Execution execution, boolean isOfPort) {
    private static final Set<ConnectionProperty> OF_JDBC = EnumSet.of(
            ConnectionProperty.DIALECT,
            ConnectionProperty.COMPLEX_TYPES,
            ConnectionProperty.NUMBER_TYPE,
            ConnectionProperty.ALLOW_DROP_ALL,
            ConnectionProperty.CACHE_STREAMS,
            ConnectionProperty.TIME_ZONE);

    void execute(Plan.ChangingSettings plan) throws SQLException {
        transactions.requireNoFailure();
        SettingValues values = transactions.settings();
        if (plan.changes().isEmpty()) {
            Stream.of(values.state().lasting(), values.state().current())
                    .flatMap(each -> each.keySet().stream())
                    .forEach(name -> values.set(name, null, false, transactions.isInProgress()));
        }
        for (SettingChange change : plan.changes()) {
            switch (change.setting().effect()) {
                case CONSTANT, NONE -> passOver(change, plan);
                case FIXED -> {}
                case OF_CLIENT -> {
                    if (isOfPort) {
                        keep(change, plan.isLocal());
                    } else {
                        change.requireNoPort(execution.options());
                        passOver(change, plan);
                    }
                }
                case OF_PORT -> {
                    if (!isOfPort) {
                        throw new QueryException(
                                QueryErrorCode.NOT_SUPPORTED,
                                change.setting().name()
                                        + " can be set only on PostgreSQL's port; use the properties of the connection, setReadOnly or setTransactionIsolation");
                    }
                    keep(change, plan.isLocal());
                }
                case OF_SESSION -> {
                    if (isOfPort || transactions.session() instanceof RemoteSession) {
                        keep(change, plan.isLocal());
                    } else {
                        execution.warn(Execution.Warning.withoutEffect(plan.text()));
                    }
                }
                case OF_CONNECTION -> keep(change, plan.isLocal());
                case OF_TRANSACTION -> setMode(change);
                case OF_USER -> requireOwnUser(change.value());
            }
        }
    }

    private void passOver(SettingChange change, Plan.ChangingSettings plan) {
        if (!change.setting().holdsAnyway(change.value())) {
            execution.warn(Execution.Warning.withoutEffect(plan.text()));
        }
    }

    private void keep(SettingChange change, boolean isLocal) {
        if (isLocal && !transactions.isInProgress()) {
            execution.warn(new Execution.Warning(
                    Execution.Warning.WITHOUT_EFFECT,
                    "SET LOCAL has no effect outside a transaction; BEGIN one first, or leave out LOCAL"));
        } else {
            transactions.settings().set(change.setting().name(), change.value(), isLocal, transactions.isInProgress());
        }
    }

    private void setMode(SettingChange change) throws SQLException {
        String value =
                Objects.requireNonNullElse(change.value(), change.setting().initial());
        if (!transactions.isInProgress()) {
            execution.warn(new Execution.Warning(
                    Execution.Warning.WITHOUT_EFFECT,
                    change.setting().name() + " has no effect outside a transaction; BEGIN one first"));
        } else if (change.setting().name().equals(Setting.READ_ONLY)) {
            transactions.set(new Plan.Transacting(
                    value.equals("on") ? Plan.TransactionStep.SET_READ_ONLY : Plan.TransactionStep.SET_READ_WRITE,
                    null));
        } else {
            transactions.set(new Plan.Transacting(
                    Plan.TransactionStep.SET_ISOLATION,
                    null,
                    value.endsWith("committed") ? Isolation.READ_COMMITTED : Isolation.SERIALIZABLE));
        }
    }

    private void requireOwnUser(@Nullable String user) {
        if (user != null
                && !user.equalsIgnoreCase("none")
                && !user.equalsIgnoreCase(execution.options().user())) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED, "a session keeps its user; connect with the key of " + user);
        }
    }

    /** Returns the property of a setting whose name begins with {@link Setting#PROPERTY}. */
    static ConnectionProperty property(String name) {
        List<ConnectionProperty> settable = ConnectionProperty.listed().stream()
                .filter(property -> !property.reachesStore() && !OF_JDBC.contains(property))
                .toList();
        return Stream.concat(settable.stream(), Stream.of(ConnectionProperty.EDITION))
                .filter(property -> name.replace("_", "").equalsIgnoreCase(Setting.PROPERTY + property.propertyName()))
                .findFirst()
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.UNKNOWN_INDEX,
                        "there is no setting " + name + "; after partita. stands one of "
                                + settable.stream()
                                        .map(ConnectionProperty::propertyName)
                                        .collect(Collectors.joining(", "))));
    }
}
