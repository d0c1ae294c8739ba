package io.partita.pgwire;

import static io.partita.pgwire.PlainClient.SYNC;
import static io.partita.pgwire.PlainClient.bytes;
import static io.partita.pgwire.PlainClient.message;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.partita.pgwire.value.WireType;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Orders of messages that the JDBC driver does not send, malformed ones, and clients that stall. */
@Timeout(300)
class MessageFlowTest {
    private static final short NONE = 0;
    private static final short ONE = 1;
    private static final byte[] EXECUTE = message('E', "", 0);

    private final ServedPorts ports = new ServedPorts();
    private PostgresqlListener listener;
    private PlainClient client;

    @BeforeEach
    void connect() throws Exception {
        listener = ports.listen(ports.own(Map.of("timeZone", "UTC")));
        client = PlainClient.signedIn(listener);
        client.ask(query("CREATE TABLE notes (id INT PRIMARY KEY) WITH (stream = 'new')"));
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        ports.close();
        assertThat(ports.log()).doesNotContain("protocol failed");
    }

    private static byte[] query(String text) {
        return message('Q', text);
    }

    private static byte[] bound(String text) {
        return bytes(message('P', "", text, NONE), message('B', "", "", NONE, NONE, NONE));
    }

    private PostgresqlListener listen(ListenerLimits limits) throws Exception {
        return ports.listen(
                new PostgresqlListener.Options(ports.own(Map.of()), ServedPorts.fixedCosts(), null, limits));
    }

