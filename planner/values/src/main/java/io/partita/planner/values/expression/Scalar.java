package io.partita.planner.values.expression;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An expression of one row that is bound and ready to evaluate. Immutable, part of cached plans.
 *
 * <p>The value of a scalar is an attribute value; null stands for MISSING. A predicate is a scalar whose
 * value is a boolean; NULL or MISSING is unknown, and a row qualifies only where its predicate is true. The
 * differences between the two dialects of the language are settled by their binders, which choose functions.
 */
public sealed interface Scalar {
    int MOST_COPIED = 1_000;

    /** The value for a row and a set of arguments, or null for MISSING. */
    @Nullable
    AttributeValue evaluate(Row row, Arguments arguments);

    /** The same for an item. */
    default @Nullable AttributeValue evaluate(Item item, Arguments arguments) {
        return evaluate(new ItemRow(item), arguments);
    }

    /** Whether the value depends on arguments alone, so that a key may be made of it. */
    boolean isConstant();

    /** How many scalars it consists of. One that it has several times counts each time. */
    default long size() {
        return 1;
    }

    /** Whether it is too large to be copied to each place that names its column. A chain of queries would multiply such copies. */
    default boolean isLarge() {
        return size() > MOST_COPIED;
    }

    static long sizeOf(List<Scalar> scalars) {
        long size = 0;
        for (Scalar scalar : scalars) {
            size += scalar.size();
        }
        return size;
    }

    /** Whether this scalar or one within it passes a test. */
    default boolean has(Predicate<Scalar> test) {
        if (this instanceof Call call) {
            for (Scalar operand : call.operands()) {
                if (operand.has(test)) {
                    return true;
                }
            }
        }
        return test.test(this);
    }

    /** Whether it draws a new value each time, so that it must not be evaluated twice for one row. */
    default boolean isVolatile() {
        return has(part -> part instanceof Call call && call.function().isVolatile());
    }

    /** Whether it can fail for some rows and not for others. */
    default boolean canFail() {
        return has(part -> part instanceof Call call
                && call.function().canFail(call.operands())
                && (!call.isConstant() || LookedUp.isIn(call)));
    }

    /** Whether this is a predicate that is true for the row, not false or unknown. A conjunct does not fail for a row that another one excludes. */
    default boolean isTrue(Row row, Arguments arguments) {
        try {
            return Truth.isTrue(evaluate(row, arguments));
        } catch (QueryException failure) {
            if (failure.isOfValue() && !SubqueryFunction.isIn(this) && Exclusion.excludes(this, row, arguments)) {
                return false;
            }
            throw failure;
        }
    }

    default boolean isTrue(Item item, Arguments arguments) {
        return isTrue(new ItemRow(item), arguments);
    }

    /**
     * A literal.
     *
     * @param type that the statement gives it, as {@code DATE '2024-05-17'} does; null if the value says it
     */
    record Constant(AttributeValue value, @Nullable SqlType type, ValueForm form) implements Scalar {
        public Constant(AttributeValue value, @Nullable SqlType type) {
            this(value, type, ValueForm.NONE);
        }

        public Constant(AttributeValue value) {
            this(value, null);
        }

        @Override
        public AttributeValue evaluate(Row row, Arguments arguments) {
            return value;
        }

        @Override
        public boolean isConstant() {
            return true;
        }
    }

    /** The literal MISSING. */
    record Missing() implements Scalar {
        @Override
        public @Nullable AttributeValue evaluate(Row row, Arguments arguments) {
            return null;
        }

        @Override
        public boolean isConstant() {
            return true;
        }
    }

    /**
     * An argument slot.
     *
     * @param spread whether the argument stands as the only candidate of an IN, so that a list or set bound to it
     *     means its elements
     */
    record Argument(int slot, boolean spread) implements Scalar {
        @Override
        public AttributeValue evaluate(Row row, Arguments arguments) {
            return arguments.get(slot);
        }

        @Override
        public boolean isConstant() {
            return true;
        }
    }

