package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.Answer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Typos within subqueries, and those of a user who has no sample. */
final class HiddenTyposTest extends DoctoredDatabase {
    private final List<String> operations = new CopyOnWriteArrayList<>();

    @BeforeEach
    void fill() throws SQLException {
        Connection owner = amazon(endpoint::forward);
        run(owner, "CREATE TABLE users (id NUMBER PARTITION KEY)");
        run(owner, "INSERT INTO users VALUE {'id': 1, 'email': 'a@x', 'address': {'city': 'Oslo'}}");
    }

    private Connection denied(Predicate<String> isDenied) throws SQLException {
        return amazon(request -> {
            operations.add(request.operation());
            return isDenied.test(request.operation()) && !request.body().contains("partita_")
                    ? Answer.error(400, "AccessDeniedException")
                    : endpoint.forward(request);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM users WHERE id IN (SELECT id FROM users WHERE address.cite IS NULL)",
                "DELETE FROM users WHERE id IN (SELECT id FROM users WHERE address.street IS NULL)",
                "DELETE FROM users u WHERE NOT EXISTS (SELECT 1 FROM users WHERE address.cite = 'Oslo')",
                "UPDATE users SET email = (SELECT MAX(address.cite) FROM users)",
                "SELECT * FROM (SELECT id FROM users WHERE address.cite = 'Oslo') found",
                "SELECT address.cite, COUNT(*) FROM users GROUP BY address.cite"
            })
    void aMemberWithoutItsTableIsChecked(String statement) throws SQLException {
        Connection connection = amazon(endpoint::forward);
        assertThat(state(() -> run(connection, statement))).isEqualTo("42703");
        assertThat(run(connection, "SELECT email FROM users")).containsExactly("a@x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM users WHERE email IN (SELECT email FROM logs)",
                "DELETE FROM users u WHERE EXISTS (SELECT 1 FROM logs WHERE email = u.email)",
                "UPDATE logs SET email = COALESCE(email, 'none') FROM users u WHERE logs.id = 1 AND u.id = 1"
            })
    void aNameThatTheSampleLacksMayBelongToItsTable(String statement) throws SQLException {
        Connection connection = amazon(endpoint::forward);
        run(connection, "CREATE TABLE logs (id NUMBER PARTITION KEY)");
        for (int id = 0; id < 1_100; id++) {
            ForeignItems.put(endpoint.store(), "logs", "id", id);
        }
        assertThatThrownBy(() -> run(connection, statement))
                .hasFieldOrPropertyWithValue("SQLState", "42702")
                .hasMessageContaining("logs.email");
        assertThat(run(connection, "SELECT email FROM users JOIN logs ON logs.id = users.id"))
                .containsExactly("a@x");
        run(connection, "UPDATE users SET email = UPPER(email) FROM logs WHERE logs.id = users.id");
    }

    @Test
    void theItemOfAnUpdateShowsATypo() throws SQLException {
        Connection narrow = denied("Scan"::equals);
        assertThat(state(() -> run(narrow, "UPDATE users SET emial = 'b@x' WHERE id = 1")))
                .isEqualTo("42703");
        String update = "UPDATE users SET email = 'b@x', plan = 'free' WHERE id = 1";
        run(narrow, update);
        run(narrow, update);
        operations.clear();
        run(narrow, update);
        assertThat(operations).contains("UpdateItem").doesNotContain("GetItem");
        assertThat(run(narrow, "SELECT email, plan FROM users WHERE id = 1")).containsExactly("b@x|free");
    }

    @Test
    void aUserWhoMayNotReadItemsStillWrites() throws SQLException {
        run(
                denied(List.of("Scan", "GetItem", "BatchGetItem", "Query")::contains),
                "UPDATE users SET email = 'b@x' WHERE id = 1");
        assertThat(run(amazon(endpoint::forward), "SELECT email FROM users")).containsExactly("b@x");
    }
}
