package io.partita.planner.binder.write;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.Arithmetic;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.table.WrittenForms;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.StoredForm;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.UpdateValue;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The right sides of SET in SQL: any expression, and where it has one, a form in which the store makes its value. */
final class AssignedValueBinder {
    private final ExpressionBinder expressions;
    private final Path target;
    private final ColumnRule column;

    /**
     * A binder for one SET.
     *
     * @param target what is assigned to
     * @param column what it takes
     */
    AssignedValueBinder(ExpressionBinder expressions, Path target, ColumnRule column) {
        this.expressions = expressions;
        this.target = target;
        this.column = column;
    }

    /** How firmly an expression of a type means text, if it yields text. */
    static StoredForm.Origin origin(Expression written, SqlType type) {
        if (type == SqlType.DATE || type.isTimestamp()) {
            return StoredForm.Origin.TIME;
        } else if (written instanceof Expression.Cast) {
            return StoredForm.Origin.CAST;
        }
        return isUntyped(written) || (type == SqlType.ANY && !(written instanceof Expression.PathExpression))
                ? StoredForm.Origin.UNTYPED
                : StoredForm.Origin.TEXT;
    }

    /** Returns the form of an attribute. A time for the attribute by which items expire has to be a number. */
    static StoredForm form(Binding binding, SqlTable table, String name, SqlType ofAll, StoredForm.Origin origin) {
        // A few stray values change neither the type nor the form of a new one.
        SqlType shown = ofAll == SqlType.ANY
                        && !table.isSqlTable()
                        && table.column(name).isEmpty()
                ? binding.catalog().samples().forms(table).usualType(name)
                : ofAll;
        boolean isExpiry = origin == StoredForm.Origin.TIME
                && shown.stored() != AttributeType.S
                && table.definition().columns().stream()
                        .noneMatch(column -> column.name().equals(name))
                && expiresBy(binding, table, name);

        AttributeValue example = shown == SqlType.NUMBER
                        && table.column(name).isEmpty()
                        && binding.catalog().samples().forms(table).examples().get(name)
                                instanceof AttributeValue.NumberValue number
                ? number
                : null;
        return new StoredForm(
                name,
                isExpiry || example != null ? SqlType.NUMBER : shown,
                isExpiry ? StoredForm.Origin.EXPIRY : origin,
                new WrittenForms(binding, table).leavesOutNull(),
                example);
    }

    private static boolean expiresBy(Binding binding, SqlTable table, String attribute) {
        try {
            return attribute.equals(binding.catalog().timeToLive(table.name()).attribute());
        } catch (QueryException failure) {
            if (!failure.isDenial()) {
                throw failure;
            }
            return false;
        }
    }

    /** Refuses a wrong label, or the malformed text of JSON or an array, while its position is known. */
    static void tryLiteral(Expression written, ColumnRule column, Binding binding) {
        boolean isDocument =
                binding.has(Meaning.JSON_VALUES) && (column.type() == SqlType.JSON || column.type() == SqlType.LIST);
        if (written instanceof Expression.StringLiteral text && (isDocument || column.hasLabels())) {
            try {
                AttributeValue unused = column.assign(
                        AttributeValue.of(text.value()),
                        Arguments.of(List.of(), Instant.EPOCH, Execution.of(binding.options())));
            } catch (QueryException unfit) {
                throw BindingRefusals.at(unfit, text.position());
            }
        }
    }

    /** Reads a literal for a date or a time. The column cannot tell it from an instant, whose offset counts. */
    static Scalar time(ExpressionBinder expressions, Expression written, Scalar value, ColumnRule column) {
        return written instanceof Expression.StringLiteral && column.type().isTemporal()
                ? expressions.dialect().input(written, value, column.literalType())
                : value;
    }

