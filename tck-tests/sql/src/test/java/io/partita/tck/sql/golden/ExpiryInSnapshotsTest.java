package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.sql.store.Answer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code hideExpired}, the snapshot decides which rows have expired, also for an index that lacks their times. */
class ExpiryInSnapshotsTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void laterWritesHideNoRow(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp)) {
            session.run("CREATE TABLE carts (id INT PRIMARY KEY, owner INT, expires BIGINT,"
                    + " GLOBAL INDEX by_owner (owner) PROJECTION KEYS) WITH (ttl = expires)");
            session.run("INSERT INTO carts VALUES (1, 7, 7258118400), (2, 7, 7258118400), (3, 7, NULL)");
            Connection reader = session.database().connection(Map.of("hideExpired", "true"));
            reader.setReadOnly(true);
            reader.setAutoCommit(false);
            assertSees(reader, "1", "2", "3");

            session.run("DELETE FROM carts WHERE id = 1");
            session.run("UPDATE carts SET expires = UNIX_TIMESTAMP(NOW()) - 60 WHERE id = 2");
            assertSees(reader, "1", "2", "3");

            reader.commit();
            assertSees(reader, "3");
        }
    }

    private static void assertSees(Connection reader, String... ids) {
        for (String source : List.of("carts.by_owner WHERE owner = 7", "carts.by_owner", "carts")) {
            assertThat(Answer.of(reader, "SELECT id FROM " + source + " ORDER BY id", List.of())
                            .rows())
                    .as(source)
                    .contains(List.of(ids));
            assertThat(Answer.of(reader, "SELECT COUNT(*) FROM " + source, List.of())
                            .rows())
                    .as(source)
                    .contains(List.of(String.valueOf(ids.length)));
        }
    }
}
