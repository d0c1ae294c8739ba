package io.partita.examples.patterns;

import static io.partita.examples.patterns.CostSheet.execute;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Keeps a table in step with its twin in PostgreSQL, in both directions.
 *
 * <p>Each write raises the version of its row and names its origin. A copy replaces only a row with a lower pair of
 * the two. So both sides choose the same winner of a conflict, and a repeated copy changes nothing.
 */
public final class RelationalSync {
    private static final String COPY = """
            INSERT INTO customers VALUES (?, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE
            SET name = EXCLUDED.name, deleted = EXCLUDED.deleted, version = EXCLUDED.version, origin = EXCLUDED.origin
            WHERE customers.version < EXCLUDED.version
                OR (customers.version = EXCLUDED.version AND customers.origin < EXCLUDED.origin)""";

    private RelationalSync() {}

    /** Takes the JDBC URL of an empty PostgreSQL database, whose driver must be on the class path. */
    public static void main(String[] arguments) throws SQLException {
        if (arguments.length != 1) {
            throw new IllegalArgumentException("Give the JDBC URL of an empty PostgreSQL database");
        }
        try (Connection partita = DriverManager.getConnection(CostSheet.DATABASE);
                Connection postgres = DriverManager.getConnection(arguments[0])) {
            System.out.print(run(partita, postgres));
        }
    }

    static void create(Connection partita, Connection postgres) throws SQLException {
        String table =
                "CREATE TABLE customers (id INT PRIMARY KEY, name TEXT, deleted BOOLEAN, version INT, origin TEXT)";
        execute(partita, table + " WITH (stream = 'new')");
        execute(postgres, table);
        execute(postgres, "CREATE TABLE outbox (position BIGSERIAL PRIMARY KEY, LIKE customers)");
        execute(postgres, """
                CREATE FUNCTION to_outbox() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    INSERT INTO outbox (id, name, deleted, version, origin) SELECT NEW.*;
                    RETURN NULL;
                END $$""");
        execute(postgres, """
                CREATE TRIGGER changed AFTER INSERT OR UPDATE ON customers
                FOR EACH ROW WHEN (NEW.origin = 'postgres') EXECUTE FUNCTION to_outbox()""");
    }

    /** How applications write on either side. A deleted row stays as a tombstone, so that it keeps its version. */
    static void save(Connection database, String origin, int id, String name, boolean deleted) throws SQLException {
        execute(database, """
                INSERT INTO customers VALUES (?, ?, ?, 1, ?) ON CONFLICT (id) DO UPDATE
                SET name = EXCLUDED.name, deleted = EXCLUDED.deleted, version = customers.version + 1,
                    origin = EXCLUDED.origin""", id, name, deleted, origin);
    }

    /** Copies the changes of both sides, and returns how many rows that has changed. */
    static int exchange(Connection partita, Connection postgres) throws SQLException {
        int changed = 0;
        try (Statement statement = partita.createStatement();
                ResultSet change = statement.executeQuery(
                        "SELECT new.id, new.name, new.deleted, new.version, new.origin FROM CHANGES(customers)"
                                + " WHERE new.origin = 'partita'")) {
            while (change.next()) {
                changed += copy(change, postgres);
            }
        }
        try (Statement statement = postgres.createStatement();
                ResultSet change = statement.executeQuery(
                        "SELECT id, name, deleted, version, origin, position FROM outbox ORDER BY position")) {
            while (change.next()) {
                changed += copy(change, partita);
                execute(postgres, "DELETE FROM outbox WHERE position = ?", change.getLong("position"));
            }
        }
        return changed;
    }

    private static int copy(ResultSet change, Connection target) throws SQLException {
        try (PreparedStatement copy = target.prepareStatement(COPY)) {
            copy.setInt(1, change.getInt(1));
            copy.setString(2, change.getString(2));
            copy.setBoolean(3, change.getBoolean(3));
            copy.setInt(4, change.getInt(4));
            copy.setString(5, change.getString(5));
            return copy.executeUpdate();
        }
    }

    static CostSheet run(Connection partita, Connection postgres) throws SQLException {
        create(partita, postgres);
        for (int id = 1; id <= 50; id++) {
            save(postgres, "postgres", id, "Customer " + id, false);
        }
        exchange(partita, postgres);
        save(postgres, "postgres", 7, "Ada", false);

        CostSheet sheet = new CostSheet();
        sheet.measure("Copy the changed row", partita, COPY, 7, "Ada", false, 2, "postgres");
        try (Statement all = postgres.createStatement();
                ResultSet row = all.executeQuery("SELECT * FROM customers");
                PreparedStatement replace = partita.prepareStatement("UPSERT INTO customers VALUES (?, ?, ?, ?, ?)")) {
            while (row.next()) {
                for (int column = 1; column <= 5; column++) {
                    replace.setObject(column, row.getObject(column));
                }
                replace.addBatch();
            }
            sheet.add("Naive: copy the table", replace, replace.executeBatch().length + " rows", List.of());
        }
        return sheet;
    }
}
