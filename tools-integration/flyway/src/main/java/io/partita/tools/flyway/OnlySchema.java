package io.partita.tools.flyway;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.internal.database.base.Schema;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;

/** All tables, views and sequences of the database, as the schema that Flyway needs. */
final class OnlySchema extends Schema<MigratedDatabase, MigratedTable> {

    OnlySchema(JdbcTemplate jdbc, MigratedDatabase database, String name) {
        super(jdbc, database, name);
    }

    /** The names of the tables of a JDBC table type. */
    List<String> names(String type) throws SQLException {
        List<String> names = new ArrayList<>();
        try (ResultSet tables = database.getJdbcMetaData().getTables(null, null, "%", new String[] {type})) {
            while (tables.next()) {
                names.add(tables.getString("TABLE_NAME"));
            }
        }
        return names;
    }

    private List<String> sequences() throws SQLException {
        return jdbcTemplate.queryForStringList("SHOW SEQUENCES");
    }

    @Override
    protected boolean doExists() {
        return true;
    }

    @Override
    protected boolean doEmpty() throws SQLException {
        return names("TABLE").isEmpty()
                && names("VIEW").isEmpty()
                && names("MATERIALIZED VIEW").isEmpty()
                && sequences().isEmpty();
    }

    @Override
    protected void doCreate() {
        // It always exists.
    }

    @Override
    protected void doDrop() throws SQLException {
        doClean();
    }

    @Override
    protected void doClean() throws SQLException {
        if (!Boolean.parseBoolean(jdbcTemplate.getConnection().getClientInfo("MayDropAll"))) {
            throw new FlywayException(
                    "clean would drop the tables of all applications in the account and region; give the URL a tablePrefix, or allowDropAll=true");
        }
        drop("MATERIALIZED VIEW", names("MATERIALIZED VIEW"));
        drop("VIEW", names("VIEW"));
        drop("TABLE", names("TABLE"));
        drop("SEQUENCE", sequences());
    }

    private void drop(String kind, List<String> names) throws SQLException {
        for (String each : names) {
            jdbcTemplate.execute("DROP " + kind + " IF EXISTS " + database.quote(each)
                    + (kind.equals("SEQUENCE") ? "" : " CASCADE"));
        }
    }

    @Override
    protected MigratedTable[] doAllTables() throws SQLException {
        return names("TABLE").stream().map(this::getTable).toArray(MigratedTable[]::new);
    }

    @Override
    public MigratedTable getTable(String table) {
        return new MigratedTable(jdbcTemplate, database, this, table);
    }
}
