package io.partita.pgwire.signin;

import io.partita.engine.api.scope.Databases;
import io.partita.pgwire.frame.ClientMessage;
import io.partita.pgwire.frame.ClientSocket;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.frame.WireError;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The first request of a client, after the choice of encryption. */
public sealed interface Startup {
    int SSL_REQUEST = 80_877_103;
    int GSS_REQUEST = 80_877_104;
    int CANCEL_REQUEST = 80_877_102;
    int MAJOR_VERSION = 3;

    /** A request to cancel the statement of another connection. */
    record CancelRequest(int process, int key) implements Startup {}

    /** A request for a session. */
    record Login(String user, String database, Map<String, String> settings) implements Startup {}

    /** Reads the request. A listener that has a certificate takes no login without TLS. */
    static Startup read(ClientSocket socket, ClientSocket.@Nullable Encryption encryption)
            throws IOException, SQLException {
        Set<Integer> asked = new HashSet<>();
        ClientMessage message = socket.receiveFirst();
        int code = message.int32();
        while ((code == SSL_REQUEST || code == GSS_REQUEST) && asked.add(code)) {
            socket.encrypt(code == SSL_REQUEST ? encryption : null);
            message = socket.receiveFirst();
            code = message.int32();
        }
        if (code == CANCEL_REQUEST) {
            return new CancelRequest(message.int32(), message.int32());
        } else if (code >>> Short.SIZE != MAJOR_VERSION) {
            throw WireError.NOT_SUPPORTED.of("this port takes version 3 of PostgreSQL's protocol; use a newer client");
        } else if (encryption != null && socket.certificate() == null) {
            throw WireError.NOT_ADMITTED.of(
                    "this port takes only connections over TLS; connect with sslmode=verify-full or sslmode=require");
        }
        return login(message, (char) code, socket.out());
    }

    private static Login login(ClientMessage message, int minorVersion, Outbox out) throws SQLException {
        Map<String, String> settings = new LinkedHashMap<>();
        List<String> extensions = new ArrayList<>();
        String user = "";
        String database = "";
        for (String name = message.text(); !name.isEmpty(); name = message.text()) {
            String value = message.text();
            if (name.equals("user")) {
                user = value;
            } else if (name.equals("options")) {
                readOptions(value, settings);
            } else if (name.startsWith("_pq_.")) {
                extensions.add(name);
            } else if (name.equals("database")) {
                database = value;
            } else {
                settings.put(name.toLowerCase(Locale.ROOT), value);
            }
        }
        message.requireEnd();
        if (user.isEmpty()) {
            throw WireError.NOT_ADMITTED.of("the client has named no user");
        }
        if (minorVersion > 0 || !extensions.isEmpty()) {
            out.begin(ServerMessage.NEGOTIATE_VERSION)
                    .int32(MAJOR_VERSION << Short.SIZE)
                    .int32(extensions.size());
            extensions.forEach(out::text);
            out.end();
        }
        return new Login(user, database.isEmpty() ? Databases.DEFAULT : database, settings);
    }

    /** Reads {@code -c name=value} and {@code --name=value}. A backslash escapes the next character. */
    private static void readOptions(String options, Map<String, String> settings) throws SQLException {
        String text = options.strip();
        Matcher option = Pattern.compile("\\G(?:-c\\s*|--)([\\w.-]+)=((?:[^\\s\\\\]|\\\\.)*+)\\s*")
                .matcher(text);
        for (int end = 0; end < text.length(); end = option.end()) {
            if (!option.find()) {
                throw WireError.SYNTAX.of("write the options of a connection as -c name=value");
            }
            settings.put(
                    option.group(1).replace('-', '_').toLowerCase(Locale.ROOT),
                    option.group(2).replaceAll("\\\\(.)", "$1"));
        }
    }
}
