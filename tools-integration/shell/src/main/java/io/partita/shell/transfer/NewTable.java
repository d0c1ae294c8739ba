package io.partita.shell.transfer;

import io.partita.shell.source.ColumnType;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A table to make: its key as it is written on the command line, {@code country:string,id:number}.
 *
 * @param keys partition key, and sort key if there is one; none for a table that keeps every row
 */
public record NewTable(String table, List<KeyColumn> keys) {
    /** The table declares only one of the file's columns, and must take the others too. */
    private static final String OPEN_COLUMNS = " WITH (columns = 'open')";

    private static final Set<ColumnType> KEY_TYPES = Set.of(ColumnType.TEXT, ColumnType.NUMBER, ColumnType.BINARY);

    /**
     * A key attribute.
     *
     * @param type TEXT, NUMBER or BINARY; AUTO if it is not chosen yet
     */
    public record KeyColumn(String name, ColumnType type) {
        private ColumnType typeOrText() {
            return type == ColumnType.AUTO ? ColumnType.TEXT : type;
        }
    }

    public NewTable {
        keys = List.copyOf(keys);
    }

    /**
     * Reads a key; a type that is left out is AUTO.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static NewTable of(String table, String key) {
        List<KeyColumn> keys = new ArrayList<>();
        for (String part : key.split(",", -1)) {
            int colon = part.lastIndexOf(':');
            String name = (colon < 0 ? part : part.substring(0, colon)).strip();
            ColumnType type = colon < 0
                    ? ColumnType.AUTO
                    : ColumnType.named(part.substring(colon + 1).strip());
            if (name.isEmpty() || (colon >= 0 && !KEY_TYPES.contains(type))) {
                throw new IllegalArgumentException(
                        "\"" + part + "\" is not a key attribute; write NAME, NAME:string, NAME:number or NAME:binary");
            }
            keys.add(new KeyColumn(name, type));
        }
        if (keys.size() > 2) {
            throw new IllegalArgumentException(
                    "a key has a partition key and at most one sort key, not " + keys.size() + " attributes: " + key);
        }
        return new NewTable(table, keys);
    }

    /** Gives each key attribute without a type the one that is offered for its name, if a key can have that type. */
    public NewTable withTypes(Function<String, ColumnType> offered) {
        List<KeyColumn> typed = new ArrayList<>();
        for (KeyColumn key : keys) {
            ColumnType type = key.type() == ColumnType.AUTO ? offered.apply(key.name()) : key.type();
            typed.add(KEY_TYPES.contains(type) ? new KeyColumn(key.name(), type) : key);
        }
        return new NewTable(table, typed);
    }

    /** The statement that makes the table, unless it is there. */
    public String statement() {
        return keys.stream()
                .map(key -> SqlName.quoted(key.name()) + " " + typeName(key.typeOrText())
                        + (key.equals(keys.get(0)) ? " PARTITION KEY" : " SORT KEY"))
                .collect(Collectors.joining(", ", "CREATE TABLE IF NOT EXISTS " + SqlName.quoted(table) + " (", ")"));
    }

    /** Makes the table, unless it is there. */
    public void create(Connection connection, KeySample records) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(keys.isEmpty() ? withoutKey(records) + OPEN_COLUMNS : statement());
        }
    }

    /** Its one declared column spreads the rows over partitions. A column named id would become the primary key. */
    private String withoutKey(KeySample records) throws SQLException {
        String column = records.names().stream()
                .filter(name -> !name.equalsIgnoreCase("id"))
                .findFirst()
                .orElseThrow(() ->
                        new SQLException("the file has no column by which to spread its rows; name a key with --key"));
        ColumnType type = records.typeOf(column);
        return "CREATE TABLE IF NOT EXISTS " + SqlName.quoted(table) + " (" + SqlName.quoted(column) + " "
                + (type == ColumnType.AUTO ? "ANY" : typeName(type)) + ")";
    }

    /** Removes the table, which was made for items of which none could be written; if others wrote any, it stays. */
    public void dropEmpty(Connection connection) throws SQLException {
        String name = SqlName.quoted(table);
        try (Statement statement = connection.createStatement()) {
            boolean isEmpty;
            try (ResultSet items = statement.executeQuery("SELECT /*+ SCAN(allow) */ * FROM " + name + " LIMIT 1")) {
                isEmpty = !items.next();
            }
            if (isEmpty) {
                statement.execute("DROP TABLE " + name);
            }
        }
    }

    /** What the table will demand of its items. */
    public TableKey key() {
        List<String> names = keys.stream().map(KeyColumn::name).toList();
        return new TableKey(
                names,
                keys.stream()
                        .collect(Collectors.toMap(KeyColumn::name, KeyColumn::typeOrText, (first, second) -> first)),
                names,
                Set.copyOf(names));
    }

    /**
     * Checks the table that is there already.
     *
     * @throws SQLException if it has another key
     */
    public void requireSameKey(TableKey found) throws SQLException {
        List<KeyColumn> there = found.attributes().stream()
                .map(name -> new KeyColumn(name, found.keyType(name)))
                .toList();
        if (!there.equals(withTypes(found::keyType).keys())) {
            throw new SQLException("the table " + table + " exists already, with the key " + words(there) + " and not "
                    + words(keys) + "; to import into it, leave out --create and --key, or name another table");
        }
    }

    private static String words(List<KeyColumn> columns) {
        return columns.stream()
                .map(column -> column.type() == ColumnType.AUTO
                        ? column.name()
                        : column.name() + ":" + typeName(column.type()).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(","));
    }

    private static String typeName(ColumnType type) {
        return type == ColumnType.TEXT ? "STRING" : type.name().toUpperCase(Locale.ROOT);
    }
}
