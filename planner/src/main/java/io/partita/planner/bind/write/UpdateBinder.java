package io.partita.planner.bind.write;

import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.Update;
import io.partita.planner.bind.bound.BoundHints;
import io.partita.planner.bind.bound.BoundStatement;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.expression.ColumnLabels;
import io.partita.planner.bind.expression.ExpressionBinder;
import io.partita.planner.bind.table.TableScope;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.plan.WritePlan;
import io.partita.planner.model.plan.WritePlan.Assignment;
import io.partita.planner.model.plan.WritePlan.Returned;
import io.partita.planner.model.session.Execution;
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
        warnOfMovedAttributes();
        WriteConditions conditions = WriteConditions.of(binding, target, names, expressions, update.where());
        WritePredicate predicate = conditions.predicate();
        Returned returned =
                new ReturningBinder(binding, scope, names).bind(update.returning(), ReturningBinder.WriteKind.UPDATE);
        if (conditions.needQuery()) {
            return conditions.found(assignments, returned);
        }
        return plan(predicate, assignments, hints, returned);
    }

    /** {@code SET a = b REMOVE b} sets {@code a} to NULL in an item that it has moved before. */
    private void warnOfMovedAttributes() {
        for (Statement.UpdateClause clause : update.clauses()) {
            if (clause instanceof Statement.RemoveClause removed
                    && update.where().stream().noneMatch(where -> names(where, removed.path()))
                    && update.clauses().stream()
                            .anyMatch(other -> other instanceof Statement.SetClause set
                                    && names(set.value(), removed.path())
                                    && !names(set.value(), set.path()))) {
                String path = StatementFormatter.format(removed.path());
                binding.warnings()
                        .add(new Execution.Warning(
                                Execution.Warning.MOVED_ATTRIBUTE,
                                "the statement removes " + path
                                        + " and reads it, so a second run would overwrite the moved values; add WHERE "
                                        + path + " IS NOT MISSING"));
            }
        }
    }

    private static boolean names(Expression expression, Expression.PathExpression path) {
        return Operands.anyMatch(
                expression,
                each -> each instanceof Expression.PathExpression other
                        && ColumnLabels.of(other).equalsIgnoreCase(ColumnLabels.of(path)));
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
