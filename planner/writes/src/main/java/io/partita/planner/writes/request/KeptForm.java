package io.partita.planner.writes.request;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.HasType;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.JsonColumnValue;
import io.partita.planner.catalog.column.StoredForm;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.form.TimeForm;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gives an assigned value the form of the one that it replaces. The first request assumes the usual form, and has a
 * condition for that. If the condition fails, the item comes back, and the second request follows its value.
 */
final class KeptForm {
    /** No item satisfies this, so the item comes back with the failure. */
    static final Condition NEEDS_ITEM = new Condition.Or(List.of());

    private static final List<AttributeType> SETS = List.of(AttributeType.SS, AttributeType.NS);

    private final Path path;
    private final ColumnRule column;
    private final StoredForm form;
    private final boolean isComputed;
    private final Arguments arguments;

    KeptForm(WritePlan.SetTo set, Arguments arguments) {
        this.path = set.path();
        this.column = Objects.requireNonNull(set.column());
        this.form = Objects.requireNonNull(set.form());
        this.isComputed = set.value() instanceof WritePlan.Computed;
        this.arguments = arguments;
    }

    /**
     * The value for an item that has not been read; null to remove the attribute.
     *
     * @param assumptions receives the conditions on which the value is right
     */
    @Nullable
    AttributeValue assumed(AttributeValue value, List<Condition> assumptions) {
        if (value.type() == AttributeType.NULL && column.isRequired()) {
            // Only a row can break NOT NULL, and there may be none.
            assumptions.add(NEEDS_ITEM);
            return null;
        } else if (isTimeForNumber(value)) {
            assumptions.add(NEEDS_ITEM);
            return AttributeValue.of(0);
        } else if (isListForSet(value)) {
            assumptions.add(NEEDS_ITEM);
            return value;
        } else if (value instanceof StringValue text && column.stored() == null && form.showsOtherThanText()) {
            AttributeValue scalar = form.scalar(text, form.shown().stored());
            assumptions.add(scalar == null ? NEEDS_ITEM : new HasType(path, scalar.type()));
            return Objects.requireNonNullElse(scalar, value);
        }
        AttributeValue assigned = column.assign(value, arguments);
        otherForms(value, assigned).forEach(other -> assumptions.add(new Condition.Not(other)));
        return assigned;
    }

    private List<Condition> otherForms(AttributeValue value, @Nullable AttributeValue assigned) {
        if (isJsonDocument(value)) {
            return StoredForm.isShownAs(value.type(), path);
        } else if (mayStandForSet(value)) {
            return SETS.stream().<Condition>map(type -> new HasType(path, type)).toList();
        } else if (value instanceof StringValue text
                && (column.stored() == null || isDeclaredDocument() || isTimeForText())) {
            return form.convertsIf(text, path);
        } else if (assigned instanceof StringValue time && isDeclaredTime(time)) {
            return TimeForm.differsIf(time, path);
        }
        return assigned instanceof BooleanValue && isDeclaredBoolean()
                ? List.of(new HasType(path, AttributeType.N))
                : List.of();
    }

    /** The value for an item that was read whole; null to remove the attribute. */
    @Nullable
    AttributeValue following(AttributeValue value, Item item) {
        AttributeValue before = path.in(item);
        if (isListForSet(value) && (before == null || before.type() != AttributeType.L)) {
            return form.asSet(value, arguments);
        } else if (before != null
                && (isJsonDocument(value) || (mayStandForSet(value) && SETS.contains(before.type())))) {
            AttributeValue kept = JsonColumnValue.replacing(value, before);
            return kept == null && !column.isRequired() ? null : column.assign(kept == null ? value : kept, arguments);
        } else if (isTimeForNumber(value) && before instanceof NumberValue) {
            return column.assign(TimeForm.like((StringValue) value, before, form.name(), arguments), arguments);
        } else if (value instanceof StringValue text && column.stored() == null) {
            return form.replacing(text, before, arguments);
        } else if (value instanceof StringValue text && isTimeForText() && before instanceof StringValue) {
            return column.assign(Objects.requireNonNull(form.replacing(text, before, arguments)), arguments);
        } else if (value instanceof StringValue text
                && isDeclaredDocument()
                && before != null
                && before.type() != AttributeType.S) {
            return column.assign(JsonColumnValue.like(text, before), arguments);
        }
        AttributeValue assigned = column.assign(value, arguments);
        if (assigned instanceof StringValue time && isDeclaredTime(time) && before != null) {
            AttributeValue kept = TimeForm.like(time, before, form.name(), arguments);
            boolean isPadded = kept instanceof StringValue text
                    && text.value().contains(".")
                    && text.value().endsWith("0Z");
            return isPadded && column.needsOneSpelling() ? TimeValues.stored(kept, SqlType.TIMESTAMP, arguments) : kept;
        }
        // The mappers of the AWS SDKs store booleans as 0 and 1.
        return assigned instanceof BooleanValue truth && isDeclaredBoolean() && before instanceof NumberValue
                ? AttributeValue.of(truth.value() ? 1 : 0)
                : assigned;
    }

    /** Whether a time goes into a declared number, or into the number key of an index. */
    private boolean isTimeForNumber(AttributeValue value) {
        return column.stored() == AttributeType.N
                && form.isOfTime()
                && value instanceof StringValue time
                && TimeForm.isTime(time);
    }

    /** Whether a time goes into a text of an application, such as the key of an index. */
    private boolean isTimeForText() {
        return form.isOfTime()
                && form.shown() == SqlType.STRING
                && column.stored() == AttributeType.S
                && !column.isOfSqlTable();
    }

    private boolean isJsonDocument(AttributeValue value) {
        return form.origin() == StoredForm.Origin.JSON
                && (value.type() == AttributeType.M || value.type() == AttributeType.L);
    }

    /** An expression such as {@code tags || ARRAY['a']} makes a list of a set. */
    private boolean mayStandForSet(AttributeValue value) {
        return isComputed
                && value.type() == AttributeType.L
                && column.stored() == null
                && !column.isOfSqlTable()
                && form.origin() != StoredForm.Origin.CAST;
    }

    private boolean isListForSet(AttributeValue value) {
        return column.stored() == null && !column.isOfSqlTable() && form.standsForSet(value);
    }

    private boolean isDeclaredDocument() {
        return column.stored() == AttributeType.M || column.stored() == AttributeType.L;
    }

    private boolean isDeclaredTime(StringValue text) {
        return (form.shown().isTimestamp() || form.shown() == SqlType.DATE)
                && form.origin() != StoredForm.Origin.CAST
                && TimeForm.isTime(text)
                && !column.takesLocalTimes(arguments);
    }

    private boolean isDeclaredBoolean() {
        return (column.stored() == AttributeType.BOOL
                        || (column.stored() == null && form.origin() == StoredForm.Origin.FLAG))
                && form.origin() != StoredForm.Origin.CAST;
    }
}
