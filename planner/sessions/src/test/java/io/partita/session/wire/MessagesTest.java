package io.partita.session.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.session.SessionFrame;
import io.partita.engine.api.table.DatabaseHome;
import io.partita.parser.syntax.DeclaredParameter;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.DrawnNumbers;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.tck.fixtures.Seeds;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MessagesTest {
    static final List<@Nullable AttributeValue> VALUES = Arrays.asList(
            null,
            AttributeValue.nullValue(),
            AttributeValue.of(true),
            AttributeValue.of("half \ud800 é"),
            AttributeValue.of(new BigDecimal("-" + "9".repeat(38) + "e80")),
            AttributeValue.of(new byte[] {0, -1}),
            AttributeValue.StringSetValue.of(List.of("a", "b")),
            AttributeValue.NumberSetValue.of(List.of(BigDecimal.ONE)),
            AttributeValue.BinarySetValue.of(List.of(new AttributeValue.BinaryValue(new byte[1]))),
            AttributeValue.of(Map.of("list", new AttributeValue.ListValue(List.of(AttributeValue.of(1))))));
    static final Reply REPLY = new Reply(
            new Payload.Rows(
                    new Payload.Columns(List.of(new ColumnDescription("a", SqlType.ANY, "t", null))),
                    List.of(VALUES),
                    7,
                    Failure.of(QueryException.of(StoreException.conflict()))),
            new Reply.Effects(
                    Execution.Tally.NOTHING,
                    List.of(new Execution.Warning("01P01", "a scan")),
                    new DrawnNumbers.Values(Map.of("s", 1L), "s"),
                    5,
                    List.of(),
                    0,
                    0),
            new Reply.Standing(Reply.Held.WORK, 1, false, DatabaseHome.NONE));

    static SessionRequest execute(List<@Nullable AttributeValue> values) {
        return new SessionRequest.Execute(
                new PreparedQuery.Source(
                        "SELECT ?",
                        SessionOptions.DEFAULT.withMaxIntermediateBytes(256 << 20),
                        List.of("k"),
                        Map.of(0, SqlType.DATE),
                        List.of()),
                List.of(values),
                false,
                new SessionRequest.Settings(
                        1,
                        2,
                        ZoneId.of("Asia/Kolkata"),
                        new DrawnNumbers.Values(Map.of("s", 1L), "s"),
                        Map.of("lock_timeout", "1s"),
                        0),
                new SessionRequest.Mode(true, Isolation.SERIALIZABLE, false),
                -3);
    }

    private static SessionRequest read(SessionFrame frame) {
        return new Messages(Protocol.newest()).request(frame, count -> {});
    }

    @Test
    void messagesKeepEveryKindOfValue() {
        assertThat(read(new Messages(Protocol.newest()).of(execute(VALUES)))).isEqualTo(execute(VALUES));
        assertThat(new Messages(Protocol.newest()).reply(new Messages(Protocol.newest()).of(REPLY)))
                .isEqualTo(REPLY);
    }

    @Test
    void textOptionsAndColumnsAreSentOnce() {
        Messages client = new Messages(Protocol.newest());
        Messages server = new Messages(Protocol.newest());
        SessionRequest request = execute(List.of(AttributeValue.of(7)));
        for (int i = 0; i < 3; i++) {
            SessionFrame asked = client.of(request);
            assertThat(server.request(asked, count -> {})).isEqualTo(request);
            assertThat(asked.body().length < 30).isEqualTo(i > 0);
            assertThat(client.reply(server.of(REPLY))).isEqualTo(REPLY);
        }
        assertThat(server.of(REPLY).body())
                .hasSizeLessThan(new Messages(Protocol.newest()).of(REPLY).body().length);
        assertThatThrownBy(() -> read(client.of(request))).hasMessageContaining("never sent");
    }

    @Test
    void bothEndsAgreeWhicheverPartsTheyKeep() {
        Random random = new Random(Seeds.orElse(1));
        Messages client = new Messages(Protocol.newest());
        Messages server = new Messages(Protocol.newest());
        for (int i = 0; i < 5_000; i++) {
            SessionRequest request = new SessionRequest.Explain(
                    new PreparedQuery.Source(
                            "t" + random.nextInt(80),
                            SessionOptions.DEFAULT.withScanSegments(random.nextInt(80)),
                            List.of("t" + random.nextInt(80)),
                            Map.of(),
                            List.of(new DeclaredParameter("v", "NUMERIC", random.nextInt(9)))),
                    List.of(
                            AttributeValue.of(new byte[random.nextInt(3_000)]),
                            AttributeValue.of(BigDecimal.valueOf(
                                    random.nextLong() >> random.nextInt(64), random.nextInt(-30, 30)))));
            assertThat(server.request(client.of(request), count -> {})).isEqualTo(request);
        }
    }

    @Test
    void damagedMessagesAreReadOrRefusedAsDamaged() {
        Random random = new Random(Seeds.orElse(1));
        fuzz(random, new Messages(Protocol.newest()).of(execute(VALUES)), MessagesTest::read);
        fuzz(
                random,
                new Messages(Protocol.newest()).of(new SessionRequest.Commit("token", SessionOptions.DEFAULT, false)),
                MessagesTest::read);
        fuzz(random, new Messages(Protocol.newest()).of(REPLY), frame -> new Messages(Protocol.newest()).reply(frame));
    }

    private static void fuzz(Random random, SessionFrame valid, Consumer<SessionFrame> reader) {
        for (int round = Integer.getInteger("fuzz.rounds", 20_000); round > 0; round--) {
            int length = valid.body().length;
            byte[] body = Arrays.copyOf(valid.body(), random.nextInt(4) == 0 ? 1 + random.nextInt(2 * length) : length);
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                int from = random.nextInt(body.length);
                Arrays.fill(body, from, Math.min(body.length, from + (random.nextInt(8) == 0 ? 5 : 1)), (byte)
                        random.nextInt(random.nextBoolean() ? 12 : 256));
            }
            try {
                reader.accept(new SessionFrame(valid.type(), body));
            } catch (StoreException refusal) {
                assertThat(refusal.code()).isEqualTo(ErrorCode.CORRUPTION);
            }
        }
    }

    @Test
    void depthAndSizeAreBounded() {
        byte[] lists = new byte[100_000];
        for (int i = 0; i < lists.length; i++) {
            lists[i] = (byte) (i % 2 == 0 ? MessageWriter.TYPES.indexOf(AttributeType.L) : 1);
        }
        assertThatThrownBy(() -> new MessageReader(lists, new RecentParts(0, 0), count -> {}).value())
                .hasMessageContaining("too deeply");
        assertThatThrownBy(() -> new Messages(Protocol.newest())
                        .of(execute(List.of(AttributeValue.of(new byte[SessionFrame.MAX_REQUEST_BYTES])))))
                .hasMessageContaining("send less");
    }
}
