package io.partita.planner.binder.definition;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.definition.sketch.TableSketch.Slot;
import io.partita.planner.binder.definition.sketch.TypesInRules;
import io.partita.planner.binder.write.DefaultBinder;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.EnumFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.EnumType;
import java.util.List;
import java.util.stream.Stream;

/** Renames a label of one column of a sketch: in its rows, its default, and the rules that compare it. */
record LabelRenaming(TableSketch sketch, ConstraintAlterations constraints, EnumFunction.Renaming renaming) {

    void apply(Slot slot, Position position) {
        EnumType type = (EnumType) slot.userType;
        if (!type.labels().contains(renaming.label())) {
            return;
        }
        refuseKeys(slot.name(), position);
        if (slot.definition.byDefault() instanceof ColumnDefault.Value value) {
            slot.definition = slot.definition.withDefault(new ColumnDefault.Value(renamed(value, slot.definition)));
        }
        slot.userType = type.renaming(renaming.label(), renaming.newLabel());
        slot.computed = new Scalar.Call(renaming, List.of(new Scalar.Attribute(Path.of(slot.name()))));
        if (slot.generated != null) {
            slot.generated = TypesInRules.inResults(slot.generated, renaming);
        }
        sketch.editRules(text -> TypesInRules.besideColumn(text, slot.name(), renaming));
        constraints.rebuildThoseOf(slot.name());
        for (Slot reader : new GeneratedColumns(sketch).reading(slot)) {
            reader.computed = new Scalar.Missing();
            constraints.rebuildThoseOf(reader.name());
        }
    }

    /** A constant is evaluated, because the text of an array has its labels within one literal. */
    private String renamed(ColumnDefault.Value byDefault, ColumnDefinition column) {
        Scalar bound = DefaultBinder.bind(byDefault, sketch.binding.catalog(), sketch.binding.options());
        AttributeValue value = bound.isConstant() ? bound.evaluate(Row.EMPTY, KeyPart.arguments()) : null;
        if (!Truth.isKnown(value) || column.type() != AttributeType.L) {
            return TypesInRules.inResults(byDefault.expression(), renaming);
        }
        return TypesInRules.inResults(
                ScalarText.of(ColumnRules.ofDeclared(column).assign(value, KeyPart.arguments())), renaming);
    }

    /** Two tables cannot change their rows at the same moment. */
    private void refuseKeys(String column, Position position) {
        if (!sketch.isSqlTable() && sketch.key.contains(column)) {
            throw ConstraintAlterations.fixedKey(sketch, position);
        }
        Stream.concat(
                        sketch.before.rules().all(TableConstraint.ForeignKey.class).stream()
                                .filter(key -> key.columns().contains(column)),
                        Referrers.of(sketch).stream()
                                .map(Referrers.Found::key)
                                .filter(key -> key.referenced().contains(column)))
                .findFirst()
                .ifPresent(key -> {
                    throw new QueryException(
                            QueryErrorCode.DEPENDENT_OBJECTS,
                            "the foreign key \"" + key.name() + "\" compares the labels in column " + column + " of \""
                                    + sketch.name + "\"; drop that constraint first, and add it again afterwards",
                            position);
                });
    }
}
