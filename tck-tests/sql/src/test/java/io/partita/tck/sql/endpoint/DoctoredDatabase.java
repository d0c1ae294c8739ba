package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.DoctoredEndpoint;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;

/** What the tests of the driver against a doctored endpoint share. */
@Timeout(45)
abstract class DoctoredDatabase {
    final DoctoredEndpoint endpoint = new DoctoredEndpoint();
    private final List<Connection> connections = new ArrayList<>();

    /** A URL of its own, so that it shares no catalog with another. */
    String url(String kind) {
        return "jdbc:partita:" + kind + endpoint.listen()
                + "?user=id&password=secret&region=us-east-1&execution=driver";
    }

    Connection connect(String kind) throws SQLException {
        Connection connection = DriverManager.getConnection(url(kind));
        connections.add(connection);
        return connection;
    }

    /** Connects to the endpoint as to Amazon DynamoDB, which from now on answers so. */
    Connection amazon(Function<Request, Answer> doctor) throws SQLException {
        endpoint.doctor(doctor.andThen(Answer::asAmazon));
        return connect("dynamodb://");
    }

    /** The rows of a statement, if it has any. */
    static List<String> run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute(sql) ? rows(statement.getResultSet()) : List.of();
        }
    }

    static List<String> rows(ResultSet result) throws SQLException {
        List<String> rows = new ArrayList<>();
        while (result.next()) {
            StringJoiner row = new StringJoiner("|");
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                row.add(result.getString(i));
            }
            rows.add(row.toString());
        }
        return rows;
    }

    static String state(ThrowingCallable call) {
        return catchThrowableOfType(SQLException.class, call).getSQLState();
    }

    @AfterEach
    void closeAll() throws Exception {
        for (Connection connection : connections) {
            connection.close();
        }
        endpoint.close();
    }
}