    /**
     * A value of a query around this one, for whose rows this one is executed.
     *
     * @param place among all values that this query reads of others, from 0: the one of slot -1
     */
    record Outer(int place) implements Scalar {

        /** The value that an argument slot below zero stands for. */
        public static Outer of(Argument argument) {
            return new Outer(-1 - argument.slot());
        }

        @Override
        public @Nullable AttributeValue evaluate(Row row, Arguments arguments) {
            List<AttributeValue> values = ((ListValue) arguments.get(slot())).elements();
            return values.isEmpty() ? null : values.get(0);
        }

        /** The argument slot that holds the value as a list, so that keys can be looked up by it. */
        public int slot() {
            return -1 - place;
        }

        /** A constant of a wrong type is a mistake of the statement, and this is none. */
        @Override
        public boolean isConstant() {
            return false;
        }
    }

    /** An attribute, or a path into it. */
    record Attribute(Path path) implements Scalar {
        @Override
        public @Nullable AttributeValue evaluate(Row row, Arguments arguments) {
            return path.in(((ItemRow) row).item());
        }

        @Override
        public boolean isConstant() {
            return false;
        }
    }

    /** A column of a {@link Tuple}, from 0. */
    record Column(int index) implements Scalar {
        @Override
        public @Nullable AttributeValue evaluate(Row row, Arguments arguments) {
            return ((Tuple) row).value(index);
        }

        @Override
        public boolean isConstant() {
            return false;
        }
    }

    /**
     * The date or the time of day in the zone of the session, or the moment, when the statement began.
     *
     * @param type DATE, TIME or TIMESTAMP
     * @param digits behind the seconds, 0 to 9; the rest is cut off
     */
    record Now(SqlType type, int digits) implements Scalar {
        private static final int TIME_DIGITS = 0;
        private static final int TIMESTAMP_DIGITS = 6;

        /** With as many digits as there are without a precision. */
        public Now(SqlType type) {
            this(type, usual(type));
        }

        private static int usual(SqlType type) {
            return type == SqlType.TIMESTAMP ? TIMESTAMP_DIGITS : TIME_DIGITS;
        }

        @Override
        public AttributeValue evaluate(Row row, Arguments arguments) {
            ZonedDateTime now = arguments.now().atZone(arguments.timeZone());
            ZonedDateTime cut = now.withNano(BigDecimal.valueOf(now.getNano(), 9)
                    .setScale(digits, RoundingMode.DOWN)
                    .movePointRight(9)
                    .intValueExact());
            return AttributeValue.of(StoredTimeText.of(
                    switch (type) {
                        case DATE -> cut.toLocalDate();
                        case TIME -> cut.toLocalTime();
                        default -> cut;
                    }));
        }

        String text() {
            return "CURRENT_" + type + (digits == usual(type) ? "" : "(" + digits + ")");
        }

        @Override
        public boolean isConstant() {
            return true;
        }
    }

    /** The whole item as a map, for {@code SELECT VALUE t} and the like. */
    record WholeItem() implements Scalar {
        @Override
        public AttributeValue evaluate(Row row, Arguments arguments) {
            return AttributeValue.of(Hidden.without(((ItemRow) row).item().attributes()));
        }

        @Override
        public boolean isConstant() {
            return false;
        }
    }

    /** A function of other scalars. */
    record Call(ScalarFunction function, List<Scalar> operands, long size) implements Scalar {
        public Call {
            operands = List.copyOf(operands);
        }

        public Call(ScalarFunction function, List<Scalar> operands) {
            this(function, operands, 1 + sizeOf(operands));
        }

        @Override
        public @Nullable AttributeValue evaluate(Row row, Arguments arguments) {
            arguments.checkIfLong(size);
            return function.evaluate(operands, row, arguments);
        }

        @Override
        public boolean isConstant() {
            for (Scalar operand : operands) {
                if (!operand.isConstant()) {
                    return false;
                }
            }
            return function.isDeterministic();
        }
    }
}
