package io.partita.planner.catalog.constraint;

import io.partita.parser.StatementFormatter;
import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The text of the expressions that rules hold. Each name in it is the exact name of a column. */
public final class RuleText {
    /** What makes a statement of such a text. The positions in its tree count this too. */
    public static final String SELECT = "SELECT ";

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Set<String> RESERVED = StatementParser.reservedWords();

    /** {@code POSTGRESQL(a / b)} reads its argument in that dialect. Tables store their expressions in the dialect {@code sql}. */
    public static final String DIALECT_SWITCH = "POSTGRESQL";

    /** Stands around a stored expression that follows the rules of SQL tables. Without it, stored text has the rules of documents. */
    public static final String TABLE_RULES_SWITCH = "EDITION_3";

    /** {@code DOCUMENT_RULES(a || b)} reads its argument as stored text, and a table stores that argument as it is. */
    public static final String DOCUMENT_RULES_SWITCH = "DOCUMENT_RULES";

    /** Stands before the query of a view, or the type of an array, that has the meaning of the dialect {@code postgresql}. */
    public static final String POSTGRESQL_MARK = "/* postgresql */ ";

    /** Stands before the query of a view of the dialect {@code sql}, in a statement of the dialect {@code postgresql}. */
    public static final String SQL_MARK = "/* sql */ ";

    /** Stands before the query of a view, the type of an array, or a definition of an older dump, that has the rules of documents. */
    public static final String DOCUMENT_RULES_MARK = "/* document rules */ ";

    private RuleText() {}

    /** A name as a statement must have it: in double quotes unless it is plain and not reserved. */
    public static String ofName(String name) {
        return PLAIN.matcher(name).matches() && !RESERVED.contains(name.toUpperCase(Locale.ROOT))
                ? name
                : '"' + name.replace("\"", "\"\"") + '"';
    }

    /** A name as a statement in a dialect must give it to a new object, so that it keeps its case. */
    public static String ofName(String name, SessionOptions.Dialect dialect) {
        return dialect.has(Meaning.POSTGRESQL_NAMES) ? ofUnfoldedName(name) : ofName(name);
    }

    /** A name for a reader that folds unquoted names to lower case. */
    public static String ofUnfoldedName(String name) {
        boolean wouldFold = PLAIN.matcher(name).matches() && !name.equals(name.toLowerCase(Locale.ROOT));
        return wouldFold ? '"' + name + '"' : ofName(name);
    }

    /**
     * The tree of a text.
     *
     * @throws QueryException INVALID_DEFINITION if it is no expression
     */
    public static Expression parse(String text) {
        String message = "the table has " + text + " where an expression belongs; set it again with ALTER TABLE";
        try {
            if (StatementParser.parse(SELECT + text) instanceof Statement.QueryStatement statement
                    && statement.query().body() instanceof Query.Select select
                    && select.items().size() == 1
                    && select.items().get(0) instanceof Query.Output output
                    && !Operands.anyMatch(output.expression(), Expression.Parameter.class::isInstance)) {
                return output.expression();
            }
        } catch (SyntaxException malformed) {
            throw QueryException.of(QueryErrorCode.INVALID_DEFINITION, message, malformed);
        }
        throw new QueryException(QueryErrorCode.INVALID_DEFINITION, message);
    }

    /** The column that a text is, or null if it is another expression. */
    public static @Nullable String column(String text) {
        if (PLAIN.matcher(text).matches() && ofName(text).equals(text)) {
            return text;
        }
        return parse(text) instanceof Expression.PathExpression path
                        && path.steps().isEmpty()
                ? path.root().text()
                : null;
    }

    /** A text for people, without the switches around it; null for null. */
    public static @Nullable String bare(@Nullable String text) {
        if (text != null
                && (text.startsWith(DIALECT_SWITCH + "(") || text.startsWith(TABLE_RULES_SWITCH + "("))
                && parse(text) instanceof Expression.FunctionCall call
                && isSwitch(call)) {
            return bare(StatementFormatter.format(call.arguments().get(0)));
        }
        return text;
    }

    /** The columns that a text reads; none for null. */
    public static Set<String> columns(@Nullable String text) {
        return text == null
                ? Set.of()
                : roots(parse(text)).stream()
                        .map(Identifier::text)
                        .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** A text with other names for its columns. */
    public static String renamed(String text, Function<Identifier, String> names) {
        StringBuilder renamed = new StringBuilder(text);
        List<Identifier> roots = roots(parse(text));
        roots.sort(Comparator.comparingInt(root -> -root.position().offset()));
        for (Identifier root : roots) {
            int begin = root.position().offset() - SELECT.length();
            renamed.replace(begin, begin + root.position().length(), ofName(names.apply(root)));
        }
        return renamed.toString();
    }

    /** The same by exact names; null for null. */
    public static @Nullable String following(@Nullable String text, UnaryOperator<String> names) {
        return text == null ? null : renamed(text, root -> names.apply(root.text()));
    }

    /** The first names of the paths in an expression. */
    public static List<Identifier> roots(Expression expression) {
        List<Identifier> roots = new ArrayList<>();
        if (expression instanceof Expression.PathExpression path) {
            roots.add(path.root());
        }
        Operands.of(expression).forEach(operand -> roots.addAll(roots(operand)));
        return roots;
    }

    /** Whether a call only names the dialect or the rules of its argument. */
    public static boolean isSwitch(Expression.FunctionCall call) {
        return Stream.of(DIALECT_SWITCH, TABLE_RULES_SWITCH, DOCUMENT_RULES_SWITCH)
                        .anyMatch(call.name().text()::equalsIgnoreCase)
                && call.arguments().size() == 1
                && call.equals(Expression.FunctionCall.of(call.name(), call.arguments(), call.position()));
    }
}
