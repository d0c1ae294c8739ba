package io.partita.tck.sql.history;

import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** Draws statements, each with its effect on the model. */
final class RandomStatements {
    private static final int IDS = 5;

    record Statement(String sql, Function<Model, String> effect) {
        @Override
        public String toString() {
            return sql;
        }
    }

    private final Random random;
    private int names;

    RandomStatements(Random random) {
        this.random = random;
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    static Statement read(String table) {
        return new Statement("SELECT * FROM " + table + " ORDER BY id", model -> model.read(table));
    }

    Statement insert(String table) {
        int id = random.nextInt(IDS);
        int note = random.nextInt(2 * IDS);
        return new Statement(
                "INSERT INTO %s VALUES (%d, 0, 1, %d)".formatted(table, id, note),
                model -> model.insert(table, id, note));
    }

    /** One that is valid before and after any other. */
    Statement concurrent(String table) {
        int id = random.nextInt(IDS);
        return switch (random.nextInt(9)) {
            case 0, 1, 2 -> insert(table);
            case 3, 4 ->
                new Statement(
                        "UPDATE %s SET v = v + 1 WHERE id = %d".formatted(table, id),
                        model -> model.increment(table, id));
            case 5 ->
                new Statement("DELETE FROM %s WHERE id = %d".formatted(table, id), model -> model.delete(table, id));
            case 6 -> triple(table);
            case 7 -> backUp();
            default -> read(table);
        };
    }

    /** One that is valid in this state. */
    Statement definition(String table, Model state) {
        String alter = "ALTER TABLE " + table;
        String name = "name" + ++names;
        boolean isUnique = state.hasUniqueNotes(table);
        return switch (random.nextInt(12)) {
            case 0, 1 -> triple(table);
            case 2, 3 ->
                new Statement(
                        alter + " RENAME COLUMN " + state.noteName(table) + " TO " + name,
                        model -> model.renameNote(table, name));
            case 4, 5 ->
                new Statement(
                        alter + " DROP PRIMARY KEY, ADD PRIMARY KEY "
                                + any(List.of("(id)", "(id, shelf)", "(shelf, id)")),
                        model -> Client.DONE);
            case 6, 7 ->
                new Statement(
                        alter
                                + (isUnique
                                        ? " DROP CONSTRAINT notes"
                                        : " ADD CONSTRAINT notes UNIQUE (" + state.noteName(table) + ")"),
                        model -> model.setUniqueNotes(table, !isUnique));
            case 8 -> new Statement("TRUNCATE " + table, model -> model.truncate(table));
            case 9 -> backUp();
            default -> state.backups().isEmpty() ? backUp() : restore(any(state.backups()));
        };
    }

    Statement restore(String backup) {
        String table = "copy" + ++names;
        return new Statement(
                "RESTORE TABLE items AS " + table + " FROM BACKUP '" + backup + "'",
                model -> model.restore(backup, table));
    }

    private Statement backUp() {
        String name = "backup" + ++names;
        return new Statement("BACKUP TABLE items AS '" + name + "'", model -> model.backUp(name));
    }

    private static Statement triple(String table) {
        return new Statement(
                "ALTER TABLE " + table + " ALTER COLUMN v TYPE NUMERIC USING v * 3", model -> model.triple(table));
    }
}
