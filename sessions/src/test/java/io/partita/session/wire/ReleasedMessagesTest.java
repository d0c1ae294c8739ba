package io.partita.session.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.session.SessionFrame;
import io.partita.planner.model.session.Execution;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The revision of release 0.4.0 keeps its name, its layout and its bytes. That release has written the frames. */
class ReleasedMessagesTest {
    private static final Path FILES = Path.of("src/test/resources/revision-2");
    private static final List<Class<?>> TYPES =
            List.copyOf(Revisions.LAYOUT.types().keySet());

    @Test
    void itsFramesKeepTheirMeaning() throws IOException {
        Messages messages = new Messages(Protocol.named("partita-session/2-8f026b5d-3614-38d7-876e-c3025f757909")
                .orElseThrow());
        assertThat(messages.request(frame("request"), count -> {}))
                .isEqualTo(MessagesTest.execute(MessagesTest.VALUES));
        assertThat(messages.reply(frame("reply"))).isEqualTo(MessagesTest.REPLY);
        assertThat(messages.progress(frame("progress"))).isEqualTo(new Execution.Progress("copy", 3, 700));
    }

    private static SessionFrame frame(String name) throws IOException {
        String digits = Files.readString(FILES.resolve(name + ".hex")).replaceAll("\\s", "");
        return new SessionFrame((byte) 0, HexFormat.of().parseHex(digits));
    }

    @Test
    void itsMembersKeepTheirOrderAndTheirTypes() throws IOException, NoSuchMethodException {
        List<String> lines = new ArrayList<>();
        for (Class<?> type : TYPES) {
            StringJoiner line = new StringJoiner(" ", name(type) + " ", "").setEmptyValue("");
            for (Layout.Member member : Revisions.LAYOUT.types().get(type)) {
                if (member.since() == Revisions.FIRST) {
                    line.add(
                            type.isRecord()
                                    ? member.name() + ":"
                                            + name(type.getMethod(member.name()).getGenericReturnType())
                                    : member.name());
                }
            }
            lines.add(line.toString());
        }
        lines.removeIf(String::isEmpty);
        assertThat(lines).containsExactlyElementsOf(Files.readAllLines(FILES.resolve("layout.txt")));
    }

    /** A type of the layout goes by its position, so its class may move or get another name. */
    private static String name(Type type) {
        if (type instanceof ParameterizedType generic) {
            return name(generic.getRawType())
                    + Stream.of(generic.getActualTypeArguments())
                            .map(ReleasedMessagesTest::name)
                            .toList();
        }
        Class<?> plain = (Class<?>) type;
        return TYPES.contains(plain) ? "#" + TYPES.indexOf(plain) : plain.getSimpleName();
    }
}
