package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.diagnosis.ExpectationNames;
import io.partita.parser.internal.token.DollarQuotes;
import io.partita.parser.internal.token.EscapedText;
import io.partita.parser.internal.token.NumberedParameters;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.internal.token.Words;
import io.partita.parser.syntax.DeclaredParameter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.BinaryLiteral;
import io.partita.parser.syntax.Expression.BooleanLiteral;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.IntervalLiteral;
import io.partita.parser.syntax.Expression.ListLiteral;
import io.partita.parser.syntax.Expression.MapEntry;
import io.partita.parser.syntax.Expression.MapLiteral;
import io.partita.parser.syntax.Expression.MissingLiteral;
import io.partita.parser.syntax.Expression.NullLiteral;
import io.partita.parser.syntax.Expression.NumberLiteral;
import io.partita.parser.syntax.Expression.Parameter;
import io.partita.parser.syntax.Expression.SetLiteral;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Expression.TemporalField;
import io.partita.parser.syntax.Expression.TemporalKind;
import io.partita.parser.syntax.Expression.TemporalLiteral;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.NestedForm;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.TypeName;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;

/** Literals, parameters, and the escapes of JDBC that look like maps. */
public final class LiteralBuilder {

    /** Far beyond any number that can be stored, and small enough to be calculated with. */
    private static final int MAXIMUM_EXPONENT = 1000;

    private static final int MAXIMUM_NUMBER_LENGTH = 1000;

    private static final Map<String, TemporalKind> ESCAPES =
            Map.of("d", TemporalKind.DATE, "t", TemporalKind.TIME, "ts", TemporalKind.TIMESTAMP);

    private final Source source;
    private final TokenList tokens;
    private final Builders builders;

    LiteralBuilder(Source source, TokenList tokens, Builders builders) {
        this.source = source;
        this.tokens = tokens;
        this.builders = builders;
    }

    /** The text of a string literal without its quotes. */
    public static String unquote(String literal) {
        if (literal.charAt(0) == '$') {
            return DollarQuotes.unquote(literal);
        }
        if (literal.charAt(0) != '\'') {
            return Character.toUpperCase(literal.charAt(0)) == 'E'
                    ? EscapedText.read(literal)
                    : unquote(literal.substring(1));
        }
        String text = literal.substring(1, literal.length() - 1);
        return text.indexOf('\'') < 0 ? text : text.replace("''", "'");
    }

    Expression literal(PartitaParser.LiteralContext context) {
        Position position = source.position(context);
        return switch (context.start.getType()) {
            case PartitaParser.STRING -> new StringLiteral(unquote(source.text(context.start)), position);
            case PartitaParser.INTEGER, PartitaParser.DECIMAL -> number(context.start);
            case PartitaParser.BINARY -> binary(context.start);
            case PartitaParser.TRUE -> new BooleanLiteral(true, position);
            case PartitaParser.FALSE -> new BooleanLiteral(false, position);
            case PartitaParser.NULL -> new NullLiteral(position);
            case PartitaParser.MISSING -> new MissingLiteral(position);
            case PartitaParser.ZONED_TIMESTAMP ->
                Expression.FunctionCall.of(
                        new Identifier("TO_TIMESTAMP_TZ", false, source.position(context.start)),
                        List.of(new TemporalLiteral(TemporalKind.TIMESTAMP, instant(secondText(context)), position)),
                        position);
            case PartitaParser.TYPE_OF_TEXT ->
                new Expression.Cast(
                        new StringLiteral(secondText(context), source.position(context.stop)),
                        new TypeName(
                                Words.upperCase(source.text(context.start)), List.of(), source.position(context.start)),
                        false,
                        position);
            case PartitaParser.INTERVAL, PartitaParser.INTERVAL_TEXT -> interval(context, position);
            default ->
                new TemporalLiteral(
                        TemporalKind.valueOf(ExpectationNames.word(context.start.getType())),
                        secondText(context),
                        position);
        };
    }

    private String secondText(PartitaParser.LiteralContext context) {
        return unquote(source.text(((TerminalNode) context.getChild(1)).getSymbol()));
    }

    private IntervalLiteral interval(PartitaParser.LiteralContext context, Position position) {
        Optional<TemporalField> field = Optional.ofNullable(context.first).map(LiteralBuilder::field);
        String text = context.INTEGER() == null
                ? secondText(context)
                : source.text(context.INTEGER().getSymbol());
        if (context.last != null) {
            return new IntervalLiteral(
                    IntervalFields.withUnits(text, field.orElseThrow(), field(context.last))
                            .orElseThrow(
                                    () -> source.failure(
                                            position,
                                            "the text needs a number for each field, as in '1-6' YEAR TO MONTH or '1 02:30' DAY TO MINUTE")),
                    Optional.empty(),
                    position);
        }
        return new IntervalLiteral(text, field, position);
    }

    private static TemporalField field(PartitaParser.TemporalFieldContext word) {
        return TemporalField.valueOf(ExpectationNames.word(word.start.getType()));
    }

    NumberLiteral number(Token token) {
        String text = source.text(token);
        if (text.length() > MAXIMUM_NUMBER_LENGTH || Math.abs(exponent(text)) > MAXIMUM_EXPONENT) {
            throw source.failure(
                    token,
                    "a number may have " + MAXIMUM_NUMBER_LENGTH + " digits and an exponent up to " + MAXIMUM_EXPONENT);
        }
        return new NumberLiteral(new BigDecimal(text), source.position(token));
    }

