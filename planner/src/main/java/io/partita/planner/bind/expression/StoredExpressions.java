package io.partita.planner.bind.expression;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.context.Literals;
import io.partita.planner.bind.context.ParameterSlots;
import io.partita.planner.model.constraint.RuleText;
import io.partita.planner.model.dialect.DecimalOperator;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.session.Meaning;
import io.partita.planner.model.session.SessionOptions.Dialect;
import io.partita.planner.model.type.SqlType;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A table stores the expressions of its rules as text, which clients read in the dialect {@code sql} and edition 1. A switch names any other meaning. */
public record StoredExpressions(Binding binding, @Nullable Scope scope) {
    /** Binds a switch, or returns null for any other call. */
    @Nullable
    Scalar switched(Expression.FunctionCall call) {
        if (!RuleText.isSwitch(call)) {
            return null;
        }
        Binding inner = call.name().text().equalsIgnoreCase(RuleText.DIALECT_SWITCH)
                ? binding.in(Dialect.POSTGRESQL)
                : binding.inEdition(Meaning.EDITION_OF_SQL_TABLES);
        return new ExpressionBinder(inner, scope).bind(call.arguments().get(0));
    }

    /** The expression as a table stores it. It has only the switches that matter, so that older drivers read as many as they can. */
    public Expression stored(Expression written) {
        boolean isSql = binding.options().dialect() == Dialect.SQL;
        boolean followsTables = binding.options().hasOnSqlTables(Meaning.MATCHED_TYPES);
        if (isSql && !followsTables) {
            return written;
        }
        Scalar meant = new ExpressionBinder(binding.fixed(), scope).bind(written);
        Expression ofPostgresql = within(RuleText.DIALECT_SWITCH, written);
        if (isReadAs(written, meant)) {
            return written;
        }
        return !followsTables || isReadAs(ofPostgresql, meant)
                ? ofPostgresql
                : within(RuleText.EDITION_SWITCH, isSql ? written : ofPostgresql);
    }

    private static Expression within(String name, Expression written) {
        Position at = written.position();
        return Expression.FunctionCall.of(new Identifier(name, false, at), List.of(written), at);
    }

    /** Whether a stored expression means the same for columns of other scales. */
    public boolean keepsMeaning(Expression stored, Scope widened) {
        // Editions 1 and 2 accept that a quotient or a root, which has at least 16 digits, may get further ones.
        return areAlike(
                read(stored, scope), read(stored, widened), binding.options().hasOnSqlTables(Meaning.MATCHED_TYPES));
    }

    private Scalar read(Expression stored, @Nullable Scope columns) {
        Binding reader = new Binding(
                binding.text(),
                binding.catalog(),
                binding.options().withDialect(Dialect.SQL).withEdition(1),
                new ParameterSlots(),
                Literals.FIXED);
        return new ExpressionBinder(reader, columns).bind(stored);
    }

    private boolean isReadAs(Expression stored, Scalar meant) {
        try {
            return areAlike(meant, read(stored, scope), true);
        } catch (QueryException refused) {
            return false;
        }
    }

    private static boolean areAlike(Scalar left, Scalar right, boolean countsDigits) {
        if (left instanceof Scalar.Constant json && json.type() == SqlType.JSON && right.isConstant()) {
            return json.value().equals(right.evaluate(Row.EMPTY, Arguments.NONE));
        } else if (left instanceof Scalar.Call one && right instanceof Scalar.Call two) {
            int ignored = !countsDigits && one.function() instanceof DecimalOperator ? 1 : 0;
            return one.function().symbol().equals(two.function().symbol())
                    && one.operands().size() == two.operands().size()
                    && IntStream.range(0, one.operands().size() - ignored)
                            .allMatch(place -> areAlike(
                                    one.operands().get(place), two.operands().get(place), countsDigits));
        }
        return (left instanceof Scalar.Constant one && right instanceof Scalar.Constant two)
                ? one.value().equals(two.value())
                : left.equals(right);
    }
}
