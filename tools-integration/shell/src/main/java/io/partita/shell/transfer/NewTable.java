package io.partita.shell.transfer;

import io.partita.shell.source.ColumnType;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table that an import creates: a document table with a key, or else a SQL table with the columns of the file.
 *
 * @param keys the partition key of a document table, and its sort key if there is one
 * @param primaryKey of a SQL table; none for one that keeps every record
 * @param types those that the user has chosen for columns of a SQL table, in place of the proposed ones
 */
public record NewTable(String table, List<KeyColumn> keys, List<String> primaryKey, Map<String, ProposedType> types) {
    /** The table is open, so it keeps the attributes that it does not declare. */
    private static final int MOST_DECLARED = 250;

    /** The dialect postgresql cuts longer names. */
    private static final int LONGEST_NAME = 63;

    static final Set<ColumnType> KEY_TYPES = Set.of(ColumnType.TEXT, ColumnType.NUMBER, ColumnType.BINARY);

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
        primaryKey = List.copyOf(primaryKey);
        types = Map.copyOf(types);
    }

    public NewTable(String table, List<KeyColumn> keys) {
        this(table, keys, List.of(), Map.of());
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
        return new NewTable(table, typed, primaryKey, types);
    }

    /** The statement that creates the table for a file. */
    String statement(FileSurvey file) {
        if (!keys.isEmpty()) {
            return statement();
        }
        Stream<String> key = Stream.of(primaryKey)
                .filter(names -> !names.isEmpty())
                .map(names ->
                        names.stream().map(SqlName::quoted).collect(Collectors.joining(", ", "PRIMARY KEY (", ")")));
        Stream<String> columns = declarable(file).stream()
                .map(column -> SqlName.quoted(column.name()) + " "
                        + types.getOrDefault(column.name(), column.type()).sqlName());
        return Stream.concat(columns, key)
                .collect(Collectors.joining(
                        ", ", "CREATE TABLE " + SqlName.quoted(table) + " (", ") WITH (columns = 'open')"));
    }

    /** The statement that creates a document table. */
    String statement() {
        return keys.stream()
                .map(key -> SqlName.quoted(key.name()) + " " + typeName(key.typeOrText())
                        + (key.equals(keys.get(0)) ? " PARTITION KEY" : " SORT KEY"))
                .collect(Collectors.joining(", ", "CREATE TABLE IF NOT EXISTS " + SqlName.quoted(table) + " (", ")"));
    }

    /** The columns of a file that a SQL table declares. One that differs from another only in case would take the other's values. */
    public static List<ColumnProfile> declarable(FileSurvey file) {
        Map<String, Long> alike = file.columns().stream()
                .collect(
                        Collectors.groupingBy(column -> column.name().toLowerCase(Locale.ROOT), Collectors.counting()));
        return file.columns().stream()
                .filter(column -> alike.get(column.name().toLowerCase(Locale.ROOT)) == 1)
                .filter(column -> !column.name().isEmpty()
                        && column.name().getBytes(StandardCharsets.UTF_8).length <= LONGEST_NAME)
                .limit(MOST_DECLARED)
                .toList();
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

    Set<String> wholeColumns() {
        return types.keySet().stream()
                .filter(name -> types.get(name) == ProposedType.BIGINT)
                .collect(Collectors.toSet());
    }

    /** What the table will demand of its items. */
    public TableKey key() {
        List<String> names =
                keys.isEmpty() ? primaryKey : keys.stream().map(KeyColumn::name).toList();
        Map<String, ColumnType> demanded = new HashMap<>();
        keys.forEach(key -> demanded.putIfAbsent(key.name(), key.typeOrText()));
        types.forEach((name, type) -> demanded.put(name, type.readAs()));
        return new TableKey(names, demanded, names, Set.copyOf(names));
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
