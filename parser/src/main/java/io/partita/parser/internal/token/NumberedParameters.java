package io.partita.parser.internal.token;

import io.partita.parser.internal.PartitaLexer;
import org.antlr.v4.runtime.Token;

/** PostgreSQL's parameters {@code $1}, {@code $2} and so on, which may repeat and come in any order. */
public final class NumberedParameters {
    /** PostgreSQL's protocol counts parameters in 16 bits. */
    private static final int MOST = 65_535;

    private NumberedParameters() {}

    /** Makes parameters of their tokens. */
    public static void read(Source source, TokenList tokens) {
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.type(at) == PartitaLexer.NUMBERED_PARAMETER) {
                Token token = tokens.get(at);
                if (token.getText().length() > ("$" + MOST).length() || index(token) < 0 || index(token) >= MOST) {
                    throw source.failure(token, "parameters are numbered from $1 to $" + MOST);
                }
                tokens.setType(at, PartitaLexer.PARAMETER);
            }
        }
    }

    /** Refuses a statement that also has the parameter {@code ?}. The operator of that spelling has its own token by now. */
    public static void refuseMixed(Source source, TokenList tokens) {
        boolean areNumbered =
                tokens.firstParameter().filter(NumberedParameters::isNumbered).isPresent();
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.type(at) == PartitaLexer.PARAMETER && isNumbered(tokens.get(at)) != areNumbered) {
                throw source.failure(tokens.get(at), "write all parameters as ?, or all as $1, $2 and so on");
            }
        }
    }

    public static boolean isNumbered(Token parameter) {
        return parameter.getText().startsWith("$");
    }

    /** The index of a numbered parameter, from 0. */
    public static int index(Token parameter) {
        return Integer.parseInt(parameter.getText().substring(1)) - 1;
    }
}
