package io.partita.tools.flyway;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParserContext;
import org.flywaydb.core.internal.parser.ParsingContext;
import org.flywaydb.core.internal.parser.PeekingReader;
import org.flywaydb.core.internal.parser.Token;
import org.flywaydb.core.internal.parser.TokenType;

/** Splits a migration into statements. A semicolon in {@code $$…$$} or {@code E'…'} ends none. */
final class ScriptParser extends Parser {
    private static final int LOOKAHEAD = 2;
    private static final int LONGEST_QUOTE = 256;
    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$([\\p{L}_][\\p{L}\\p{Nd}_]*+)?\\$");

    ScriptParser(Configuration configuration, ParsingContext context) {
        super(configuration, context, LOOKAHEAD);
    }

    @Override
    protected boolean isAlternativeStringLiteral(String ahead) {
        return ahead.startsWith("$") || ahead.equalsIgnoreCase("E'");
    }

    @Override
    protected Token handleAlternativeStringLiteral(
            PeekingReader reader, ParserContext context, int offset, int line, int column) throws IOException {
        Matcher quote = DOLLAR_QUOTE.matcher(reader.peek(LONGEST_QUOTE));
        if (quote.lookingAt()) {
            reader.swallow(quote.end());
            reader.swallowUntilExcluding(quote.group());
            reader.swallow(quote.end());
        } else if (reader.peek('$')) {
            // A name may begin with a dollar sign.
            reader.swallow();
        } else {
            reader.swallow("E'".length());
            reader.swallowUntilIncludingWithEscape('\'', true, '\\');
        }
        return new Token(TokenType.STRING, offset, line, column, null, null, context.getParensDepth());
    }
}
