package io.partita.pgwire.signin;

import io.partita.pgwire.frame.ClientMessage;
import io.partita.pgwire.frame.ClientSocket;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.frame.WireError;
import java.sql.SQLException;

/** The messages that ask for a password, and that refuse one. */
final class Passwords {
    private static final int CLEAR_TEXT = 3;

    private Passwords() {}

    /** Asks for the password itself, but only where no other machine can read it. */
    static String ask(ClientSocket socket) throws SQLException {
        if (socket.certificate() == null && !socket.peer().getAddress().isLoopbackAddress()) {
            throw WireError.NOT_ADMITTED.of(
                    "the gateway takes a password from another machine only over TLS; start it with --tls-cert and --tls-key");
        }
        socket.out().begin(ServerMessage.AUTHENTICATION).int32(CLEAR_TEXT).end();
        return answer(socket).text();
    }

    /** Sends what was asked, and waits for the answer. */
    static ClientMessage answer(ClientSocket socket) throws SQLException {
        socket.out().flush();
        ClientMessage answer = socket.receive();
        if (answer.type() != 'p') {
            throw WireError.PROTOCOL_VIOLATION.of("the client has to sign in first");
        }
        return answer;
    }

    /** It does not repeat the name, because users also type the secret there. */
    static SQLException wrong() {
        return WireError.WRONG_PASSWORD.of(
                "password authentication failed; the user is the id of an access key, and the password is its secret");
    }
}
