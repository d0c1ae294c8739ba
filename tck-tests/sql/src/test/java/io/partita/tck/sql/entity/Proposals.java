package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.sql.estimates.Client;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.List;
import java.util.Set;

/** What the tests of entities ask of a client. */
final class Proposals {
    private Proposals() {}

    /** One column of SHOW ENTITIES. */
    static List<String> of(Client client, String table, String column) throws SQLException {
        return EntityViewsTest.column(client.statement().executeQuery("SHOW ENTITIES FROM " + table), column);
    }

    /** Creates the proposed views as they are, and returns their statements. */
    static String create(Client client, String table) throws SQLException {
        String statements = String.join("\n", of(client, table, "statement"));
        client.script(statements);
        return statements;
    }

    /** Runs a statement, and returns its warnings apart from those of scans and of statements that are not atomic. */
    static String warnings(Client client, String statement) throws SQLException {
        client.run(statement);
        StringBuilder all = new StringBuilder();
        for (SQLWarning each = client.statement().getWarnings(); each != null; each = each.getNextWarning()) {
            if (!Set.of("01P01", "01P03").contains(each.getSQLState())) {
                all.append(each.getSQLState())
                        .append(' ')
                        .append(each.getMessage())
                        .append('\n');
            }
        }
        return all.toString();
    }

    static void assertRefused(Client client, String statement, String state) {
        assertThatThrownBy(() -> client.run(statement)).as(statement).hasFieldOrPropertyWithValue("SQLState", state);
    }
}
