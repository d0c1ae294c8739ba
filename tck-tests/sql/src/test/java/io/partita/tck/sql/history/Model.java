package io.partita.tck.sql.history;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What the tables of a history hold, and what each statement answers, if the statements run one after another. */
final class Model {
    static final String CREATE =
            "CREATE TABLE items (id INT PRIMARY KEY, shelf INT NOT NULL, v NUMERIC, note INT) WITH (writers = 'sql')";
    private static final String DUPLICATE = "!23505";
    private static final String NO_TABLE = "!42P01";

    private record Row(long v, int note) {}

    /** @param noteName what the last column is called */
    private record Table(SortedMap<Integer, Row> rows, String noteName, boolean hasUniqueNotes) {
        Table {
            rows = new TreeMap<>(rows);
        }

        Table copy() {
            return new Table(rows, noteName, hasUniqueNotes);
        }
    }

    private final Map<String, Table> tables = new TreeMap<>(Map.of("items", new Table(new TreeMap<>(), "note", false)));
    private final Map<String, Table> backups = new TreeMap<>();

    Model copy() {
        Model copy = new Model();
        tables.forEach((name, table) -> copy.tables.put(name, table.copy()));
        copy.backups.putAll(backups);
        return copy;
    }

    /** Equal for models in the same state. */
    Object content() {
        return List.of(tables, backups);
    }

    List<String> tables() {
        return List.copyOf(tables.keySet());
    }

    List<String> backups() {
        return List.copyOf(backups.keySet());
    }

    String noteName(String table) {
        return tables.get(table).noteName();
    }

    boolean hasUniqueNotes(String table) {
        return tables.get(table).hasUniqueNotes();
    }

    String insert(String name, int id, int note) {
        Table table = tables.get(name);
        if (table.rows().containsKey(id)
                || (table.hasUniqueNotes() && table.rows().values().stream().anyMatch(row -> row.note() == note))) {
            return DUPLICATE;
        }
        table.rows().put(id, new Row(1, note));
        return "1";
    }

    String increment(String table, int id) {
        return tables.get(table).rows().computeIfPresent(id, (key, row) -> new Row(row.v() + 1, row.note())) == null
                ? "0"
                : "1";
    }

    String delete(String table, int id) {
        return tables.get(table).rows().remove(id) == null ? "0" : "1";
    }

    String triple(String table) {
        tables.get(table).rows().replaceAll((id, row) -> new Row(3 * row.v(), row.note()));
        return Client.DONE;
    }

    String truncate(String table) {
        tables.get(table).rows().clear();
        return Client.DONE;
    }

    String renameNote(String name, String noteName) {
        tables.compute(name, (key, table) -> new Table(table.rows(), noteName, table.hasUniqueNotes()));
        return Client.DONE;
    }

    String setUniqueNotes(String name, boolean areUnique) {
        Table table = tables.get(name);
        if (areUnique == table.hasUniqueNotes()) {
            // No read shows whether a backup was taken before a constraint or after it.
            return areUnique ? "!42000" : "!42704";
        } else if (areUnique
                && table.rows().values().stream().map(Row::note).distinct().count()
                        < table.rows().size()) {
            return DUPLICATE;
        }
        tables.put(name, new Table(table.rows(), table.noteName(), areUnique));
        return Client.DONE;
    }

    String backUp(String backup) {
        backups.put(backup, tables.get("items").copy());
        return Client.DONE;
    }

    String restore(String backup, String table) {
        tables.put(table, backups.get(backup).copy());
        return Client.DONE;
    }

    String read(String name) {
        Table table = tables.get(name);
        return table == null
                ? NO_TABLE
                : table.rows().entrySet().stream()
                        .map(row -> "id=%d shelf=0 v=%d %s=%d"
                                .formatted(
                                        row.getKey(),
                                        row.getValue().v(),
                                        table.noteName(),
                                        row.getValue().note()))
                        .collect(Collectors.joining("; "));
    }
}
