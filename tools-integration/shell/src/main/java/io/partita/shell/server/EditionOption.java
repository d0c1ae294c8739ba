package io.partita.shell.server;

import io.partita.engine.api.DatabaseSettings;
import io.partita.jdbc.open.ConnectionProperty;
import java.sql.SQLException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The edition of a new database, and of PostgreSQL's clients. */
final class EditionOption {
    @Option(
            names = "--edition",
            paramLabel = "N",
            description =
                    "The edition of SQL for PostgreSQL's clients, 1, 2 or 3. Choose 3: a new database stores it for all clients. Default: that of the database, or 1")
    private @Nullable String edition;

    /** Adds the edition to the properties of the sessions, and returns what is wrong with it, or null. */
    @Nullable
    String addTo(Map<String, String> properties) {
        if (edition == null) {
            return null;
        }
        try {
            String other = properties.put(
                    ConnectionProperty.EDITION.propertyName(), ConnectionProperty.EDITION.checked(edition));
            return other == null || other.equals(edition)
                    ? null
                    : "--edition and the property edition disagree; leave one out";
        } catch (SQLException wrong) {
            return "--edition: " + wrong.getMessage();
        }
    }

    /** The checked value, or null if the option is absent. */
    @Nullable
    String value() {
        return edition == null ? null : edition.strip();
    }

    /** What a new database stores. */
    Map<String, String> ofNewDatabase() {
        return edition == null
                ? Map.of()
                : DatabaseSettings.ofNew(Integer.parseInt(edition.strip()), ConnectionProperty.DIALECT.defaultValue());
    }
}