    private static int exponent(String number) {
        int mark = Math.max(number.indexOf('e'), number.indexOf('E'));
        if (mark < 0) {
            return 0;
        }
        try {
            return Integer.parseInt(number.substring(mark + 1));
        } catch (NumberFormatException e) {
            return MAXIMUM_EXPONENT + 1;
        }
    }

    /** As an instant, the epoch does not depend on the time zone of the session. */
    private static String instant(String text) {
        return text.equalsIgnoreCase("epoch") ? "1970-01-01T00:00:00Z" : text;
    }

    private BinaryLiteral binary(Token token) {
        String text = source.text(token);
        boolean isQuoted = text.endsWith("'");
        String hex = text.substring(2, text.length() - (isQuoted ? 1 : 0));
        if (hex.length() % 2 != 0 || !hex.chars().allMatch(c -> Character.digit(c, 16) >= 0 && c < 128)) {
            throw source.failure(
                    token,
                    (isQuoted ? "X'..'" : "the binary literal 0x..") + " takes an even number of digits 0-9 and a-f");
        }
        return new BinaryLiteral(hex.toLowerCase(Locale.ROOT), source.position(token));
    }

    /** A parameter with a declared type has the tree of a cast, so that it has that type wherever it stands. */
    Expression parameter(Token token) {
        int index = NumberedParameters.isNumbered(token)
                ? NumberedParameters.index(token)
                : tokens.parameterIndex(token.getTokenIndex());
        DeclaredParameter declared = builders.declared(index);
        Position position = source.position(token);
        Parameter parameter = new Parameter(index, declared, position);
        return declared.type().isEmpty() || declared.type().equals(DeclaredParameter.STORED)
                ? parameter
                : new Expression.Cast(
                        parameter, StatementReader.type(declared.type()).at(position), false, position);
    }

    ListLiteral list(PartitaParser.ListContext context) {
        return new ListLiteral(builders.expressions().optional(context.expressions()), source.position(context));
    }

    SetLiteral set(PartitaParser.SetContext context) {
        return new SetLiteral(builders.expressions().optional(context.expressions()), source.position(context));
    }

    Expression mapOrEscape(PartitaParser.MapOrEscapeContext context) {
        if (context.IDENTIFIER() != null) {
            return escape(context.IDENTIFIER().getSymbol(), context);
        }
        if (context.mapEntry().stream().anyMatch(entry -> entry.start.getType() == PartitaParser.COMPUTED_NAME)) {
            return computedMap(context);
        }
        List<MapEntry> entries = new ArrayList<>();
        for (PartitaParser.MapEntryContext entry : context.mapEntry()) {
            entries.add(new MapEntry(
                    unquote(source.text(entry.start)),
                    builders.expressions().expression(entry.expression()),
                    source.position(entry)));
        }
        return new MapLiteral(entries, source.position(context));
    }

    private Expression computedMap(PartitaParser.MapOrEscapeContext context) {
        List<Expression> entries = context.mapEntry().stream()
                .map(entry -> NestedBuilder.entry(
                        entry.arithmetic() == null
                                ? new StringLiteral(unquote(source.text(entry.start)), source.position(entry.start))
                                : builders.expressions().arithmetic(entry.arithmetic()),
                        builders.expressions().expression(entry.expression())))
                .toList();
        Position at = source.position(context);
        return NestedForm.MAP_OF_ENTRIES.call(List.of(new ListLiteral(entries, at)), at);
    }

    /** JDBC's {@code CONVERT(value, SQL_INTEGER)} is a cast. The prefix of the type is optional. */
    private static Optional<Expression> conversion(FunctionCall call) {
        if (call.name().text().equalsIgnoreCase("CONVERT")
                && call.arguments().size() == 2
                && call.arguments().get(1) instanceof Expression.PathExpression type
                && type.steps().isEmpty()) {
            String name = type.root().text().toUpperCase(Locale.ROOT).replaceFirst("^SQL_", "");
            return Optional.of(new Expression.Cast(
                    call.arguments().get(0), new TypeName(name, List.of(), type.position()), false, call.position()));
        }
        return Optional.empty();
    }

    /** JDBC's LOG is the natural logarithm, and that of SQL the one to the base 10. */
    private static Expression function(FunctionCall call) {
        boolean isNatural =
                call.name().text().equalsIgnoreCase("LOG") && call.arguments().size() == 1;
        return isNatural
                ? new FunctionCall(
                        new Identifier("LN", false, call.name().position()),
                        call.distinct(),
                        call.star(),
                        call.arguments(),
                        call.withinGroup(),
                        call.filter(),
                        call.over(),
                        call.position())
                : call;
    }

    private Expression escape(Token word, PartitaParser.MapOrEscapeContext context) {
        Expression operand = builders.expressions().operand(context.operand());
        String kind = source.text(word).toLowerCase(Locale.ROOT);
        if (kind.equals("fn")) {
            return operand instanceof FunctionCall call ? conversion(call).orElseGet(() -> function(call)) : operand;
        }
        TemporalKind temporal = ESCAPES.get(kind);
        if (temporal != null && operand instanceof StringLiteral literal) {
            return new TemporalLiteral(temporal, literal.value(), source.position(context));
        }
        throw source.failure(
                word,
                "unknown escape " + source.text(word)
                        + "; expected {d '..'}, {t '..'}, {ts '..'}, {fn ..} or a map {'name': value}");
    }
}
