package io.partita.parser.internal.block;

import io.partita.parser.internal.PartitaLexer;
import io.partita.parser.internal.token.LexicalMistakes;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.internal.token.Words;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.antlr.v4.runtime.Token;

/** Gives the words of a block's body the types that the rule {@code blockText} knows. */
final class BlockWords {
    private static final Map<String, Integer> TYPES = IntStream.concat(
                    IntStream.rangeClosed(PartitaLexer.ELSIF, PartitaLexer.STRICT),
                    IntStream.of(
                            PartitaLexer.DECLARE,
                            PartitaLexer.BEGIN,
                            PartitaLexer.END,
                            PartitaLexer.IF,
                            PartitaLexer.THEN,
                            PartitaLexer.ELSE,
                            PartitaLexer.WHEN,
                            PartitaLexer.OR,
                            PartitaLexer.FOR,
                            PartitaLexer.IN,
                            PartitaLexer.CASE,
                            PartitaLexer.NULL,
                            PartitaLexer.DEFAULT,
                            PartitaLexer.USING,
                            PartitaLexer.INTO))
            .boxed()
            .collect(Collectors.toUnmodifiableMap(PartitaLexer.VOCABULARY::getSymbolicName, type -> type));

    private BlockWords() {}

    static void resolve(Source source, TokenList tokens) {
        for (int at = 0; at < tokens.size(); at++) {
            Token token = tokens.get(at);
            int type = token.getType();
            if (type == PartitaLexer.IDENTIFIER || Words.isWord(type)) {
                tokens.setType(at, tokens.type(at - 1) == PartitaLexer.DOT ? PartitaLexer.IDENTIFIER : typeOf(token));
            } else if (type == PartitaLexer.ESCAPED_STRING || type == PartitaLexer.NATIONAL_STRING) {
                tokens.setType(at, PartitaLexer.STRING);
            } else if (type >= PartitaLexer.UNTERMINATED_STRING && type <= PartitaLexer.UNTERMINATED_COMMENT) {
                LexicalMistakes.check(source, token);
            }
        }
    }

    private static int typeOf(Token word) {
        String text = Words.upperCase(word.getText());
        return TYPES.getOrDefault(text.equals("ELSEIF") ? "ELSIF" : text, PartitaLexer.IDENTIFIER);
    }
}
