package io.partita.pgwire.setting;

import io.partita.jdbc.DirectConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.statement.Quoting;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.frame.WireError;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.PostgresqlSettings;
import io.partita.planner.model.session.SessionOptions;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one client. It keeps those of the protocol, and passes the others on to the connection: {@code partita.NAME} as a
 * property, and the rest as a SET statement. Names are in lower case. For one thread.
 */
public final class ClientSettings {
    public static final String DEFAULT_ISOLATION = "default_transaction_isolation";
    public static final String DEFAULT_READ_ONLY = "default_transaction_read_only";
    private static final String APPLICATION = "application_name";
    private static final String MESSAGES = "client_min_messages";
    private static final String PREFIX = "partita.";
    private static final String TRUE = "on|true|yes|1";

    private static final Map<String, Choice> OF_PROTOCOL = Map.of(
            APPLICATION,
            new Choice("(?s).{0,1000}", "up to 1,000 characters"),
            MESSAGES,
            new Choice("debug[1-5]?|log|info|notice|warning|error", "notice, warning or error"),
            "client_encoding",
            new Choice("utf-?8|'utf-?8'|unicode|sql_ascii", "UTF8; for psql, set PGCLIENTENCODING=UTF8"),
            "datestyle",
            new Choice("iso(\\s*,\\s*(mdy|ymd))?", "ISO"),
            "intervalstyle",
            new Choice("postgres", "postgres"),
            "bytea_output",
            new Choice("hex", "hex"),
            "extra_float_digits",
            new Choice("[1-3]", "1 to 3, which all give the shortest exact text"),
            DEFAULT_ISOLATION,
            new Choice(
                    "read (un)?committed|repeatable read|serializable",
                    "read committed, repeatable read or serializable"),
            DEFAULT_READ_ONLY,
            new Choice(TRUE + "|off|false|no|0", "on or off"));

    /** Their values are spellings of the only behaviour that there is. */
    private static final Set<String> FIXED = Set.of("client_encoding", "datestyle", "intervalstyle", "bytea_output");

    private static final List<String> OF_CONNECTION = List.of("timezone", "lock_timeout", "statement_timeout");
    private static final Set<String> REPORTED = Set.of(
            APPLICATION,
            DEFAULT_READ_ONLY,
            "client_encoding",
            "DateStyle",
            "IntervalStyle",
            "integer_datetimes",
            "server_encoding",
            "server_version",
            "standard_conforming_strings",
            "TimeZone");
    private static final Set<ConnectionProperty> OF_JDBC = EnumSet.of(
            ConnectionProperty.DIALECT,
            ConnectionProperty.COMPLEX_TYPES,
            ConnectionProperty.NUMBER_TYPE,
            ConnectionProperty.ALLOW_DROP_ALL,
            ConnectionProperty.CACHE_STREAMS,
            ConnectionProperty.TIME_ZONE);

    private final DirectConnection connection;
    private final CostRules costs;
    private final UnaryOperator<SessionOptions> grant;
    private final Map<String, String> atStart = new HashMap<>();
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, @Nullable String> beforeLocal = new HashMap<>();
    private final Map<ConnectionProperty, String> ofOperator = new EnumMap<>(ConnectionProperty.class);
    private final Map<String, String> reported = new HashMap<>();
    private @Nullable ZoneId reportedZone;
    private @Nullable SessionOptions asked;
    private SessionOptions granted = SessionOptions.DEFAULT;

    private record Choice(String pattern, String words) {}

    /** @param grant cuts options down to what the process grants */
    public ClientSettings(DirectConnection connection, CostRules costs, UnaryOperator<SessionOptions> grant) {
        this.connection = connection;
        this.costs = costs;
        this.grant = grant;
    }

