package io.partita.planner.writes.request;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.limit.ValueSize;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Says SET and REMOVE as an update of the store, with the arguments filled in. */
public final class UpdateTranslator {
    /** More would take too much of the 4 KB of a condition, so the item is read first. */
    private static final int MOST_ASSUMPTIONS = 40;

    /** The values of more could fill the heap before the store refuses their item. */
    private static final int FEW_ASSIGNMENTS = 8;

    private final List<Condition> assumptions = new ArrayList<>();
    private final Item item;
    private final boolean isWhole;
    private final Arguments arguments;
    private final List<Condition> conditions = new ArrayList<>();
    private boolean computesAll;

    /**
     * A translator for one item.
     *
     * @param item what computed values are made of; EMPTY if there are none
     * @param isWhole whether all of the item is known, not only that
     */
    UpdateTranslator(Item item, boolean isWhole, Arguments arguments) {
        this.item = item;
        this.isWhole = isWhole;
        this.arguments = arguments;
    }

    /** The update of assignments that have no parameters, and that no declared column converts. */
    public static Update unconditional(List<Assignment> assignments) {
        return new UpdateTranslator(Item.EMPTY, false, Arguments.NONE)
                .translate(assignments, MovedValues.NONE)
                .update();
    }

    /** Computes every value of the whole item here, so that each condition only says that an attribute is as it was read. */
    UpdateTranslator computingAll() {
        computesAll = true;
        return this;
    }

    Change translate(SqlTable table, List<Assignment> assignments) {
        return translate(assignments, MovedValues.of(table, assignments));
    }

    private Change translate(List<Assignment> assignments, MovedValues moved) {
        List<Update.Action> actions = new ArrayList<>(assignments.size());
        long size = 0;
        for (Assignment assignment : assignments) {
            Update.Action action = action(assignment, moved);
            if (action == null) {
                continue;
            }
            if (assignments.size() > FEW_ASSIGNMENTS
                    && action instanceof Update.SetTo set
                    && set.value() instanceof Update.Constant constant) {
                size = ValueSize.plus(size, constant.value());
            }
            actions.add(action);
        }
        conditions.addAll(assumptions.size() > MOST_ASSUMPTIONS ? List.of(KeptForm.NEEDS_ITEM) : assumptions);
        return new Change(new Update(actions), conditions);
    }

    /** Returns null if the assignment leaves the item as it is. */
    private Update.@Nullable Action action(Assignment assignment, MovedValues moved) {
        if (assignment instanceof WritePlan.SetTo set) {
            if (set.column() == null) {
                return set(set);
            }
            AssignedValue value = new AssignedValue(set, item, isWhole, arguments, conditions, assumptions);
            return value.hasNothingToMove(moved) ? null : computesAll ? value.computedAction() : value.action();
        } else if (assignment instanceof WritePlan.Remove remove) {
            return new Update.Remove(remove.path());
        } else if (assignment instanceof WritePlan.AddToSet add) {
            return new Update.Add(add.path(), elements("SET_ADD", add.elements()));
        } else if (assignment instanceof WritePlan.DeleteFromSet delete) {
            return new Update.Delete(delete.path(), elements("SET_DELETE", delete.elements()));
        }
        throw new IllegalArgumentException("no assignment: " + assignment);
    }

    /** An attribute that is set to MISSING goes. */
    private Update.Action set(WritePlan.SetTo set) {
        if (set.value() instanceof WritePlan.Given given && evaluate(given.value()) == null) {
            return new Update.Remove(set.path());
        }
        return new Update.SetTo(set.path(), value(set.value(), set.path()));
    }

    private Update.Value value(WritePlan.UpdateValue value, Path target) {
        if (value instanceof WritePlan.Given given) {
            return new Update.Constant(constant(given.value(), target));
        } else if (value instanceof WritePlan.At at) {
            return new Update.At(at.path());
        } else if (value instanceof WritePlan.AtOrElse either) {
            return new Update.IfNotExists(either.path(), value(either.otherwise(), target));
        } else if (value instanceof WritePlan.Plus plus) {
            return new Update.Plus(value(plus.left(), target), value(plus.right(), target));
        } else if (value instanceof WritePlan.Minus minus) {
            return new Update.Minus(value(minus.left(), target), value(minus.right(), target));
        } else if (value instanceof WritePlan.ListAppend append) {
            return new Update.ListAppend(value(append.left(), target), value(append.right(), target));
        }
        throw new IllegalArgumentException("no value of an update: " + value);
    }

    private AttributeValue constant(Scalar scalar, Path target) {
        AttributeValue value = evaluate(scalar);
        if (value == null) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE,
                    "the value of " + target + " is made with an operand that is MISSING");
        }
        return value;
    }

    private AttributeValue elements(String function, Scalar scalar) {
        AttributeValue value = evaluate(scalar);
        boolean isSet = value instanceof AttributeValue.StringSetValue
                || value instanceof AttributeValue.NumberSetValue
                || value instanceof AttributeValue.BinarySetValue;
        if (value == null || !isSet) {
            throw new QueryException(QueryErrorCode.TYPE_MISMATCH, RefusalTexts.secondArgumentIsSet(function));
        }
        return value;
    }

    private @Nullable AttributeValue evaluate(Scalar scalar) {
        return scalar.evaluate(item, arguments);
    }
}
