package io.partita.planner.binder.write;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.planner.catalog.column.ColumnConversion;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.entity.KeyEquation;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.UpdateValue;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.implicit.TypedColumn;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the form in which the store makes the value of a scalar, so that an update is one request that is right whoever else
 * writes: attributes, COALESCE of them and constants, and sums of these.
 */
final class StoreForms {
    private final Path target;
    private final ColumnRule column;

    private StoreForms(Path target, ColumnRule column) {
        this.target = target;
        this.column = column;
    }

    /**
     * The form, or null if the value has to be made of the item as it was read.
     *
     * @param target what the value is assigned to
     * @param column what it takes
     */
    static @Nullable UpdateValue of(Scalar value, Path target, ColumnRule column) {
        StoreForms forms = new StoreForms(target, column);
        return isSum(value) ? forms.sum((Scalar.Call) value) : forms.firstKnown(value, column.takesAll());
    }

    static boolean isSum(Scalar value) {
        return value instanceof Scalar.Call call
                && (call.function() == ScalarFunctions.PLUS || call.function() == ScalarFunctions.MINUS);
    }

    private @Nullable UpdateValue sum(Scalar.Call call) {
        boolean isPlus = call.function() == ScalarFunctions.PLUS;
        if (column.numbers() != null && !isStep(call, isPlus)) {
            return null;
        }
        UpdateValue left = operand(call.operands().get(0));
        UpdateValue right = operand(call.operands().get(1));
        if (left == null || right == null) {
            return null;
        }
        return isPlus ? new WritePlan.Plus(left, right) : new WritePlan.Minus(left, right);
    }

    /** Whether a constant is added to the target or taken from it, so that the store can tell whether the sum is in its range. */
    private static boolean isStep(Scalar.Call call, boolean isPlus) {
        Scalar left = call.operands().get(0);
        Scalar right = call.operands().get(1);
        return !isSum(left) && !isSum(right) && (right.isConstant() || (isPlus && left.isConstant()));
    }

    /** The store adds only numbers, so a column that leaves them as they are needs no conversion there. */
    private @Nullable UpdateValue operand(Scalar value) {
        Scalar stored = KeyEquation.replace(
                value,
                part -> TypedColumn.is(part)
                                && ColumnConversion.keeps(TypedColumn.of(part).conversion(), AttributeType.N)
                        ? TypedColumn.strip(part)
                        : null);
        return isSum(value) ? sum((Scalar.Call) value) : firstKnown(stored, column.numbers() == null);
    }

    /** @param takesAll whether other attributes than the target may be read */
    private @Nullable UpdateValue firstKnown(Scalar value, boolean takesAll) {
        if (!(value instanceof Scalar.Call call) || call.function() != ScalarFunctions.COALESCE) {
            return leaf(value, takesAll);
        }
        List<UpdateValue> values = new ArrayList<>();
        for (Scalar operand : call.operands()) {
            UpdateValue leaf = leaf(operand, takesAll);
            if (leaf == null) {
                return null;
            }
            values.add(leaf);
        }
        return new WritePlan.FirstKnown(values);
    }

    private @Nullable UpdateValue leaf(Scalar value, boolean takesAll) {
        if (value instanceof Scalar.Attribute attribute
                && !WriteScope.isSubquery(attribute.path().attribute())) {
            return takesAll || attribute.path().equals(target) ? new WritePlan.At(attribute.path()) : null;
        }
        return value.isConstant() || value instanceof Scalar.Attribute ? new WritePlan.Given(value) : null;
    }
}
