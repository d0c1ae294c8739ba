package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Planning does not grow exponentially with the depth of a condition. Allocated bytes count the work of all its phases. */
class PlanningWorkTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT id FROM tab WHERE %s",
                "SELECT n FROM tab JOIN other ON k = id WHERE %s",
                "SELECT k FROM other WHERE EXISTS (SELECT 1 FROM tab WHERE k = id AND %s)",
                "UPDATE tab SET n = 1 WHERE %s",
                "DELETE FROM tab WHERE id = 1 AND NOT %s"
            })
    void twiceTheDepthIsAboutTwiceTheWork(String template) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE tab (id INT PRIMARY KEY, n INT, d INT)");
            statement.execute("CREATE TABLE other (k INT PRIMARY KEY)");
            // The first statement loads the classes.
            work(connection, template, 11);

            assertThat(work(connection, template, 10)).isLessThan(4 * work(connection, template, 5));
        }
    }

    private static long work(Connection connection, String template, int depth) throws SQLException {
        String condition = "n = 3";
        for (int i = 1; i <= depth; i++) {
            condition = "(n > " + i + " OR (d < " + i + " AND " + condition + "))";
        }
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        connection.prepareStatement(template.formatted(condition)).close();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
