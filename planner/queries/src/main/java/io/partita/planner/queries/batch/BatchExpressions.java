package io.partita.planner.queries.batch;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.IntegerRange;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Translates scalars over the items of a batch, or over tuples that are computed of them, into vectors. Equal scalars share one. */
public final class BatchExpressions {

    private static final Set<ScalarFunctions> OPERATORS =
            Set.of(ScalarFunctions.PLUS, ScalarFunctions.MINUS, ScalarFunctions.TIMES);
    private static final Scalar ZERO = new Scalar.Constant(AttributeValue.of(0));

    private final ItemBatch batch;
    private final Arguments arguments;
    private final Map<Scalar, NumberVector> vectors = new HashMap<>();

    /** What the columns of a tuple are computed of; null for items. */
    private final @Nullable BatchExpressions input;

    private final List<Scalar> outputs;

    public BatchExpressions(ItemBatch batch, Arguments arguments) {
        this(batch, arguments, null, List.of());
    }

    private BatchExpressions(
            ItemBatch batch, Arguments arguments, @Nullable BatchExpressions input, List<Scalar> outputs) {
        this.batch = batch;
        this.arguments = arguments;
        this.input = input;
        this.outputs = outputs;
    }

    public ItemBatch batch() {
        return batch;
    }

    /** The same over the tuples of some outputs, or null unless it {@linkplain #covers covers} them all. */
    public @Nullable BatchExpressions computing(List<Scalar> columns) {
        return columns.stream().allMatch(this::covers) ? new BatchExpressions(batch, arguments, this, columns) : null;
    }

    /** Whether a decided row needs no evaluation of a scalar, because that would neither warn nor fail. */
    public boolean covers(Scalar scalar) {
        return isConstant(scalar) || sourceOf(scalar) >= 0 || numbers(scalar) != null;
    }

    /** Whether a scalar is a literal or a parameter. */
    public boolean isConstant(Scalar scalar) {
        Scalar bare = SourceName.strip(scalar);
        if (input != null && bare instanceof Scalar.Column column) {
            return input.isConstant(outputs.get(column.index()));
        }
        return bare instanceof Scalar.Constant || (bare instanceof Scalar.Argument argument && !argument.spread());
    }

    /** The place of the stored column that a scalar reads unchanged, or -1. */
    public int placeOf(Scalar scalar) {
        Scalar bare = SourceName.strip(scalar);
        if (input != null) {
            return bare instanceof Scalar.Column column ? input.placeOf(outputs.get(column.index())) : -1;
        }
        return bare instanceof Scalar.Attribute attribute && attribute.path().isTopLevel()
                ? batch.placeOf(attribute.path().attribute())
                : -1;
    }

    /** The same for a key of groups, which may be converted to its declared type. Equal bytes then still make equal keys. */
    public int sourceOf(Scalar scalar) {
        Scalar bare = SourceName.strip(StoredValue.stripForm(SourceName.strip(scalar)));
        return input != null && bare instanceof Scalar.Column column
                ? input.sourceOf(outputs.get(column.index()))
                : placeOf(bare);
    }

    /** The vector of a column, a number, or sums, differences and products of those; null for any other scalar. */
    public @Nullable NumberVector numbers(Scalar scalar) {
        Scalar bare = SourceName.strip(scalar);
        NumberVector vector = vectors.containsKey(bare) ? vectors.get(bare) : translated(bare);
        if (vector != null) {
            vectors.put(bare, vector);
        }
        return vector;
    }

    private @Nullable NumberVector translated(Scalar scalar) {
        if (input != null && scalar instanceof Scalar.Column column) {
            return input.numbers(outputs.get(column.index()));
        } else if (placeOf(scalar) >= 0) {
            return batch.column(placeOf(scalar));
        } else if (isConstant(scalar)) {
            return constant(scalar.evaluate(Row.EMPTY, arguments));
        }
        return scalar instanceof Scalar.Call call ? computed(call.function(), call.operands()) : null;
    }

    private @Nullable NumberVector computed(ScalarFunction function, List<Scalar> operands) {
        if (function == ScalarFunctions.NEGATE) {
            return arithmetic(ScalarFunctions.MINUS, ZERO, operands.get(0));
        } else if (function instanceof StoredValue reading && reading.keepsNumbers()) {
            return numbers(operands.get(0));
        } else if (function == DialectFunction.IN_RANGE) {
            NumberVector whole = numbers(operands.get(0));
            return whole == null
                    ? null
                    : batch.computing(new RangeVector(whole, IntegerRange.valueOf(Conversions.name(operands.get(1)))));
        }
        return function instanceof ScalarFunctions operator && OPERATORS.contains(operator)
                ? arithmetic(operator, operands.get(0), operands.get(1))
                : null;
    }

    private @Nullable NumberVector arithmetic(ScalarFunctions operator, Scalar one, Scalar other) {
        NumberVector left = numbers(one);
        if (left == null) {
            return null;
        }
        NumberVector right = numbers(other);
        return right == null ? null : batch.computing(new ArithmeticVector(operator, left, right));
    }

    private static @Nullable NumberVector constant(@Nullable AttributeValue value) {
        if (!(value instanceof AttributeValue.NumberValue number)) {
            return null;
        }
        NumberVector vector = new NumberVector();
        vector.scale = Math.max(0, number.value().scale());
        Arrays.fill(vector.values, EncodedColumns.fixedPoint(value, vector.scale));
        return vector.at(0) == NumberVector.OTHER || vector.scale > EncodedColumns.MOST_DIGITS ? null : vector;
    }
}
