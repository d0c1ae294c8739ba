package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.RowOrder;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A call of an aggregate function, ready to run. Data of a type that the function does not take is skipped and
 * counted in a warning; a constant of such a type is a mistake. Immutable.
 */
public final class Aggregation {
    private static final AttributeValue ROW = AttributeValue.of(true);

    private final AggregateCall call;
    private final Arguments arguments;
    private final boolean countsNulls;
    private final List<AttributeType> types;
    private final @Nullable AttributeType usualType;
    private final boolean takesSeveral;
    private final boolean hasOwnSeparators;
    /** The column that holds states to merge, or -1 if the rows hold values. */
    private final int stateColumn;

    private final @Nullable Scalar operand;
    private final @Nullable RowOrder order;
    private final @Nullable Comparator<AttributeValue> extremeOrder;

    /**
     * A call.
     *
     * @throws QueryException TYPE_MISMATCH if a constant operand is not what the function takes
     */
    public Aggregation(AggregateCall call, Arguments arguments) {
        this(call, arguments, -1);
    }

    /** The same over tuples that hold the states of partial aggregates. */
    Aggregation(AggregateCall call, Arguments arguments, int stateColumn) {
        this.stateColumn = stateColumn;
        this.call = call;
        this.arguments = arguments;
        this.countsNulls = call.function().countsNulls();
        this.operand = call.operands().isEmpty() ? null : call.operands().get(0);
        this.order = call.order().isEmpty() ? null : new RowOrder(call.order());
        this.types = call.function().operandTypes();
        this.usualType = types.isEmpty() ? null : types.get(0);
        this.takesSeveral = call.function().takesPairs()
                || (call.function() == AggregateFunction.COUNT
                        && call.operands().size() > 1);
        this.hasOwnSeparators = call.function() == AggregateFunction.LISTAGG
                && call.operands().size() > 1
                && !call.operands().get(1).isConstant();
        Comparator<AttributeValue> plain = call.function().extremeOrder();
        this.extremeOrder = plain == null ? null : ofOneType(plain);
        requireType();
    }

