package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a program reads of a JSON column, it can write back. */
class JsonTextTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void textComesBackAsItWasBound(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp)) {
            session.run("CREATE TABLE docs (id INT PRIMARY KEY, d JSONB)");
            session.run("INSERT INTO docs VALUES (1, '{}')");
            Connection connection = session.database().connection(Map.of("complexTypes", "json"));
            for (String json :
                    List.of("\"12\"", "12", "{\"a\":\"b\"}", "\"{}\"", "[1]", "\"\"", "\"a\\\"b\"", "true")) {
                for (String parameter : List.of("?", "?::jsonb", "COALESCE(?, d)")) {
                    try (PreparedStatement update =
                                    connection.prepareStatement("UPDATE docs SET d = " + parameter + " WHERE id = 1");
                            PreparedStatement query =
                                    connection.prepareStatement("SELECT * FROM docs WHERE d = " + parameter)) {
                        update.setString(1, json);
                        update.executeUpdate();
                        query.setString(1, json);
                        ResultSet row = query.executeQuery();
                        assertThat(row.next()).as("%s as %s", json, parameter).isTrue();
                        assertThat(List.of(
                                        row.getString("d"),
                                        row.getObject("d").toString(),
                                        row.getObject("d", String.class)))
                                .containsOnly(json);
                    }
                }
            }
        }
    }

    /** These writes require that a document is unchanged, which dynalite cannot test, so they are in no golden file. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUpdateComputesFromDocuments(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp)) {
            session.run(
                    "CREATE TABLE docs (id INT PRIMARY KEY, d JSONB, tags TEXT[], part JSONB) WITH (columns = 'open')");
            session.run("INSERT INTO docs VALUE {'id': 1, 'l': [1], 'm': {'a': 1}}");
            session.run("UPDATE docs SET d = COALESCE(d, '{}') || '{\"a\": \"7\"}', tags = tags || 'x'");
            session.run(
                    "INSERT INTO docs (id, d) VALUES (1, '{\"b\": 2}') ON CONFLICT (id) DO UPDATE SET d = docs.d || excluded.d");
            session.run(
                    "UPDATE docs SET part = d->'a', tags = tags || ARRAY['y'], l = l || [2], m = m || '{\"b\": 2}' WHERE id = 1");
            try (PreparedStatement query = session.database()
                    .connection(Map.of())
                    .prepareStatement("SELECT [d, part, tags, l, m] FROM docs")) {
                ResultSet row = query.executeQuery();
                row.next();
                assertThat(row.getString(1))
                        .isEqualTo("[{\"a\":\"7\",\"b\":2},\"7\",[\"x\",\"y\"],[1,2],{\"a\":1,\"b\":2}]");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"sql, \"12\"", "partiql, 12"})
    void anEditedCellKeepsItsValue(String dialect, String text) throws SQLException {
        try (Session session = new Session(false)) {
            session.run("CREATE TABLE docs (id INT PRIMARY KEY, d JSONB)");
            session.run("INSERT INTO docs VALUES (1, '\"12\"')");
            try (PreparedStatement query = session.database()
                    .connection(Map.of("dialect", dialect))
                    .prepareStatement(
                            "SELECT id, d FROM docs WHERE id = 1",
                            ResultSet.TYPE_FORWARD_ONLY,
                            ResultSet.CONCUR_UPDATABLE)) {
                ResultSet row = query.executeQuery();
                row.next();
                row.updateString("d", row.getString("d"));
                assertThat(row.getString("d")).isEqualTo(text);
                row.updateRow();
                assertThat(row.getString("d")).isEqualTo(text);
            }
        }
    }
}
