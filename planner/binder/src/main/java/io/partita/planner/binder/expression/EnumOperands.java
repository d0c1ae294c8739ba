package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.aggregate.WindowFunction;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.EnumFunction;
import io.partita.planner.values.expression.EnumFunction.Kind;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lets the values of an enum be compared in its order. Equality compares labels, so keys and indexes serve it. */
public record EnumOperands(ScalarTypes types) {

    /** The enum of a scalar or of its elements, or null. */
    public @Nullable EnumType of(Scalar scalar) {
        return types.forms().of(scalar).enumType();
    }

    @Nullable
    EnumType among(List<Scalar> scalars) {
        return scalars.stream()
                .map(this::of)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** What a value is sorted by. */
    public Scalar ordered(Scalar value) {
        return ordered(value, of(value));
    }

    Scalar ordered(Scalar value, @Nullable EnumType type) {
        return type == null ? value : Kind.ORDER.of(value, type, types.of(value));
    }

    /** What values are compared by that are less or greater than each other. */
    List<Scalar> ordered(List<Scalar> values, @Nullable EnumType type) {
        return type == null
                ? values
                : values.stream().map(value -> ordered(value, type)).toList();
    }

    /** The same for a value and the only column of a subquery. */
    public TimeComparison.@Nullable WithQuery ordered(Scalar value, BoundRelation.Query query) {
        ColumnDescription column = query.columns().get(0);
        EnumType type =
                column.form().enumType() == null ? of(value) : column.form().enumType();
        return type == null
                ? null
                : new TimeComparison.WithQuery(
                        List.of(ordered(value, type)),
                        TimeComparison.outputs(
                                query.relation(), List.of(output -> Kind.ORDER.of(output, type, column.type()))));
    }

    /** Lets the constants among compared operands be labels of the enum beside them. */
    List<Scalar> compared(EnumType type, List<Expression> written, List<Scalar> operands, Binding binding) {
        List<Scalar> compared = new ArrayList<>();
        for (Scalar operand : operands) {
            Position position = written.get(compared.size()).position();
            EnumType own = of(operand);
            if (own != null && !own.name().equals(type.name())) {
                throw new QueryException(
                        QueryErrorCode.TYPE_MISMATCH,
                        "the enums \"" + type.name() + "\" and \"" + own.name()
                                + "\" cannot be compared; cast both values to TEXT",
                        position);
            }
            AttributeValue literal = binding.literals().value(operand);
            if (literal != null) {
                require(type, literal, position);
            }
            compared.add(
                    literal != null
                            ? new Scalar.Constant(literal)
                            : operand instanceof Scalar.Argument
                                    ? Kind.CAST.of(operand, type, SqlType.STRING)
                                    : operand);
        }
        return compared;
    }

    public static void require(EnumType type, AttributeValue literal, Position position) {
        try {
            type.require(literal);
        } catch (QueryException noLabel) {
            throw BindingRefusals.at(noLabel, position);
        }
    }

    /** GREATEST or LEAST, if it is of an enum; otherwise null. */
    @Nullable
    Scalar extreme(ScalarFunction function, List<Scalar> operands) {
        EnumType type = among(operands);
        return type == null
                ? null
                : Kind.LABEL.of(
                        new Scalar.Call(
                                function,
                                ordered(
                                        operands.stream()
                                                .map(operand -> operand.isConstant()
                                                        ? Kind.CAST.of(operand, type, SqlType.STRING)
                                                        : operand)
                                                .toList(),
                                        type)),
                        type,
                        SqlType.STRING);
    }

    /** The result of an aggregate or a window function. MIN and MAX of an enum were given sort keys. */
    public Scalar aggregated(WindowFunction function, List<Scalar> operands, Scalar result) {
        boolean isExtreme = function == AggregateFunction.MIN || function == AggregateFunction.MAX;
        EnumType type = isExtreme ? of(EnumFunction.unordered(operands.get(0))) : null;
        return type == null ? result : Kind.LABEL.of(result, type, types.of(result));
    }
}
