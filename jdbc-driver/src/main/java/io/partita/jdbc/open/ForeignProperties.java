package io.partita.jdbc.open;

import io.partita.engine.api.error.EditDistance;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.metadata.ClientInfoName;
import io.partita.planner.values.session.RemovedSettings;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sorts out the properties that a program keeps for itself, or means for another driver. No message shows a value, which may be a secret. */
public final class ForeignProperties {

    private static final List<String> OWN = Stream.of(ConnectionProperty.values())
            .map(ConnectionProperty::propertyName)
            .toList();

    /** A name up to this length is a near miss with one wrong letter, and a longer one with two. */
    private static final int SHORT_NAME = 6;

    private static final Pattern ENCRYPTION =
            Pattern.compile("(use|require|enable)?(ssl|tls)(mode|connection|enabled)?|encrypt|secure");
    private static final Pattern PROTECTION = Pattern.compile(
            "(ssl|tls|encrypt|cipher|trustcertificate|serverssl).*|gssencmode|channelbinding|requireauth|verifyservercertificate|hostnameincertificate");
    private static final Set<String> OPTIONAL =
            Set.of("0", "false", "no", "off", "disable", "disabled", "allow", "prefer", "preferred", "optional");

    private static final Map<String, String> COUNTERPARTS = Map.of(
            "logintimeout",
            "connectTimeout",
            "connectiontimeout",
            "connectTimeout",
            "sockettimeout",
            "requestTimeout",
            "defaultrowfetchsize",
            "fetchSize",
            "username",
            "user");

    private final Properties own = new Properties();
    private final Properties clientInfo = new Properties();
    private final Map<String, String> foreign = new TreeMap<>();

    public ForeignProperties(@Nullable Properties all) {
        ConnectionUrl.texts(all == null ? new Properties() : all).forEach((name, value) -> {
            if (ClientInfoName.isKnown(name)) {
                clientInfo.setProperty(name, value);
            } else if (OWN.contains(name)
                    || RemovedSettings.has(plain(name))
                    || EditDistance.nearest(plain(name), OWN, name.length() > SHORT_NAME ? 2 : 1)
                            .isPresent()) {
                own.setProperty(name, value);
            } else {
                foreign.put(name, value);
            }
        });
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_. ]", "");
    }

    /** Those of this driver, the near misses of their names and those that are gone, which {@link ConnectionUrl} refuses. */
    public Properties own() {
        return own;
    }

    public Properties clientInfo() {
        return clientInfo;
    }

    /**
     * Returns a warning for each of the others.
     *
     * @throws SQLException 22023 if the connection would be less protected, or reach other tables, than one of them says
     */
    public List<String> warnings(ConnectionUrl url) throws SQLException {
        List<String> warnings = new ArrayList<>();
        for (Map.Entry<String, String> property : foreign.entrySet()) {
            String name = plain(property.getKey());
            String unknown = "there is no connection property '" + property.getKey() + "'";
            String danger = danger(name, property.getValue().strip().toLowerCase(Locale.ROOT), url);
            if (danger != null) {
                throw SqlErrors.of(SqlState.INVALID_VALUE, unknown + ", so " + danger);
            }
            warnings.add(unknown + ", so it has no effect"
                    + (COUNTERPARTS.containsKey(name) ? "; use " + COUNTERPARTS.get(name) : ""));
        }
        return warnings;
    }

    /** What would go wrong without a property, and the cure; or null. */
    private static @Nullable String danger(String name, String value, ConnectionUrl url) {
        if (name.equals("currentschema") || name.equals("schema")) {
            return value.matches("|(\"?\\$user\"?\\s*,\\s*)?\"?public\"?\\s*(,.*)?")
                    ? null
                    : "the tables would be in the schema public; keep them apart with the property database or tablePrefix";
        } else if (name.equals("databasename") || name.equals("dbname")) {
            return value.isEmpty() || value.equalsIgnoreCase(url.settings().text(ConnectionProperty.DATABASE))
                    ? null
                    : "the connection would reach another database; use the property database";
        }
        // For PostgreSQL's driver, ssl without a value means true.
        return OPTIONAL.contains(value) || (value.isEmpty() && !name.equals("ssl"))
                ? null
                : missingProtection(name, value, url);
    }

    private static @Nullable String missingProtection(String name, String value, ConnectionUrl url) {
        if (!(url.target() instanceof StoreTarget.Endpoint endpoint)) {
            // An embedded database has no traffic to protect, but it may have files.
            return name.matches("cipher|encryption.*")
                    ? "the data would not be encrypted; use an encrypted file system"
                    : null;
        } else if (!ENCRYPTION.matcher(name).matches()) {
            return PROTECTION.matcher(name).matches()
                    ? "it would not protect the connection; replace it with tls, trustStore and verifyHostname"
                    : null;
        } else if (!endpoint.location().addresses().stream()
                .allMatch(address -> address.getScheme().equals("https"))) {
            return "the connection would not be encrypted; set tls=true, or name an endpoint with https";
        }
        return url.settings().is(ConnectionProperty.VERIFY_HOSTNAME) || value.matches("required?|verify.ca")
                ? null
                : "the name of the host would not be checked; set verifyHostname=true";
    }
}
