package io.partita.planner.binder.expression;

import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.binder.context.ParameterSlots;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.SessionOptions.Dialect;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table stores the expressions of its rules as text, which clients read in the dialect {@code sql} with the rules of documents. A switch names any other meaning. */
public record StoredExpressions(Binding binding, @Nullable Scope scope) {
    /** Binds a switch, or returns null for any other call. */
    @Nullable
    Scalar switched(Expression.FunctionCall call) {
        if (!RuleText.isSwitch(call)) {
            return null;
        }
        Binding inner = switch (call.name().text().toUpperCase(Locale.ROOT)) {
            case RuleText.DIALECT_SWITCH -> binding.in(Dialect.POSTGRESQL);
            case RuleText.TABLE_RULES_SWITCH -> binding.withDocumentRules(false);
            default -> binding.ofStoredText();
        };
        return new ExpressionBinder(inner, scope, false).bind(call.arguments().get(0));
    }

    /** The expression as a table stores it. It has only the switches that matter. */
    public Expression stored(Expression written) {
        boolean isSql = binding.options().dialect() == Dialect.SQL;
        boolean followsTables = !binding.options().hasDocumentRules();
        if (isWithin(RuleText.DOCUMENT_RULES_SWITCH, written)) {
            return argument(written);
        } else if (isSql && !followsTables) {
            return written;
        }
        Scalar meant = new ExpressionBinder(binding.fixed(), scope).bind(written);
        Expression ofPostgresql = within(RuleText.DIALECT_SWITCH, written);
        if (isReadAs(written, meant)) {
            return written;
        }
        return !followsTables || isReadAs(ofPostgresql, meant)
                ? ofPostgresql
                : within(RuleText.TABLE_RULES_SWITCH, isSql ? written : ofPostgresql);
    }

    /** The text by which a statement gets a stored expression. It has only the switches that this statement needs. */
    public String written(String text) {
        Expression stored;
        try {
            stored = RuleText.parse(text);
        } catch (QueryException malformed) {
            return text;
        }
        Expression ofTables = isWithin(RuleText.TABLE_RULES_SWITCH, stored) ? argument(stored) : stored;
        Expression bare = isWithin(RuleText.DIALECT_SWITCH, ofTables) ? argument(ofTables) : ofTables;
        return Stream.of(bare, ofTables)
                .filter(written -> gives(written, stored))
                .findFirst()
                .map(written -> written.equals(stored)
                        ? text
                        : scope == null
                                ? StatementFormatter.formatOperand(written)
                                : StatementFormatter.format(written))
                .orElse(RuleText.DOCUMENT_RULES_SWITCH + "(" + StatementFormatter.format(stored) + ")");
    }

    private boolean gives(Expression written, Expression stored) {
        try {
            return isReadAs(stored, new ExpressionBinder(binding.fixed(), scope).bind(written))
                    || StatementFormatter.format(stored(written)).equals(StatementFormatter.format(stored));
        } catch (QueryException refused) {
            return false;
        }
    }

    private static boolean isWithin(String name, Expression expression) {
        return expression instanceof Expression.FunctionCall call
                && RuleText.isSwitch(call)
                && call.name().text().equalsIgnoreCase(name);
    }

    private static Expression argument(Expression switched) {
        return ((Expression.FunctionCall) switched).arguments().get(0);
    }

    private static Expression within(String name, Expression written) {
        Position at = written.position();
        return Expression.FunctionCall.of(new Identifier(name, false, at), List.of(written), at);
    }

    /** Whether a stored expression means the same for columns of other scales. */
    public boolean keepsMeaning(Expression stored, Scope widened) {
        return areAlike(read(stored, scope), read(stored, widened));
    }

    private Scalar read(Expression stored, @Nullable Scope columns) {
        Binding reader =
                new Binding(binding.text(), binding.catalog(), binding.options(), new ParameterSlots(), Literals.FIXED);
        return new ExpressionBinder(reader.ofStoredText(), columns).bind(stored);
    }

    private boolean isReadAs(Expression stored, Scalar meant) {
        try {
            return areAlike(meant, read(stored, scope));
        } catch (QueryException refused) {
            return false;
        }
    }

    private static boolean areAlike(Scalar left, Scalar right) {
        if (left instanceof Scalar.Constant json && json.type() == SqlType.JSON && right.isConstant()) {
            return json.value().equals(right.evaluate(Row.EMPTY, Arguments.NONE));
        } else if (left instanceof Scalar.Call one && right instanceof Scalar.Call two) {

            return one.function().symbol().equals(two.function().symbol())
                    && one.operands().size() == two.operands().size()
                    && IntStream.range(0, one.operands().size())
                            .allMatch(place -> areAlike(
                                    one.operands().get(place), two.operands().get(place)));
        }
        return (left instanceof Scalar.Constant one && right instanceof Scalar.Constant two)
                ? one.value().equals(two.value())
                : left.equals(right);
    }
}
