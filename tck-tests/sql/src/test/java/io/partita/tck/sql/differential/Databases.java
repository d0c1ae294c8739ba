package io.partita.tck.sql.differential;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The same tables twice: here, and in the reference database; both in memory, for as long as this is open. */
public final class Databases implements AutoCloseable {
    /** For a query over a few rows: longer than this is a hang. */
    private static final int SECONDS_OF_OURS = 30;

    private static final String LITTLE_MEMORY = "&maxIntermediateBytes=6000";

    private final List<RandomTable> tables;
    private final Connection ours;
    private final Connection reference;

    private final String dialect;

    private Databases(List<RandomTable> tables, Connection ours, Connection reference, String dialect) {
        this.dialect = dialect;
        this.tables = tables;
        this.ours = ours;
        this.reference = reference;
    }

    /** About half of the databases have so little memory that their statements use temporary files. A third have no push-down. */
    static Databases of(List<RandomTable> tables, Reference judge) throws SQLException {
        Connection reference = judge.connect();
        int hash = tables.get(0).ours().hashCode();
        Connection ours = filled(
                tables,
                (hash % 2 == 0 ? LITTLE_MEMORY : "") + "&pushDown=" + (hash % 3 != 0) + "&dialect=" + judge.dialect());
        for (RandomTable table : tables) {

            execute(reference, List.of(table.definition(judge)));
            execute(reference, table.referenceInserts());
        }
        return new Databases(tables, ours, reference, judge.dialect());
    }

    private static Connection filled(List<RandomTable> tables, String properties) throws SQLException {
        Connection ours = DriverManager.getConnection(
                "jdbc:partita:mem:?scanPolicy=allow&queryTimeout=" + SECONDS_OF_OURS + properties);
        for (RandomTable table : tables) {
            execute(ours, List.of(table.ours()));
            execute(ours, table.inserts());
        }
        return ours;
    }

    /** A copy of our tables, with the usual memory. */
    Connection connectWithRoom() throws SQLException {
        return filled(tables, "&dialect=" + dialect);
    }

    public static void execute(Connection connection, List<String> statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String text : statements) {
                statement.execute(text);
            }
        }
    }

    boolean isInPostgresql() {
        return dialect.equals("postgresql");
    }

    Connection ours() {
        return ours;
    }

    Connection reference() {
        return reference;
    }

    @Override
    public void close() throws SQLException {
        ours.close();
        reference.close();
    }
}
