package io.partita.tools.spark;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The changes that make the columns of a table those of the rows that overwrite it. */
final class NewColumns {
    /** A quoted name and its type, as Spark declares them. */
    private static final Pattern COLUMN =
            Pattern.compile("((?:\"[^\"]*\")+) ([A-Za-z ]+?(?:\\([\\d, ]+\\))?)(?: NOT NULL)? *(?:,|$)");

    private final List<String> changes = new ArrayList<>();
    private final Map<String, String> undeclared = new LinkedHashMap<>();
    private final Map<String, String> formerNames = new HashMap<>();

    /**
     * Compares the columns of the new rows with those of the table.
     *
     * @throws SQLException if a key would have to change its type
     */
    NewColumns(Statement statement, String table, String columns) throws SQLException {
        List<MatchResult> wanted = COLUMN.matcher(columns).results().toList();
        wanted.forEach(column -> undeclared.put(column.group(1), column.group(2)));
        try (ResultSet old = statement.executeQuery("DESCRIBE " + table)) {
            while (old.next()) {
                String name = '"' + old.getString("column_name").replace("\"", "\"\"") + '"';
                for (MatchResult column : wanted) {
                    if (column.group(1).equalsIgnoreCase(name)
                            && !old.getString("origin").equals("sampled")) {
                        change(
                                name,
                                old.getString("type"),
                                old.getString("key") != null
                                        || !old.getString("origin").equals("declared"),
                                column);
                    }
                }
            }
        }
    }

    /** The clauses of ALTER TABLE for the empty table. */
    List<String> changes() {
        return changes;
    }

    /** The clauses for the columns that the table does not declare. */
    List<String> additions() {
        return undeclared.entrySet().stream()
                .map(column -> "ADD COLUMN " + column.getKey() + " " + column.getValue())
                .toList();
    }

    /** Those of the new names that the table declares, as it spells them before the changes. */
    List<String> presentNames(List<String> names) {
        return names.stream()
                .filter(name -> !undeclared.containsKey(name))
                .map(name -> formerNames.getOrDefault(name, name))
                .toList();
    }

    private void change(String name, String type, boolean isKey, MatchResult column) throws SQLException {
        undeclared.remove(column.group(1));
        String newType = column.group(2);
        if (isKey && !holds(type, newType)) {
            throw new SQLException("the key column " + name + " is " + type + ", and the new rows have " + newType
                    + "; cast the column, or drop the table first");
        } else if (!isKey && !newType.equalsIgnoreCase(type) && !(holds(type, newType) && !type.contains("("))) {
            changes.add("ALTER COLUMN " + name + " TYPE " + newType);
        }
        if (!isKey && !column.group(1).equals(name)) {
            formerNames.put(column.group(1), name);
            changes.add("RENAME COLUMN " + name + " TO " + column.group(1));
        }
    }

    /** Whether values of the new type are stored without rounding and without a conversion. */
    private static boolean holds(String type, String newType) {
        String kind = kind(type);
        return kind.equals(kind(newType))
                || (type.equals("NUMBER") && kind(newType).equals("whole"));
    }

    private static String kind(String type) {
        String name = type.toUpperCase(Locale.ROOT).replaceAll("\\(.*", "");
        return switch (name) {
            case "TINYINT", "SMALLINT", "INT", "INTEGER", "BIGINT" -> "whole";
            case "NUMBER", "DECIMAL", "NUMERIC", "REAL", "FLOAT", "DOUBLE", "DOUBLE PRECISION" -> "fraction";
            case "STRING", "TEXT", "VARCHAR", "CHAR", "UUID" -> "text";
            case "BLOB", "VARBINARY" -> "BINARY";
            default -> name;
        };
    }
}
