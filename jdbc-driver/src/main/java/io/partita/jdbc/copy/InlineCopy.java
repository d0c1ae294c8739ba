package io.partita.jdbc.copy;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** COPY FROM STDIN with its rows in the same text, as a script has them: on the lines after the semicolon, up to a backslash and a dot. */
public record InlineCopy(String statement, String rows) {
    private static final Pattern HEAD = Pattern.compile("(?is)\\s*+(COPY\\s.*?);[ \\t]*+\\r?\\n");

    /** The two parts of a text, or null if it is another statement. */
    public static @Nullable InlineCopy of(@Nullable String text) {
        if (text == null || !text.stripTrailing().endsWith("\n\\.")) {
            return null;
        }
        Matcher head = HEAD.matcher(text);
        return head.lookingAt()
                ? new InlineCopy(head.group(1), text.substring(head.end(), text.lastIndexOf('\\')))
                : null;
    }
}
