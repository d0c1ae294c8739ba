package io.partita.planner.binder;

import io.partita.parser.syntax.Statement.Delete;
import io.partita.planner.catalog.SqlTable;
import io.partita.planner.plan.Plan;
import io.partita.planner.plan.WritePlan;
import io.partita.planner.plan.WritePlan.Returned;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** DELETE of one item by its key, or of those that a search finds. */
final class DeleteBinder {
    private final Binding binding;

    DeleteBinder(Binding binding) {
        this.binding = binding;
    }

    BoundStatement bind(Delete delete) {
        SqlTable table = binding.catalog().table(delete.table());
        TableScope scope = new TableScope(binding, table, delete.alias().orElse(null));
        WriteScope names =
                new WriteScope(binding, scope, new WrittenTable(delete.table(), delete.alias(), delete.hints()));
        ExpressionBinder expressions = new ExpressionBinder(binding, names);
        BoundHints hints = new HintBinder(binding, scope).bind(delete.hints());
        WriteConditions conditions = WriteConditions.of(binding, table, names, expressions, delete.where());
        WritePredicate predicate = conditions.predicate();
        Returned returned =
                new ReturningBinder(binding, scope).bind(delete.returning(), ReturningBinder.WriteKind.DELETE);
        if (conditions.needQuery()) {
            return conditions.found(null, returned);
        }
        return new BoundStatement.Planned(plan(delete, table, predicate, hints, returned));
    }

    private Plan plan(
            Delete delete,
            SqlTable table,
            WritePredicate predicate,
            BoundHints hints,
            WritePlan.@Nullable Returned returned) {
        Optional<WritePredicate.Keyed> keyed = predicate.keyed();
        if (keyed.isPresent()) {
            return new Plan.Writing(
                    new WritePlan.Delete(table, keyed.get().key(), keyed.get().condition(), false, returned));
        }
        SearchBinder search =
                new SearchBinder(binding, table, hints, delete.table().position());
        return new Plan.Writing(search.bind(predicate.conjuncts(), List.of(), returned));
    }
}
