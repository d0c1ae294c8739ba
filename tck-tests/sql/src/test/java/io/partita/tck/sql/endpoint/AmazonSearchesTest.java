package io.partita.tck.sql.endpoint;

import static io.partita.tck.sql.endpoint.DoctoredDatabase.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.DoctoredEndpoint;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Vector searches at an endpoint that does only what Amazon promises. */
@Tag("ci")
class AmazonSearchesTest {
    private static final String INDEX = "CREATE INDEX near ON notes USING hnsw (e vector_l2_ops, topic, stars)";
    private static final String RARE = "SELECT id FROM notes WHERE topic = 'rare' ORDER BY e <-> '[0,0]' LIMIT 5";

    private static final String NEAREST = "SELECT id FROM notes ORDER BY e <-> '[0,0]' LIMIT 1";

    private final AtomicInteger scanned = new AtomicInteger();
    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);

    @AfterEach
    void close() throws Exception {
        amazon.close();
    }

    private void fill(int rows) throws SQLException {
        try (Connection connection =
                DriverManager.getConnection(amazon.urlOfAnotherProcess() + "&atomicStatements=false")) {
            run(connection, "CREATE TABLE notes (id INT PRIMARY KEY, topic TEXT, stars INT, body TEXT, e vector(2))");
            run(
                    connection,
                    "INSERT INTO notes SELECT n, CASE WHEN n IN (7, 9) THEN 'rare' ELSE 'usual' END, n % 5, REPEAT('x', 500), ARRAY[n, 0]"
                            + " FROM generate_series(1, " + rows + ") g (n)");
        }
        amazon.with((request, service) -> {
            Answer answer = service.apply(request);
            if (request.is("Scan")) {
                scanned.addAndGet(
                        Integer.parseInt(answer.body().replaceFirst("(?s).*\"ScannedCount\":(\\d+).*", "$1")));
            }
            return answer;
        });
    }

    private static Answer with(Answer answer, String body) {
        return new Answer(answer.status(), answer.headers(), body, false);
    }

    @Test
    void aTableThatReportsNoItemsIsNotScannedWhole() throws SQLException {
        fill(2_500);
        amazon.with((request, service) -> {
            Answer answer = service.apply(request);
            return with(answer, answer.body().replaceAll("(ItemCount|SizeBytes)\":\\d+", "$1\":0"));
        });
        try (Connection connection = DriverManager.getConnection(amazon.url());
                Connection frugal = DriverManager.getConnection(amazon.url() + "&scanLimitUnits=10")) {
            run(connection, INDEX);
            scanned.set(0);
            assertThat(run(connection, RARE)).containsExactly("7", "9");
            assertThat(scanned.get()).isLessThan(1_200);
            assertThat(run(frugal, RARE)).containsExactly("7", "9");
        }
    }

    @Test
    void anActiveIndexThatStillFillsIsAwaited() throws SQLException {
        fill(10);
        AtomicInteger filling = new AtomicInteger(3);
        amazon.with((request, service) -> {
            Answer answer = service.apply(request);
            String active = "\"IndexStatus\":\"ACTIVE\"";
            return answer.body().contains(active) && filling.getAndDecrement() > 0
                    ? with(answer, answer.body().replace(active, active + ",\"Backfilling\":true"))
                    : answer;
        });
        try (Connection connection = DriverManager.getConnection(amazon.url())) {
            run(connection, INDEX);
            assertThat(filling.get()).isNegative();
        }
    }

    @Test
    void aRefusedConditionIsSearchedByItsEqualities() throws SQLException {
        fill(30);
        AtomicBoolean refusesAll = new AtomicBoolean();
        amazon.with((request, service) -> request.is("SearchVectors")
                        && (refusesAll.get() || request.body().contains(">"))
                ? new Answer(
                        400,
                        Answer.error(400, "").headers(),
                        "{\"__type\":\"ValidationException\",\"message\":\"Only = is supported\"}",
                        false)
                : service.apply(request));
        String query = "SELECT id FROM notes WHERE topic = 'usual' AND stars > 2 ORDER BY e <-> '[0,0]' LIMIT 3";
        try (Connection connection = DriverManager.getConnection(amazon.url());
                Statement statement = connection.createStatement()) {
            run(connection, INDEX);
            scanned.set(0);
            assertThat(DoctoredDatabase.rows(statement.executeQuery(query))).containsExactly("3", "4", "8");
            assertThat(statement.getWarnings().getMessage()).contains("equalities alone", "Only = is supported");
            assertThat(scanned.get()).isZero();

            refusesAll.set(true);
            assertThat(DoctoredDatabase.rows(statement.executeQuery(RARE))).containsExactly("7", "9");
            assertThat(statement.getWarnings().getMessage()).contains("compares all rows", "Only = is supported");
        }
    }

    @Test
    void streamsAndSearchesGoToTheirOwnAddresses() throws Exception {
        try (DoctoredEndpoint tables = new DoctoredEndpoint();
                DoctoredEndpoint streams = new DoctoredEndpoint();
                DoctoredEndpoint search = new DoctoredEndpoint()) {
            for (DoctoredEndpoint each : List.of(tables, streams, search)) {
                each.doctor(request -> {
                    DoctoredEndpoint right = request.is("SearchVectors")
                            ? search
                            : request.target().contains("Streams") ? streams : tables;
                    return each.equals(right)
                            ? tables.forward(request).asAmazon()
                            : Answer.error(400, "UnknownOperationException");
                });
            }
            String url = "jdbc:partita:dynamodb://us-east-1?user=id&password=secret&endpoint=http://" + tables.listen();
            String changes = "SELECT keys.id FROM CHANGES(notes) LIMIT 1";
            try (Connection connection = DriverManager.getConnection(url + "&streamsEndpoint=http://" + streams.listen()
                            + "&searchEndpoint=http://" + search.listen());
                    Statement statement = connection.createStatement()) {
                run(
                        connection,
                        "CREATE TABLE notes (id INT PRIMARY KEY, topic TEXT, stars INT, e vector(2)) WITH (stream = 'keys')");
                run(connection, INDEX);
                run(connection, "INSERT INTO notes VALUES (7, 'rare', 1, '[1,1]')");
                assertThat(DoctoredDatabase.rows(statement.executeQuery(NEAREST)))
                        .containsExactly("7");
                assertThat((Throwable) statement.getWarnings()).isNull();
                assertThat(run(connection, changes)).containsExactly("7");
            }
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement = connection.createStatement()) {
                assertThat(DoctoredDatabase.rows(statement.executeQuery(NEAREST)))
                        .containsExactly("7");
                assertThat(statement.getWarnings().getMessage()).contains("searchEndpoint");
                assertThatThrownBy(() -> run(connection, changes)).hasMessageContaining("streamsEndpoint");
            }
            assertThatThrownBy(() -> DriverManager.getConnection(url + "&searchEndpoint=search"))
                    .hasMessageContaining("searchEndpoint is not an address");
        }
    }
}
