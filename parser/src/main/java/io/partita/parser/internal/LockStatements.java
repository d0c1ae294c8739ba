package io.partita.parser.internal;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/**
 * Reads LOCK TABLE, SET lock_timeout and SET statement_timeout, whose words are no keywords elsewhere.
 *
 * @param end the number of the statement's tokens
 */
record LockStatements(Source source, TokenList tokens, int end) {
    private static final Pattern SETTING = Pattern.compile("(RE)?SET( SESSION| LOCAL)? (?:LOCK|(STATEMENT))_TIMEOUT ");
    private static final Pattern TIME =
            Pattern.compile("(?:=|TO) (?:DEFAULT|('?)(\\d{1,10}(?:\\.\\d{1,6})?) ?(MS|S|MIN|H|D)?\\1) ");
    private static final Map<String, Integer> MILLIS =
            Map.of("MS", 1, "S", 1_000, "MIN", 60_000, "H", 3_600_000, "D", 86_400_000);
    private static final String MODES =
            "ACCESS SHARE|ROW SHARE|ROW EXCLUSIVE|SHARE UPDATE EXCLUSIVE|SHARE|SHARE ROW EXCLUSIVE|EXCLUSIVE|ACCESS EXCLUSIVE";
    private static final Pattern ENDING = Pattern.compile("(?:IN (" + MODES + ") MODE )?(NOWAIT )?");

    /**
     * The statement, or null if it is another one.
     *
     * @param words its first tokens in capitals, each followed by a blank
     * @throws SyntaxFailure if it is malformed
     */
    @Nullable
    Statement recognize(String words) {
        Matcher setting = SETTING.matcher(words);
        if (setting.lookingAt()) {
            return timeout(
                    setting.group(3) != null,
                    (setting.group(1) == null ? "" : "= DEFAULT ") + words.substring(setting.end()),
                    " LOCAL".equals(setting.group(2)));
        }
        return words.startsWith("LOCK ") && !words.startsWith("LOCK TABLES ") ? tables() : null;
    }

    private Statement timeout(boolean isOfStatements, String value, boolean isLocal) {
        Matcher time = TIME.matcher(value);
        if (!time.matches()) {
            throw source.failure(
                    tokens.get(end - 1),
                    (isOfStatements ? "statement" : "lock")
                            + "_timeout takes milliseconds, a time such as '5s', or DEFAULT");
        }
        BigDecimal unit = BigDecimal.valueOf(MILLIS.get(Objects.requireNonNullElse(time.group(3), "MS")));
        return new Statement.SetTimeout(
                isOfStatements,
                Optional.ofNullable(time.group(2))
                        .map(number -> new BigDecimal(number)
                                .multiply(unit)
                                .setScale(0, RoundingMode.UP)
                                .longValue()),
                isLocal,
                whole());
    }

    private Statement tables() {
        List<Identifier> tables = new ArrayList<>();
        int at = tokens.type(1) == PartitaLexer.TABLE ? 1 : 0;
        do {
            at += tokens.type(at + 1) == PartitaLexer.ONLY && isName(at + 2) ? 2 : 1;
            if (tokens.type(at + 1) == PartitaLexer.DOT
                    && source.text(tokens.get(at)).matches("(?i:public)|\"public\"")) {
                at += 2;
            }
            if (!isName(at)) {
                throw source.failure(tokens.get(Math.min(at, end - 1)), "LOCK TABLE needs the name of a table");
            }
            tables.add(new NameBuilder(source, false).name(tokens.get(at++)));
        } while (tokens.type(at) == PartitaLexer.COMMA);
        Matcher ending = ENDING.matcher(IntStream.range(at, end)
                .mapToObj(each -> Words.upperCase(source.text(tokens.get(each))) + " ")
                .collect(Collectors.joining()));
        if (!ending.matches()) {
            throw source.failure(
                    tokens.get(at),
                    "write LOCK TABLE name [IN mode MODE] [NOWAIT], with one of the modes " + MODES.replace("|", ", "));
        }
        return new Statement.LockTables(
                tables,
                Objects.requireNonNullElse(ending.group(1), "ACCESS EXCLUSIVE"),
                ending.group(2) == null,
                whole());
    }

    private boolean isName(int at) {
        int type = tokens.type(at);
        return at < end
                && type != PartitaLexer.IN
                && (type == PartitaLexer.IDENTIFIER || type == PartitaLexer.QUOTED_NAME || Words.isWord(type));
    }

    private Position whole() {
        if (tokens.type(end + 1) != Token.EOF) {
            throw source.failure(tokens.get(end + 1), "a second statement begins here; send one at a time");
        }
        return source.position(tokens.get(0), tokens.get(end - 1));
    }
}
