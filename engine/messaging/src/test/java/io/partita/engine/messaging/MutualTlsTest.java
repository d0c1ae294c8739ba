package io.partita.engine.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.tck.fixtures.TestCertificate;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class MutualTlsTest {
    private static final String PASSWORD = TestCertificate.PASSWORD;

    @TempDir
    private static Path directory;

    private static MutualTls members;
    private static MutualTls strangers;

    @BeforeAll
    static void makeKeys() throws Exception {
        members = load("members");
        strangers = load("strangers");
    }

    private static Path file(String name) {
        return directory.resolve(name + ".p12");
    }

    private static MutualTls load(String name) throws Exception {
        return MutualTls.load(new TestCertificate(directory, name).keyStore(), PASSWORD);
    }

    @Test
    void membersUnderstandEachOther() {
        try (Exchange exchange = Exchange.of(Exchange.ECHO, Exchange.OPTIONS.withTls(members))) {
            assertThat(exchange.ask("a secret")).isEqualTo("a secret");
            assertThat(Exchange.get(exchange.send(new byte[3_000_000]))).hasSize(3_000_000);
        }
    }

    @Test
    void strangersStayOut() {
        MessagingOptions impatient =
                Exchange.OPTIONS.withTimes(MessagingTimes.DEFAULT.withConnect(Duration.ofMillis(700)));
        refused(impatient.withTls(members), Exchange.OPTIONS.withTls(strangers));
        refused(impatient.withTls(members), impatient);
        refused(impatient, impatient.withTls(members));
    }

    private static void refused(MessagingOptions accepting, MessagingOptions sending) {
        try (Exchange exchange = Exchange.of(Exchange.ECHO, accepting, sending)) {
            StoreException refusal = Exchange.failure(exchange.send(new byte[1]));
            assertThat(refusal.code()).isEqualTo(ErrorCode.UNAVAILABLE);
            assertThat(exchange.listener().counters().requests()).isZero();
        }
    }

    @Test
    void aFileThatDoesNotFitIsRefusedAtOnce() {
        Path file = file("members");
        assertThatThrownBy(() -> MutualTls.load(file, "another"))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(file.toString())
                .hasMessageNotContaining("another");
        assertThatThrownBy(() -> MutualTls.load(directory.resolve("absent"), PASSWORD))
                .isInstanceOf(StoreException.class);
    }
}