    @Test
    void aQueryIsSplitOnlyBetweenStatements() throws IOException {
        assertThat(client.ask(query(" ; -- nothing"))).isEqualTo("I Z:I");
        assertThat(
                        client.ask(
                                query(
                                        "SELECT ';''x' || E'\\';' || $a$;$$$a$ AS \";\" /* ; */;; -- ;\nWITH n AS (SELECT 1) INSERT INTO notes SELECT * FROM n; BEGIN")))
                .isEqualTo("T D:;'x';;$$ C:SELECT 1 C:INSERT 0 1 C:BEGIN Z:T");
        assertThat(client.ask(query("SELECT 'open"))).isEqualTo("E:42601 Z:E");
        assertThat(client.ask(query("COMMIT; SELECT * FROM notes"))).isEqualTo("C:ROLLBACK T C:SELECT 0 Z:I");
        assertThat(client.ask(message('Q', bytes('\351', "")))).isEqualTo("E:22021 Z:I");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /* a /* b */ TRUNCATE notes; */                 | I Z:I
            /* a /* b */ TRUNCATE notes; -- */              | I Z:I
            /* a /* b */ TRUNCATE notes;                    | E:42601 Z:I
            SELECT /*+ /* b */ 1; TRUNCATE notes; --        | E:42601 Z:I
            SELECT E'\\'; TRUNCATE notes                     | E:42601 Z:I
            TRUNCATE notes; INSRT INTO notes VALUES (1)     | E:42601 Z:I
            DELETE FROM notes; COMMIT; SELECT 'open         | E:42601 Z:I
            DROP TABLE notes; DECLARE c CURSOR FOR SELEC 1  | E:42601 Z:I
            """)
    void neitherACommentNorAMalformedMessageRuns(String text, String answer) throws IOException {
        client.ask(query("INSERT INTO notes VALUES (1)"));
        assertThat(client.ask(query(text))).isEqualTo(answer);
        assertThat(client.ask(query("SELECT id FROM notes"))).isEqualTo("T D:1 C:SELECT 1 Z:I");
    }

    @Test
    void aWrongCountOfFormatsWritesNothing() throws IOException {
        assertThat(client.ask(
                        message('P', "", "INSERT INTO notes VALUES (1) RETURNING id", NONE),
                        message('B', "", "", NONE, NONE, (short) 2, NONE, NONE),
                        EXECUTE,
                        SYNC))
                .isEqualTo("1 2 E:08P01 Z:I");
        assertThat(client.ask(query("SELECT id FROM notes"))).isEqualTo("T C:SELECT 0 Z:I");
    }

    @Test
    void anErrorSkipsToTheSyncAndUndoesThePipeline() throws IOException {
        assertThat(client.ask(
                        bound("INSERT INTO notes VALUES (1)"),
                        EXECUTE,
                        message('H'),
                        message('E', "none", 0),
                        bound("SELECT 1"),
                        EXECUTE,
                        SYNC,
                        query("SELECT * FROM notes")))
                .isEqualTo("1 2 C:INSERT 0 1 E:34000 Z:I");
        assertThat(client.ask()).isEqualTo("T C:SELECT 0 Z:I");
        assertThat(client.ask(bound("VALUES (1), (2), (3)"), message('E', "", 2), message('E', "", 2), SYNC))
                .isEqualTo("1 2 D:1 D:2 s D:3 C:SELECT 1 Z:I");
        assertThat(client.ask(
                        bound("COPY notes FROM STDIN"), EXECUTE, SYNC, message('d', '4', '\n'), message('c'), SYNC))
                .isEqualTo("1 2 G C:COPY 1 Z:I");
    }

    @Test
    void numberedParametersRepeatInAnyOrder() throws IOException {
        assertThat(client.ask(
                        message('P', "", "SELECT $2 * 10 + $1 + $2", NONE),
                        message('B', "", "", NONE, (short) 2, 1, '1', 1, '2', NONE),
                        EXECUTE,
                        SYNC))
                .isEqualTo("1 2 D:23 C:SELECT 1 Z:I");
        for (String text : List.of("SELECT $0", "SELECT $99999999999", "SELECT $1, ?", "SELECT 1; SELECT 2")) {
            assertThat(client.ask(bound(text), SYNC)).isEqualTo("E:42601 Z:I");
        }
    }

    @Test
    void theZoneOfTheFirstMessageHasTheSignOfPosix() throws IOException {
        try (PlainClient east = new PlainClient(listener)) {
            east.ask(PlainClient.framed(3 << 16, "user", "anna", "TimeZone", "GMT-02:00", ""));
            assertThat(east.ask(query("SELECT TIMESTAMPTZ '2024-01-01 00:00:00+00'")))
                    .contains("02:00:00+02");
        }
    }

    @Test
    void aNewerClientIsToldTheVersion() throws IOException {
        try (PlainClient newer = new PlainClient(listener)) {
            assertThat(newer.ask(PlainClient.framed((3 << 16) + 2, "user", "anna", "_pq_.x", "1", "")))
                    .startsWith("v R")
                    .endsWith("Z:I");
        }
    }

    @Test
    void anOversizeMessageIsRefusedByItsLength() throws IOException {
        assertThat(client.ask(bytes('Q', 21 << 20))).isEqualTo("E:08P01");
        try (PlainClient stranger = new PlainClient(listener)) {
            assertThat(stranger.ask(bytes(20_000))).isEqualTo("E:08P01");
        }
    }

    @Test
    void aClientThatNeverReadsLosesItsSession() throws Exception {
        PostgresqlListener strict = listen(new ListenerLimits(8, Duration.ofMinutes(5), Duration.ofSeconds(2)));
        try (PlainClient deaf = PlainClient.signedIn(strict)) {
            deaf.send(
                    query(
                            "BEGIN; INSERT INTO notes VALUES (1); SELECT REPEAT('x', 100000) || n FROM generate_series(1, 9000) n"));
            Eventually.holds(() -> assertThat(strict.connections()).isZero());
        }
        assertThat(client.ask(query("INSERT INTO notes VALUES (1)"))).isEqualTo("C:INSERT 0 1 Z:I");
    }

    @Test
    void aThousandSilentConnectionsKeepNoClientOut() throws Exception {
        PostgresqlListener strict = listen(new ListenerLimits(256, Duration.ofSeconds(2), Duration.ofMinutes(5)));
        List<PlainClient> silent = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            silent.add(new PlainClient(strict));
        }
        Eventually.holds(
                () -> assertThatCode(() -> PlainClient.signedIn(strict).close()).doesNotThrowAnyException());
        for (PlainClient each : silent) {
            try (each) {
                assertThat(each.ask()).isIn("E:53300", "E:57014", "");
            }
        }
        Eventually.holds(() -> assertThat(strict.connections()).isZero());
    }

    @Test
    void aStatementEndsWhenItsClientLeaves() throws Exception {
        assertThat(client.finish(query("SELECT * FROM CHANGES(notes) FOLLOW"))).doesNotContain("ERROR");
        Eventually.holds(() -> assertThat(listener.connections()).isZero());
    }

    @Test
    void aListenerThatStopsLetsTransactionsEnd() throws Exception {
        FutureTask<Void> closing = new FutureTask<>(() -> {
            listener.close();
            return null;
        });
        client.ask(query("BEGIN; INSERT INTO notes VALUES (1)"));
        try (PlainClient idle = PlainClient.signedIn(listener)) {
            new Thread(closing).start();
            assertThat(idle.ask()).isEqualTo("E:57P01");
        }
        assertThat(client.ask(query("COMMIT"))).isEqualTo("C:COMMIT Z:I");
        assertThat(client.ask()).isEqualTo("E:57P01");
        closing.get();
    }

    @Test
    void mutatedMessagesCauseNoInternalError() throws Exception {
        Random random = new Random(Seeds.orElse(1));
        List<byte[]> messages = List.of(
                message('P', "s", "SELECT * FROM notes WHERE id = $1", ONE, 23),
                message('B', "p", "s", ONE, ONE, ONE, 4, 7, ONE, ONE),
                message('D', 'S', "s"),
                message('D', 'P', "p"),
                message('E', "p", 1),
                query("FETCH 1 FROM p"),
                message('C', 'P', "p"),
                SYNC,
                query("BEGIN; SET application_name = 'a'; DECLARE p CURSOR FOR SELECT 1; MOVE p"),
                query("COPY notes FROM STDIN"),
                message('d', '1', '\n'),
                message('c'),
                query("ROLLBACK"));
        for (int round = 0; round < Integer.getInteger("fuzz.rounds", 300); round++) {
            ByteArrayOutputStream sent = new ByteArrayOutputStream();
            sent.writeBytes(random.nextInt(10) == 0 ? mutated(PlainClient.LOGIN, random) : PlainClient.LOGIN);
            for (byte[] next : messages) {
                sent.writeBytes(
                        switch (random.nextInt(16)) {
                            case 0 -> mutated(next, random);
                            case 1, 2 ->
                                message((char) next[0], mutated(Arrays.copyOfRange(next, 5, next.length), random));
                            case 3, 4 -> messages.get(random.nextInt(messages.size()));
                            default -> next;
                        });
            }
            try (PlainClient fuzzed = new PlainClient(listener)) {
                assertThat(fuzzed.finish(sent.toByteArray()))
                        .as("round %d", round)
                        .doesNotContain("XX000");
            }
        }
        Eventually.holds(() -> assertThat(listener.connections()).isOne());
        assertThat(client.ask(query("SELECT 1"))).isEqualTo("T D:1 C:SELECT 1 Z:I");
    }

    /** The bytes are those of PostgreSQL 15's send functions. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            numeric | -12345.06 | 0003000140000002000109290258
            float8 | 0.1 | 3fb999999999999a
            int2 | -2 | fffe
            date | 1999-12-31 | ffffffff
            time | 08:30:00.5 | 000000071fee9320
            timestamptz | 2024-05-17 09:30:00+00 | 0002bba1c3a63600
            interval | 1 year 2 mons 3 days 04:05:06 | 000000036c8bc080000000030000000e
            uuid | 123e4567-e89b-42d3-a456-426614174000 | 123e4567e89b42d3a456426614174000
            jsonb | {"a": [1]} | 017b2261223a205b315d7d
            _int8 | {1,NULL} | 0000000100000001000000140000000200000001000000080000000000000001ffffffff
""")
    void binaryValuesAreThoseOfPostgresqlAndSurviveMutation(String type, String text, String hex) throws IOException {
        byte[] binary = HexFormat.of().parseHex(hex);
        Random random = new Random(Seeds.orElse(1));
        client.ask(query("CREATE TABLE typed (v " + type.replaceFirst("^_(.*)", "$1[]") + ")"));
        client.ask(
                message(
                        'P',
                        "s",
                        "INSERT INTO typed VALUES ($1) RETURNING v",
                        ONE,
                        WireType.named(type).oid()),
                SYNC);
        assertThat(echo(binary, ONE, NONE)).isEqualTo("2 D:" + text + " C:INSERT 0 1 Z:I");
        assertThat(echo(text.getBytes(UTF_8), NONE, ONE))
                .contains("D:" + new String(binary, StandardCharsets.ISO_8859_1) + " C");
        for (int round = 0; round < Integer.getInteger("fuzz.rounds", 50); round++) {
            assertThat(List.of(
                            echo(mutated(binary, random), ONE, NONE),
                            echo(mutated(text.getBytes(UTF_8), random), NONE, ONE)))
                    .allMatch(answer -> answer.endsWith("Z:I") && !answer.contains("E:XX"));
        }
    }

    private String echo(byte[] value, short from, short to) throws IOException {
        return client.ask(message('B', "", "s", ONE, from, ONE, value.length, value, ONE, to), EXECUTE, SYNC);
    }

    private static byte[] mutated(byte[] original, Random random) {
        byte[] bytes =
                Arrays.copyOf(original, random.nextInt(4) == 0 ? random.nextInt(original.length + 4) : original.length);
        for (int left = 1 + random.nextInt(2); left > 0 && bytes.length > 0; left--) {
            bytes[random.nextInt(bytes.length)] =
                    (byte) (random.nextBoolean() ? random.nextInt(3) - 1 : random.nextInt());
        }
        return bytes;
    }
}
