package io.partita.pgwire;

import static io.partita.pgwire.ServedPorts.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.fixtures.PostgreSqlServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Types;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.ParameterList;
import org.postgresql.core.Query;
import org.postgresql.core.QueryExecutor;
import org.postgresql.core.ResultHandlerBase;

/** Binary values of the types that have stand-ins go from PostgreSQL to Partita and back. */
@Tag("postgresql")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BinaryCopyTest {
    private final ServedPorts ports = new ServedPorts();
    private PostgreSqlServer server;
    private PostgresqlListener listener;
    private Connection theirs;
    private Connection ours;

    @BeforeAll
    void start() throws IOException, SQLException {
        server = PostgreSqlServer.start();
        theirs = server.connect("");
        run(theirs, "CREATE EXTENSION citext");
        listener = ports.listen(ports.own(Map.of()));
    }

    @BeforeEach
    void connect() throws SQLException {
        ours = ServedPorts.connect(listener, "");
    }

    @AfterEach
    void clear() throws SQLException {
        for (Connection each : List.of(theirs, ours)) {
            run(each, "DROP TABLE staged", "DROP TABLE copied", "DROP DOMAIN own", "DROP DOMAIN owns");
        }
        ours.close();
    }

    @AfterAll
    void stop() throws IOException, SQLException {
        theirs.close();
        server.close();
        ports.close();
    }

    private static byte[] export(Connection from, String source) throws IOException, SQLException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        from.unwrap(PGConnection.class).getCopyAPI().copyOut("COPY " + source + " TO STDOUT (FORMAT binary)", bytes);
        return bytes.toByteArray();
    }

    /** Replaces the rows of the table, and returns them as text. */
    private static String load(Connection into, byte[] data) throws IOException, SQLException {
        run(into, "DELETE FROM copied");
        into.unwrap(PGConnection.class)
                .getCopyAPI()
                .copyIn("COPY copied FROM STDIN (FORMAT binary)", new ByteArrayInputStream(data));
        return content(into);
    }

    private static String content(Connection of) {
        return run(of, "SELECT * FROM copied ORDER BY id");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        MONEY   | 0.02 12.34 -0.01 0 163.84 92233720368547758.07 -92233720368547758.08
        MONEY   | 0.02
        INET    | 10.1.2.3 200.1.2.3/8 0.0.0.0/0 :: ::1 ::2 1:: ::ffff:1.2.3.4 ::1.2.3.4 1:0:0:2::3/64 1::2:0:0:3:4 1:0:2:3:4:5:6:ffff
        CIDR    | 10.1.0.0/16 10.1.2.3/32 2001:db8::/32 ::/0
        MACADDR | 08:00:2b:01:02:03 ff:ff:ff:ff:ff:ff 41:42:43:44:45:46
        TIMETZ  | 12:00:00+02 00:00:00+00 23:59:59.12345-03:30 24:00:00+01:00:30
        VARBIT  | 0 101 11111111 0000000011
        BIT     | 0 1
        BIT(4)  | 0000 0101 1111
        BIT(32) | 00000000000000000000000000000101
        OID     | 0 26 4294967295
        XML     | <a>ä,b</a>
        CITEXT  | Anna null
        """)
    void valuesArriveAsTheirTextDoes(String type, String values) throws IOException, SQLException {
        for (Connection each : List.of(theirs, ours)) {
            assertThat(run(
                            each,
                            "CREATE DOMAIN own AS " + type,
                            "CREATE DOMAIN owns AS " + type + "[]",
                            "CREATE TABLE copied (id INT PRIMARY KEY, v " + type + ", a " + type + "[], d own, e owns)",
                            "INSERT INTO copied (id, a) VALUES (0, '{}')"))
                    .isEqualTo("#0 #0 #0 #1");
            int id = 0;
            for (String value : values.split(" ", -1)) {
                id++;
                assertThat(run(
                                each,
                                ("INSERT INTO copied VALUES (" + id + ", '@', '{\"@\",NULL}', '@', '{\"@\"}')")
                                        .replace("@", value)))
                        .isEqualTo("#1");
            }
        }
        String inPartita = content(ours);
        String inPostgresql = content(theirs);
        assertThat(load(ours, export(theirs, "copied"))).isEqualTo(inPartita);
        assertThat(load(ours, export(ours, "copied"))).isEqualTo(inPartita);
        assertThat(load(theirs, export(ours, "copied"))).isEqualTo(inPostgresql);
        assertThat(run(ours, "CREATE TEMP TABLE staged AS SELECT * FROM copied"))
                .startsWith("#");
        assertThat(load(theirs, export(ours, "staged"))).isEqualTo(inPostgresql);
        assertThat(load(theirs, export(ours, "(SELECT c.* FROM copied c JOIN copied USING (id) ORDER BY 1)")))
                .isEqualTo(inPostgresql);
    }

    @ParameterizedTest
    @CsvSource({
        "CIDR, 10.1/16",
        "INET, 2001:0DB8:0:0:0:0:0:1",
        "MACADDR, 0800.2B01.0203",
        "MACADDR, 8-0-2b-1-2-3",
        "TIMETZ, 12:30Z",
        "TIMETZ, 12:30:01 +0530"
    })
    void otherSpellingsAreWrittenAsPostgresqlWritesThem(String type, String value) throws IOException, SQLException {
        for (Connection each : List.of(theirs, ours)) {
            run(each, "CREATE TABLE copied (v " + type + ")", "INSERT INTO copied VALUES ('" + value + "')");
        }
        assertThat(export(ours, "copied")).isEqualTo(export(theirs, "copied"));
    }

    @Test
    void theStandInsAreStillRead() throws IOException, SQLException {
        run(ours, "CREATE TABLE copied (id INT PRIMARY KEY, m MONEY, i INET, a INET[], b BIT(32), o OID)");
        String rows = "1,0.00,::1,{::2},5,7/2,12.34,10.0.0.1,{10.0.0.2},1,-1";
        assertThat(
                        load(
                                ours,
                                export(
                                        theirs,
                                        "(VALUES (1, 0.00, '::1', ARRAY['::2'], 5::int8, 7::int8), (2, 12.34, '10.0.0.1', ARRAY['10.0.0.2'], 1, -1))")))
                .isEqualTo(rows);
        assertThat(load(ours, export(ours, "copied"))).isEqualTo(rows);
        assertThat(export(ours, "(SELECT i::text, m::numeric(19,2) FROM copied WHERE id = 1)"))
                .isEqualTo(export(theirs, "(SELECT '::1', 0.00)"));
    }

    @Test
    void aDriverThatAsksForTheTypeMeansZero() throws IOException, SQLException {
        run(ours, "CREATE TABLE copied (id INT PRIMARY KEY, m MONEY)");
        try (PreparedStatement query = ours.prepareStatement("SELECT id, m FROM copied")) {
            assertThat(query.getMetaData().getColumnType(2)).isEqualTo(Types.NUMERIC);
        }
        assertThat(load(ours, export(theirs, "(SELECT 1, 0.00)"))).isEqualTo("1,0.00");
        assertThat(load(ours, export(theirs, "(VALUES (1, '0.02'::money), (2, '5'))")))
                .isEqualTo("1,0.02/2,5.00");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        DECIMAL(19,2) | '12.34'::money
        TEXT          | '10.1.2.3'::inet
        TEXT          | '00:00+00'::timetz
        TEXT          | '01'::varbit
        TEXT          | '08:00:2b:01:02:03'::macaddr
        REGCLASS      | 'pg_class'::regclass
        CIDR          | '10.1.2.3/8'::inet
        INET          | 1
        MONEY         | 1
        VARBIT        | 100
        BIT(4)        | B'101'
        INET[]        | ARRAY[1]
        """)
    void aValueOfAnotherTypeIsRefused(String type, String value) {
        run(ours, "CREATE TABLE copied (id INT PRIMARY KEY, v " + type + ")");
        assertThatThrownBy(() -> load(ours, export(theirs, "(SELECT 1, " + value + ")")))
                .isInstanceOfSatisfying(
                        SQLException.class,
                        failure -> assertThat(failure.getSQLState()).isEqualTo("22P03"))
                .hasMessageContaining("line 1");
        assertThat(content(ours)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "money, 790, 12.34",
        "inet, 869, 10.1.2.3",
        "macaddr, 829, 08:00:2b:01:02:03",
        "timetz, 1266, 12:00:00+02",
        "varbit, 1562, 0101",
        "inet[], 1041, {::1}",
        "money[], 791, {1.25}"
    })
    void aParameterMayBeBinary(String type, int oid, String text) throws IOException, SQLException {
        run(ours, "CREATE TABLE copied (id INT PRIMARY KEY, v " + type + ")");
        byte[] row = export(theirs, "(SELECT '" + text + "'::" + type + ")");
        QueryExecutor executor = ours.unwrap(BaseConnection.class).getQueryExecutor();
        Query insert = executor.createQuery("INSERT INTO copied VALUES (1, ?)", false, true).query;
        ParameterList parameters = insert.createParameterList();
        // The value lies between the header with its counts and the mark of the end.
        parameters.setBinaryParameter(1, Arrays.copyOfRange(row, 25, row.length - 2), oid);
        executor.execute(
                insert,
                parameters,
                new ResultHandlerBase() {
                    @Override
                    public void handleWarning(SQLWarning warning) {
                        handleError(warning);
                    }
                },
                0,
                0,
                QueryExecutor.QUERY_SUPPRESS_BEGIN);
        assertThat(content(ours)).isEqualTo("1," + text);
    }
}
