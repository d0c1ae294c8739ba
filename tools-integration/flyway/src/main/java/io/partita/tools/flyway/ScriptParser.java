package io.partita.tools.flyway;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParserContext;
import org.flywaydb.core.internal.parser.ParsingContext;
import org.flywaydb.core.internal.parser.PeekingReader;
import org.flywaydb.core.internal.parser.Recorder;
import org.flywaydb.core.internal.parser.StatementType;
import org.flywaydb.core.internal.parser.Token;
import org.flywaydb.core.internal.parser.TokenType;
import org.flywaydb.core.internal.sqlscript.Delimiter;
import org.flywaydb.core.internal.sqlscript.ParsedSqlStatement;
import org.jspecify.annotations.Nullable;

/** Splits a migration into statements. A semicolon in {@code $$…$$} or {@code E'…'} ends none, and COPY keeps its rows. */
final class ScriptParser extends Parser {
    private static final int LOOKAHEAD = 2;
    private static final int LONGEST_QUOTE = 256;
    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$([\\p{L}_][\\p{L}\\p{Nd}_]*+)?\\$");

    private static final Pattern COPY = Pattern.compile("(?is)COPY\\s.*\\bFROM\\s+STDIN\\b.*");

    private static final Pattern BLANKS_AND_LINE_COMMENTS = Pattern.compile("(?:\\s++|--[^\\n]*+)*+");
    private static final Pattern COMMENT_MARK = Pattern.compile("/\\*|\\*/");

    private static final Pattern BY_ITSELF =
            Pattern.compile("CREATE( UNIQUE)? INDEX CONCURRENTLY|(DROP )?BACKUP|RESTORE");

    private final boolean hasTransactions;

    ScriptParser(Configuration configuration, ParsingContext context) {
        super(configuration, context, LOOKAHEAD);
        this.hasTransactions =
                context.getDatabase() != null && context.getDatabase().supportsDdlTransactions();
    }

    /** Flyway refuses a script that mixes such statements with others, so they count only where it has transactions. */
    @Override
    protected @Nullable Boolean detectCanExecuteInTransaction(String words, List<Token> keywords) {
        return (hasTransactions && BY_ITSELF.matcher(words).lookingAt()) ? Boolean.FALSE : null;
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

    @Override
    protected ParsedSqlStatement createStatement(
            PeekingReader reader,
            Recorder recorder,
            int offset,
            int line,
            int column,
            int codeOffset,
            int codeLine,
            int codeColumn,
            StatementType type,
            boolean isTransactional,
            Delimiter delimiter,
            String sql,
            List<Token> tokens,
            boolean isBatchable)
            throws IOException {

        Matcher copy = COPY.matcher(withoutLeadingComments(sql));
        boolean isCopy = copy.matches();
        return super.createStatement(
                reader,
                recorder,
                offset,
                line,
                column,
                codeOffset,
                codeLine,
                codeColumn,
                type,
                isTransactional,
                delimiter,
                isCopy ? copy.group() + ";\n" + rows(reader, codeLine) : sql,
                tokens,
                isBatchable && !isCopy);
    }

    /** The lines after the present one, up to and with the line that ends the rows. */
    private static String rows(PeekingReader reader, int line) throws IOException {
        StringBuilder rows = new StringBuilder();
        reader.readUntilIncluding('\n');
        for (String row = reader.readUntilIncluding('\n'); !row.isEmpty(); row = reader.readUntilIncluding('\n')) {
            rows.append(row);
            if (row.stripTrailing().equals("\\.")) {
                return rows.toString();
            }
        }
        throw new FlywayException("the rows of the COPY in line " + line + " have no end; add a line \\. after them");
    }

    /** Block comments nest, as they do for Flyway. */
    private static String withoutLeadingComments(String sql) {
        Matcher blanks = BLANKS_AND_LINE_COMMENTS.matcher(sql);
        Matcher mark = COMMENT_MARK.matcher(sql);
        int at = 0;
        for (int depth = 0; ; at = mark.end()) {
            if (depth == 0 && blanks.find(at)) {
                at = blanks.end();
            }
            if ((depth == 0 && !sql.startsWith("/*", at)) || !mark.find(at)) {
                return sql.substring(at);
            }
            depth += mark.group().equals("/*") ? 1 : -1;
        }
    }
}
