package io.partita.engine.remote.http;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.Objects;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one server, for one request at a time. Reads have no time-out, which would cost system calls: another
 * thread ends a wait by {@link #close}.
 */
final class HttpConnection {
    private final URI address;
    private @Nullable Link link;

    /** The socket below TLS, whose closing never blocks. Guarded by this. */
    private @Nullable Socket plain;

    private boolean closed;

    /** When its last answer arrived. */
    long idleSince;
    /** Another connection to its server has ended while this one was idle. */
    boolean isSuspect;

    record Link(Socket socket, OutputStream requests, AnswerReader answers) {}

    HttpConnection(URI address) {
        this.address = address;
    }

    boolean leadsTo(URI server) {
        return address.equals(server);
    }

    /** Connects unless it is connected, and then makes a request. */
    HttpAnswer exchange(Dialling dialling, Outgoing request) throws IOException {
        if (link == null) {
            Socket socket = connect(dialling);
            link = new Link(socket, socket.getOutputStream(), new AnswerReader(socket.getInputStream()));
        }
        byte[] bytes = request.bytes();
        try {
            link.requests.write(bytes);
        } catch (IOException broken) {
            AnswerReader answers = link.answers;
            link = null;
            return earlyRefusal(answers, broken);
        }
        return link.answers.read();
    }

    /** A server may refuse a request, and close the connection, before it has read all of it (RFC 9112, 9.5). */
    private static HttpAnswer earlyRefusal(AnswerReader answers, IOException broken) throws IOException {
        try {
            HttpAnswer answer = answers.read();
            if (answer.status() >= 400) {
                return answer;
            }
        } catch (IOException unanswered) { // The failure of the write says more.
        }
        throw broken;
    }

    /** The streams of a connection that has made a request. */
    Link link() {
        return Objects.requireNonNull(link);
    }

    boolean isReusable() {
        return link != null && link.answers.isReusable();
    }

    /** Lets the next request connect again if the server has closed the idle connection. This takes a millisecond. */
    void verify() {
        isSuspect = false;
        if (link != null && !isQuiet(link.socket)) {
            link = null;
        }
    }

    private static boolean isQuiet(Socket socket) {
        try {
            socket.setSoTimeout(1);
            try {
                int unused = socket.getInputStream().read();
                return false;
            } catch (SocketTimeoutException quiet) {
                socket.setSoTimeout(0);
                return true;
            }
        } catch (IOException broken) {
            return false;
        }
    }

    private Socket connect(Dialling dialling) throws IOException {
        boolean isSecure = address.getScheme().equals("https");
        int port = address.getPort() >= 0 ? address.getPort() : RequestHead.defaultPort(address);
        int millis = (int) Math.min(Integer.MAX_VALUE, dialling.timeout().toMillis());
        Socket socket = connect(port, millis);
        if (!isSecure) {
            return socket;
        }
        SSLSocket secure =
                (SSLSocket) dialling.tls().get().getSocketFactory().createSocket(socket, address.getHost(), port, true);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(dialling.verifiesHostname() ? "HTTPS" : null);
        secure.setSSLParameters(parameters);
        secure.setSoTimeout(millis);
        secure.startHandshake();
        secure.setSoTimeout(0);
        return secure;
    }

    private Socket connect(int port, int millis) throws IOException {
        InetAddress[] hosts = InetAddress.getAllByName(address.getHost());
        for (int i = 0; ; i++) {
            Socket socket = newSocket();
            try {
                socket.setTcpNoDelay(true);
                socket.setKeepAlive(true);
                socket.connect(new InetSocketAddress(hosts[i], port), millis);
                return socket;
            } catch (IOException unreachable) {
                if (i == hosts.length - 1) {
                    throw unreachable;
                }
            }
        }
    }

    private synchronized Socket newSocket() throws IOException {
        if (closed) {
            throw new SocketException("the request was given up");
        } else if (plain != null) {
            plain.close();
        }
        plain = new Socket();
        return plain;
    }

    /** Safe for any thread. */
    synchronized void close() {
        closed = true;
        try {
            if (plain != null) {
                plain.close();
            }
        } catch (IOException broken) {
            // The socket is released all the same.
        }
    }
}
