package io.partita.jdbc.open;

import io.partita.engine.api.DatabaseSettings;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import java.sql.SQLException;
import java.util.List;

/**
 * Completes the settings of a connection with those of its database.
 *
 * @param named what the client has asked for
 */
public record DatabaseDefaults(ConnectionUrl named, DatabaseSettings stored) {

    /**
     * Returns the URL with the stored values of the properties that it does not set.
     *
     * @throws SQLException 08001 if this release does not know one of them
     */
    public ConnectionUrl url() throws SQLException {
        ConnectionSettings settings = named.settings();
        for (ConnectionProperty property : List.of(ConnectionProperty.DIALECT, ConnectionProperty.TIME_ZONE)) {
            String value = stored.values().get(property.propertyName());
            try {
                settings = value == null || settings.isSet(property) ? settings : settings.with(property, value);
            } catch (SQLException unknown) {
                throw SqlErrors.of(
                        SqlState.CANNOT_CONNECT,
                        "the database has the " + property.propertyName() + " " + value
                                + ", which this release does not know; upgrade it, or set the property "
                                + property.propertyName(),
                        unknown);
            }
        }
        return new ConnectionUrl(named.address(), named.target(), settings);
    }
}
