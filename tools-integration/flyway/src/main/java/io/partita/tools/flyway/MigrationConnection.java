package io.partita.tools.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.internal.database.base.Table;
import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.flywaydb.core.internal.jdbc.PlainExecutionTemplate;

/** A connection as Flyway sees it. */
final class MigrationConnection extends org.flywaydb.core.internal.database.base.Connection<MigratedDatabase> {
    MigrationConnection(MigratedDatabase database, Connection connection) {
        super(database, connection);
    }

    @Override
    protected String getCurrentSchemaNameOrSearchPath() {
        try {
            return Objects.requireNonNullElse(getJdbcConnection().getSchema(), "default");
        } catch (SQLException failure) {
            throw new FlywaySqlException("Unable to read the name of the schema", failure);
        }
    }

    /** Another name is refused, because to clean that schema would drop all tables. */
    @Override
    public OnlySchema getSchema(String name) {
        String only = getCurrentSchemaNameOrSearchPath();
        if (!name.equalsIgnoreCase(only)) {
            throw new FlywayException("Partita has no schemas, so there is no schema " + name
                    + "; leave the settings schemas and defaultSchema out");
        }
        return new OnlySchema(jdbcTemplate, database, only);
    }

    @Override
    @SuppressWarnings("rawtypes") // As Flyway declares it.
    public <T> T lock(Table table, Callable<T> work) {
        database.lock(table.getName());
        T result = new PlainExecutionTemplate().execute(work);
        database.requireCommitted();
        return result;
    }
}
