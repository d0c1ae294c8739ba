package io.partita.engine.api.error;

import java.util.regex.Pattern;

/** Keeps the ids of drafts out of messages, because an id is enough to end its draft. */
public final class DraftIds {
    /** What the name of a fork adds to that of its table. */
    private static final Pattern SUFFIX = Pattern.compile("\\$[0-9a-f]{32}\\.\\d{1,9}");

    private DraftIds() {}

    /** Replaces the forks in a text by their tables. */
    public static String hiddenIn(String text) {
        return text.indexOf('$') < 0 ? text : SUFFIX.matcher(text).replaceAll("");
    }
}
