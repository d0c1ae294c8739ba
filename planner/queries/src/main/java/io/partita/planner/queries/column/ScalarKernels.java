package io.partita.planner.queries.column;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.ByteCoding;
import io.partita.engine.api.column.ConstantComparison;
import io.partita.engine.api.column.Junction;
import io.partita.engine.api.column.NumberCoding;
import io.partita.engine.api.column.TextParts;
import io.partita.engine.api.column.TimeCoding;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.column.VectorExpression;
import io.partita.engine.api.column.VectorKernel;
import io.partita.engine.api.column.WordCoding;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.catalog.column.ColumnConversion;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.IntegerRange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Finds the kernel of a call. */
final class ScalarKernels {

    private final BatchScalars scalars;
    private final Set<Scalar> covered = new HashSet<>();

    ScalarKernels(BatchScalars scalars) {
        this.scalars = scalars;
    }

    /** Whether it has found one for a scalar. */
    boolean has(Scalar scalar) {
        return covered.contains(scalar);
    }

    @Nullable
    VectorKernel of(Scalar.Call call) {
        VectorKernel kernel = TimeKernel.of(call, scalars);
        kernel = kernel == null ? kernel(call.function(), call.operands()) : kernel;
        if (kernel != null) {
            covered.add(call);
        }
        return kernel;
    }

    private @Nullable VectorKernel kernel(ScalarFunction function, List<Scalar> operands) {
        if (function instanceof ScalarFunctions operator) {
            return operator(operator, operands);
        } else if (function == Coercion.NUMBER
                || ColumnConversion.keeps(function, AttributeType.N)
                || (function instanceof StoredValue reading && reading.keepsNumbers())) {
            return unary(
                    operands, vector -> vector.coding() instanceof NumberCoding ? keeping(vector, code -> true) : null);
        } else if (function == StoredValue.TEXT
                || function == StoredValue.SEARCHED
                || ColumnConversion.keeps(function, AttributeType.S)) {
            return unary(operands, ScalarKernels::texts);
        } else if (function == DialectFunction.IN_RANGE) {
            IntegerRange range = IntegerRange.valueOf(Conversions.name(operands.get(1)));
            return unary(operands, vector -> NumberKernels.within(vector, range));
        }
        return null;
    }

    private @Nullable VectorKernel operator(ScalarFunctions operator, List<Scalar> operands) {
        return switch (operator) {
            case AND, OR -> new Junction(all(operands), operator == ScalarFunctions.OR ? 1 : 0);
            case NOT -> unary(operands, Junction::not);
            case IS_TRUE -> unary(operands, vector -> test(vector.truths(), truth -> truth == 1));
            case IS_NULL -> unary(operands, vector -> test(vector.codes(), code -> !ValueVector.isKnown(code)));
            case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
                comparison(operands.get(0), Condition.Comparator.valueOf(operator.name()), operands.get(1));
            case BETWEEN -> between(operands);
            case LIKE -> like(operands);
            case PLUS, MINUS, TIMES ->
                binary(operands.get(0), operands.get(1), (left, right) -> NumberKernels.of(operator, left, right));
            case NEGATE ->
                operator(ScalarFunctions.MINUS, List.of(new Scalar.Constant(AttributeValue.of(0)), operands.get(0)));
            case CASE, COALESCE -> new ChoiceKernel(all(operands), operator == ScalarFunctions.CASE, scalars.memory());
            default -> null;
        };
    }

    private List<VectorExpression> all(List<Scalar> operands) {
        return operands.stream().map(scalars::of).toList();
    }

    private VectorKernel unary(List<Scalar> operands, Function<ValueVector, @Nullable ValueVector> loop) {
        VectorExpression operand = scalars.of(operands.get(0));
        return batch -> loop.apply(operand.of(batch));
    }

    private VectorKernel binary(
            Scalar one, Scalar other, BiFunction<ValueVector, ValueVector, @Nullable ValueVector> loop) {
        VectorExpression left = scalars.of(one);
        VectorExpression right = scalars.of(other);
        return batch -> loop.apply(left.of(batch), right.of(batch));
    }

