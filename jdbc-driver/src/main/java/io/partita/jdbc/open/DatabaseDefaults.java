package io.partita.jdbc.open;

import io.partita.engine.api.DatabaseSettings;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Setting;
import io.partita.planner.model.session.SettingChange;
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
        for (ConnectionProperty property :
                List.of(ConnectionProperty.EDITION, ConnectionProperty.DIALECT, ConnectionProperty.TIME_ZONE)) {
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

    /** Checks the editions that a statement sets. */
    public void requireEditions(Plan.ChangingSettings plan) throws SQLException {
        for (SettingChange change : plan.changes()) {
            if (change.setting().name().equals(Setting.EDITION) && change.value() != null) {
                requireEdition(change.value());
            }
        }
    }

    /** Refuses an edition that does not exist, or that the server lacks while it may run the statements. */
    public void requireEdition(String value) throws SQLException {
        int edition = Integer.parseInt(ConnectionProperty.EDITION.checked(value));
        if (stored.newestEdition() > 0
                && edition > stored.newestEdition()
                && !named.settings().text(ConnectionProperty.EXECUTION).equals("driver")) {
            throw SqlErrors.of(new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    "the server is of an older release, and has no edition " + edition + "; upgrade it, choose edition="
                            + stored.newestEdition() + ", or let the driver run the statements with execution=driver"));
        }
    }
}
