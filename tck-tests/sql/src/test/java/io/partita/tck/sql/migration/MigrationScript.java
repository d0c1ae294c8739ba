package io.partita.tck.sql.migration;

import io.partita.tck.sql.estimates.Client;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** Draws definitions, writes and queries on a few names. Many of them fail, because the draw does not know what exists. */
public final class MigrationScript {
    static final List<String> TABLES = List.of("one", "two", "three");
    public static final List<String> SCHEMA = List.of(
            "CREATE TABLE one (id INT PRIMARY KEY, a INT, b INT, s TEXT UNIQUE)",
            "CREATE TABLE two (id INT PRIMARY KEY, a INT, c INT, s TEXT)",
            "CREATE INDEX by_a ON two (a)",
            "INSERT INTO one SELECT n, n, n * 2, 's' || n FROM generate_series(1, 9) g (n)",
            "INSERT INTO two SELECT n, MOD(n, 3) + 1, n, 's' || n FROM generate_series(3, 12) g (n)");

    /** T and U stand for tables, C and D for columns, N and M for numbers. */
    private static final List<String> FORMS = """
        CREATE TABLE $T (id INT PRIMARY KEY, a INT, b INT, s TEXT UNIQUE)
        CREATE TABLE $T (id INT PRIMARY KEY, a INT REFERENCES $U ON DELETE CASCADE, c INT DEFAULT $N, s TEXT)
        CREATE TABLE IF NOT EXISTS $T (id INT PRIMARY KEY, a INT, b INT, c INT, s TEXT)
        DROP TABLE $T
        TRUNCATE $T
        ALTER TABLE $T RENAME TO $U
        ALTER TABLE $T ADD COLUMN $C INT
        ALTER TABLE $T ADD COLUMN $C INT NOT NULL DEFAULT $N
        ALTER TABLE $T DROP COLUMN $C
        ALTER TABLE $T RENAME COLUMN $C TO $D
        ALTER TABLE $T ALTER COLUMN $C TYPE BIGINT USING $C + $N
        ALTER TABLE $T ALTER COLUMN $C SET NOT NULL
        ALTER TABLE $T ALTER COLUMN $C SET DEFAULT $N
        ALTER TABLE $T ADD CHECK ($C < $N0)
        ALTER TABLE $T ADD UNIQUE ($C)
        ALTER TABLE $T ADD CONSTRAINT link FOREIGN KEY ($C) REFERENCES $U
        ALTER TABLE $T DROP CONSTRAINT link
        CREATE INDEX by_$I ON $T ($C)
        CREATE INDEX by_$I ON $T (s, $C)
        DROP INDEX by_a
        COMMENT ON TABLE $T IS 'number $N'
        CREATE OR REPLACE VIEW shown AS SELECT $N AS id
        DROP VIEW shown
        CREATE MATERIALIZED VIEW kept AS SELECT id, $C AS n FROM $T
        CREATE MATERIALIZED VIEW IF NOT EXISTS kept (id, n) AS SELECT MOD(x.id, 4), COUNT(y.id)::int FROM $T x LEFT JOIN $U y ON x.$C = y.id GROUP BY 1 WITH NO DATA
        CREATE MATERIALIZED VIEW above AS SELECT MAX(n) AS n FROM kept
        REFRESH MATERIALIZED VIEW kept
        REFRESH MATERIALIZED VIEW CONCURRENTLY kept
        REFRESH MATERIALIZED VIEW above
        CREATE UNIQUE INDEX by_$I ON kept (id)
        ALTER MATERIALIZED VIEW kept RENAME COLUMN n TO m
        DROP MATERIALIZED VIEW kept
        DROP MATERIALIZED VIEW IF EXISTS kept CASCADE
        ALTER TABLE $T DROP COLUMN $C CASCADE
        UPDATE kept SET id = $N
        SELECT * FROM kept ORDER BY id
        CREATE SEQUENCE counter START $N
        DROP SEQUENCE counter
        CREATE TYPE mood AS ENUM ('sad', 'glad')
        DROP TYPE mood
        SELECT CAST('sad' AS mood)
        INSERT INTO $T (id, $C, s) VALUES ($N, $M, 's$M')
        INSERT INTO $T (id, $C, s) VALUES (1$N, $M, 't$N')
        INSERT INTO $T (id, $C) SELECT id + $N0, $D FROM $U WHERE id < 20
        INSERT INTO $T (id, $C) VALUES ($N, $M) ON CONFLICT (id) DO UPDATE SET $C = $N
        UPDATE $T SET $C = $C + 1000 WHERE id > $N AND $C < 1000
        UPDATE $T SET $C = $M WHERE id = $N
        UPDATE $T SET s = 's$M' WHERE id = $N
        DELETE FROM $T WHERE $C = $N
        DELETE FROM $T WHERE id = $N
        SELECT * FROM $T ORDER BY id
        SELECT id FROM $T WHERE $C = $N ORDER BY id
        SELECT id FROM $T WHERE s = 's$N' ORDER BY id
        SELECT * FROM $T WHERE id = $N FOR UPDATE
        SELECT x.id, y.id FROM $T x JOIN $U y ON x.$C = y.id ORDER BY 1, 2
        SELECT COUNT(*), SUM($C) FROM $T WHERE id > $N
        SELECT * FROM shown
        LOCK TABLE $T
        """.lines().toList();

