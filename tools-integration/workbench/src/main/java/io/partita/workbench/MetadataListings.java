package io.partita.workbench;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The listings of the driver's metadata, as a document for the page. Each value is text, NULL is empty, and a data type has its name. */
final class MetadataListings {

    private MetadataListings() {}

    /** Reads the listings in the order of their names. */
    static Map<String, Object> of(Connection connection, List<String> names, String table) throws SQLException {
        Map<String, Object> listings = new HashMap<>();
        for (String name : names) {
            try (ResultSet rows = open(connection.getMetaData(), name, table)) {
                listings.put(name, read(rows));
            }
        }
        return listings;
    }

    private static ResultSet open(DatabaseMetaData metadata, String listing, String table) throws SQLException {
        return switch (listing) {
            case "tables" ->
                metadata.getTables(
                        null, null, table.isEmpty() ? "%" : pattern(table, metadata.getSearchStringEscape()), null);
            case "columns" -> metadata.getColumns(null, null, pattern(table, metadata.getSearchStringEscape()), "%");
            case "primaryKeys" -> metadata.getPrimaryKeys(null, null, table);
            case "indexes" -> metadata.getIndexInfo(null, null, table, false, true);
            case "importedKeys" -> metadata.getImportedKeys(null, null, table);
            case "exportedKeys" -> metadata.getExportedKeys(null, null, table);
            default -> throw new IllegalArgumentException("the workbench has no such listing");
        };
    }

    private static String pattern(String name, String escape) {
        return name.replace(escape, escape + escape).replace("_", escape + "_").replace("%", escape + "%");
    }

    private static List<Map<String, String>> read(ResultSet rows) throws SQLException {
        List<Map<String, String>> listing = new ArrayList<>();
        while (rows.next()) {
            Map<String, String> row = new HashMap<>();
            for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                String label = rows.getMetaData().getColumnLabel(column);
                Object value =
                        label.equals("DATA_TYPE") ? JDBCType.valueOf(rows.getInt(column)) : rows.getObject(column);
                row.put(label, Objects.toString(value, ""));
            }
            listing.add(row);
        }
        return listing;
    }
}
