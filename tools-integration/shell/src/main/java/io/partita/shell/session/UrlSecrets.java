package io.partita.shell.session;

import java.util.regex.Pattern;

/** Takes the secrets out of a message that repeats a word of the command line, which may be a URL in the wrong place. */
public final class UrlSecrets {
    private static final Pattern PROPERTY = Pattern.compile("(?i)\\b(\\w*(?:password|secret|token)\\w*=)[^\\s&;']+");
    private static final Pattern USER = Pattern.compile("//[^\\s:/@,?]+:(?!\\d+[?;,/])\\S*@");

    private UrlSecrets() {}

    public static String masked(String message) {
        return PROPERTY.matcher(USER.matcher(message).replaceAll("//…@")).replaceAll("$1…");
    }
}
