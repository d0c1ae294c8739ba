package io.partita.session.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.session.SessionFrame;
import io.partita.planner.PreparedQuery;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Isolation;
import io.partita.planner.model.session.SessionOptions;
import io.partita.planner.model.type.ColumnDescription;
import io.partita.planner.model.type.SqlType;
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
    private static final List<@Nullable AttributeValue> VALUES = Arrays.asList(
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
    private static final Reply REPLY = new Reply(
            new Payload.Rows(
                    List.of(new ColumnDescription("a", SqlType.ANY, "t", null)),
                    List.of(VALUES),
                    7,
                    Failure.of(QueryException.of(StoreException.conflict()))),
            Execution.Tally.NOTHING,
            List.of(new Execution.Warning("01P01", "a scan")),
            Reply.Held.WORK,
            5);

    private static SessionRequest execute(List<@Nullable AttributeValue> values) {
        return new SessionRequest.Execute(
                new PreparedQuery.Source("SELECT ?", SessionOptions.DEFAULT, List.of("k"), Map.of(0, SqlType.DATE)),
                List.of(values),
                false,
                new SessionRequest.Settings(1, 2, ZoneId.of("Asia/Kolkata")),
                new SessionRequest.Mode(true, Isolation.SERIALIZABLE, false),
                -3);
    }

    private static SessionRequest read(SessionFrame frame) {
        return Messages.request(frame, count -> {});
    }

    @Test
    void messagesKeepEveryKindOfValue() {
        assertThat(read(Messages.of(execute(VALUES)))).isEqualTo(execute(VALUES));
        assertThat(Messages.reply(Messages.of(REPLY))).isEqualTo(REPLY);
    }

    @Test
    void damagedMessagesAreReadOrRefusedAsDamaged() {
        Random random = new Random(Seeds.orElse(1));
        fuzz(random, Messages.of(execute(VALUES)), MessagesTest::read);
        fuzz(random, Messages.of(new SessionRequest.Send(SessionOptions.DEFAULT)), MessagesTest::read);
        fuzz(random, Messages.of(REPLY), Messages::reply);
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
        assertThatThrownBy(() -> new MessageReader(lists, count -> {}).value()).hasMessageContaining("too deeply");
        assertThatThrownBy(() ->
                        Messages.of(execute(List.of(AttributeValue.of(new byte[SessionFrame.MAX_REQUEST_BYTES])))))
                .hasMessageContaining("send less");
    }
}
