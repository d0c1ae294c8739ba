package io.partita.planner.binder.write;

import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.table.SegmentHint;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Writes within WITH. Each becomes a stage, which runs once, whether or not the statement reads its rows.
 *
 * @param planner plans a stage, whose columns the rest of the statement needs
 */
public record StageBinder(Binding binding, Function<BoundStatement, Plan> planner) {
    /** Plans the stages of a statement, and notes them in the binding. */
    public void bind(Statement statement) {
        binding.stages().planWith(bound -> planner.apply((BoundStatement) bound));
        List<Query.CommonTable> with = statement instanceof Statement.WriteWith write
                ? write.with()
                : statement instanceof Statement.QueryStatement query
                        ? query.query().with()
                        : List.of();
        if (with.stream().anyMatch(table -> table.query().body() instanceof Query.Effect)) {
            binding.stages().share(with);
        }
        for (int place = 0; place < with.size(); place++) {
            Query.CommonTable table = with.get(place);
            if (table.query().body() instanceof Query.Effect effect && effect.writes()) {
                SegmentHint.refuseInWrite(effect.statement());
                Statement write =
                        new Statement.WriteWith(with.subList(0, place), effect.statement(), effect.position());
                Plan.Writing plan =
                        (Plan.Writing) planner.apply(Objects.requireNonNull(WriteBinding.bind(binding, write)));
                binding.stages().add(effect, new Plan.Stage(table.name().text(), plan, columns(plan.write(), effect)));
            }
        }
    }

    private static List<ColumnDescription> columns(WritePlan write, Query.Effect effect) {
        WritePlan.Returned returned = write.returned();
        if (returned == null) {
            return List.of();
        } else if (returned.outputs().isEmpty()
                && (!write.table().isSqlTable() || returned.columns().isEmpty())) {
            throw BindingRefusals.invalid(
                    "within WITH, RETURNING * needs the whole rows of a SQL table; name the attributes, or return the item by an alias of the table",
                    effect.position());
        }
        return returned.columns();
    }
}
