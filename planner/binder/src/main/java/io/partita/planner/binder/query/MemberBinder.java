package io.partita.planner.binder.query;

import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.expression.CommonType;
import io.partita.planner.catalog.names.ChangeMembers;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives the members of {@code keys}, {@code old} and {@code new} of CHANGES the names and types of their table's columns. */
record MemberBinder(Binding binding, Function<Scalar.Column, ColumnDescription> fields) {
    /** The steps into a value. If it holds a row, the first step is spelt as that row has it. */
    List<PathStep> resolve(Scalar base, List<PathStep> steps) {
        ColumnDescription.Members members = members(base);
        if (members == null || !(steps.get(0) instanceof NameStep first)) {
            return steps;
        }
        String attribute = binding.views().reads().isOfWrite()
                ? of(members).resolveInWrite(first.name(), binding.names())
                : of(members).resolve(first.name(), binding.names(), binding.warnings()::add);
        List<PathStep> resolved = new ArrayList<>(steps);
        resolved.set(
                0, new NameStep(new Identifier(attribute, true, first.name().position()), first.position()));
        return resolved;
    }

    /** The declared column that a scalar reads out of a row, or the row that it chooses; otherwise null. */
    @Nullable
    ColumnDescription describe(Scalar scalar) {
        if (scalar instanceof Scalar.Call call
                && call.function() == ScalarFunctions.STEP
                && call.operands().size() == 2
                && call.operands().get(1) instanceof Scalar.Constant step
                && step.value() instanceof StringValue name) {
            ColumnDescription.Members members = members(call.operands().get(0));
            return members == null ? null : of(members).describe(name.value());
        }
        ColumnDescription.Members members = members(scalar);
        return members == null ? null : new ColumnDescription("", SqlType.MAP, null, null).withMembers(members);
    }

    /** The members of a field, or of a choice between rows of one table, such as {@code COALESCE(new, old)}. */
    private ColumnDescription.@Nullable Members members(Scalar scalar) {
        if (scalar instanceof Scalar.Call call
                && (call.function() == ScalarFunctions.COALESCE || call.function() == ScalarFunctions.CASE)) {
            List<ColumnDescription.@Nullable Members> choices =
                    CommonType.resultPlaces(call.function(), call.operands().size()).stream()
                            .map(call.operands()::get)
                            .filter(result ->
                                    !(result instanceof Scalar.Constant constant) || Truth.isKnown(constant.value()))
                            .map(this::members)
                            .distinct()
                            .toList();
            return choices.size() == 1 ? choices.get(0) : null;
        }
        return scalar instanceof Scalar.Column field ? fields.apply(field).members() : null;
    }

    private ChangeMembers of(ColumnDescription.Members members) {
        return new ChangeMembers(binding.catalog().table(members.table()), members.isKey());
    }
}
