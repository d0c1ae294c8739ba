package io.partita.pgwire.setting;

import io.partita.jdbc.DirectConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.PostgresqlSettings;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Setting;
import io.partita.planner.values.session.SettingChange;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The settings of one client, as the protocol and the operator's rules see them. Its connection keeps the values. For one thread. */
public final class ClientSettings {
    private static final Set<String> REPORTED = Set.of(
            "application_name",
            Setting.AUTHORIZATION,
            Setting.DEFAULT_READ_ONLY,
            "client_encoding",
            "DateStyle",
            "in_hot_standby",
            "is_superuser",
            Setting.INTERVAL_STYLE,
            "integer_datetimes",
            "server_encoding",
            "server_version",
            "standard_conforming_strings",
            "TimeZone");

    private final DirectConnection connection;
    private final CostRules costs;
    private final SessionOptions ofOperator;
    private final UnaryOperator<SessionOptions> grant;

    private final Map<String, String> reported = new HashMap<>();
    private Map<String, String> reportedValues = Map.of();
    private @Nullable SessionOptions asked;
    private SessionOptions granted = SessionOptions.DEFAULT;

    /** @param grant cuts options down to what the process grants */
    public ClientSettings(DirectConnection connection, CostRules costs, UnaryOperator<SessionOptions> grant) {
        this.connection = connection;
        this.costs = costs;
        this.grant = grant;
        this.ofOperator = connection.options();
    }

    /** Applies the settings of the client's first message, to which RESET returns. */
    public void start(int process, Map<String, String> settings) throws SQLException {
        connection.servePort(this::requireAllowed);
        connection.startWith(PostgresqlSettings.BACKEND, String.valueOf(process));
        for (String name : settings.keySet()) {
            Plan.ChangingSettings plan = new Plan.ChangingSettings(
                    List.of(SettingChange.of(name, settings.get(name), options(), unheard -> {})), false, name);
            connection.set(plan, newExecution());
        }
        connection.settings().forEach(connection::startWith);
    }

    private Execution newExecution() {
        return connection.newExecution(options(), Execution.Deadline.NEVER);
    }

    public CostRules costs() {
        return costs;
    }

    /** The options of the next statement. */
    public SessionOptions options() {
        SessionOptions now = connection.options();
        if (!Objects.equals(now, asked)) {
            granted = costs.applyTo(grant.apply(now), ofOperator);
        }
        // Equal options may be another object, which the next call then recognizes at once.
        asked = now;
        return granted;
    }

    /** Refuses values of properties that are wrong, or looser than the operator's. */
    private void requireAllowed(Plan.ChangingSettings plan) throws SQLException {
        for (SettingChange change : plan.changes()) {
            if (change.setting().name().startsWith(Setting.PROPERTY)) {
                ConnectionProperty property =
                        DirectConnection.property(change.setting().name());
                if (change.value() != null) {
                    costs.requireAllowed(property, property.checked(change.value()), connection.initial(property));
                }
            }
        }
    }

    /** The value of {@code partita.NAME}. */
    public String propertyValue(String name) throws SQLException {
        return connection.jdbc().getProperty(DirectConnection.property(name));
    }

    public void resetAll() throws SQLException {
        connection.set(new Plan.ChangingSettings(List.of(), false, "RESET ALL"), newExecution());
    }

    /** Whether the client wants a warning or notice with this SQLSTATE. */
    public boolean wants(String state) {
        String least = connection.settings().get(Setting.MESSAGES);
        return !"error".equals(least) && !("warning".equals(least) && state.equals(Execution.Warning.NOTICE));
    }

    public boolean isReadOnlyByDefault() {
        return "on".equals(connection.settings().get(Setting.DEFAULT_READ_ONLY));
    }

    public boolean isSerializableByDefault() {
        return !connection
                .settings()
                .getOrDefault(Setting.DEFAULT_ISOLATION, "read committed")
                .endsWith("committed");
    }

    /** Tells the client of the settings that it follows, if they have changed. */
    public void report(Outbox out) {
        if (connection.settings().equals(reportedValues)) {
            return;
        }
        reportedValues = connection.settings();
        Execution session = newExecution();
        session.show(reportedValues);
        for (Setting setting : Setting.listed().toList()) {
            String value = setting.valueIn(session);
            if (REPORTED.contains(setting.name()) && !value.equals(reported.put(setting.name(), value))) {
                out.begin(ServerMessage.PARAMETER_STATUS)
                        .text(setting.name())
                        .text(value)
                        .end();
            }
        }
    }
}