    private static ValueVector test(long[] codes, LongPredicate test) {
        long[] truths = BatchArrays.longs(codes.length);
        for (int row = 0; row < codes.length; row++) {
            truths[row] = test.test(codes[row]) ? 1 : 0;
        }
        return new ValueVector(truths, WordCoding.TRUTH);
    }

    /** The same values, as far as their codes pass a test. */
    static ValueVector keeping(ValueVector vector, LongPredicate test) {
        long[] codes = BatchArrays.copy(vector.codes());
        for (int row = 0; row < codes.length; row++) {
            codes[row] = !ValueVector.isCode(codes[row]) || test.test(codes[row]) ? codes[row] : ValueVector.OTHER;
        }
        return new ValueVector(codes, vector.coding());
    }

    private static @Nullable ValueVector texts(ValueVector vector) {
        if (vector.coding() instanceof ByteCoding stored) {
            return keeping(vector, code -> stored.values().isText((int) code));
        }
        return vector.coding() instanceof TimeCoding ? keeping(vector, code -> true) : null;
    }

    private @Nullable VectorKernel comparison(Scalar left, Condition.Comparator comparator, Scalar right) {
        if (left.isConstant()) {
            Condition.Comparator turned = switch (comparator) {
                case LESS -> Condition.Comparator.GREATER;
                case LESS_OR_EQUAL -> Condition.Comparator.GREATER_OR_EQUAL;
                case GREATER -> Condition.Comparator.LESS;
                case GREATER_OR_EQUAL -> Condition.Comparator.LESS_OR_EQUAL;
                case EQUAL, NOT_EQUAL -> comparator;
            };
            return right.isConstant() ? null : comparison(right, turned, left);
        } else if (right.isConstant()) {
            AttributeValue constant = value(right);
            return constant == null ? null : new ConstantComparison(scalars.of(left), comparator, constant);
        }
        long[] truths = ConstantComparison.truths(comparator);
        return binary(left, right, (one, other) -> NumberKernels.compare(one, other, truths));
    }

    /** It leaves a row open unless both bounds are compared with it. */
    private @Nullable VectorKernel between(List<Scalar> operands) {
        VectorKernel low = comparison(operands.get(0), Condition.Comparator.GREATER_OR_EQUAL, operands.get(1));
        VectorKernel high = comparison(operands.get(0), Condition.Comparator.LESS_OR_EQUAL, operands.get(2));
        if (low == null || high == null) {
            return null;
        }
        return batch -> {
            ValueVector above = low.of(batch);
            ValueVector below = above == null ? null : high.of(batch);
            if (above == null || below == null) {
                return null;
            }
            long[] truths = above.codes();
            for (int row = 0; row < truths.length; row++) {
                long other = below.codes()[row];
                truths[row] = (truths[row] | other) < 0 ? ValueVector.OTHER : truths[row] & other;
            }
            return above;
        };
    }

    /** Takes a pattern whose only special characters are percent signs. */
    private @Nullable VectorKernel like(List<Scalar> operands) {
        return value(operands.get(1)) instanceof StringValue pattern
                        && (operands.size() == 2 || AttributeValue.of("\\").equals(value(operands.get(2))))
                        && pattern.value().indexOf('%') >= 0
                        && pattern.value().chars().noneMatch(sign -> sign == '_' || sign == '\\')
                ? TextParts.of(
                        scalars.of(StoredValue.stripText(operands.get(0))),
                        List.of(pattern.value().split("%", -1)))
                : null;
    }

    /** The value of a constant that means itself beside a value of its own type, or null. */
    private @Nullable AttributeValue value(Scalar scalar) {
        return scalar instanceof Scalar.Call call && call.function() == UntypedText.BESIDE_JSON
                ? null
                : constant(scalar, scalars.arguments());
    }

    /** Returns null for a scalar that is no constant, or fails. */
    static @Nullable AttributeValue constant(Scalar scalar, Arguments arguments) {
        try {
            return scalar.isConstant() ? scalar.evaluate(Row.EMPTY, arguments) : null;
        } catch (QueryException failure) {
            // It fails again if a row needs it.
            return null;
        }
    }
}
