package io.partita.tools.liquibase;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import liquibase.CatalogAndSchema;
import liquibase.database.AbstractJdbcDatabase;
import liquibase.database.DatabaseConnection;
import liquibase.database.ObjectQuotingStrategy;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import liquibase.exception.LiquibaseException;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.snapshot.SnapshotControl;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.Catalog;
import liquibase.structure.core.Schema;
import liquibase.structure.core.Table;
import org.jspecify.annotations.Nullable;

/** Partita as Liquibase sees it: tables, constraints, indexes, views and sequences, without schemas. */
public final class PartitaDatabase extends AbstractJdbcDatabase {
    private static final String POSTGRESQL = "PostgreSQL";
    private static final Set<Class<?>> ABSENT = Set.of(Schema.class, Catalog.class);

    private boolean isPostgresql;
    private boolean undoesDefinitions;
    private @Nullable String onlySchema;

    public PartitaDatabase() {
        setCurrentDateTimeFunction("CURRENT_TIMESTAMP");
        sequenceNextValueFunction = "NEXTVAL('%s')";
    }

    @Override
    public void setConnection(DatabaseConnection connection) {
        try {
            isPostgresql = POSTGRESQL.equals(connection.getDatabaseProductName());
            undoesDefinitions = connection instanceof JdbcConnection jdbc
                    && jdbc.getMetaData().supportsDataDefinitionAndDataManipulationTransactions();
            onlySchema = connection instanceof JdbcConnection jdbc
                    ? jdbc.getUnderlyingConnection().getSchema()
                    : null;
        } catch (DatabaseException | SQLException failure) {
            throw new UnexpectedLiquibaseException(failure);
        }
        super.setConnection(connection);
    }

    /** Liquibase would take the catalog of the dialect postgresql for its schema, and the other way round. */
    @Override
    protected @Nullable String getConnectionCatalogName() {
        return null;
    }

    @Override
    public @Nullable String getJdbcCatalogName(CatalogAndSchema schema) {
        return onlySchema != null ? null : super.getJdbcCatalogName(schema);
    }

    /** What the attribute {@code dbms} of a changelog is compared with. */
    @Override
    public String getShortName() {
        return isPostgresql ? "postgresql" : "partita";
    }

    @Override
    public String getDefaultDatabaseProductName() {
        return "Partita";
    }

    /** Before the class for PostgreSQL, which also claims the dialect postgresql. */
    @Override
    public int getPriority() {
        return PRIORITY_DATABASE;
    }

    @Override
    public Integer getDefaultPort() {
        return 8000;
    }

    @Override
    public boolean isCorrectDatabaseImplementation(DatabaseConnection connection) throws DatabaseException {
        String product = connection.getDatabaseProductName();
        try {
            return getDefaultDatabaseProductName().equals(product)
                    || (POSTGRESQL.equals(product)
                            && connection instanceof JdbcConnection jdbc
                            && jdbc.getMetaData().getDriverName().startsWith(getDefaultDatabaseProductName()));
        } catch (SQLException failure) {
            throw new DatabaseException(failure);
        }
    }

    @Override
    public @Nullable String getDefaultDriver(String url) {
        return url.startsWith("jdbc:partita:") || url.startsWith("jdbc:postgres-partita:")
                ? "io.partita.jdbc.PartitaDriver"
                : null;
    }

    @Override
    public boolean supports(Class<? extends DatabaseObject> type) {
        return !ABSENT.contains(type);
    }

    @Override
    public boolean supportsInitiallyDeferrableColumns() {
        return false;
    }

    @Override
    public boolean supportsTablespaces() {
        return false;
    }

    @Override
    public boolean supportsDropTableCascadeConstraints() {
        return true;
    }

    @Override
    public boolean supportsCreateIfNotExists(Class<? extends DatabaseObject> type) {
        return type == Table.class;
    }

    /** If not, Liquibase uses auto-commit, and a change set is not limited to the 100 items of a transaction. */
    @Override
    public boolean supportsDDLInTransaction() {
        return undoesDefinitions;
    }

