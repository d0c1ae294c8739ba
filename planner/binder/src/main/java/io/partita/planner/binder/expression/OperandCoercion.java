package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeFamily;
import io.partita.planner.values.type.ValueOrigin;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the operands of operators, functions and aggregates. Text and the values of documents are converted where a
 * number or a truth value is needed. A value that does not fit is unknown in a condition, and fails the statement elsewhere.
 */
public final class OperandCoercion {
    private final ExpressionBinder expressions;
    private final ScalarTypes types;
    private final boolean isOfWrite;
    private int conditionDepth;

    OperandCoercion(ExpressionBinder expressions, @Nullable Scope scope) {
        this.expressions = expressions;
        this.types = new ScalarTypes(scope);
        this.isOfWrite = scope != null && scope.isOfWrite();
    }

    /** Binds a predicate, in which a write converts operands as a query does. */
    Scalar withinCondition(Supplier<Scalar> predicate) {
        conditionDepth++;
        try {
            Scalar bound = predicate.get();
            return conditionDepth == 1 ? StoredValue.requiredWhereHidden(bound) : bound;
        } finally {
            conditionDepth--;
        }
    }

    /** Binds an aggregate, which must not pass over a value, although it may stand in a condition. */
    public <T> T outsideCondition(Supplier<T> aggregate) {
        int depth = conditionDepth;
        conditionDepth = 0;
        try {
            return aggregate.get();
        } finally {
            conditionDepth = depth;
        }
    }

    /** Tests whether a value of SET is being bound. There, an operand of the wrong type is an error. */
    boolean isInAssignment() {
        return isOfWrite && conditionDepth == 0;
    }

    /** Prepares an operand that has to be a number. A literal that is none is left for the caller to refuse. */
    Scalar number(Expression written, Scalar given) {
        Scalar operand = expressions.matched().operand(written, given, TypeFamily.NUMBER);
        if (types.origin(operand) == ValueOrigin.NUMBERS_AND_LITERALS) {
            return Conversions.castOf(operand, SqlType.NUMBER);
        }
        boolean mayBeText = operand instanceof Scalar.Argument
                || (!(operand instanceof Scalar.Constant) && types.of(operand) == SqlType.STRING);
        Scalar named = named(written, operand);
        if (isInAssignment()) {
            return named;
        }
        boolean mayVary = expressions.stored().mayVary(operand);
        if (conditionDepth > 0) {
            return mayVary && !mayBeText ? StoredValue.NUMBER.of(named) : mayBeText ? Coercion.NUMBER.of(named) : named;
        }
        Scalar read = mayBeText ? Coercion.NUMBER.of(named) : named;
        return mayVary || (mayBeText && expressions.stored().isConvertible(operand))
                ? StoredValue.REQUIRED_NUMBER.of(read)
                : read;
    }

    /** Prepares an operand that has to be text. Documents stand for their text. */
    Scalar text(Expression written, Scalar operand) {
        TypeFamily own = TypeFamily.of(types.of(operand));
        return own == TypeFamily.DOCUMENT ? operand : expressions.matched().operand(written, operand, TypeFamily.TEXT);
    }

    /** Reads the numbers and booleans of documents as their text. */
    public Scalar asText(Scalar operand) {
        return expressions.stored().mayVary(operand) ? StoredValue.TEXT.of(operand) : operand;
    }

    /** Converts the declared columns of document tables in a query whose rows are compared with others. */
    public BoundRelation.Query asDeclared(BoundRelation.Query query) {
        return new BoundRelation.Query(expressions.stored().asDeclared(query), query.columns(), query.star());
    }

    /** Prepares an operand that has to be a date or a time. A function checks its constants by itself. */
    Scalar time(Expression written, Scalar operand) {
        return operand.isConstant() || types.of(operand).isTemporal()
                ? operand
                : expressions.matched().operand(written, operand, TypeFamily.TIMESTAMP);
    }

    /** Prepares an operand that has to be a truth value. */
    public Scalar truth(Expression written, Scalar given) {
        Scalar operand = expressions.matched().operand(written, given, TypeFamily.BOOLEAN);
        if (expressions.stored().mayVary(operand)) {
            return expressions.stored().isTrue(operand);
        } else if (written instanceof Expression.StringLiteral
                && expressions.binding().options().dialect().isSql()
                && types.of(operand) != SqlType.BOOLEAN) {
            if (expressions
                    .binding()
                    .literals()
                    .answer(known -> known.value(operand) instanceof AttributeValue.StringValue text
                            && TextReadings.bool(text.value()) == null)) {
                throw new QueryException(
                        QueryErrorCode.INVALID_TEXT,
                        "this text is no condition; compare it with a column, as in IN ('a', 'b')",
                        written.position());
            }
            return Conversions.castOf(operand, SqlType.BOOLEAN);
        } else if (mayHoldFlag(written, operand)) {
            return Coercion.FLAG.of(operand);
        }
        return types.of(operand) == SqlType.STRING && !(operand instanceof Scalar.Constant)
                ? Coercion.BOOLEAN.of(named(written, operand))
                : operand;
    }

    /** The same for the operand of an aggregate, which must not pass over a value. */
    public Scalar requiredTruth(Expression written, Scalar given) {
        return expressions.stored().mayVary(given)
                ? StoredValue.REQUIRED_BOOLEAN.of(named(written, given))
                : named(written, truth(written, given));
    }

    /** Tests whether a BOOLEAN comes from an item, which may hold 0 or 1 for it. */
    boolean mayHoldFlag(Expression written, Scalar operand) {
        boolean isPredicate = operand instanceof Scalar.Call
                ? ScalarTypes.certain(operand) == SqlType.BOOLEAN
                : !(written instanceof PathExpression
                        || written instanceof Expression.ScalarSubquery
                        || written instanceof FunctionCall);
        return !isPredicate && types.of(operand) == SqlType.BOOLEAN;
    }

    /** Gives an operand the name that a warning needs, unless it has one. */
    public Scalar named(Expression written, Scalar operand) {
        return readsUnnamedColumn(operand) ? name(written, operand).around(operand) : operand;
    }

    SourceName name(Expression written, Scalar operand) {
        String attribute = types.attribute(operand);
        return new SourceName(attribute == null ? expressions.text(written) : attribute);
    }

    private static boolean readsUnnamedColumn(Scalar scalar) {
        return scalar instanceof Scalar.Column
                || (scalar instanceof Scalar.Call call
                        && !(call.function() instanceof SourceName)
                        && call.operands().stream().anyMatch(OperandCoercion::readsUnnamedColumn));
    }
}
