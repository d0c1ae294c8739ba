package io.partita.parser.internal.token;

import io.partita.parser.internal.PartitaLexer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CommonToken;

/** PostgreSQL's {@code $$text$$} and {@code $tag$text$tag$}. No rule of the lexer can match a closing tag to its opening one. */
public final class DollarQuotes {
    private static final Pattern QUOTE = Pattern.compile("\\$([\\p{IsAlphabetic}_][\\p{IsAlphabetic}\\p{Nd}_]*+)?\\$");

    private DollarQuotes() {}

    /** If the name that the lexer has just read begins with such a quote, makes it the whole text, and moves the lexer after it. */
    static void read(String text, CommonToken name, PartitaLexer lexer) {
        int start = name.getStartIndex();
        if (name.getType() != PartitaLexer.IDENTIFIER || text.charAt(start) != '$') {
            return;
        }
        Matcher quote = QUOTE.matcher(text).region(start, text.length());
        if (!quote.lookingAt()) {
            return;
        }
        int closing = text.indexOf(quote.group(), quote.end());
        int end = closing < 0 ? text.length() : closing + quote.group().length();
        name.setType(closing < 0 ? PartitaLexer.UNTERMINATED_STRING : PartitaLexer.STRING);
        name.setStopIndex(end - 1);
        CharStream input = lexer.getInputStream();
        input.seek(start);
        lexer.setCharPositionInLine(name.getCharPositionInLine());
        while (input.index() < end) {
            lexer.getInterpreter().consume(input);
        }
    }

    /** The quote that a literal begins with. */
    static String quote(String literal) {
        return literal.substring(0, literal.indexOf('$', 1) + 1);
    }

    public static String unquote(String literal) {
        int length = quote(literal).length();
        return literal.substring(length, literal.length() - length);
    }
}
