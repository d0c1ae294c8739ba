package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.sql.estimates.Client;
import java.sql.SQLException;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every way of writing gives a time or JSON the form that the application stores. */
class StoredFormsTest {
    private final String database = "jdbc:partita:mem:" + UUID.randomUUID() + "?scanPolicy=allow&timeZone=UTC";

    private Client with(String stored) throws SQLException {
        return new Client(database)
                .script("CREATE TABLE t (id STRING PARTITION KEY)\nINSERT INTO t VALUE {'id': 'old', 'v': " + stored
                        + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    '2026-03-01T10:00:00.123456+0000' | 2026-03-02T10:00:00.500000+0000
    '2026-03-01T10:00:00+0200' | 2026-03-02T12:00:00.500+0200
    '2026-03-01 10:00:00.000000+00:00' | 2026-03-02 10:00:00.500000+00:00
    '2026-03-01T10:00:00.000Z' | 2026-03-02T10:00:00.500Z
    1772359200 | 1772445600
    1772359200000 | 1772445600500
    """)
    void aTimeTakesTheFormOfItsAttribute(String stored, String expected) throws SQLException {
        try (Client client = with(stored)) {
            client.script("""
      INSERT INTO t (id, v) VALUES ('values', @)
      INSERT INTO t (id, v) SELECT 'query', @
      INSERT INTO t VALUE {'id': 'item', 'v': @}
      MERGE INTO t USING (VALUES ('merge')) s (id) ON t.id = s.id WHEN NOT MATCHED THEN INSERT (id, v) VALUES (s.id, @)
      CREATE VIEW ruled AS SELECT id, v AS w FROM t WITH RULES ()
      INSERT INTO ruled VALUE {'id': 'view', 'w': @}
      UPDATE t SET v = @ WHERE id = 'old'""".replace("@", "TIMESTAMP '2026-03-02 10:00:00.5'"));
            assertThat(client.run("SELECT v FROM t")).hasSize(6).containsOnly(expected);
        }
    }

    @Test
    void aShiftedTimeKeepsItsForm() throws SQLException {
        try (Client client = with("'2026-03-01T10:00:00.123456+0000'")) {
            client.run("UPDATE t SET v = v + INTERVAL '1' DAY");
            assertThat(client.run("SELECT v FROM t")).containsExactly("2026-03-02T10:00:00.123456+0000");
        }
    }

    @Test
    void aKeyWithPynamoDbsOffsetIsFoundByItsTime() throws SQLException {
        try (Client client = new Client(database).script("""
    CREATE TABLE readings (dev STRING PARTITION KEY, "at" STRING SORT KEY)
    INSERT INTO readings VALUES ('d', '2026-03-01T10:00:00.000000+0000')
    INSERT INTO readings VALUES ('d', TIMESTAMP '2026-03-01 11:00:00')""")) {
            assertThat(
                            client.statement()
                                    .executeUpdate(
                                            "DELETE FROM readings WHERE dev = 'd' AND \"at\" = TIMESTAMP '2026-03-01 10:00:00'"))
                    .isOne();
            assertThat(client.run("SELECT \"at\" FROM readings")).containsExactly("2026-03-01T11:00:00.000000+0000");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sql", "postgresql"})
    void arrowsReadJsonTextAndAnEditKeepsItText(String dialect) throws SQLException {
        try (Client setUp = with("'{\"unit\": \"C\", \"at\": [1]}'");
                Client client = new Client(database + "&dialect=" + dialect)) {
            assertThat(client.statement().executeUpdate("DELETE FROM t WHERE v ->> 'unit' IS NULL"))
                    .isZero();
            assertThat(client.run("SELECT a.v -> 'at' ->> 0 FROM t a JOIN t b ON a.v ->> 'unit' = b.v ->> 'unit'"))
                    .containsExactly("1");
            client.run("UPDATE t SET v = jsonb_set(v::jsonb, '{unit}', '\"F\"')");
            assertThat(setUp.run("SELECT TYPEOF(v) FROM t")).containsExactly("S");
            client.run("UPDATE t SET v = v::jsonb");
            assertThat(setUp.run("SELECT v.unit FROM t")).containsExactly("F");
        }
    }
}
