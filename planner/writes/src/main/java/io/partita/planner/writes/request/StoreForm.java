package io.partita.planner.writes.request;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.HasType;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.NumberBound;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.UpdateValue;
import io.partita.planner.values.expression.Arguments;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value that the store makes, and the conditions on which it is the one that SQL has. The store knows absent attributes,
 * and takes NULL for a value like any other; SQL takes both for unknown.
 */
final class StoreForm {
    private static final Update.Value NULL = new Update.Constant(AttributeValue.nullValue());

    private final ColumnRule column;
    private final Item item;
    private final Arguments arguments;
    private final List<Condition> conditions = new ArrayList<>();

    /**
     * A form for one item.
     *
     * @param column that the value is for
     * @param item has what subqueries gave for it, if nothing else
     */
    StoreForm(ColumnRule column, Item item, Arguments arguments) {
        this.column = column;
        this.item = item;
        this.arguments = arguments;
    }

    List<Condition> conditions() {
        return conditions;
    }

    /** The value, or null if the store cannot make it with these arguments. */
    Update.@Nullable Value assigned(UpdateValue form) {
        if (form instanceof WritePlan.Given given) {
            AttributeValue stored = column.assign(constant(given), arguments);
            return stored == null ? null : new Update.Constant(stored);
        } else if (form instanceof WritePlan.At || form instanceof WritePlan.FirstKnown) {
            return firstKnown(values(form));
        }
        Update.Value sum = number(form);
        if (sum == NULL) {
            return column.takesNull() ? NULL : null;
        }
        return sum == null || !isWithin(form) ? null : sum;
    }

    private AttributeValue constant(WritePlan.Given given) {
        AttributeValue value = given.value().evaluate(item, arguments);
        return value == null ? AttributeValue.nullValue() : value;
    }

    private static List<UpdateValue> values(UpdateValue form) {
        return form instanceof WritePlan.FirstKnown first ? first.values() : List.of(form);
    }

    private Update.@Nullable Value firstKnown(List<UpdateValue> values) {
        if (values.isEmpty()) {
            return column.takesNull() ? NULL : null;
        }
        List<UpdateValue> others = values.subList(1, values.size());
        if (values.get(0) instanceof WritePlan.Given given) {
            return constant(given).type() == AttributeType.NULL ? firstKnown(others) : assigned(given);
        }
        Path path = ((WritePlan.At) values.get(0)).path();
        Update.Value otherwise = firstKnown(others);
        boolean mayBeNull = others.isEmpty() && column.takesNull();
        if (otherwise == null && !others.isEmpty()) {
            return null;
        }
        AttributeType type = column.stored();
        if (type != null) {
            List<Condition> right = new ArrayList<>();
            right.add(new HasType(path, type));
            if (otherwise != null) {
                right.add(new Condition.NotExists(path));
            }
            if (mayBeNull) {
                right.add(new HasType(path, AttributeType.NULL));
            }
            conditions.add(right.size() == 1 ? right.get(0) : new Condition.Or(right));
        } else if (!mayBeNull) {
            conditions.add(new Condition.Not(new HasType(path, AttributeType.NULL)));
        }
        return otherwise == null ? new Update.At(path) : new Update.IfNotExists(path, otherwise);
    }

    // ---- sums ----

    /** An operand of a sum, or a sum; {@link #NULL} if it is unknown whatever the item holds. */
    private Update.@Nullable Value number(UpdateValue form) {
        if (form instanceof WritePlan.Plus plus) {
            return sum(number(plus.left()), number(plus.right()), true);
        } else if (form instanceof WritePlan.Minus minus) {
            return sum(number(minus.left()), number(minus.right()), false);
        }
        return firstNumber(values(form));
    }

    private static Update.@Nullable Value sum(
            Update.@Nullable Value left, Update.@Nullable Value right, boolean isPlus) {
        if (left == null || right == null) {
            return null;
        } else if (left == NULL || right == NULL) {
            return NULL;
        }
        return isPlus ? new Update.Plus(left, right) : new Update.Minus(left, right);
    }

    private Update.@Nullable Value firstNumber(List<UpdateValue> values) {
        if (values.isEmpty()) {
            return NULL;
        }
        List<UpdateValue> others = values.subList(1, values.size());
        if (values.get(0) instanceof WritePlan.Given given) {
            AttributeValue value = constant(given);
            return switch (value.type()) {
                case NULL -> firstNumber(others);
                case N -> new Update.Constant(value);
                default -> null;
            };
        }
        Path path = ((WritePlan.At) values.get(0)).path();
        Update.Value otherwise = firstNumber(others);
        Condition isNumber = new HasType(path, AttributeType.N);
        if (otherwise == null || otherwise == NULL) {
            conditions.add(isNumber);
            return new Update.At(path);
        }
        conditions.add(new Condition.Or(List.of(new Condition.NotExists(path), isNumber)));
        return new Update.IfNotExists(path, otherwise);
    }

    // ---- sums for a column with a range ----

    /** Whether the store can make sure that the sum is in the range of the column; adds the condition that it is. */
    private boolean isWithin(UpdateValue form) {
        NumberBound bound = column.numbers();
        if (bound == null) {
            return true;
        }
        boolean isPlus = form instanceof WritePlan.Plus;
        UpdateValue left = isPlus ? ((WritePlan.Plus) form).left() : ((WritePlan.Minus) form).left();
        UpdateValue right = isPlus ? ((WritePlan.Plus) form).right() : ((WritePlan.Minus) form).right();
        boolean isTurned = isPlus && left instanceof WritePlan.Given;
        UpdateValue changed = isTurned ? right : left;
        if (!((isTurned ? left : right) instanceof WritePlan.Given given)
                || !(constant(given) instanceof NumberValue number)
                || number.value().scale() > bound.scale()) {
            return false;
        }
        BigDecimal added = isPlus ? number.value() : number.value().negate();
        List<UpdateValue> values = values(changed);
        for (UpdateValue value : values) {
            if (value instanceof WritePlan.Given other
                    && constant(other) instanceof NumberValue start
                    && !bound.holds(start.value().add(added))) {
                return false;
            }
        }
        if (!(values.get(0) instanceof WritePlan.At at)) {
            return false;
        }
        Condition isWithin = between(at.path(), bound, added);
        if (isWithin == null) {
            return false;
        }
        conditions.add(
                values.size() == 1
                        ? isWithin
                        : new Condition.Or(List.of(new Condition.NotExists(at.path()), isWithin)));
        return true;
    }

    private static @Nullable Condition between(Path path, NumberBound bound, BigDecimal added) {
        try {
            return new Condition.Between(
                    path,
                    Operand.of(AttributeValue.of(bound.min().subtract(added))),
                    Operand.of(AttributeValue.of(bound.max().subtract(added))));
        } catch (IllegalArgumentException tooManyDigits) {
            return null;
        }
    }
}
