package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.Answer;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A read-only transaction beside a client with another catalog, which alters the table. */
final class SnapshotColumnsTest extends DoctoredDatabase {
    private Connection reader;
    private Connection other;

    @BeforeEach
    void fill() throws SQLException {
        reader = connect("//");
        other = connect("//");
        run(reader, "CREATE TABLE items (id INT PRIMARY KEY, price INT)");
        run(reader, "INSERT INTO items VALUES (1, 12), (2, 13)");
        run(reader, "BEGIN READ ONLY");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT SUM(cents) FROM items",
                "SELECT cents FROM items WHERE id = 1",
                "SELECT a.id FROM items a JOIN items b ON a.cents = b.cents"
            })
    void aNewNameIsNotTakenForAnUndeclaredAttribute(String query) throws SQLException {
        assertThat(run(reader, "SELECT SUM(price) FROM items")).containsExactly("25");
        run(other, "ALTER TABLE items RENAME COLUMN price TO cents");
        assertThat(state(() -> run(reader, query))).isEqualTo("72000");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ADD COLUMN n INT DEFAULT 7;ALTER COLUMN n DROP DEFAULT",
                "ADD COLUMN m INT DEFAULT 7;ALTER COLUMN m DROP DEFAULT;RENAME COLUMN m TO n;ADD COLUMN m INT",
                "ADD COLUMN n INT;ALTER COLUMN n TYPE BIGINT USING 7"
            })
    void aColumnThatAChangeHasFilledIsNotReadAsNull(String changes) throws SQLException {
        run(reader, "SELECT SUM(price) FROM items");
        for (String change : changes.split(";", -1)) {
            run(other, "ALTER TABLE items " + change);
        }
        assertThat(state(() -> run(reader, "SELECT SUM(n) FROM items"))).isEqualTo("72000");
    }

    @Test
    void anEmptyColumnInThePlaceOfAFilledOneIsReadAsNull() throws SQLException {
        run(reader, "SELECT SUM(price) FROM items");
        run(other, "ALTER TABLE items ADD COLUMN m INT DEFAULT 7");
        run(other, "ALTER TABLE items DROP COLUMN m");
        run(other, "ALTER TABLE items ADD COLUMN n INT");
        assertThat(run(reader, "SELECT COUNT(n) FROM items")).containsExactly("0");
    }

    @Test
    void aServerThatNamesNoLayoutsIsJudgedByTheFirstRead() throws SQLException {
        endpoint.doctor(request -> {
            Answer answer = endpoint.forward(request);
            return request.operation().equals("OpenSnapshot")
                    ? new Answer(
                            answer.status(),
                            answer.headers().replaceAll("(?i)x-amz-crc32", "x-unchecked"),
                            answer.body().replace("TableLayouts", "UnknownToYou"),
                            false)
                    : answer;
        });
        aNewNameIsNotTakenForAnUndeclaredAttribute("SELECT SUM(cents) FROM items");
    }

    @Test
    void aPlanThatIsOlderThanTheSnapshotIsMadeAgain() throws SQLException {
        run(other, "ALTER TABLE items RENAME COLUMN price TO cents");
        assertThat(run(reader, "SELECT * FROM items WHERE id = 1")).containsExactly("1|12");
    }
}
