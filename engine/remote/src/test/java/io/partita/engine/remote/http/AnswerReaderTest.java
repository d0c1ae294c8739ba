package io.partita.engine.remote.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.fixtures.Seeds;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnswerReaderTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final String SIZED = OK + "Content-Length: 5\r\nX-A: 1\r\nx-a:2 \r\n\r\nhello";
    private static final String CHUNKED = "HTTP/1.1 100 Continue\r\n\r\n" + OK
            + "Transfer-Encoding: Chunked\r\n\r\n2;x=y\r\nhe\r\n3\r\nllo\r\n0\r\nTrailer: 1\r\n\r\n";

    private final Random random = new Random(Seeds.one());

    /** The bytes arrive in pieces of any size. */
    private AnswerReader reader(String text) {
        return new AnswerReader(new ByteArrayInputStream(text.getBytes(ISO_8859_1)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                return super.read(bytes, offset, Math.min(length, 1 + random.nextInt(40)));
            }
        });
    }

    @Test
    void readsEachAnswerToItsEndAndNoFurther() throws IOException {
        String large = "0123456789".repeat(10_000);
        AnswerReader reader =
                reader(SIZED + CHUNKED + "HTTP/1.1 204\n\n" + OK + "Content-Length: 100000\r\n\r\n" + large);

        assertThat(reader.read().header("x-a")).isEqualTo("1,2");
        assertThat(reader.read().body()).asString(ISO_8859_1).isEqualTo("hello");
        assertThat(reader.read().status()).isEqualTo(204);
        assertThat(reader.read().body()).asString(ISO_8859_1).isEqualTo(large);
        assertThat(reader.isReusable()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {OK, OK + "Connection: Close\r\nContent-Length: 2\r\n", "HTTP/1.0 200 OK\r\nContent-Length: 2\r\n"
            })
    void knowsTheLastAnswerOfAConnection(String head) throws IOException {
        AnswerReader reader = reader(head + "\r\nhi");

        assertThat(reader.read().body()).hasSize(2);
        assertThat(reader.isReusable()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {SIZED, CHUNKED})
    void refusesAnAnswerThatBreaksOff(String whole) {
        for (int length = 0; length < whole.length(); length++) {
            assertThatThrownBy(reader(whole.substring(0, length))::read).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void refusesWhatIsNotHttpOrHasNoBound() {
        for (String answer : List.of(
                "SSH-2.0-OpenSSH_9.2\r\n",
                "x".repeat(20_000),
                OK + "a: b\r\n".repeat(300),
                "HTTP/1.1 100 Continue\r\n\r\n".repeat(300),
                OK + "Content-Length: -1\r\n\r\n",
                OK + "Content-Length: 2000000000\r\n\r\n",
                OK + "Content-Length: 1\r\nContent-Length: 2\r\n\r\nab",
                OK + "Transfer-Encoding: gzip\r\n\r\n",
                OK + "Transfer-Encoding: chunked\r\n\r\nffffffff\r\n")) {
            assertThatThrownBy(reader(answer)::read).hasMessageStartingWith("the answer is not HTTP");
        }
    }

    @Test
    void changedAnswersAreReadOrRefused() {
        String likely = "\r\n:;- 0f9";
        for (int round = 0; round < 10_000; round++) {
            StringBuilder text = new StringBuilder(random.nextBoolean() ? SIZED : CHUNKED);
            for (int changes = 1 + random.nextInt(4); changes > 0; changes--) {
                int at = random.nextInt(text.length());
                char other = random.nextBoolean()
                        ? likely.charAt(random.nextInt(likely.length()))
                        : (char) random.nextInt(256);
                text.replace(at, at + random.nextInt(3), String.valueOf(other).repeat(random.nextInt(9)));
            }
            try {
                assertThat(reader(text.toString()).read().body()).hasSizeLessThan(text.length());
            } catch (IOException refused) {
                assertThat(refused).isInstanceOfAny(EOFException.class, ProtocolException.class);
            }
        }
    }
}