    private void requireType() {
        if (types.isEmpty() || operand == null || !operand.isConstant()) {
            return;
        }
        AttributeValue value = operand.evaluate(Row.EMPTY, arguments);
        if (value != null && value != NullValue.NULL && !types.contains(value.type())) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    call.function().name() + " does not take a " + value.type().words());
        }
    }

    /** About what an accumulator takes on the heap, without the values that it counts itself. */
    long accumulatorBytes() {
        long function = switch (call.function()) {
            case COUNT, MIN, MAX, FOLDED_MIN, FOLDED_MAX, EVERY, SOME, ANY_VALUE, SINGLE_VALUE, FIRST_TWO -> 24;
            case SUM, AVG, GROUPING -> 80;
            case INTERVAL_SUM, INTERVAL_AVG -> 176;
            default -> call.function().takesPairs() ? 288 : 144;
        };
        return call.distinct() ? function + 160 : function;
    }

    /** The accumulator of a group that has keys. */
    Accumulator start(MemoryBound memory, GroupKeys keys, TupleKey group) {
        return call.function() == AggregateFunction.GROUPING
                ? new FixedValue(AttributeValue.of(keys.bits(group, places())))
                : start(memory);
    }

    private List<Integer> places() {
        return call.operands().stream()
                .map(place -> ((NumberValue) ((Scalar.Constant) place).value())
                        .value()
                        .intValueExact())
                .toList();
    }

    /** The accumulator of one group, which holds no more than the memory allows. */
    public Accumulator start(MemoryBound memory) {
        return isDistinct() ? new DistinctValues(function(memory), isOrdered(), memory) : function(memory);
    }

    /** Whether it has to tell equal values apart from others. */
    boolean isDistinct() {
        return call.distinct()
                && switch (call.function()) {
                    case MIN, MAX, FOLDED_MIN, FOLDED_MAX, EVERY, SOME, ANY_VALUE -> false;
                    default -> operand != null;
                };
    }

    /** Whether its accumulator needs the rows beside their values. */
    boolean isOrdered() {
        return order != null;
    }

    /** Whether its accumulator grows with the values that it sees. */
    boolean grows() {
        return collects(call.function()) || isDistinct();
    }

    /** Whether a function needs all its values at once. The accumulators of the others are {@link Accumulator.Mergeable}. */
    static boolean collects(AggregateFunction function) {
        return switch (function) {
            case ARRAY_AGG, LISTAGG, PERCENTILE_CONT, PERCENTILE_DISC, INTERVAL_PERCENTILE, MODE -> true;
            default -> false;
        };
    }

    private Accumulator function(MemoryBound memory) {
        AggregateFunction function = call.function();
        return switch (function) {
            case COUNT -> new Count();
            case SUM, AVG -> new Sum(function == AggregateFunction.AVG);
            case INTERVAL_SUM, INTERVAL_AVG -> new IntervalSum(function == AggregateFunction.INTERVAL_AVG);
            case MIN, MAX, INTERVAL_MIN, INTERVAL_MAX, FOLDED_MIN, FOLDED_MAX ->
                new Extreme(Objects.requireNonNull(extremeOrder()), memory);
            case STDDEV_POP, STDDEV_SAMP, VAR_POP, VAR_SAMP -> new Variance(function);
            case COVAR_POP, COVAR_SAMP, CORR, REGR_SLOPE, REGR_INTERCEPT, REGR_R2 -> new Covariance(function);
            case BIT_AND -> new CombinedBits(BigInteger::and);
            case BIT_OR -> new CombinedBits(BigInteger::or);
            case BIT_XOR -> new CombinedBits(BigInteger::xor);
            case EVERY, SOME -> new BooleanAggregate(function == AggregateFunction.EVERY);
            case GROUPING -> new FixedValue(AttributeValue.of(0));
            case ANY_VALUE, SINGLE_VALUE, FIRST_TWO -> new FirstValue(function, memory);
            case ARRAY_AGG -> new CollectedValues(order, arguments, memory, AttributeValue::of);
            case PERCENTILE_CONT, PERCENTILE_DISC, INTERVAL_PERCENTILE -> {
                AttributeValue fraction = call.operands().get(1).evaluate(Row.EMPTY, arguments);
                yield new CollectedValues(order, arguments, memory, Percentile.at(fraction, function));
            }
            case MODE -> new CollectedValues(order, arguments, memory, Percentile::mostFrequent);
            case LISTAGG -> {
                String separator = hasOwnSeparators ? "" : separator(Row.EMPTY);
                yield new CollectedValues(
                        order,
                        arguments,
                        memory,
                        values -> joined(hasOwnSeparators ? separated(values) : values, separator, memory));
            }
        };
    }

    /** Returns the order of MIN or MAX, which fails when it compares different types; null for other functions. */
    public @Nullable Comparator<AttributeValue> extremeOrder() {
        return extremeOrder;
    }

    private Comparator<AttributeValue> ofOneType(Comparator<AttributeValue> plain) {
        return (left, right) -> {
            if (left.getClass() != right.getClass()) {
                throw StoredValue.unordered(call.operands().get(0), left, right);
            }
            return plain.compare(left, right);
        };
    }

    private String separator(Row row) {
        if (call.operands().size() < 2) {
            return "";
        }
        AttributeValue separator = call.operands().get(1).evaluate(row, arguments);
        if (separator instanceof StringValue text) {
            return text.value();
        } else if (!Truth.isKnown(separator)) {
            return "";
        }
        throw new QueryException(QueryErrorCode.TYPE_MISMATCH, "LISTAGG takes a text as its separator");
    }

    /** The separator of each row stands before its value, except in the first row. */
    private static List<AttributeValue> separated(List<AttributeValue> pairs) {
        return pairs.stream()
                .flatMap(pair -> Spread.elements(pair).stream())
                .skip(1)
                .toList();
    }

    private static AttributeValue joined(List<AttributeValue> values, String separator, MemoryBound memory) {
        // The values are counted. The separators must fit too, although the next operator holds the result.
        long separators = (long) Character.BYTES * separator.length() * values.size();
        memory.require(separators);
        return AttributeValue.of(values.stream().map(Aggregation::printed).collect(Collectors.joining(separator)));
    }

    private static String printed(AttributeValue value) {
        return value instanceof StringValue text ? text.value() : ((NumberValue) value).text();
    }

    /** Lets the accumulator see a row. */
    void add(Accumulator accumulator, Row row) {
        if (stateColumn >= 0) {
            AttributeValue state = state(row);
            if (state != NullValue.NULL) {
                ((Accumulator.Mergeable) accumulator).merge(state);
            }
            return;
        }
        AttributeValue value = value(row);
        if (value != null) {
            accumulator.add(value, row);
        }
    }

    /** NULL stands for no rows, as where a left join has found none. */
    private AttributeValue state(Row row) {
        return Objects.requireNonNull(((Tuple) row).value(stateColumn));
    }

    /** The values that a row adds to an accumulator that {@link #grows}. */
    List<AttributeValue> values(Row row) {
        if (stateColumn >= 0) {
            return state(row) instanceof AttributeValue.ListValue values ? values.elements() : List.of();
        }
        AttributeValue value = value(row);
        return value == null ? List.of() : List.of(value);
    }

    /** What the function sees of a row; null if the row does not count. */
    public @Nullable AttributeValue value(Row row) {
        Scalar filter = call.filter();
        if (filter != null && !filter.isTrue(row, arguments)) {
            return null;
        }
        if (operand == null) {
            return ROW;
        }
        if (takesSeveral) {
            return together(row);
        }
        AttributeValue value = counted(operand.evaluate(row, arguments));
        return hasOwnSeparators && value != null
                ? AttributeValue.of(List.of(AttributeValue.of(separator(row)), value))
                : value;
    }

    /** What the function sees of the value of its operand; null if that does not count. */
    @Nullable
    AttributeValue counted(@Nullable AttributeValue value) {
        if (value == null || value == NullValue.NULL) {
            return countsNulls ? NullValue.NULL : null;
        }
        requireType(Objects.requireNonNull(operand), value);
        return value;
    }

    private void requireType(Scalar of, AttributeValue value) {
        if (usualType == null
                || (usualType == AttributeType.N && value instanceof NumberValue)
                || types.contains(value.type())) {
            return;
        }
        throw StoredValue.unfit(of, value, types.get(0));
    }

    /** The values of several operands, of which none may be absent. */
    private @Nullable AttributeValue together(Row row) {
        List<AttributeValue> values = new ArrayList<>();
        for (Scalar each : call.operands()) {
            AttributeValue value = each.evaluate(row, arguments);
            if (value == null || value == NullValue.NULL) {
                return null;
            }
            requireType(each, value);
            values.add(value);
        }
        return AttributeValue.of(values);
    }
}
