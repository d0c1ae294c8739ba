package io.partita.shell.transfer;

import io.partita.shell.session.NamePattern;
import io.partita.shell.source.ColumnType;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a table says of its items.
 *
 * @param attributes of the primary key, partition key first
 * @param types of all key attributes, those of indexes among them, and of the columns that are declared
 * @param required the attributes of the primary key that have no default and are no identity
 * @param names the names of all attributes, declared or sampled, in the order of {@code SELECT *}
 * @param sampled the types of the undeclared attributes that have one
 * @param whole the declared columns of whole numbers
 */
public record TableKey(
        List<String> attributes,
        Map<String, ColumnType> types,
        List<String> required,
        Set<String> names,
        Map<String, ColumnType> sampled,
        Set<String> whole) {
    /** What the metadata remarks of columns that nobody has declared. */
    private static final String SAMPLED = "seen in a sample";

    public TableKey(List<String> attributes, Map<String, ColumnType> types, List<String> required, Set<String> names) {
        this(attributes, types, required, names, Map.of(), Set.of());
    }

    public TableKey {
        sampled = Map.copyOf(sampled);
        attributes = List.copyOf(attributes);
        types = Map.copyOf(types);
        required = List.copyOf(required);
        names = Collections.unmodifiableSet(new LinkedHashSet<>(names));
    }

    /** The keys and the declared columns, in their order. */
    List<String> declared() {
        return names.stream().filter(types::containsKey).toList();
    }

    /** The key of a table, or nothing if there is no such table. */
    public static Optional<TableKey> of(Connection connection, String table) throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        Map<Integer, String> keys = new TreeMap<>();
        try (ResultSet rows = metadata.getPrimaryKeys(null, null, table)) {
            while (rows.next()) {
                keys.put(rows.getInt("KEY_SEQ"), rows.getString("COLUMN_NAME"));
            }
        }
        return Optional.of(withColumns(List.copyOf(keys.values()), metadata, table))
                .filter(found -> !found.names().isEmpty());
    }

    private static TableKey withColumns(List<String> keys, DatabaseMetaData metadata, String table)
            throws SQLException {
        List<String> required = new ArrayList<>(keys);
        Map<String, ColumnType> types = new HashMap<>();
        Map<String, ColumnType> sampled = new HashMap<>();
        Set<String> names = new LinkedHashSet<>();
        Set<String> whole = new HashSet<>();
        boolean isView;
        try (ResultSet views = metadata.getTables(null, null, NamePattern.of(table, metadata), new String[] {"VIEW"})) {
            isView = views.next();
        }
        try (ResultSet rows = metadata.getColumns(null, null, NamePattern.of(table, metadata), "%")) {
            while (rows.next()) {
                names.add(rows.getString("COLUMN_NAME"));
                if (rows.getString("COLUMN_DEF") != null || "YES".equals(rows.getString("IS_AUTOINCREMENT"))) {
                    required.remove(rows.getString("COLUMN_NAME"));
                }
                String typeName = String.valueOf(rows.getString("TYPE_NAME"));
                boolean isOfAnyType = typeName.equalsIgnoreCase("ANY")
                        || typeName.toUpperCase(Locale.ROOT).startsWith("JSONB");
                if (isDeclared(rows) && !(isView && isOfAnyType)) {
                    if (Set.of(Types.SMALLINT, Types.INTEGER, Types.BIGINT).contains(rows.getInt("DATA_TYPE"))) {
                        whole.add(rows.getString("COLUMN_NAME"));
                    }
                    types.put(rows.getString("COLUMN_NAME"), type(rows.getInt("DATA_TYPE"), typeName));
                } else if (!isOfAnyType) {
                    sampled.put(
                            rows.getString("COLUMN_NAME"),
                            type(rows.getInt("DATA_TYPE"), typeName).stored());
                }
            }
        }
        return new TableKey(keys, types, required, names, sampled, whole);
    }

    /** The type of the values of a key attribute. */
    ColumnType keyType(String name) {
        return types.getOrDefault(name, ColumnType.TEXT).stored();
    }

    /** The types of the declared columns, and of the sampled attributes. */
    public Map<String, ColumnType> allTypes() {
        Map<String, ColumnType> all = new HashMap<>(sampled);
        all.putAll(types);
        return all;
    }

    /** Maps, lists and sets tell themselves by name only. */
    private static ColumnType type(int jdbcType, String name) {
        return switch (jdbcType) {
            case Types.DECIMAL, Types.NUMERIC, Types.INTEGER, Types.BIGINT, Types.DOUBLE -> ColumnType.NUMBER;
            case Types.BOOLEAN -> ColumnType.BOOLEAN;
            case Types.DATE, Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> ColumnType.DATE;
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY -> ColumnType.BINARY;
            default ->
                switch (name.toUpperCase(Locale.ROOT)) {
                    case "STRING SET", "SS" -> ColumnType.STRING_SET;
                    case "NUMBER SET", "NS" -> ColumnType.NUMBER_SET;
                    case "BINARY SET", "BS" -> ColumnType.BINARY_SET;
                    case "MAP", "STRUCT", "JSON", "JSONB", "M", "LIST", "ARRAY", "L" -> ColumnType.JSON;
                    case "ANY" -> ColumnType.AUTO;
                    default -> ColumnType.TEXT;
                };
        };
    }

    /** Whether a row of the metadata describes a column that was declared, and not only sampled. */
    static boolean isDeclared(ResultSet column) throws SQLException {
        String remarks = column.getString("REMARKS");
        return remarks == null || !remarks.startsWith(SAMPLED);
    }
}
