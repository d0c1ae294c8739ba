package io.partita.workbench;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The foreign keys by which the deletion of a row changes other rows, as a document for the page. */
final class DeleteActions {
    private static final Map<Integer, String> ACTIONS = Map.of(
            DatabaseMetaData.importedKeyCascade,
            "CASCADE",
            DatabaseMetaData.importedKeySetNull,
            "SET NULL",
            DatabaseMetaData.importedKeySetDefault,
            "SET DEFAULT");

    private record ForeignKey(String table, String name, String onDelete) {
        Map<String, Object> document(Map<String, String> references) {
            return Map.of(
                    "table",
                    table,
                    "onDelete",
                    onDelete,
                    "columns",
                    List.copyOf(references.keySet()),
                    "referenced",
                    List.copyOf(references.values()));
        }
    }

    private DeleteActions() {}

    static Map<String, Object> of(Connection connection, String parent) throws SQLException {
        Map<ForeignKey, Map<String, String>> references = new LinkedHashMap<>();
        try (ResultSet rows = connection.getMetaData().getExportedKeys(null, null, parent)) {
            while (rows.next()) {
                String action = ACTIONS.get(rows.getInt("DELETE_RULE"));
                if (action != null) {
                    ForeignKey key = new ForeignKey(rows.getString("FKTABLE_NAME"), rows.getString("FK_NAME"), action);
                    references
                            .computeIfAbsent(key, first -> new LinkedHashMap<>())
                            .put(rows.getString("FKCOLUMN_NAME"), rows.getString("PKCOLUMN_NAME"));
                }
            }
        }
        return Map.of(
                "keys",
                references.entrySet().stream()
                        .map(each -> each.getKey().document(each.getValue()))
                        .toList());
    }
}
