package io.partita.planner.writes.schema;

import io.partita.engine.api.system.StoredNames;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.stream.Stream;

/** Renames a sequence that no table or view uses. Their definitions hold its name, and cannot change in the same transaction. */
final class SequenceRenaming {
    private final SqlCatalog catalog;
    private final Plan.RenamingSequence plan;

    SequenceRenaming(SqlCatalog catalog, Plan.RenamingSequence plan) {
        this.catalog = catalog;
        this.plan = plan;
    }

    void run() {
        if (plan.ifExists() && catalog.sequences().find(plan.sequence()) == null) {
            return;
        }
        Dependencies graph = new Dependencies(catalog).refreshed();
        SchemaObject sequence = SchemaObject.sequence(plan.sequence());
        List<SqlTable> temporary =
                StoredNames.isTemporary(sequence.name()) ? graph.usersInOtherSessions(sequence) : List.of();
        Stream.of(graph.readers(sequence), graph.users(sequence), temporary, graph.owners(sequence))
                .<Named>flatMap(List::stream)
                // Their texts find it in any case.
                .filter(user -> !plan.name().equalsIgnoreCase(plan.sequence()))
                .findFirst()
                .ifPresent(user -> {
                    throw new QueryException(
                            QueryErrorCode.DEPENDENT_OBJECTS,
                            "\"" + user.name() + "\" uses the sequence \"" + plan.sequence()
                                    + "\" by its name; drop that default or view first"
                                    + (user instanceof View ? "" : ". A sequence that a column owns keeps its name"));
                });
        catalog.sequences().rename(plan.sequence(), plan.name());
    }
}