    /** The driver knows the reserved words. Its list of keywords has others, and lacks those of standard SQL. */
    @Override
    public boolean isReservedWord(String name) {
        if (!(getConnection() instanceof JdbcConnection connection)) {
            return super.isReservedWord(name);
        }
        try (Statement statement = connection.createStatement()) {
            return name.matches("\\w+") && !statement.isSimpleIdentifier(name);
        } catch (SQLException | DatabaseException failure) {
            throw new UnexpectedLiquibaseException(failure);
        }
    }

    @Override
    public String getDatabaseChangeLogTableName() {
        return folded(super.getDatabaseChangeLogTableName());
    }

    @Override
    public String getDatabaseChangeLogLockTableName() {
        return folded(super.getDatabaseChangeLogLockTableName());
    }

    private String folded(String name) {
        return isPostgresql ? name.toLowerCase(Locale.ROOT) : name;
    }

    /** Names are stored as they are written, unless the dialect puts them in lower case. */
    @Override
    public String correctObjectName(String name, Class<? extends DatabaseObject> type) {
        return name == null || quotingStrategy == ObjectQuotingStrategy.QUOTE_ALL_OBJECTS || isQuotedForCase(name)
                ? name
                : folded(name);
    }

    @Override
    public String escapeObjectName(String name, Class<? extends DatabaseObject> type) {
        return isQuotedForCase(name) ? quoteObject(name, type) : super.escapeObjectName(name, type);
    }

    /** Liquibase quotes a name in mixed case for PostgreSQL, and applications rely on that. */
    private boolean isQuotedForCase(@Nullable String name) {
        return isPostgresql
                && quotingStrategy == ObjectQuotingStrategy.LEGACY
                && name != null
                && !name.equals(name.toLowerCase(Locale.ROOT))
                && !name.equals(name.toUpperCase(Locale.ROOT));
    }

    @Override
    public @Nullable String getViewDefinition(CatalogAndSchema schema, String name) throws DatabaseException {
        try (Statement statement = ((JdbcConnection) getConnection()).createStatement();
                ResultSet views = statement.executeQuery("SHOW VIEWS")) {
            while (views.next()) {
                if (views.getString("view_name").equals(name)) {
                    return views.getString("query");
                }
            }
            return null;
        } catch (SQLException failure) {
            throw new DatabaseException(failure);
        }
    }

    /** Refuses a named schema or catalog, because dropping it would drop every table. */
    @Override
    public void dropDatabaseObjects(CatalogAndSchema schema, SnapshotControl control) throws LiquibaseException {
        for (String name :
                Arrays.asList(schema.getSchemaName(), schema.getCatalogName(), defaultSchemaName, defaultCatalogName)) {
            if (name != null && !name.isBlank() && !name.equals(onlySchema)) {
                throw new DatabaseException(noSchema(name));
            }
        }
        try (Statement statement = ((JdbcConnection) getConnection()).createStatement()) {
            if (!Boolean.parseBoolean(statement.getConnection().getClientInfo("MayDropAll"))) {
                throw new DatabaseException(
                        "dropAll would drop the tables of all applications in the account and region; give the URL a tablePrefix, or allowDropAll=true");
            }
            super.dropDatabaseObjects(schema, control);
            // Only now are the sequences gone that tables own.
            for (String sequence : sequences()) {
                statement.execute("DROP SEQUENCE " + statement.enquoteIdentifier(sequence, true));
            }
            commit();
        } catch (SQLException failure) {
            throw new DatabaseException(failure);
        }
    }

    List<String> sequences() throws DatabaseException {
        List<String> names = new ArrayList<>();
        try (Statement statement = ((JdbcConnection) getConnection()).createStatement();
                ResultSet rows = statement.executeQuery("SHOW SEQUENCES")) {
            while (rows.next()) {
                names.add(rows.getString("sequence_name"));
            }
        } catch (SQLException failure) {
            throw new DatabaseException(failure);
        }
        return names;
    }

    static String noSchema(String name) {
        return "Partita has no schemas, so dropping " + name
                + " would drop every table that the URL reaches; if you want that, leave out schemas, defaultSchemaName and defaultCatalogName";
    }
}