    /** A number for a text column keeps the zeros with which it was written. Returns null for any other value or column. */
    static @Nullable Scalar asSpelt(ExpressionBinder expressions, Expression written, ColumnRule column) {
        return column.isSqlText()
                        && written instanceof Expression.NumberLiteral number
                        && expressions.binding().hasOnSqlTables(Meaning.MATCHED_TYPES)
                        && expressions.bind(written) instanceof Scalar.Constant constant
                ? new Scalar.Constant(
                        constant.value(), null, ValueForm.decimal(number.value().scale()))
                : null;
    }

    static boolean isUntyped(Expression written) {
        return written instanceof Expression.StringLiteral
                || written instanceof Expression.Parameter
                || (written instanceof Expression.PathExpression path && ConflictScope.isExcluded(path));
    }

    UpdateValue bind(Expression expression, Scalar bound) {
        Scalar value = expressions
                .numbers()
                .converted(lifted(expression, column.numbers() == null ? bound : unchecked(bound)), column.type());
        expressions.parameters().expect(expression, new Scalar.Attribute(target));
        expressions.matched().requireAssignable(expression, value, column);
        if (value instanceof Scalar.Missing) {
            throw BindingRefusals.invalid("MISSING cannot be assigned: REMOVE the attribute", expression.position());
        } else if (value.isConstant()) {
            return new WritePlan.Given(time(expressions, expression, value, column));
        }
        if (AttributePaths.of(List.of(value)).isWhole()) {
            throw BindingRefusals.invalid(
                    "an item cannot be assigned to an attribute of itself", expression.position());
        }
        return of(value);
    }

    /** The same for a value that is bound and checked. */
    UpdateValue of(Scalar value) {
        if (value.isConstant()) {
            return new WritePlan.Given(value);
        }
        AttributePaths paths = AttributePaths.of(List.of(value));
        UpdateValue form = StoreForms.of(value, target, column);
        return form == null
                ? new WritePlan.Computed(value)
                : new WritePlan.MadeByStore(
                        form,
                        value,
                        paths.attributes().stream()
                                .filter(attribute -> !WriteScope.isSubquery(attribute))
                                .toList());
    }

    /** The column checks the range of a sum, and the store can add only a plain one. */
    private static Scalar unchecked(Scalar value) {
        return value instanceof Scalar.Call call
                        && call.function() == DialectFunction.IN_RANGE
                        && StoreForms.isSum(call.operands().get(0))
                ? call.operands().get(0)
                : value;
    }

    /** The same with arguments for the literals that the plan does not depend on. */
    private Scalar lifted(Expression expression, Scalar bound) {
        if (bound instanceof Scalar.Constant constant
                && isPlain(expression)
                && asSpelt(expressions, expression, column) == null) {
            return expressions.binding().literals().liftable(constant.value(), expression.position());
        } else if (bound instanceof Scalar.Call call
                && expression instanceof Arithmetic sum
                && (call.function() == ScalarFunctions.PLUS || call.function() == ScalarFunctions.MINUS)) {
            return lifted(call, List.of(sum.left(), sum.right()));
        } else if (bound instanceof Scalar.Call call
                && expression instanceof FunctionCall function
                && call.function() == ScalarFunctions.COALESCE
                && function.arguments().size() == call.operands().size()
                && !(column.hasLabels() && expressions.binding().has(Meaning.STRICT_TYPES))
                && call.operands().stream().noneMatch(expressions.types()::holdsJson)) {
            // Beside JSON or an enum, the text of a literal decides how it is read, so it stays in the plan.
            return lifted(call, function.arguments());
        }
        return bound;
    }

    private Scalar lifted(Scalar.Call call, List<Expression> operands) {
        List<Scalar> lifted = new ArrayList<>(operands.size());
        for (int i = 0; i < operands.size(); i++) {
            lifted.add(lifted(operands.get(i), call.operands().get(i)));
        }
        return new Scalar.Call(call.function(), lifted);
    }

    private static boolean isPlain(Expression expression) {
        return expression instanceof Expression.NumberLiteral || expression instanceof Expression.StringLiteral;
    }
}
