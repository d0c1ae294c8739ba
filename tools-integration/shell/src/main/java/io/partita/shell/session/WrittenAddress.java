package io.partita.shell.session;

import io.partita.jdbc.open.ConnectionUrl;
import java.io.File;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns the name of a database on a command line into a JDBC URL. It never takes a network address for a new directory. */
public final class WrittenAddress {
    private static final String HOST = "(?:\\w[\\w.-]*|\\[[\\p{XDigit}:.]+])";
    private static final Pattern SCHEME = Pattern.compile("(?:mem:|file:|dynamodb:|//).*");
    private static final Pattern HTTP = Pattern.compile("(?i)http(s)?://(" + HOST + ")(:\\d+)?/?");
    private static final Pattern SERVERS = Pattern.compile("(" + HOST + ":\\d+(?:," + HOST + ":\\d+)*)/?");
    private static final Pattern AMAZON =
            Pattern.compile("(?i)(?:https?://)?dynamodb\\.([a-z0-9-]+)\\.amazonaws\\.com(?::\\d+)?/?");

    /** Matches other or misspelled schemes, hosts without a port, and ports with a user, a path or no host. */
    private static final Pattern ADDRESS_LIKE =
            Pattern.compile("(?i)[a-z][\\w+:-]+:/.*|https?//.*|(?:https?|jdbc|partita|mem|file|dynamodb|:?memory):.*"
                    + "|(?:localhost|\\d+(?:\\.\\d+){3}|\\[?::1]?)(?::.*|/)?|(?:[^/\\\\]*@)?" + HOST
                    + "?:\\d+(?:[/,;].*)?");

    private WrittenAddress() {}

    /**
     * Returns the JDBC URL.
     *
     * @throws IllegalArgumentException if the text looks like an address, but is none that the driver can use
     */
    static String url(String written) {
        if (written.startsWith("jdbc:")) {
            return written;
        } else if (SCHEME.matcher(written).matches()) {
            return ConnectionUrl.PREFIX + written;
        }
        String place = written.split("\\?", 2)[0];
        String properties = written.substring(place.length());
        String server = server(place.strip(), properties);
        return ConnectionUrl.PREFIX + (server == null ? "file:" + written : server);
    }

    private static @Nullable String server(String place, String properties) {
        if (!place.contains("://") && new File(place).isDirectory()) {
            return null;
        }
        Matcher amazon = AMAZON.matcher(place);
        Matcher http = HTTP.matcher(place);
        Matcher servers = SERVERS.matcher(place);
        if (amazon.matches()) {
            throw new IllegalArgumentException("name Amazon DynamoDB by its region: dynamodb://" + amazon.group(1));
        } else if (http.matches()) {
            boolean isSecure = http.group(1) != null;
            String usualPort = isSecure ? ":443" : ":80";
            return "//" + http.group(2) + (http.group(3) == null ? usualPort : http.group(3))
                    + (isSecure ? "?tls=true" + properties.replaceFirst("\\?", "&") : properties);
        } else if (servers.matches()) {
            return "//" + servers.group(1) + properties;
        } else if (ADDRESS_LIKE.matcher(place).matches()) {
            // The part before an @ may hold a password.
            throw new IllegalArgumentException(place.replaceFirst(".*@", "…@")
                    + " looks like an address, but is none that Partita knows; write //HOST:PORT for a server,"
                    + " dynamodb://REGION for Amazon, mem: for memory, or ./NAME for a directory");
        }
        return null;
    }

    /** Whether the text would name a server if there were no directory of that name. */
    public static boolean hidesServer(String written) {
        String place = written.split("\\?", 2)[0];
        return SERVERS.matcher(place).matches() && new File(place).isDirectory();
    }
}
