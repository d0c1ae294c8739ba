package io.partita.tck.sql.pgclients;

import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What PostgreSQL's JDBC driver lists of the schema, as lines of text. */
final class PgjdbcListings {
    private static final Set<String> ESTIMATES = Set.of("CARDINALITY", "PAGES");

    private final List<String> lines = new ArrayList<>();

    private PgjdbcListings() {}

    static List<String> of(DatabaseMetaData database) throws SQLException {
        PgjdbcListings listings = new PgjdbcListings();
        listings.add(database.getCatalogs(), "partita");
        listings.add(database.getSchemas());
        listings.add(database.getTables(null, "public", "%", null));
        for (String table : List.of("customers", "orders", "Notes", "buyers")) {
            listings.add(database.getColumns(null, "public", table, "%"));
            listings.add(database.getPrimaryKeys(null, "public", table));
            listings.add(database.getImportedKeys(null, "public", table));
            listings.add(database.getExportedKeys(null, "public", table));
            listings.add(database.getIndexInfo(null, "public", table, false, true));
            listings.add(database.getBestRowIdentifier(null, "public", table, DatabaseMetaData.bestRowSession, true));
        }
        listings.add(database.getTypeInfo(), "_?(int4|mood|postcode)\\|.*");
        listings.add(database.getUDTs(null, "public", "post%", null));
        listings.add(database.getFunctions(null, "public", "%"));
        listings.add(database.getProcedures(null, "public", "%"));
        listings.add(database.getTablePrivileges(null, "public", "orders"));
        listings.add(database.getColumnPrivileges(null, "public", "orders", "total"));
        listings.lines.add(database.getDefaultTransactionIsolation() + " "
                + database.getSQLKeywords().contains("limit"));
        return listings.lines;
    }

    private void add(ResultSet rows) throws SQLException {
        lines.addAll(text(rows));
    }

    /** Adds the rows that match, of a listing that is longer on PostgreSQL. */
    private void add(ResultSet rows, String pattern) throws SQLException {
        text(rows).stream().filter(line -> line.matches(pattern)).sorted().forEach(lines::add);
    }

    private static List<String> text(ResultSet rows) throws SQLException {
        List<String> text = new ArrayList<>();
        try (rows) {
            while (rows.next()) {
                List<String> cells = new ArrayList<>();
                for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                    if (!ESTIMATES.contains(rows.getMetaData().getColumnLabel(column))) {
                        cells.add(rows.getString(column));
                    }
                }
                text.add(String.join("|", cells));
            }
        }
        return text;
    }
}
