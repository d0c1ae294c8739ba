package io.partita.planner.bind.query;

import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunctions;
import io.partita.planner.model.names.ChangeMembers;
import io.partita.planner.model.type.ColumnDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives the members of {@code keys}, {@code old} and {@code new} of CHANGES the names and types of their table's columns. */
record MemberBinder(Binding binding) {
    /** The steps into a column. If it holds a row, the first step is spelt as that row has it. */
    List<PathStep> resolve(ColumnDescription column, List<PathStep> steps) {
        if (column.members() == null || !(steps.get(0) instanceof NameStep first)) {
            return steps;
        }
        String attribute = of(column.members()).resolve(first.name(), binding.names(), binding.warnings()::add);
        List<PathStep> resolved = new ArrayList<>(steps);
        resolved.set(
                0, new NameStep(new Identifier(attribute, true, first.name().position()), first.position()));
        return resolved;
    }

    /** The declared column that a scalar reads out of a field that holds a row, or null. */
    @Nullable
    ColumnDescription describe(Scalar scalar, Function<Scalar.Column, ColumnDescription> fields) {
        if (scalar instanceof Scalar.Call call
                && call.function() == ScalarFunctions.STEP
                && call.operands().size() == 2
                && call.operands().get(0) instanceof Scalar.Column field
                && call.operands().get(1) instanceof Scalar.Constant step
                && step.value() instanceof StringValue name) {
            ColumnDescription.Members members = fields.apply(field).members();
            return members == null ? null : of(members).describe(name.value());
        }
        return null;
    }

    private ChangeMembers of(ColumnDescription.Members members) {
        return new ChangeMembers(binding.catalog().table(members.table()), members.isKey());
    }
}
