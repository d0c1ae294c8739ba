package io.partita.parser.internal;

import io.partita.parser.syntax.Statement;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/** Reads SET TIME ZONE, in the spellings of the standard, of PostgreSQL and of MySQL. */
final class TimeZoneSetting {
    private static final Pattern BEGINNING =
            Pattern.compile("(RE)?SET( SESSION| LOCAL)? TIME[ _]?ZONE ", Pattern.CASE_INSENSITIVE);
    private static final Pattern ZONE = Pattern.compile(
            "(?:= |TO )?(?:DEFAULT|LOCAL|(?<sign>[-+] )?(?<hours>\\d+)|(?<quote>['\"]?)(?<name>[\\w/:+-]+)\\k<quote>) ",
            Pattern.CASE_INSENSITIVE);

    private TimeZoneSetting() {}

    /**
     * The statement, or null if it is another one.
     *
     * @param words its tokens, each followed by a blank
     * @param end the number of its tokens
     * @throws SyntaxFailure if it is malformed
     */
    static @Nullable Statement recognize(Source source, TokenList tokens, String words, int end) {

        Matcher beginning = BEGINNING.matcher(words);
        if (!beginning.lookingAt()) {
            return null;
        }
        Matcher zone = ZONE.matcher((beginning.group(1) == null ? "" : "DEFAULT ") + words.substring(beginning.end()));
        if (!zone.matches() || tokens.type(end + 1) != Token.EOF) {
            throw source.failure(
                    tokens.get(end - 1),
                    "write SET TIME ZONE as a statement by itself, with one of 'Europe/Berlin', '+02:00' or DEFAULT");
        }
        String name = zone.group("hours") == null
                ? zone.group("name")
                : Objects.requireNonNullElse(zone.group("sign"), "+").strip() + zone.group("hours");
        return new Statement.SetTimeZone(
                Optional.ofNullable(name),
                " LOCAL".equalsIgnoreCase(beginning.group(2)),
                source.position(tokens.get(0), tokens.get(end - 1)));
    }
}
