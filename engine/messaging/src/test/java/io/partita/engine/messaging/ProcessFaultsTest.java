package io.partita.engine.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.network.HostAndPort;
import io.partita.tck.fixtures.FreePorts;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A real process that is stopped, goes on, is killed, and comes back. */
class ProcessFaultsTest {
    @Test
    void outcomesAreToldSoonWhateverHappensToAProcess() throws IOException, InterruptedException {
        try (SocketMessenger messenger =
                SocketMessenger.start(Exchange.OPTIONS.withTimes(MessagingTimes.DEFAULT), System::nanoTime)) {
            int port;
            try (AnsweringProcess process = AnsweringProcess.start(FreePorts.one())) {
                port = process.port();
                HostAndPort address = new HostAndPort("127.0.0.1", port);
                awaitAnswer(messenger, address);

                Pending<byte[]> unanswered = messenger.send(address, new byte[0], Exchange.LONG);
                process.signal("STOP");
                assertThat(Exchange.failure(unanswered).code()).isEqualTo(ErrorCode.UNKNOWN_OUTCOME);
                // The system still accepts connections for it.
                assertThat(Exchange.failure(messenger.send(address, new byte[1], Exchange.LONG))
                                .code())
                        .isEqualTo(ErrorCode.UNAVAILABLE);
                process.signal("CONT");
                awaitAnswer(messenger, address);

                Pending<byte[]> lost = messenger.send(address, new byte[0], Exchange.LONG);
                Exchange.await("it was sent", () -> messenger.counters().waiting() == 0);
                process.signal("KILL");
                assertThat(Exchange.failure(lost).code()).isEqualTo(ErrorCode.UNKNOWN_OUTCOME);
            }
            HostAndPort address = new HostAndPort("127.0.0.1", port);
            assertThat(Exchange.failure(messenger.send(address, new byte[1], Exchange.LONG))
                            .code())
                    .isEqualTo(ErrorCode.UNAVAILABLE);
            try (AnsweringProcess successor = AnsweringProcess.start(port)) {
                assertThat(successor.port()).isEqualTo(port);
                awaitAnswer(messenger, address);
            }
        }
    }

    private static void awaitAnswer(SocketMessenger messenger, HostAndPort address) {
        Exchange.await("it answers", () -> Exchange.succeeds(messenger.send(address, new byte[1], Exchange.LONG)));
    }
}
