package io.partita.workbench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import java.security.MessageDigest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps out other sites that the browser has open, names that were rebound to this machine, and other accounts of the machine. */
final class RequestGuard {

    private final Set<String> hosts;
    private final byte[] token;

    RequestGuard(int port, String token) {
        String suffix = port == 80 ? "" : ":" + port;
        this.hosts = Set.of("127.0.0.1" + suffix, "localhost" + suffix);
        this.token = token.getBytes(UTF_8);
    }

    /** Why a request is refused, or null. */
    @Nullable
    String refusal(Headers headers, boolean needsToken) {
        String host = String.valueOf(headers.getFirst("Host"));
        String origin = headers.getFirst("Origin");
        if (!hosts.contains(host)) {
            return "the workbench answers only at 127.0.0.1 and localhost, with its own port; open the printed address";
        } else if (origin != null && !origin.equals("http://" + host)) {
            return "the workbench answers only its own page";
        } else if (needsToken
                && !MessageDigest.isEqual(
                        token, String.valueOf(headers.getFirst("Partita-Token")).getBytes(UTF_8))) {
            return "the token is missing or old; open the address that partita workbench has printed";
        }
        return null;
    }
}
