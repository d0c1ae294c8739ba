package io.partita.planner.execute.query.batch;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunctions;
import io.partita.planner.model.expression.SourceName;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Translates scalars over the items of a batch, or over tuples that are computed of them, into vectors. Equal scalars share one. */
public final class BatchExpressions {
    /** Each takes 2 KB for each page that is being read. */
    private static final int MOST_VECTORS = 256;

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
        return isConstant(scalar) || placeOf(scalar) >= 0 || numbers(scalar) != null;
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
        } else if (!(scalar instanceof Scalar.Call call) || !(call.function() instanceof ScalarFunctions function)) {
            return null;
        } else if (function == ScalarFunctions.NEGATE) {
            return arithmetic(ScalarFunctions.MINUS, ZERO, call.operands().get(0));
        } else {
            return OPERATORS.contains(function)
                    ? arithmetic(
                            function, call.operands().get(0), call.operands().get(1))
                    : null;
        }
    }

    private @Nullable NumberVector arithmetic(ScalarFunctions operator, Scalar one, Scalar other) {
        NumberVector left = numbers(one);
        NumberVector right = left == null ? null : numbers(other);
        return right == null || batch.computedVectors() >= MOST_VECTORS
                ? null
                : batch.computing(new ArithmeticVector(operator, Objects.requireNonNull(left), right));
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
