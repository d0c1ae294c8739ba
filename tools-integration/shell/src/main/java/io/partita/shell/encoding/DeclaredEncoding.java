package io.partita.shell.encoding;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code SET client_encoding = 'LATIN1'}, by which a dump of PostgreSQL names its own encoding. The shell obeys it, since the driver gets characters. */
public final class DeclaredEncoding {
    private static final Pattern SETTING = Pattern.compile(
            "(?im)^SET client_encoding\\s*+(?:=|TO)\\s*+'?(LATIN[1-59]|WIN125[0-8]|SQL_ASCII)'?\\s*+(?:;|\\z)");

    /** A dump says it before its first table. */
    private static final int PREAMBLE_BYTES = 4 << 10;

    private DeclaredEncoding() {}

    /** The encoding that a script declares, or null for UTF-8. */
    static @Nullable Charset of(byte[] beginning) {
        Matcher setting = SETTING.matcher(
                new String(beginning, 0, Math.min(beginning.length, PREAMBLE_BYTES), StandardCharsets.ISO_8859_1));
        return setting.find() && !setting.group(1).equalsIgnoreCase("SQL_ASCII")
                ? Charset.forName(setting.group(1).replaceFirst("(?i)WIN", "windows-"))
                : null;
    }

    /** Whether a statement that begins with SET is such a declaration. */
    public static boolean isDeclaredBy(String statement) {
        return SETTING.matcher(statement).find();
    }
}