    private final Random random;
    private int drawn;

    MigrationScript(Random random) {
        this.random = random;
    }

    /** The statements of a seed that succeed in one transaction on {@link #SCHEMA}, with a rollback to a savepoint among them. */
    public static List<String> succeeding(long seed) throws SQLException {
        MigrationScript script = new MigrationScript(new Random(seed));
        List<String> kept = new ArrayList<>();
        try (Client client =
                new Client("jdbc:partita:mem:" + UUID.randomUUID()).script(String.join("\n", SCHEMA) + "\nBEGIN")) {
            while (kept.size() < 16) {
                String sql = kept.size() == 5
                        ? "SAVEPOINT earlier"
                        : kept.size() == 8 ? "ROLLBACK TO earlier" : script.next();
                if (!sql.startsWith("SELECT") && !result(client, sql).startsWith("!")) {
                    kept.add(sql);
                }
            }
        }
        return kept;
    }

    /** The first column of the rows, or an SQLSTATE after an exclamation mark. */
    static String result(Client client, String sql) {
        try {
            return client.run(sql).toString();
        } catch (SQLException failure) {
            return "!" + failure.getSQLState();
        }
    }

    /** Writes that change nothing, and meet whatever holds a table. */
    public static List<String> probes() {
        return TABLES.stream()
                .map(table -> "DELETE FROM " + table + " WHERE id = 0")
                .toList();
    }

    /** Queries whose results show the whole state. */
    public static List<String> survey() {
        List<String> queries = new ArrayList<>(
                List.of(
                        "SELECT * FROM shown",
                        "SELECT * FROM kept ORDER BY id",
                        "SELECT * FROM above",
                        "SELECT matviewname, hasindexes, ispopulated FROM pg_matviews ORDER BY 1",
                        "SELECT CAST('sad' AS mood)",
                        "SELECT sequence_name FROM information_schema.sequences ORDER BY 1",
                        "SELECT table_name, column_name, is_nullable, data_type FROM information_schema.columns WHERE table_schema = 'public' AND table_name <> 'shown' ORDER BY 1, 2"));
        for (String table : TABLES) {
            queries.add("SELECT * FROM " + table + " ORDER BY id");
            queries.add("SELECT id FROM " + table + " WHERE a IN (1, 2, 3) ORDER BY id");
            queries.add("SELECT id FROM " + table + " WHERE s IN ('s4', 's5', 't5') ORDER BY id");
            queries.add("SELECT obj_description(oid, 'pg_class') FROM pg_class WHERE relname = '" + table + "'");
        }
        return queries;
    }

    String next() {
        List<String> columns = List.of("a", "a", "b", "c");
        String column = pick(columns);
        int table = random.nextInt(TABLES.size());
        return pick(FORMS)
                .replace("$T", TABLES.get(table))
                .replace("$U", TABLES.get((table + 1 + random.nextInt(2)) % TABLES.size()))
                .replace("$C", column)
                .replace(
                        "$D",
                        pick(columns.stream()
                                .filter(other -> !other.equals(column))
                                .toList()))
                .replace("$N", "" + (1 + random.nextInt(12)))
                .replace("$M", "" + (1 + random.nextInt(12)))
                .replace("$I", "" + drawn++);
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
