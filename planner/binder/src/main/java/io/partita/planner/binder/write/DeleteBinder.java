package io.partita.planner.binder.write;

import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement.Delete;
import io.partita.planner.binder.bound.BoundHints;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Returned;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** DELETE of one item by its key, or of those that a search finds. */
public final class DeleteBinder {
    private final Binding binding;

    public DeleteBinder(Binding binding) {
        this.binding = binding;
    }

    public BoundStatement bind(Delete delete, List<Query.CommonTable> with) {
        WriteTarget target = WriteTarget.of(binding, delete.table(), delete.alias());
        SqlTable table = target.table();
        TableScope scope = target.scope();
        WriteScope names = new WriteScope(
                binding, scope, new WrittenTable(delete.table(), delete.alias(), delete.hints(), delete.using(), with));
        ExpressionBinder expressions = new ExpressionBinder(binding, names);
        BoundHints hints = target.hints(binding, delete.hints());
        WriteConditions conditions = WriteConditions.of(binding, target, names, expressions, delete.where());
        WritePredicate predicate = conditions.predicate();
        Returned returned =
                new ReturningBinder(binding, scope, names).bind(delete.returning(), ReturningBinder.WriteKind.DELETE);
        if (conditions.needQuery()) {
            return conditions.found(null, returned);
        }
        return plan(delete, table, predicate, hints, returned);
    }

    private BoundStatement plan(
            Delete delete,
            SqlTable table,
            WritePredicate predicate,
            BoundHints hints,
            WritePlan.@Nullable Returned returned) {
        Optional<WritePredicate.Keyed> keyed = predicate.keyed();
        if (keyed.isPresent()) {
            return BoundStatement.of(
                    new WritePlan.Delete(table, keyed.get().key(), keyed.get().condition(), false, returned));
        }
        return predicate.search(hints, List.of(), returned, delete.table().position());
    }
}
