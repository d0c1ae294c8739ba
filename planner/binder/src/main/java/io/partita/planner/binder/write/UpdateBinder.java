package io.partita.planner.binder.write;

import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement.Update;
import io.partita.planner.binder.bound.BoundHints;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.plans.WritePlan.Returned;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** UPDATE of one item by its key, or of those that a search finds. */
public final class UpdateBinder {
    private final Binding binding;
    private final Update update;
    private final WriteTarget target;
    private final SqlTable table;
    private final TableScope scope;
    private final WriteScope names;
    private final ExpressionBinder expressions;

    public UpdateBinder(Binding binding, Update update, List<Query.CommonTable> with) {
        this.binding = binding;
        this.update = update;
        this.target = WriteTarget.of(binding, update.table(), update.alias());
        this.table = target.table();
        this.scope = target.scope();
        this.names = new WriteScope(
                binding, scope, new WrittenTable(update.table(), update.alias(), update.hints(), update.from(), with));
        this.expressions = new ExpressionBinder(binding, names);
    }

    public BoundStatement bind() {
        BoundHints hints = target.hints(binding, update.hints());
        List<Assignment> assignments = new AssignmentBinder(binding, table, scope, names).bind(update.clauses());
        WriteConditions conditions = WriteConditions.of(binding, target, names, expressions, update.where());
        WritePredicate predicate = conditions.predicate();
        Returned returned =
                new ReturningBinder(binding, scope, names).bind(update.returning(), ReturningBinder.WriteKind.UPDATE);
        if (conditions.needQuery()) {
            return conditions.found(assignments, returned);
        }
        return plan(predicate, assignments, hints, returned);
    }

    private BoundStatement plan(
            WritePredicate predicate,
            List<Assignment> assignments,
            BoundHints hints,
            WritePlan.@Nullable Returned returned) {
        Optional<WritePredicate.Keyed> keyed = predicate.keyed();
        if (keyed.isPresent() && !ComputedValues.isIn(assignments)) {
            return BoundStatement.of(new WritePlan.Update(
                    table,
                    keyed.get().key(),
                    assignments,
                    keyed.get().condition(),
                    keyed.get().guard(),
                    false,
                    returned));
        }
        return predicate.search(hints, assignments, returned, update.table().position());
    }
}
