package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.Words;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement.Numbering;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/** The options of sequences. CACHE allows a cache and demands none, so it leaves no trace. */
final class NumberingBuilder {
    private final Source source;
    private final NameBuilder names;

    NumberingBuilder(Source source, NameBuilder names) {
        this.source = source;
        this.names = names;
    }

    Numbering numbering(PartitaParser.@Nullable NumberingContext context, Position around) {
        if (context == null) {
            return Numbering.none(around);
        }
        Map<Integer, PartitaParser.NumberingOptionContext> options = new HashMap<>();
        for (PartitaParser.NumberingOptionContext option : context.numberingOption()) {
            Token word = option.NO() == null ? option.start : option.stop;
            if (options.put(word.getType() == PartitaParser.NOCYCLE ? PartitaParser.CYCLE : word.getType(), option)
                    != null) {
                throw source.failure(word, "write each option of a sequence at most once");
            }
        }
        Optional<Long> increment = number(options.get(PartitaParser.INCREMENT));
        if (increment.equals(Optional.of(0L))) {
            throw source.failure(source.position(context), "INCREMENT BY is not 0");
        }
        PartitaParser.NumberingOptionContext owner = options.get(PartitaParser.OWNED);
        return new Numbering(
                number(options.get(PartitaParser.START)),
                increment,
                number(options.get(PartitaParser.MINVALUE)),
                max(options.get(PartitaParser.MAXVALUE), options.get(PartitaParser.AS), increment.orElse(1L) > 0),
                Optional.ofNullable(options.get(PartitaParser.CYCLE))
                        .map(option -> option.start.getType() == PartitaParser.CYCLE),
                options.containsKey(PartitaParser.RESTART),
                number(options.get(PartitaParser.RESTART)),
                Optional.ofNullable(options.get(PartitaParser.SEQUENCE))
                        .map(option -> names.name(option.identifier(0))),
                owner == null ? List.of() : names.names(owner.identifier()),
                source.position(context));
    }

    /** A type stands for its largest value. */
    private Optional<Long> max(
            PartitaParser.@Nullable NumberingOptionContext max,
            PartitaParser.@Nullable NumberingOptionContext as,
            boolean ascends) {
        if (number(max).isPresent() || !ascends || (max == null && as == null)) {
            return number(max);
        }
        return Optional.of(
                switch (as == null ? "BIGINT" : Words.upperCase(source.text(as.stop))) {
                    case "SMALLINT", "INT2" -> (long) Short.MAX_VALUE;
                    case "INTEGER", "INT", "INT4" -> (long) Integer.MAX_VALUE;
                    case "BIGINT", "INT8" -> Long.MAX_VALUE;
                    default -> throw source.failure(as.stop, "a sequence is SMALLINT, INTEGER or BIGINT");
                });
    }

    private Optional<Long> number(PartitaParser.@Nullable NumberingOptionContext option) {
        return Optional.ofNullable(option)
                .map(PartitaParser.NumberingOptionContext::signedInteger)
                .map(this::number);
    }

    long number(PartitaParser.SignedIntegerContext context) {
        return number(context.MINUS() == null ? "" : "-", context.stop);
    }

    long number(String sign, Token digits) {
        try {
            return Long.parseLong(sign + source.text(digits));
        } catch (NumberFormatException tooLarge) {
            throw source.failure(digits, "the numbers of a sequence are at most " + Long.MAX_VALUE);
        }
    }
}