    /** Applies the settings of the client's first message, to which RESET returns. */
    public void start(int process, Map<String, String> settings) throws SQLException {
        values.put(PostgresqlSettings.BACKEND, String.valueOf(process));
        connection.show(values);
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            String name = canonical(setting.getKey());
            atStart.put(name, name.equals("timezone") ? withOtherSign(setting.getValue()) : setting.getValue());
            set(name, null, false);
        }
    }

    /** Drivers write {@code GMT-02:00} as POSIX does, for the zone that Java calls {@code GMT+02:00}. */
    private static String withOtherSign(String zone) {
        return zone.matches("(GMT|UTC)[+-][\\d:]+")
                ? zone.substring(0, 3) + (zone.charAt(3) == '+' ? '-' : '+') + zone.substring(4)
                : zone;
    }

    public CostRules costs() {
        return costs;
    }

    /** The options of the next statement. */
    public SessionOptions options() {
        SessionOptions now = connection.options();
        if (!now.equals(asked)) {
            asked = now;
            granted = costs.applyTo(grant.apply(now));
        }
        return granted;
    }

    /** Whether the planner leaves SET of this name to this class. */
    public static boolean keeps(String name) {
        return OF_PROTOCOL.containsKey(name) || isProperty(name);
    }

    public static boolean isProperty(String name) {
        return name.startsWith(PREFIX);
    }

    public boolean wasSetAtStart(String name) {
        return atStart.containsKey(name);
    }

    /**
     * Changes a setting.
     *
     * @param given null for the value at the start
     * @param isLocal whether it holds until {@link #endTransaction}
     */
    public void set(String written, @Nullable String given, boolean isLocal) throws SQLException {
        String name = canonical(written);
        String value = given == null ? atStart.get(name) : given;
        if (!keeps(name)) {
            passOn(name, value, isLocal);
            return;
        }
        String before = values.get(name);
        apply(name, value);
        if (!isLocal) {
            beforeLocal.remove(name);
        } else if (!beforeLocal.containsKey(name)) {
            beforeLocal.put(name, before);
        }
    }

    private void apply(String name, @Nullable String value) throws SQLException {
        if (isProperty(name)) {
            ConnectionProperty property = property(name);
            ofOperator.putIfAbsent(property, connection.jdbc().getProperty(property));
            String wanted = value == null ? ofOperator.get(property) : property.checked(value);
            costs.requireAllowed(property, wanted, ofOperator.get(property));
            connection.jdbc().setProperty(property, wanted);
        } else if (value != null
                && !value.matches("(?i)" + OF_PROTOCOL.get(name).pattern())) {
            throw WireError.BAD_SETTING.of(
                    name + " takes " + OF_PROTOCOL.get(name).words());
        }
        values.compute(name, (key, old) -> value == null || FIXED.contains(name) ? null : shown(name, value));
        connection.show(values);
        reportedZone = null;
    }

    private static String shown(String name, String value) {
        String lower = value.toLowerCase(Locale.ROOT);
        return switch (name) {
            case APPLICATION -> value;
            case DEFAULT_READ_ONLY -> lower.matches(TRUE) ? "on" : "off";
            default -> lower;
        };
    }

    private void passOn(String name, @Nullable String value, boolean isLocal) throws SQLException {
        if (!name.matches("\\w+")) {
            throw WireError.NO_SETTING.of("there is no setting " + name);
        }
        String statement = "SET " + (isLocal ? "LOCAL " : "") + name + " = "
                + (value == null ? "DEFAULT" : Quoting.literal(value));
        try {
            connection.execute(
                    connection.engine().prepare(statement, options()),
                    List.of(),
                    connection.newExecution(options(), Execution.Deadline.NEVER));
        } catch (QueryException refused) {
            throw WireError.BAD_SETTING.of(
                    "the setting " + name + " is unknown, or does not take '" + value
                            + "'; SHOW ALL lists the settings",
                    refused);
        }
    }

    private static String canonical(String name) {
        return isProperty(name) ? name.replace("_", "") : name;
    }

    private static ConnectionProperty property(String name) throws SQLException {
        List<ConnectionProperty> settable = ConnectionProperty.listed().stream()
                .filter(property -> !property.reachesStore() && !OF_JDBC.contains(property))
                .toList();
        return settable.stream()
                .filter(property -> canonical(name).equalsIgnoreCase(PREFIX + property.propertyName()))
                .findFirst()
                .orElseThrow(
                        () -> WireError.NO_SETTING.of("there is no setting " + name + "; after partita. stands one of "
                                + settable.stream()
                                        .map(ConnectionProperty::propertyName)
                                        .collect(Collectors.joining(", "))));
    }

    /** The value of {@code partita.NAME}. */
    public String propertyValue(String name) throws SQLException {
        return connection.jdbc().getProperty(property(name));
    }

    public void resetAll() throws SQLException {
        for (String name : Stream.concat(values.keySet().stream().filter(ClientSettings::keeps), OF_CONNECTION.stream())
                .toList()) {
            set(name, null, false);
        }
    }

    /** Takes back SET LOCAL. */
    public void endTransaction() throws SQLException {
        for (Map.Entry<String, @Nullable String> setting : beforeLocal.entrySet()) {
            apply(setting.getKey(), setting.getValue());
        }
        beforeLocal.clear();
    }

    public boolean wantsWarnings() {
        return !"error".equals(values.get(MESSAGES));
    }

    public boolean isReadOnlyByDefault() {
        return "on".equals(values.get(DEFAULT_READ_ONLY));
    }

    public boolean isSerializableByDefault() {
        return !values.getOrDefault(DEFAULT_ISOLATION, "read committed").endsWith("committed");
    }

    /** Tells the client of the settings that it follows, if they have changed. */
    public void report(Outbox out) {
        ZoneId zone = connection.timeZone();
        if (zone.equals(reportedZone)) {
            return;
        }
        reportedZone = zone;
        for (PostgresqlSettings.Setting setting : PostgresqlSettings.in(zone)) {
            String value = values.getOrDefault(setting.name(), withOtherSign(setting.value()));
            if (REPORTED.contains(setting.name()) && !value.equals(reported.put(setting.name(), value))) {
                out.begin(ServerMessage.PARAMETER_STATUS)
                        .text(setting.name())
                        .text(value)
                        .end();
            }
        }
    }
}
