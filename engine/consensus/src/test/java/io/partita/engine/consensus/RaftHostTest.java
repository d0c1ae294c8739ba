package io.partita.engine.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.network.HostAndPort;
import io.partita.tck.fixtures.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.RepeatedTest;

class RaftHostTest {
    private static final int MOST_CONNECTIONS = 200;

    /** The client connects without pause, so that some connections arrive while the host stops. */
    @RepeatedTest(10)
    void noConnectionOutlivesItsHost() throws IOException {
        HostAndPort address = new HostAndPort("127.0.0.1", FreePorts.one());
        RaftHost host = RaftHost.start("test", "node", address, LocalCluster.QUICK, System::nanoTime);
        List<Socket> sockets = new ArrayList<>(List.of(new Socket(address.host(), address.port())));
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(host::close);
        try {
            while (sockets.size() < MOST_CONNECTIONS) {
                sockets.add(new Socket(address.host(), address.port()));
            }
        } catch (SocketException refused) {
            // The host has stopped listening.
        }
        stopped.join();
        for (Socket socket : sockets) {
            assertThat(isClosedByHost(socket)).isTrue();
        }
    }

    private static boolean isClosedByHost(Socket socket) throws IOException {
        try (socket) {
            socket.setSoTimeout(30_000);
            // The start of a Bolt frame: an open connection waits for the rest, one that was never accepted is reset.
            socket.getOutputStream().write(1);
            return socket.getInputStream().read() < 0;
        } catch (SocketException reset) {
            return true;
        } catch (SocketTimeoutException open) {
            return false;
        }
    }
}
