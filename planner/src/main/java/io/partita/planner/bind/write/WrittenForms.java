package io.partita.planner.bind.write;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.form.ExampleForm;
import io.partita.planner.model.form.ExampleForm.Effect;
import io.partita.planner.model.session.Meaning;
import io.partita.planner.model.type.SqlType;
import org.jspecify.annotations.Nullable;

/** Decides in which form an attribute of a document table is stored, for every way of writing: by a rule of the view, or else as the sample shows. */
record WrittenForms(Binding binding, SqlTable table) {
    /** The example of the rule STORED AS, or null. */
    @Nullable
    AttributeValue stated(String attribute) {
        return table.entity() == null ? null : table.entity().rules().examples().get(attribute);
    }

    /** Whether NULL is stored as no attribute, because many libraries cannot read a NULL where they expect a value or none. */
    boolean leavesOutNull() {
        return table.entity() != null && table.entity().rules().isClause();
    }

    /**
     * A value in the form of its attribute.
     *
     * @param type that of the value. A cast to text is no time, and stays as it is unless a rule says otherwise
     * @param replaces whether it is assigned, so that the form of the stored value comes first
     */
    Scalar of(String attribute, Scalar value, SqlType type, boolean replaces) {
        AttributeValue stated = stated(attribute);
        if (stated != null) {
            return ExampleForm.ofRule(attribute, stated, value);
        }
        boolean isTime = type.isTimestamp();
        if (!(isTime || type == SqlType.JSON) || table.isSqlTable() || isDeclaredAs(attribute, type)) {
            return value;
        }
        AttributeValue example =
                binding.catalog().samples().forms(table).examples().get(attribute);
        if (example == null || ExampleForm.isJson(example) == isTime) {
            return value;
        }
        Effect effect = effect(attribute, isTime);
        boolean isLeftToStoredValue =
                replaces && isTime && (effect == Effect.WARNS || example.type() == AttributeType.N);
        return isLeftToStoredValue ? value : new ExampleForm(attribute, example, effect).of(value);
    }

    /** A time in a key has to have the length of the others. */
    private Effect effect(String attribute, boolean isTime) {
        if (isTime && table.entity() != null && table.entity().inputs().contains(attribute)) {
            return Effect.EXACT;
        }
        return binding.has(Meaning.SAMPLED_FORMS) || leavesOutNull() ? Effect.CONVERTS : Effect.WARNS;
    }

    /** A key is declared as text or as a number, whatever it holds. */
    private boolean isDeclaredAs(String attribute, SqlType type) {
        return table.column(attribute)
                .filter(column -> column.type() != SqlType.ANY
                        && !(type.isTimestamp()
                                && (column.type() == SqlType.STRING || column.type() == SqlType.NUMBER)))
                .isPresent();
    }
}
