package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.Words;
import io.partita.parser.syntax.Expression.IndexStep;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.TypeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** Names, paths and types. */
public final class NameBuilder {
    private static final String SCHEMA = "public.";

    private final Source source;
    private final boolean foldsNames;
    private final boolean hasRegclass;

    public NameBuilder(Source source, boolean foldsNames) {
        this(source, foldsNames, false);
    }

    /** @param hasRegclass whether REGCLASS is a type of its own also for a column, and not text */
    NameBuilder(Source source, boolean foldsNames, boolean hasRegclass) {
        this.hasRegclass = hasRegclass;
        this.source = source;
        this.foldsNames = foldsNames;
    }

    /** The name that a rule of one token has matched. */
    Identifier name(ParserRuleContext context) {
        return name(context.start);
    }

    public Identifier name(Token token) {
        return foldsNames ? asWritten(token).folded() : asWritten(token);
    }

    private Identifier asWritten(Token token) {
        String text = source.text(token);
        boolean quoted = token.getType() == PartitaParser.QUOTED_NAME;
        if (quoted) {
            String quote = text.substring(0, 1);
            text = text.substring(1, text.length() - 1).replace(quote + quote, quote);
            if (text.isEmpty()) {
                throw source.failure(token, "a name cannot be empty");
            }
        }
        return new Identifier(text, quoted, source.position(token));
    }

    List<Identifier> names(List<? extends ParserRuleContext> contexts) {
        List<Identifier> names = new ArrayList<>(contexts.size());
        for (ParserRuleContext context : contexts) {
            names.add(name(context));
        }
        return names;
    }

    List<Identifier> columns(PartitaParser.ColumnNamesContext context) {
        return names(context.identifier());
    }

    /** Column names that may be absent; none then. */
    List<Identifier> optionalColumns(PartitaParser.@Nullable ColumnNamesContext context) {
        return context == null ? List.of() : columns(context);
    }

    PathExpression path(PartitaParser.PathContext context) {
        return new PathExpression(
                asWritten(context.start), steps(context, 1, context.getChildCount()), source.position(context));
    }

    /** The steps of a path, which are a context's children from an index up to another. */
    List<PathStep> steps(ParserRuleContext context, int from, int to) {
        if (from == to) {
            return List.of();
        }
        List<PathStep> steps = new ArrayList<>(to - from);
        for (int i = from; i < to; i++) {
            steps.add(step((PartitaParser.PathStepContext) context.getChild(i)));
        }
        return steps;
    }

    /** {@code ['a']} is another spelling of {@code ."a"}. */
    private PathStep step(PartitaParser.PathStepContext context) {
        Token token = ((TerminalNode) context.getChild(1)).getSymbol();
        Position position = source.position(context);
        if (context.start.getType() == PartitaParser.DOT) {
            return new NameStep(asWritten(token), position);
        }
        return entry(token, position);
    }

    /** The entry of a map that a text names, or the element of a list at a number. */
    PathStep entry(Token token) {
        return entry(token, source.position(token));
    }

    private PathStep entry(Token token, Position position) {
        if (token.getType() == PartitaParser.STRING) {
            String text = LiteralBuilder.unquote(source.text(token));
            return new NameStep(new Identifier(text, true, source.position(token)), position);
        }
        return new IndexStep(number(token, "a list index"), position);
    }

    int number(Token token, String what) {
        try {
            return Integer.parseInt(source.text(token));
        } catch (NumberFormatException e) {
            throw source.failure(token, what + " must not be greater than " + Integer.MAX_VALUE);
        }
    }

    TypeName type(PartitaParser.TypeNameContext context) {
        if (context.IDENTIFIER() != null
                && !source.text(context.IDENTIFIER().getSymbol()).equalsIgnoreCase("CHAR")) {
            throw source.failure(
                    context.IDENTIFIER().getSymbol(), "a length counts characters; write the number alone");
        }
        StringBuilder words = new StringBuilder();
        List<Integer> arguments = new ArrayList<>();
        for (int i = 0; i < context.getChildCount(); i++) {
            Token token = context.getChild(i) instanceof ParserRuleContext word
                    ? word.start
                    : ((TerminalNode) context.getChild(i)).getSymbol();
            switch (token.getType()) {
                case PartitaParser.INTEGER -> arguments.add(number(token, "an argument of a type"));
                case PartitaParser.LPAREN, PartitaParser.RPAREN, PartitaParser.COMMA, PartitaParser.ARRAY_BRACKETS -> {}
                default -> {
                    // The unit of a length is the only name that is not the first word.
                    if (i == 0 || token.getType() != PartitaParser.IDENTIFIER) {
                        words.append(words.isEmpty() ? "" : " ").append(typeWord(token));
                    }
                }
            }
        }
        TypeName written = new TypeName(words.toString(), arguments, source.position(context));
        TypeName type = (hasRegclass || !(context.getParent() instanceof PartitaParser.ColumnTypeContext))
                        && written.name().equals("REGCLASS")
                ? written
                : ForeignTypes.reduce(written);
        // Clients look types up with a parameter of the type oid[], and must be told exactly that type.
        if (context.getParent() instanceof PartitaParser.ColumnTypeContext
                || (written.name().equals("BIT") && type.name().equals("BIGINT"))
                || (written.name().equals("OID") && context.ARRAY_BRACKETS() != null)) {
            type = ForeignTypes.aliased(type, written);
        }
        return context.ARRAY_BRACKETS() == null ? type : type.array();
    }

    /** A name in quotes or after {@code public.} may be that of an enum or a domain even if a built-in type has it too. */
    private String typeWord(Token token) {
        if (token.getType() == PartitaParser.QUOTED_NAME) {
            return TypeName.quoted(name(token).text());
        }
        String word = source.text(token);
        return source.text().regionMatches(true, token.getStartIndex() - SCHEMA.length(), SCHEMA, 0, SCHEMA.length())
                ? TypeName.quoted(word.toLowerCase(Locale.ROOT))
                : Words.upperCase(word);
    }
}
