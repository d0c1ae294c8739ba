package io.partita.engine.api.system;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates between the name that SQL gives a table and its name in the store. A store takes only letters of ASCII, digits and {@code _.-}, so any other character
 * stands as its code point: {@code "Sales 2026"} is {@code Sales.u20.2026}. A temporary table also has the prefix of its connection. Plans have stored names.
 */
public final class StoredNames {
    private static final Pattern REFUSED = Pattern.compile("[^A-Za-z0-9_.-]");
    private static final Pattern ESCAPED = Pattern.compile("\\.u([1-9a-f][0-9a-f]{1,4})\\.");

    private StoredNames() {}

    /** The stored name of a permanent table. A stored name stays as it is, and so does a control character, which the store then refuses. */
    public static String of(String name) {
        return REFUSED.matcher(name)
                .replaceAll(sign -> Character.isISOControl(sign.group().charAt(0))
                        ? "$0"
                        : ".u" + Integer.toHexString(sign.group().codePointAt(0)) + ".");
    }

    /** The stored name that a table gets by a rename, after which it is as temporary as before. */
    public static String renamed(String stored, String name) {
        TemporarySchema schema = TemporarySchema.in(stored);
        return (schema == null ? "" : schema.prefix()) + of(name);
    }

    /** The name in SQL and in listings. */
    public static String shown(String stored) {
        TemporarySchema schema = TemporarySchema.in(stored);
        return ESCAPED.matcher(schema == null ? stored : stored.replace(schema.prefix(), ""))
                .replaceAll(code -> {
                    String sign = Character.toString(Integer.parseInt(code.group(1), 16));
                    return of(sign).equals(code.group()) ? Matcher.quoteReplacement(sign) : "$0";
                });
    }

    public static boolean isTemporary(String stored) {
        return TemporarySchema.in(stored) != null;
    }
}
