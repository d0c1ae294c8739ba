package io.partita.pgwire;

import static io.partita.pgwire.ServedPorts.rows;
import static io.partita.pgwire.ServedPorts.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.tck.fixtures.Eventually;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.Date;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyManager;
import org.postgresql.util.PSQLException;

/** What PostgreSQL's JDBC driver gets from a server, from a gateway, and from PostgreSQL itself. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class PgjdbcContract {
    private static final String SIMPLE = "preferQueryMode=simple";
    private static final String TEXT = "prepareThreshold=0&binaryTransfer=false";
    private static final String BINARY = "prepareThreshold=-1&binaryTransferEnable=BOOL";
    private static final String ENDLESS =
            "SELECT COUNT(*) FROM generate_series(1, 9000) a, generate_series(1, 9000) b, generate_series(1, 9000) c WHERE a + b + c < 0";

    private Connection connection;

    abstract Connection connect(String properties) throws SQLException;

    @BeforeEach
    void createTable() throws SQLException {
        connection = connect("");
        assertThat(run(
                        connection,
                        "DROP TABLE IF EXISTS notes, typed",
                        "CREATE TABLE notes (id INT PRIMARY KEY, body VARCHAR(20), price NUMERIC(8, 2))",
                        "INSERT INTO notes VALUES (1, 'one', 2.5), (2, NULL, NULL)"))
                .isEqualTo("#0 #0 #2");
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    @Test
    void aResultNamesItsTableAndCanBeUpdated() throws SQLException {
        try (Statement statement = connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE);
                ResultSet row = statement.executeQuery("SELECT body, id FROM notes WHERE id = 1")) {
            assertThat(row.getMetaData().getTableName(1)).isEqualTo("notes");
            assertThat(row.getMetaData().isNullable(2)).isEqualTo(ResultSetMetaData.columnNoNulls);
            row.next();
            row.updateString(1, "edited");
            row.updateRow();
        }
        assertThat(run(connection, "SELECT body FROM notes WHERE id = 1")).isEqualTo("edited");
    }

    private void reconnect(String properties) throws SQLException {
        connection.close();
        connection = connect(properties);
    }

    private PreparedStatement bound(String text, Object... values) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(text);
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    @ParameterizedTest
    @ValueSource(strings = {SIMPLE, TEXT, BINARY})
    void valuesComeBackAndFindTheirRows(String mode) throws SQLException {
        reconnect(mode);
        List<Map.Entry<String, Object>> values = List.of(
                Map.entry("bool", true),
                Map.entry("int2", (short) -7),
                Map.entry("int4", Integer.MIN_VALUE),
                Map.entry("int8", Long.MAX_VALUE),
                Map.entry("float4", 0.1f),
                Map.entry("float8", -1.5e-20),
                Map.entry("numeric", new BigDecimal("-12345.678")),
                Map.entry("numeric", new BigDecimal("0.000001")),
                Map.entry("numeric", new BigDecimal("100000000")),
                Map.entry("numeric", BigDecimal.ZERO),
                Map.entry("text", "it's $1; \\ 😀"),
                Map.entry("varchar", ""),
                Map.entry("bytea", new byte[] {0, -1, 92}),
                Map.entry("uuid", new UUID(-1, 2)),
                Map.entry("date", LocalDate.of(1969, 7, 20)),
                Map.entry("time", LocalTime.of(23, 59, 1, 5_000)),
                Map.entry("timestamp", LocalDateTime.parse("1600-01-01T00:00:00.000001")),
                Map.entry("timestamptz", OffsetDateTime.parse("2024-05-17T09:30:00Z")));
        run(
                connection,
                "SET TIME ZONE 'Asia/Kolkata'",
                IntStream.range(0, values.size())
                        .mapToObj(i -> "c" + i + " " + values.get(i).getKey())
                        .collect(Collectors.joining(", ", "CREATE TABLE typed (id INT PRIMARY KEY, ", ")")));
        SoftAssertions.assertSoftly(softly -> IntStream.range(0, values.size())
                .forEach(i -> softly.assertThatCode(() -> {
                            Object value = values.get(i).getValue();
                            bound("INSERT INTO typed (id, c" + i + ") VALUES (?, ?)", i, value)
                                    .execute();
                            ResultSet row = bound(
                                            "SELECT c" + i + " FROM typed WHERE c" + i + " = ?"
                                                    + (value instanceof Float ? "::real" : ""),
                                            value)
                                    .executeQuery();
                            assertThat(row.next()).isTrue();
                            assertThat(
                                            value instanceof byte[]
                                                    ? row.getBytes(1)
                                                    : (Object) row.getObject(1, value.getClass()))
                                    .isEqualTo(value);
                            assertThat(row.getMetaData().getColumnTypeName(1))
                                    .isEqualTo(values.get(i).getKey());
                        })
                        .as("%s", values.get(i))
                        .doesNotThrowAnyException()));
    }

    @ParameterizedTest
    @ValueSource(strings = {SIMPLE, TEXT, BINARY})
    void arraysAndJson(String mode) throws SQLException {
        reconnect(mode);
        run(connection, "CREATE TABLE typed (id INT PRIMARY KEY, grid INT[], tags TEXT[], doc JSONB)");
        String[] tags = {"a \"b\"", null, "NULL"};
        bound(
                        "INSERT INTO typed VALUES (1, ?, ?, ?::jsonb)",
                        new int[][] {{1, 2}, {3, 4}},
                        tags,
                        "{\"a\":[1,\"x\",null]}")
                .execute();
        ResultSet row = bound("SELECT * FROM typed WHERE id = ANY (?)", (Object) new int[] {1, 5})
                .executeQuery();
        assertThat(row.next()).isTrue();
        assertThat(row.getArray("grid").getArray()).isEqualTo(new Integer[][] {{1, 2}, {3, 4}});
        assertThat(row.getArray("tags").getArray()).isEqualTo(tags);
        assertThat(run(
                        connection,
                        "SELECT doc, doc->'a'->1, doc->'a'->>1, doc->'a'->2, INTERVAL '26 hours' FROM typed"))
                .isEqualTo("{\"a\": [1, \"x\", null]},\"x\",x,null,26:00:00");
    }

    @ParameterizedTest
    @ValueSource(strings = {SIMPLE, TEXT, BINARY})
    void theOffsetThatTheDriverAddsToLocalTimesIsIgnored(String mode) throws SQLException {
        reconnect(mode);
        run(connection, "SET TIME ZONE 'Pacific/Marquesas'", "CREATE TABLE typed (d DATE, t TIME, s TIMESTAMP)");
        Object[] values = {
            Date.valueOf("2024-02-29"), Time.valueOf("08:30:00"), Timestamp.valueOf("2024-05-17 09:30:00.25")
        };
        bound("INSERT INTO typed VALUES (?, ?, ?)", values).execute();
        assertThat(rows(bound("SELECT * FROM typed WHERE d = ? AND t = ? AND s = ?", values)
                        .executeQuery()))
                .isEqualTo("2024-02-29,08:30:00,2024-05-17 09:30:00.25");
    }

    @Test
    void infersTheTypesOfParametersBesideComputedValues() throws SQLException {
        ParameterMetaData parameters = bound(
                        "SELECT COALESCE(?, id), NULLIF(id, ?) FROM notes WHERE id = ANY (?::int[]) AND id = ANY (?::oid[]) AND id + 1 > ? AND ? AND ?::uuid IS NULL AND CURRENT_DATE > ?")
                .getParameterMetaData();
        List<String> types = new ArrayList<>();
        for (int i = 1; i <= parameters.getParameterCount(); i++) {
            types.add(parameters.getParameterTypeName(i));
        }
        assertThat(types).containsExactly("int4", "int4", "_int4", "_oid", "int4", "bool", "uuid", "date");
    }

    @Test
    void describesColumnsAndParametersBeforeExecution() throws SQLException {
        PreparedStatement select = bound(
                "SELECT id + 1, body, price, COUNT(*) OVER () FROM notes WHERE id = ? AND price > ? AND id = ANY (?) AND ?::date > CURRENT_DATE LIMIT ?");
        ResultSetMetaData columns = select.getMetaData();
        ParameterMetaData parameters = select.getParameterMetaData();
        List<String> types = new ArrayList<>();
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            types.add(columns.getColumnTypeName(i) + " " + columns.getPrecision(i) + " " + columns.getScale(i));
        }
        for (int i = 1; i <= parameters.getParameterCount(); i++) {
            types.add(parameters.getParameterTypeName(i));
        }
        assertThat(types)
                .containsExactly(
                        "int4 10 0",
                        "varchar 20 0",
                        "numeric 8 2",
                        "int8 19 0",
                        "int4",
                        "numeric",
                        "_int4",
                        "date",
                        "int8");
    }

    @Test
    void expressionsHaveTheTypesOfTheirParameters() throws SQLException {
        ResultSet row = bound("SELECT ?, ? + 1, ? / 2, ? / 2, ?", 7, 1L << 40, 7, 7.0, true)
                .executeQuery();
        row.next();
        assertThat(List.of(row.getObject(1), row.getObject(2), row.getObject(3), row.getDouble(4), row.getObject(5)))
                .containsExactly(7, (1L << 40) + 1, 3, 3.5, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {TEXT, BINARY, "reWriteBatchedInserts=true"})
    void aBatchIsOneTransaction(String mode) throws SQLException {
        reconnect(mode);
        PreparedStatement insert = connection.prepareStatement("INSERT INTO notes (id) VALUES (?)");
        for (int id = 10; id < 30; id++) {
            insert.setInt(1, id);
            insert.addBatch();
        }
        assertThat(insert.executeBatch()).hasSize(20);
        for (int id : new int[] {3, 4, 1, 5}) {
            insert.setInt(1, id);
            insert.addBatch();
        }
        assertThat(catchThrowableOfType(SQLException.class, insert::executeBatch)
                        .getSQLState())
                .isEqualTo("23505");
        assertThat(run(connection, "SELECT COUNT(*) FROM notes")).isEqualTo("22");
    }

    @ParameterizedTest
    @ValueSource(strings = {SIMPLE, TEXT})
    void transactionBlocks(String mode) throws SQLException {
        reconnect(mode);
        String ids = "SELECT id FROM notes ORDER BY id";
        assertThat(run(connection, "DELETE FROM notes; SELECT 1 / 0", ids)).isEqualTo("!22012 1/2");
        assertThat(run(connection, "DELETE FROM notes; BEGIN", "BEGIN", "ABORT", ids))
                .isEqualTo("#2 #0 #0 1/2");
        assertThat(run(connection, "BEGIN", "DELETE FROM notes", "SELEC", ids, "COMMIT", ids))
                .isEqualTo("#0 #2 !42601 !25P02 #0 1/2");
        assertThat(run(connection, "BEGIN; CREATE TABLE typed (id INT)", "DELETE FROM notes", "ROLLBACK", ids))
                .isEqualTo("#0 #2 #0 1/2");
        assertThat(run(
                        connection,
                        "BEGIN; DELETE FROM notes WHERE id = 1; SAVEPOINT s; DELETE FROM notes; SELECT 1 / 0",
                        "ROLLBACK TO s",
                        "END",
                        ids))
                .isEqualTo("!22012 #0 #0 2");
        connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
        assertThat(run(
                        connection,
                        "SET default_transaction_read_only = on",
                        "DELETE FROM notes",
                        "BEGIN READ WRITE",
                        "DELETE FROM notes",
                        "COMMIT"))
                .isEqualTo("#0 !25006 #0 #1 #0");
    }

    @Test
    void portalsAndCursorsFetchInParts() throws SQLException {
        reconnect("defaultRowFetchSize=2");
        connection.setAutoCommit(false);
        ResultSet first = bound("SELECT n FROM generate_series(1, ?) n", 5).executeQuery();
        ResultSet second = bound("SELECT n FROM generate_series(6, 9) n").executeQuery();
        assertThat(rows(first) + " " + rows(second)).isEqualTo("1/2/3/4/5 6/7/8/9");
        bound("DECLARE \"C\" NO SCROLL CURSOR WITH HOLD FOR SELECT n FROM generate_series(1, ?) n", 6)
                .execute();
        assertThat(run(connection, "DECLARE d CURSOR FOR SELECT 1", "FETCH FORWARD 2 FROM \"C\"", "MOVE \"C\""))
                .isEqualTo("#0 1/2 #1");
        connection.setAutoCommit(true);
        assertThat(run(connection, "FETCH d", "FETCH ALL IN \"C\"", "CLOSE \"C\"", "CLOSE \"C\""))
                .isEqualTo("!34000 4/5/6 #0 !34000");
    }

    @Test
    void aPreparedStatementOutlivesChangesAndDiscard() throws SQLException {
        reconnect("prepareThreshold=1");
        PreparedStatement select = bound("SELECT * FROM notes WHERE id = ?", 1);
        assertThat(rows(select.executeQuery()))
                .isEqualTo(rows(select.executeQuery()))
                .isEqualTo("1,one,2.50");
        run(connection, "ALTER TABLE notes DROP COLUMN body");
        assertThat(rows(select.executeQuery())).isEqualTo("1,2.50");
        assertThat(run(connection, "DISCARD ALL")).isEqualTo("#0");
        assertThat(rows(select.executeQuery())).isEqualTo("1,2.50");
        PreparedStatement insert =
                connection.prepareStatement("INSERT INTO notes VALUES (3, 1)", Statement.RETURN_GENERATED_KEYS);
        assertThat(insert.executeUpdate()).isOne();
        assertThat(rows(insert.getGeneratedKeys())).isEqualTo("3,1.00");
    }

    @Test
    void errorsHavePositionsAndWarningsBecomeNotices() throws SQLException {
        reconnect(SIMPLE);
        Statement statement = connection.createStatement();
        for (String text : List.of("/* 😀 */ SELECT nope FROM notes", "/* 😀 */ SELECT ) FROM notes")) {
            PSQLException error = catchThrowableOfType(PSQLException.class, () -> statement.execute(text));
            assertThat(error.getServerErrorMessage().getPosition()).isEqualTo(16);
            assertThat(error.getServerErrorMessage().getMessage()).doesNotContain("line 1", "^");
        }
        statement.execute("COMMIT");
        assertThat(statement.getWarnings().getSQLState()).isEqualTo("25P01");
        assertThat(connection.isValid(0)).isTrue();
    }

    @Test
    void aSettingThatHoldsAnywayGivesNoWarning() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String text : List.of(
                    "SET standard_conforming_strings = on",
                    "SET search_path TO \"$user\", public",
                    "RESET search_path",
                    "SET jit = off",
                    "SET default_tablespace = ''",
                    "SET synchronous_commit = on")) {
                statement.execute(text);
                assertThat((Object) statement.getWarnings()).as(text).isNull();
            }
        }
    }

    @Test
    void intervalsHaveTheStyleOfTheSession() {
        String query = "SELECT CAST(INTERVAL '90 minutes' AS TEXT)";
        assertThat(run(connection, query)).contains("01:30:00");
        assertThat(run(connection, "SET intervalstyle = iso_8601", query)).contains("PT1H30M");
        assertThat(run(connection, "RESET intervalstyle", query)).contains("01:30:00");
    }

    @Test
    void aBrokenConstraintIsNamedInTheWordsThatClientsLookFor() {
        run(
                connection,
                "CREATE TABLE typed (id INT PRIMARY KEY, a TEXT, n INT CHECK (n > 0), up INT REFERENCES typed, UNIQUE (a, n))",
                "INSERT INTO typed VALUES (1, 'it''s', 2)");
        assertThat(broken("1", "unique", "typed_pkey")).isEqualTo("Key (id)=(1) already exists.");
        assertThat(broken("2, 'it''s', 2", "unique", "typed_a_n_key"))
                .isEqualTo("Key (a, n)=(it's, 2) already exists.");
        assertThat(broken("3), (1", "unique", "typed_pkey")).isEqualTo("Key (id)=(1) already exists.");
        broken("2, 'b', 0", "check", "typed_n_check");
        assertThat(broken("2, 'b', 1, 9", "foreign key", "typed_up_fkey"))
                .isEqualTo("Key (up)=(9) is not present in table \"typed\".");
    }

    @Test
    void aParameterBesideALengthIsAnInteger() throws SQLException {
        run(connection, "CREATE TABLE typed (zip TEXT PRIMARY KEY, marks INT[])");
        for (String rest : List.of(
                "typed WHERE length(zip) > ?",
                "typed WHERE ? = cardinality(marks)",
                "typed WHERE strpos(zip, 'a') IN (?, 1)",
                "typed HAVING max(octet_length(zip)) > ?",
                "(SELECT length(zip) AS n FROM typed) t WHERE n > ?")) {
            assertThat(parameterType(rest)).as(rest).isEqualTo("int4");
        }
        assertThat(parameterType("typed HAVING count(*) > ?")).isEqualTo("int8");
    }

    private String parameterType(String rest) throws SQLException {
        return bound("SELECT count(*) FROM " + rest).getParameterMetaData().getParameterTypeName(1);
    }

    @Test
    void aViolatedForeignKeyShowsItsValues() {
        run(
                connection,
                "CREATE TABLE typed (a TEXT, t TIMESTAMP, b TEXT, u TIMESTAMP, PRIMARY KEY (a, t), FOREIGN KEY (b, u) REFERENCES typed MATCH FULL INITIALLY DEFERRED)",
                "INSERT INTO typed VALUES ('x', '2024-05-17', NULL, NULL), ('y', '2024-05-18', 'x', '2024-05-17')");
        assertThat(detail("DELETE FROM typed WHERE a = 'x'"))
                .isEqualTo("Key (a, t)=(x, 2024-05-17 00:00:00) is still referenced from table \"typed\".");
        assertThat(detail("UPDATE typed SET b = NULL WHERE a = 'y'"))
                .isEqualTo("MATCH FULL does not allow mixing of null and nonnull key values.");
        assertThat(detail("ALTER TABLE typed ADD FOREIGN KEY (a, u) REFERENCES typed"))
                .isEqualTo("Key (a, u)=(y, 2024-05-17 00:00:00) is not present in table \"typed\".");
        run(connection, "BEGIN", "UPDATE typed SET b = 'z' WHERE a = 'y'");
        assertThat(detail("COMMIT"))
                .isEqualTo("Key (b, u)=(z, 2024-05-17 00:00:00) is not present in table \"typed\".");
    }

    private String detail(String statement) {
        return catchThrowableOfType(PSQLException.class, () -> bound(statement).execute())
                .getServerErrorMessage()
                .getDetail();
    }

    /** Returns the detail of the error. */
    private String broken(String values, String kind, String name) {
        var error = catchThrowableOfType(
                        PSQLException.class,
                        () -> bound("INSERT INTO typed VALUES (" + values + ")").execute())
                .getServerErrorMessage();
        assertThat(error.getMessage()).contains("violates " + kind + " constraint \"" + name + "\"");
        assertThat(List.of(error.getTable(), error.getConstraint())).containsExactly("typed", name);
        return error.getDetail();
    }

    @Test
    void aBinaryCopyLoadsWhatItHasWritten() throws Exception {
        run(
                connection,
                "SET TIME ZONE 'Asia/Kolkata'",
                "CREATE TABLE typed (id INT2 PRIMARY KEY, b BYTEA, j JSONB, a INT[], u UUID, z TIMESTAMPTZ, t TIMESTAMP, r REAL, i INTERVAL, s TEXT)");
        assertThat(run(
                        connection,
                        "INSERT INTO typed VALUES (1, '\\x00ff', '{\"a\": [1]}', '{1,NULL}', gen_random_uuid(), '2024-05-17 09:30Z', '2024-05-17 09:30', 0.1, '2 days', '')",
                        "INSERT INTO typed (id, j) VALUES (2, '\"7\"')"))
                .isEqualTo("#1 #1");
        String before = run(connection, "SELECT * FROM typed ORDER BY id");
        CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        copy.copyOut("COPY typed TO STDOUT (FORMAT binary)", out);
        run(connection, "DELETE FROM typed");
        assertThat(copy.copyIn("COPY typed FROM STDIN BINARY", new ByteArrayInputStream(out.toByteArray()), 3))
                .isEqualTo(2);
        assertThat(run(connection, "SELECT * FROM typed ORDER BY id")).isEqualTo(before);
    }

    @Test
    void theContextOfAFailedCopyNamesItsLine() throws Exception {
        CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();

        assertThatThrownBy(() -> copy.copyIn("COPY notes (id) FROM STDIN", new StringReader("71\nx\n72\n")))
                .isInstanceOfSatisfying(
                        PSQLException.class,
                        error -> assertThat(error.getServerErrorMessage().getWhere())
                                .startsWith("COPY notes, line 2"));
    }

    @Test
    void anAggregateOrdersASubqueryAndKeywordsHaveTheirKind() {
        assertThat(run(
                        connection,
                        "SELECT array_agg((SELECT n + 1) ORDER BY n DESC)::text FROM generate_series(1, 2) g (n)"))
                .contains("{3,2}");
        assertThat(run(connection, "SELECT catdesc FROM pg_get_keywords() WHERE word = 'select' AND catcode = 'R'"))
                .contains("reserved");
    }

    @Test
    void theCatalogHasTheTypeOidAndAPlanHasACost() throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT oid, typelem FROM pg_type WHERE typname = '_int4'")) {
            assertThat(rows.next()).isTrue();
            assertThat(List.of(rows.getMetaData().getColumnTypeName(1), rows.getObject(1), rows.getObject(2)))
                    .containsExactly("oid", 1007L, 23L);
        }
        assertThat(run(connection, "EXPLAIN SELECT 1")).containsPattern("cost=0\\.00\\.\\.\\d+\\.\\d\\d");
    }

    @Test
    void aBinaryCopyHasTheBytesOfPostgresqlAndRefusesOthers() throws Exception {
        String header = "5047434f50590aff0d0a000000000000000000";
        String start = header + "00010000000400000007";
        CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        copy.copyOut("COPY (SELECT 7) TO STDOUT (FORMAT binary)", out);
        copy.copyOut("COPY (SELECT id FROM notes WHERE id = 9) TO STDOUT (FORMAT binary)", out);
        assertThat(HexFormat.of().formatHex(out.toByteArray())).isEqualTo(start + "ffff" + header + "ffff");
        Map.of(
                        "370a",
                        "22P04",
                        start + "0002",
                        "22P04",
                        start + "00010000000400",
                        "22P04",
                        start + "0001fffffff0",
                        "22P04",
                        start + "ffff00",
                        "22P04",
                        start + "0001000000050000000008",
                        "22P03")
                .forEach((hex, state) -> assertThatThrownBy(() -> copy.copyIn(
                                "COPY notes (id) FROM STDIN (FORMAT binary)",
                                new ByteArrayInputStream(HexFormat.of().parseHex(hex))))
                        .as(hex)
                        .hasFieldOrPropertyWithValue("SQLState", state));
        assertThat(run(connection, "SELECT COUNT(*) FROM notes")).isEqualTo("2");
    }

    @Test
    void aCancelOrATimeOutEndsOnlyTheStatement() throws Exception {
        CompletableFuture<String> answer = CompletableFuture.supplyAsync(() -> run(connection, ENDLESS));
        Eventually.holds(() -> {
            connection.unwrap(PGConnection.class).cancelQuery();
            assertThat(answer.isDone()).isTrue();
        });
        assertThat(answer.get()).isEqualTo("!57014");
        Eventually.holds(() -> assertThat(run(connection, "SELECT 1")).isEqualTo("1"));
        assertThat(run(connection, "SET LOCAL statement_timeout = 50; " + ENDLESS, "SHOW statement_timeout"))
                .isEqualTo("!57014 0");
    }

    @Test
    void copiesInAndOut() throws Exception {
        CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
        byte[] data = "3,\"é,\n😀\",1\n4,,\n".getBytes(UTF_8);
        assertThat(copy.copyIn("COPY notes FROM STDIN (FORMAT csv)", new ByteArrayInputStream(data), 1))
                .isEqualTo(2);
        assertThatThrownBy(() -> copy.copyIn("COPY notes (id) FROM STDIN", new StringReader("5\nx\n6\n")))
                .hasMessageContaining("line 2");
        CopyIn abandoned = copy.copyIn("COPY notes (id) FROM STDIN");
        abandoned.writeToCopy("7\n\\.\n".getBytes(UTF_8), 0, 5);
        abandoned.cancelCopy();
        StringWriter out = new StringWriter();
        assertThat(copy.copyOut("COPY (SELECT * FROM notes WHERE id > 2 ORDER BY id) TO STDOUT (HEADER)", out))
                .isEqualTo(2);
        assertThat(out).hasToString("id\tbody\tprice\n3\té,\\n😀\t1.00\n4\t\\N\t\\N\n");
    }

    @Test
    void settings() throws SQLException {
        reconnect("options=-c%20statement_timeout=59s%20--search-path=public");
        PGConnection client = connection.unwrap(PGConnection.class);
        assertThat(run(
                        connection,
                        "SET application_name TO 'it''s'",
                        "SET TIME ZONE 'Asia/Tokyo'",
                        "SHOW application_name"))
                .isEqualTo("#0 #0 it's");
        assertThat(client.getParameterStatuses())
                .containsEntry("TimeZone", "Asia/Tokyo")
                .containsEntry("application_name", "it's");
        assertThat(run(
                        connection,
                        "BEGIN",
                        "SELECT set_config('application_name', 'b', true)",
                        "SHOW application_name",
                        "END",
                        "SHOW application_name"))
                .isEqualTo("#0 b b #0 it's");
        assertThat(run(
                        connection,
                        "SET statement_timeout = 0",
                        "SHOW statement_timeout",
                        "RESET ALL",
                        "SHOW statement_timeout",
                        "SET client_min_messages = loud",
                        "SET no_such = 1"))
                .isEqualTo("#0 0 #0 59s !22023 !42704");
        assertThat(run(connection, "SELECT pg_backend_pid()")).isEqualTo("" + client.getBackendPID());
        try (PreparedStatement set = connection.prepareStatement("SELECT set_config('application_name', ?, false)")) {
            set.setString(1, "a'); --");
            set.execute();
        }
        assertThat(run(connection, "SHOW application_name")).isEqualTo("a'); --");
    }

    @Test
    void locksEndWithTheirConnection() throws Exception {
        try (Connection other = connect("")) {
            run(other, "SELECT pg_advisory_lock(7)", "BEGIN", "DELETE FROM notes WHERE id = 1");
            assertThat(run(
                            connection,
                            "SELECT pg_try_advisory_lock(7)",
                            "SELECT id FROM notes WHERE id = 1 FOR UPDATE NOWAIT"))
                    .isEqualTo("f !55P03");
            other.abort(Runnable::run);
        }
        Eventually.holds(() -> assertThat(run(
                        connection,
                        "SELECT pg_try_advisory_lock(7)",
                        "SELECT id FROM notes WHERE id = 1 FOR UPDATE NOWAIT"))
                .isEqualTo("t 1"));
    }

    @Test
    void noInputIsRoundedOrSplit() throws Exception {
        reconnect("stringtype=unspecified");
        CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
        assertThat(copy.copyIn("COPY notes (id, body) FROM STDIN CSV HEADER", new StringReader("\n3,a\n4,b\n")))
                .isEqualTo(2);
        assertThatThrownBy(() -> copy.copyIn("COPY notes (id) FROM STDIN", new StringReader("5\n6\r7\n")))
                .hasFieldOrPropertyWithValue("SQLState", "22P04");
        assertThatThrownBy(() -> copy.copyIn(
                        "COPY notes (id, body) FROM STDIN",
                        new ByteArrayInputStream(new byte[] {'8', '\t', (byte) 0xE9, '\n'})))
                .hasFieldOrPropertyWithValue("SQLState", "22021");
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO notes (id) VALUES (?)")) {
            insert.setString(1, "4.6");
            assertThatThrownBy(insert::execute).hasFieldOrPropertyWithValue("SQLState", "22P02");
        }
        assertThat(run(connection, "SELECT COUNT(*) FROM notes")).isEqualTo("4");
    }

    @Test
    void aSeriesOfInstantsHasOffsets() throws SQLException {
        String series =
                "generate_series(TIMESTAMPTZ '2024-07-01 10:00+00', TIMESTAMPTZ '2024-07-01 10:00+00', INTERVAL '1 day')";
        run(connection, "SET TIME ZONE 'Europe/Berlin'");
        for (String query : List.of("SELECT " + series, "SELECT * FROM " + series, "SELECT g FROM " + series + " g")) {
            assertThat(run(connection, query)).as(query).isEqualTo("2024-07-01 12:00:00+02");
        }
        assertThat(run(connection, "SELECT * FROM generate_series(DATE '2024-07-01', DATE '2024-07-01', '1 day')"))
                .isEqualTo("2024-07-01 00:00:00+02");
    }
}
