package io.partita.parser.internal.diagnosis;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.SyntaxFailure;
import io.partita.parser.internal.token.TokenList;
import java.util.function.Function;
import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.ParseCancellationException;

/**
 * Runs the generated parser: first with the fast prediction that needs no context, and if that fails once more with
 * the full one, which either succeeds or finds the true place of the mistake.
 */
public final class Grammar {
    /** From here on, the spare room in the lists of the tree is worth the time to free it. */
    private static final int MANY_TOKENS = 10_000;

    private Grammar() {}

    public static PartitaParser.TextContext parse(Source source, TokenList tokens) {
        return parse(tokens, PartitaParser::text, mistake -> new Diagnosis(source, tokens).explain(mistake));
    }

    public static <T> T parse(
            TokenList tokens, Function<PartitaParser, T> rule, Function<Expectations.Mistake, SyntaxFailure> explain) {
        PartitaParser parser = new PartitaParser(tokens);
        parser.removeErrorListeners();
        parser.setTrimParseTree(tokens.size() > MANY_TOKENS);
        parser.setErrorHandler(new BailErrorStrategy());
        parser.getInterpreter().setPredictionMode(PredictionMode.SLL);
        try {
            return rule.apply(parser);
        } catch (ParseCancellationException e) {
            return parseCarefully(parser, rule, explain);
        }
    }

    private static <T> T parseCarefully(
            PartitaParser parser,
            Function<PartitaParser, T> rule,
            Function<Expectations.Mistake, SyntaxFailure> explain) {
        FirstMistake mistake = new FirstMistake();
        parser.reset();
        parser.setErrorHandler(mistake);
        parser.getInterpreter().setPredictionMode(PredictionMode.LL);
        try {
            return rule.apply(parser);
        } catch (ParseCancellationException e) {
            if (e.getCause() instanceof RecognitionException cause) {
                throw explain.apply(mistake.find(parser, cause));
            }
            throw e;
        }
    }
}
