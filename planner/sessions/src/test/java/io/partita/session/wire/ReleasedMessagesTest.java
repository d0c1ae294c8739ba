package io.partita.session.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.session.SessionFrame;
import io.partita.planner.values.session.Execution;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each released revision that this release speaks keeps its name, its layout and its bytes. Its release has written the frames. */
class ReleasedMessagesTest {

    private static final List<Class<?>> TYPES =
            List.copyOf(Revisions.LAYOUT.types().keySet());

    @ParameterizedTest
    @CsvSource("4, partita-session/4")
    void itsFramesKeepTheirMeaning(int revision, String name) throws IOException {
        Messages messages = new Messages(Protocol.named(name).orElseThrow());
        assertThat(messages.request(frame(revision, "request"), count -> {}))
                .isEqualTo(MessagesTest.execute(MessagesTest.VALUES));
        assertThat(messages.reply(frame(revision, "reply"))).isEqualTo(MessagesTest.REPLY);
        assertThat(messages.progress(frame(revision, "progress"))).isEqualTo(new Execution.Progress("copy", 3, 700));
    }

    private static Path file(int revision, String name) {
        return Path.of("src/test/resources/revision-" + revision, name);
    }

    private static SessionFrame frame(int revision, String name) throws IOException {
        String digits = Files.readString(file(revision, name + ".hex")).replaceAll("\\s", "");
        return new SessionFrame((byte) 0, HexFormat.of().parseHex(digits));
    }

    @ParameterizedTest
    @ValueSource(ints = 4)
    void itsMembersKeepTheirOrderAndTheirTypes(int revision) throws IOException, NoSuchMethodException {
        List<String> lines = new ArrayList<>();
        for (Class<?> type : TYPES) {
            StringJoiner line = new StringJoiner(" ", name(type) + " ", "").setEmptyValue("");
            for (Layout.Member member : Revisions.LAYOUT.types().get(type)) {
                if (member.since() <= revision) {
                    line.add(
                            type.isRecord()
                                    ? member.name() + ":"
                                            + name(
                                                    member.form() == null
                                                            ? type.getMethod(member.name())
                                                                    .getGenericReturnType()
                                                            : member.form().type())
                                    : member.name());
                }
            }
            lines.add(line.toString());
        }
        lines.removeIf(String::isEmpty);
        assertThat(lines).containsExactlyElementsOf(Files.readAllLines(file(revision, "layout.txt")));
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
