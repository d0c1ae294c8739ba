package io.partita.planner.binder.definition;

import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.definition.sketch.TableSketch.Slot;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import java.util.List;

/** The generated columns of a sketch. */
record GeneratedColumns(TableSketch sketch) {

    /** Takes the expression of a declaration, if it has one. All columns that it reads are declared by now. */
    void declare(Statement.ColumnDeclaration column) {
        if (column.generated().isEmpty()) {
            return;
        } else if (column.defaultValue().isPresent() || column.identity().isPresent() || column.stampsUpdates()) {
            throw Refusal.invalid("a generated column has no DEFAULT, identity or ON UPDATE", column.position());
        }
        Slot slot = sketch.existing(column.name());
        slot.generated = sketch.text(column.generated().get(), false, true);
        slot.definition = slot.definition.withDefault(null);
        // The rules of the changed table compute the value, from the other columns as they are going to be.
        slot.computed = new Scalar.Missing();
    }

    void dropExpression(Alteration.DropExpression drop) {
        Slot slot = sketch.existing(drop.column());
        if (slot.generated == null && !drop.ifExists()) {
            throw Refusal.invalid(
                    "column " + slot.name() + " is not generated", drop.column().position());
        }
        slot.generated = null;
    }

    /** The generated columns that read a column. */
    List<Slot> reading(Slot input) {
        return sketch.columns.stream()
                .filter(slot -> RuleText.columns(slot.generated).contains(input.name()))
                .toList();
    }

    void requireUnread(Slot input, Position position) {
        reading(input).stream().findFirst().ifPresent(reader -> {
            throw new QueryException(
                    QueryErrorCode.DEPENDENT_OBJECTS,
                    "the generated column " + reader.name() + " reads " + input.name()
                            + "; drop it first, or run ALTER COLUMN .. DROP EXPRESSION",
                    position);
        });
    }

    /** Checks a finished sketch. */
    void check(Position position) {
        for (Slot slot :
                sketch.columns.stream().filter(each -> each.generated != null).toList()) {
            if (!reading(slot).isEmpty()) {
                throw new QueryException(
                        QueryErrorCode.INVALID_DEFINITION,
                        "a generated column cannot read the generated column " + slot.name()
                                + "; repeat its expression",
                        position);
            } else if (slot.definition.byDefault() != null) {
                throw Refusal.invalid(
                        "column " + slot.name() + " is generated, and so has no DEFAULT or identity", position);
            } else if (sketch.key.contains(slot.name())) {
                throw BindingRefusals.unsupported(
                        "the generated column " + slot.name() + " is not supported in the primary key; make it UNIQUE",
                        position);
            }
        }
    }
}
