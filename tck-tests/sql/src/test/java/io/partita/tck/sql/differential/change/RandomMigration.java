package io.partita.tck.sql.differential.change;

import java.util.List;
import java.util.Random;

/** Random definitions, changes and writes for a parent and a child table, from few values, so that they often collide. */
final class RandomMigration {
    private static final List<String> ACTIONS = List.of("NO ACTION", "RESTRICT", "CASCADE", "CASCADE", "SET NULL");

    private final Random random;

    RandomMigration(long seed) {
        this.random = new Random(seed);
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    List<String> tables() {
        return List.of(
                "CREATE TABLE par (a INT NOT NULL, b INT, c INT, t VARCHAR(5), CONSTRAINT par_key PRIMARY KEY (a)"
                        + pick("", ", CONSTRAINT k1 UNIQUE (b)", ", CONSTRAINT k1 UNIQUE (b, c)") + ")",
                "CREATE TABLE kid (a INT NOT NULL, b INT, c INT, t VARCHAR(5)"
                        + pick(
                                "",
                                ", CONSTRAINT kid_key PRIMARY KEY (a)",
                                ", CONSTRAINT kid_key PRIMARY KEY (a, c)",
                                ", CONSTRAINT kid_key PRIMARY KEY (c, t, a)")
                        + ", CONSTRAINT k2 " + foreignKey() + ")");
    }

    private String foreignKey() {
        return "FOREIGN KEY (b) REFERENCES par (a) ON DELETE " + ACTIONS.get(random.nextInt(ACTIONS.size()))
                + " ON UPDATE " + pick("NO ACTION", "CASCADE", "SET NULL");
    }

    String next() {
        return random.nextInt(6) == 0 ? change(pick("par", "kid")) : write(pick("par", "kid"));
    }

    private String number() {
        return random.nextInt(9) == 0 ? "NULL" : String.valueOf(random.nextInt(6));
    }

    private String text() {
        return pick("''", "'x'", "'X'", "'y'", "'z'", "NULL");
    }

    private String row() {
        return "(" + random.nextInt(8) + ", " + number() + ", " + number() + ", " + text() + ")";
    }

    String condition() {
        return pick(
                "a = " + random.nextInt(8),
                "b = " + random.nextInt(6),
                "c > " + random.nextInt(6),
                "t = " + text(),
                "LOWER(t) = 'x'",
                "b IS NULL",
                "b = " + random.nextInt(6) + " AND c <= " + random.nextInt(6));
    }

    private String write(String table) {
        return switch (random.nextInt(10)) {
            case 0 -> "DELETE FROM " + table + " WHERE " + condition();
            case 1, 2 ->
                "UPDATE " + table + " SET "
                        + pick("b = " + number(), "c = " + number(), "t = " + text(), "a = " + random.nextInt(8))
                        + " WHERE " + condition();
            case 3 -> "INSERT INTO " + table + " VALUES " + row() + ", " + row();
            case 4 -> "INSERT INTO " + table + " VALUES " + row() + " ON CONFLICT DO NOTHING";
            default -> "INSERT INTO " + table + " VALUES " + row();
        };
    }

    private String change(String table) {
        String name = table + random.nextInt(4);
        String alter = "ALTER TABLE " + table + " ";
        return switch (random.nextInt(9)) {
            case 0 -> alter + "ADD CONSTRAINT u_" + name + " UNIQUE (" + pick("b", "t", "c, t") + ")";
            case 1 -> alter + "ADD CONSTRAINT c_" + name + " CHECK (" + pick("b <> c", "c < 5", "t <> ''") + ")";
            case 2 -> alter + "DROP CONSTRAINT IF EXISTS " + pick("u_" + name, "c_" + name, "k1", "k2");
            case 3 -> "ALTER TABLE kid DROP CONSTRAINT IF EXISTS k2, ADD CONSTRAINT k2 " + foreignKey();
            case 4 -> alter + "ALTER COLUMN b " + pick("SET", "DROP", "DROP") + " NOT NULL";
            case 5 ->
                "CREATE " + pick("", "", "UNIQUE ") + "INDEX IF NOT EXISTS i_" + name + " ON " + table + " ("
                        + pick("b", "t", "b, c", "b, c, t", "LOWER(t)") + ")" + pick("", "", " WHERE c > 2");
            case 6 -> "DROP INDEX IF EXISTS i_" + name;
            case 7 -> alter + "ALTER COLUMN c TYPE " + pick("BIGINT", "SMALLINT") + pick("", " USING (c + 1) % 6");
            default ->
                "ALTER TABLE kid DROP CONSTRAINT IF EXISTS kid_key, ADD CONSTRAINT kid_key PRIMARY KEY ("
                        + pick("a", "c, a", "a, t, c") + ")";
        };
    }
}
