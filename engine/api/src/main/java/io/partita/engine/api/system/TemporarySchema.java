package io.partita.engine.api.system;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The prefix of the temporary tables of one connection, such as {@code pg_temp_8c6976e5f04b2a61d9c3e7a0.}. Its first eight digits are a digest of the user, by which a server
 * keeps other users out. The names of guards, copies and sequences contain the name of their table, and so the prefix too.
 */
public record TemporarySchema(String prefix) {
    private static final String START = "pg_temp_";
    private static final Pattern PREFIX = Pattern.compile(START + "[0-9a-f]{24}\\.");

    public static TemporarySchema of(String user, long random) {
        return new TemporarySchema(start(user) + HexFormat.of().toHexDigits(random) + ".");
    }

    private static String start(String user) {
        return START
                + UUID.nameUUIDFromBytes(user.getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .substring(0, 8);
    }

    /** The schema to which a stored name belongs, or null if the object is not temporary. */
    public static @Nullable TemporarySchema in(String name) {
        Matcher prefix = name.contains(START) ? PREFIX.matcher(name) : null;
        return prefix != null && prefix.find() ? new TemporarySchema(prefix.group()) : null;
    }

    public boolean isOf(String user) {
        return prefix.startsWith(start(user));
    }

    /** The empty table that exists as long as the schema does. Its connection keeps a lock on it. */
    public String mark() {
        return prefix + "partita_mark";
    }
}
