package io.partita.planner.writes.request;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.UpdateValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.predicate.ScalarPaths;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.send.WriteKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * SET path = value as SQL has it: NULL for what is unknown, in the type of the column. Where the store can make the value,
 * it does, on condition that the item is one of which it makes the right one; if it is not, the item comes back, and the
 * value is made of it here, on condition that the attributes it depends on are unchanged.
 */
final class AssignedValue {
    private final WritePlan.SetTo set;
    private final ColumnRule column;
    private final Item item;
    private final boolean isWhole;
    private final Arguments arguments;
    private final List<Condition> conditions;
    private final List<Condition> assumptions;

    /**
     * @param conditions to which those are added on which the value is right
     * @param assumptions the same for the conditions of a {@link KeptForm}
     */
    AssignedValue(
            WritePlan.SetTo set,
            Item item,
            boolean isWhole,
            Arguments arguments,
            List<Condition> conditions,
            List<Condition> assumptions) {
        this.assumptions = assumptions;
        this.set = set;
        this.column = Objects.requireNonNull(set.column());
        this.item = item;
        this.isWhole = isWhole;
        this.arguments = arguments;
        this.conditions = conditions;
    }

    /**
     * Whether the value is unknown because the item lacks what the update moves into it. Adds the conditions on which that answer holds.
     */
    boolean hasNothingToMove(MovedValues moved) {
        Scalar value = set.value() instanceof WritePlan.Computed computed
                ? computed.value()
                : set.value() instanceof WritePlan.MadeByStore made ? made.value() : null;
        if (value == null) {
            return false;
        }
        List<Path> sources = moved.sourcesOf(value);
        if (!isWhole || sources.stream().allMatch(path -> path.in(item) != null)) {
            sources.forEach(path -> conditions.add(new Condition.Exists(path)));
            return false;
        }
        if (set.value() instanceof WritePlan.MadeByStore made) {
            made.reads().forEach(attribute -> conditions.add(WriteKeys.unchanged(attribute, item)));
        }
        return !Truth.isKnown(value.evaluate(item, arguments));
    }

    /** Makes the action without help from the store, which needs fewer conditions. The item must be whole. */
    Update.Action computedAction() {
        return set.value() instanceof WritePlan.MadeByStore made
                        && !(new StoreForm(column, item, arguments).assigned(made.form()) instanceof Update.Constant)
                ? computed(made)
                : action();
    }

    Update.Action action() {
        UpdateValue value = set.value();
        if (value instanceof WritePlan.Given given) {
            return constant(checked(given.value(), given.value().evaluate(item, arguments)));
        } else if (value instanceof WritePlan.Computed computed) {
            return constant(evaluate(computed.value()));
        }
        return madeByStore((WritePlan.MadeByStore) value);
    }

    private Update.Action madeByStore(WritePlan.MadeByStore made) {
        StoreForm form = new StoreForm(column, item, arguments);
        Update.Value value = form.assigned(made.form());
        if (value instanceof Update.Constant constant) {
            return constant(constant.value());
        } else if (value != null
                && (!isWhole || form.conditions().stream().allMatch(condition -> condition.test(item)))) {
            conditions.addAll(form.conditions());
            return new Update.SetTo(set.path(), value);
        } else if (!isWhole) {
            conditions.add(KeptForm.NEEDS_ITEM);
            return new Update.Remove(set.path());
        }
        return computed(made);
    }

    private Update.Action computed(WritePlan.MadeByStore made) {
        for (String attribute : made.reads()) {
            conditions.add(WriteKeys.unchanged(attribute, item));
        }
        return constant(evaluate(made.value()));
    }

    /**
     * A value made of the item. MISSING is as unknown as NULL; but where everything is known that it is made of, the
     * expression does not take what the item has.
     */
    private @Nullable AttributeValue evaluate(Scalar scalar) {
        AttributeValue value = scalar.evaluate(item, arguments);
        if (value == null) {
            List<Path> paths = new ArrayList<>();
            ScalarPaths.collect(scalar, paths);
            if (!paths.isEmpty() && paths.stream().allMatch(this::isKnown) && !readsAbsentArgument(scalar)) {
                throw new QueryException(
                        QueryErrorCode.TYPE_MISMATCH,
                        ScalarText.of(scalar, arguments) + " has no value where " + known(paths)
                                + "; an operand has a type that the expression does not take" + conversion(paths));
            }
        }
        return checked(scalar, value);
    }

    /** Fails if a function such as COALESCE has hidden an operand of a wrong type. Only a warning of that kind makes it look again. */
    private @Nullable AttributeValue checked(Scalar scalar, @Nullable AttributeValue value) {
        Execution execution = arguments.execution();
        return execution != null && execution.hasOtherTypes()
                ? scalar.evaluate(new ItemRow(item, true), arguments)
                : value;
    }

    /** An assignment converts no text by itself, because the application may need the result as text too. */
    private String conversion(List<Path> paths) {
        return paths.stream()
                .filter(path -> path.in(item) instanceof AttributeValue.StringValue text
                        && TextReadings.number(text.value()) != null)
                .findFirst()
                .map(path -> "; to store a number, write CAST(" + path + " AS NUMBER)")
                .orElse("");
    }

    /** As {@code EXCLUDED.name} does where the inserted row has no such column. */
    private boolean readsAbsentArgument(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call)) {
            return false;
        }
        if (call.function() == ScalarFunctions.STEP && call.operands().get(0) instanceof Scalar.Argument) {
            return call.evaluate(item, arguments) == null;
        }
        return call.operands().stream().anyMatch(this::readsAbsentArgument);
    }

    private boolean isKnown(Path path) {
        AttributeValue value = path.in(item);
        return value != null && value.type() != AttributeType.NULL;
    }

    private String known(List<Path> paths) {
        return String.join(
                " and ",
                paths.stream()
                        .distinct()
                        .map(path -> path + " = " + ScalarText.of(path.in(item)))
                        .toList());
    }

    private Update.Action constant(@Nullable AttributeValue value) {
        AttributeValue known = value == null ? AttributeValue.nullValue() : value;
        if (known.type() == AttributeType.NULL
                && set.path().isTopLevel()
                && set.form().leavesOutNull()
                && !column.isRequired()) {
            return new Update.Remove(set.path());
        }
        KeptForm form = new KeptForm(set, arguments);
        AttributeValue stored = isWhole ? form.following(known, item) : form.assumed(known, assumptions);
        return stored == null
                ? new Update.Remove(set.path())
                : new Update.SetTo(set.path(), new Update.Constant(stored));
    }
}
