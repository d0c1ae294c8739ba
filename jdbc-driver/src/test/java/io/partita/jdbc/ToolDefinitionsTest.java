package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What golden files cannot show of the statements for tools: sessions, batches, and results that depend on hashes. */
class ToolDefinitionsTest {
    private final String url = "jdbc:partita:mem:" + UUID.randomUUID();
    private Connection connection;

    @BeforeEach
    void connect() throws SQLException {
        connection = DriverManager.getConnection(url);
        run("CREATE TABLE tasks (id SERIAL PRIMARY KEY, n INT DEFAULT 7, INDEX by_n (n DESC))");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private List<Long> run(String text) throws SQLException {
        List<Long> values = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(text)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getLong(1));
                }
            }
        }
        return values;
    }

    private int[] insert(int rows) throws SQLException {
        try (Connection own = DriverManager.getConnection(url);
                PreparedStatement insert = own.prepareStatement("INSERT INTO tasks (n) VALUES (?)")) {
            for (int i = 0; i < rows; i++) {
                insert.setInt(1, i % 3);
                insert.addBatch();
            }
            return insert.executeBatch();
        }
    }

    @Test
    void concurrentBatchesGetEachNumberOnce() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            for (Future<int[]> batch : threads.invokeAll(Collections.<Callable<int[]>>nCopies(20, () -> insert(10)))) {
                assertThat(batch.get()).containsOnly(1);
            }
        } finally {
            threads.shutdown();
        }
        assertThat(run("SELECT id FROM tasks ORDER BY id"))
                .hasSize(200)
                .startsWith(1L)
                .endsWith(200L);
    }

    @Test
    void metadataHasDefaultsAndIdentities() throws SQLException {
        List<String> listed = new ArrayList<>();
        try (ResultSet columns = connection.getMetaData().getColumns(null, null, "tasks", "%")) {
            while (columns.next()) {
                listed.add(columns.getString("IS_AUTOINCREMENT") + " " + columns.getString("COLUMN_DEF"));
            }
        }
        assertThat(listed).containsExactly("YES null", "NO 7");
        try (PreparedStatement query = connection.prepareStatement("SELECT id, n FROM tasks")) {
            assertThat(query.getMetaData().isAutoIncrement(1)).isTrue();
            assertThat(query.getMetaData().isAutoIncrement(2)).isFalse();
        }
    }

    @Test
    void aRollbackGivesNoNumberBack() throws SQLException {
        connection.setAutoCommit(false);
        run("INSERT INTO tasks (n) VALUES (1)");
        assertThat(run("SELECT NEXTVAL('tasks_id_seq')")).containsExactly(2L);
        connection.rollback();
        assertThat(run("SELECT id FROM tasks")).isEmpty();
        assertThat(run("SELECT NEXTVAL('tasks_id_seq')")).containsExactly(3L);
    }

    @Test
    void numbersEndAndAreWrites() throws SQLException {
        run("CREATE SEQUENCE late START WITH " + Long.MAX_VALUE);
        assertThat(run("SELECT NEXTVAL('tasks_id_seq')")).containsExactly(1L);
        assertThat(run("SELECT NEXTVAL('late')")).containsExactly(Long.MAX_VALUE);
        assertThatThrownBy(() -> run("SELECT NEXTVAL('late')")).hasMessageContaining("RESTART");
        assertThatThrownBy(() -> run("SELECT NEXTVAL('none')")).hasMessageContaining("CREATE SEQUENCE");
        connection.setReadOnly(true);
        assertThatThrownBy(() -> run("SELECT NEXTVAL('tasks_id_seq')"))
                .hasFieldOrPropertyWithValue("SQLState", "25006");
    }

    @Test
    void aRenamedTableKeepsItsSequence() throws SQLException {
        insert(2);
        run("ALTER TABLE tasks RENAME TO earlier");
        run("CREATE TABLE tasks (id SERIAL PRIMARY KEY, n INT)");
        assertThat(run("INSERT INTO tasks (n) VALUES (1) RETURNING id")).containsExactly(1L);
        run("DROP TABLE tasks");
        assertThat(run("INSERT INTO earlier (n) VALUES (1) RETURNING id")).containsExactly(3L);
    }

    @Test
    void aCopiedColumnGetsNoDefault() throws SQLException {
        run("CREATE TABLE earlier (id INT PRIMARY KEY, n INT)");
        run("INSERT INTO earlier (id) VALUES (1)");
        run("INSERT INTO tasks (id, n) SELECT id, n FROM earlier");
        run("INSERT INTO tasks (id) SELECT id + 1 FROM earlier");
        assertThat(run("SELECT COALESCE(n, -1) FROM tasks ORDER BY id")).containsExactly(-1L, 7L);
    }

    @Test
    void droppingFollowsWhatViewsReadNow() throws SQLException {
        insert(1);
        run("CREATE TABLE earlier (id INT PRIMARY KEY)");
        run("CREATE VIEW ids AS SELECT id FROM earlier");
        run("CREATE VIEW report AS SELECT id FROM ids");
        run("CREATE OR REPLACE VIEW ids AS SELECT id FROM tasks");
        run("DROP TABLE earlier CASCADE");
        assertThat(run("SELECT id FROM report")).containsExactly(1L);
        run("DROP TABLE tasks CASCADE");
        assertThat(run("SHOW VIEWS")).isEmpty();
    }

    @Test
    void aSegmentHasItsRowsWhateverJoinIsCheapest() throws SQLException {
        insert(3_000);
        run("ALTER TABLE tasks ADD COLUMN m INT"); // The planner learns the size at once.
        String select = "SELECT /*+ SEGMENT(1 4) */ id FROM tasks";
        long id = run(select).get(0);
        assertThat(run(select + " WHERE id IN (SELECT id FROM tasks WHERE id = " + id + ")"))
                .containsExactly(id);
        assertThat(run("SELECT s.id FROM tasks t JOIN (" + select + " GROUP BY id) s ON s.id = t.id + 0 WHERE t.id = "
                        + id))
                .containsExactly(id);
    }

    @Test
    void anIndexIsFoundByItsName() throws SQLException {
        run("CREATE TABLE other (id INT PRIMARY KEY, n INT)");
        run("CREATE UNIQUE INDEX by_n ON other (n, id)");
        assertThatThrownBy(() -> run("DROP INDEX by_n")).hasMessageContaining("other and tasks both");
        run("DROP TABLE other");
        run("DROP INDEX BY_N");
        assertThat(run("SHOW INDEXES")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUE", "n = 1", "id = 5", "id IN (1, 2, 3)", "n + id > 50"})
    void segmentsHaveEachRowOnce(String condition) throws SQLException {
        insert(100);
        String from = " FROM tasks WHERE " + condition;
        List<Long> all = new ArrayList<>();
        for (int segment = 0; segment < 4; segment++) {
            String select = "SELECT /*+ SEGMENT(" + segment + " 4) */ ";
            List<Long> part = run(select + "id" + from);
            assertThat(part).hasSizeLessThan(50);
            assertThat(run(select + "COUNT(*)" + from)).containsExactly((long) part.size());
            assertThat(run(select + "MAX(id)" + from + " GROUP BY id")).containsExactlyInAnyOrderElementsOf(part);
            all.addAll(part);
        }
        assertThat(all).containsExactlyInAnyOrderElementsOf(run("SELECT /*+ CONSISTENT */ id" + from));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT /*+ SEGMENT(4 4) */ id FROM tasks",
                "SELECT /*+ SEGMENT(1) */ id FROM tasks",
                "SELECT /*+ SEGMENT(1 4) */ a.id FROM tasks a, tasks b",
                "SELECT /*+ SEGMENT(1 4) */ id FROM (SELECT id FROM tasks) t",
                "SELECT /*+ SEGMENT(1 4) */ id FROM ids",
                "DELETE /*+ SEGMENT(1 4) */ FROM tasks WHERE id = 1"
            })
    void aSegmentIsRefusedWhereItHasNoMeaning(String text) throws SQLException {
        run("CREATE VIEW ids AS SELECT id FROM tasks");
        assertThatThrownBy(() -> run(text)).hasMessageContaining("hint SEGMENT");
    }
}
