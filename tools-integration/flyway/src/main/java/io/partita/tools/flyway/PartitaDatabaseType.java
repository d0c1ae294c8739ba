package io.partita.tools.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.regex.Pattern;
import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.base.BaseDatabaseType;
import org.flywaydb.core.internal.database.base.Database;
import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParsingContext;

/** Lets Flyway recognize Partita, by its URL and by the name of its driver. */
public final class PartitaDatabaseType extends BaseDatabaseType {
    @Override
    public String getName() {
        return "Partita";
    }

    @Override
    public int getNullType() {
        return Types.NULL;
    }

    @Override
    public boolean handlesJDBCUrl(String url) {
        return url.startsWith("jdbc:partita:") || url.startsWith("jdbc:postgres-partita:");
    }

    @Override
    public String getDriverClass(String url, ClassLoader loader) {
        return "io.partita.jdbc.PartitaDriver";
    }

    @Override
    public boolean handlesDatabaseProductNameAndVersion(String name, String version, Connection connection) {
        // Flyway appends the version to the name.
        return name.startsWith(getName()) || (name.startsWith("PostgreSQL") && isOfThisDriver(connection));
    }

    private boolean isOfThisDriver(Connection connection) {
        try {
            return connection.getMetaData().getDriverName().startsWith(getName());
        } catch (SQLException failure) {
            throw new FlywaySqlException("Unable to read the name of the driver", failure);
        }
    }

    /** Before Flyway's own types for PostgreSQL and its relatives, which would claim the dialect postgresql. */
    @Override
    public int getPriority() {
        return 10;
    }

    /** Flyway logs URLs, and hides the first group of each pattern. Several properties can hold secrets. */
    @Override
    public List<Pattern> getJDBCCredentialsPatterns() {
        return List.of(getJDBCCredentialsPattern());
    }

    @Override
    public Pattern getJDBCCredentialsPattern() {
        return Pattern.compile("\\?(.+)");
    }

    @Override
    public boolean detectUserRequiredByUrl(String url) {
        return false;
    }

    @Override
    public boolean detectPasswordRequiredByUrl(String url) {
        return false;
    }

    @Override
    public Database<?> createDatabase(
            Configuration configuration, JdbcConnectionFactory connections, StatementInterceptor interceptor) {
        return new MigratedDatabase(configuration, connections, interceptor);
    }

    @Override
    public Parser createParser(Configuration configuration, ResourceProvider resources, ParsingContext context) {
        return new ScriptParser(configuration, context);
    }
}
