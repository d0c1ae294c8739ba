package io.partita.planner.binder.definition;

import io.partita.engine.api.system.StoredNames;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.dependency.TableSequences;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution.Warning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Plans what goes with a view, a type or a sequence that is dropped, or refuses the statement. An object of a document table leaves its
 * dependents behind, except for materialized views, so each method is told whether the object keeps them.
 *
 * @param cascades whether the statement says CASCADE
 */
public record DependentDrops(Binding binding, boolean cascades, Position position) {
    /** The steps that drop the views which use an object, except for some that the statement drops itself. */
    public List<Plan.Defining> ofViews(SchemaObject object, Collection<View> together, boolean isKept) {
        List<View> readers = new Dependencies(binding.catalog())
                .readers(object).stream()
                        .filter(view -> cascades || isKept || view.isMaterialized())
                        .filter(view -> together.stream().map(View::name).noneMatch(view.name()::equals))
                        .toList();
        if (!cascades && !readers.isEmpty()) {
            throw new QueryException(
                    QueryErrorCode.DEPENDENT_OBJECTS,
                    readers.get(readers.size() - 1).words() + " uses " + object.words()
                            + "; drop that view first, or add CASCADE",
                    position);
        }
        return readers.stream()
                .<Plan.Defining>map(view ->
                        view.isMaterialized() ? ofMaterialized(view.name()) : new Plan.DroppingView(view.name(), true))
                .toList();
    }

    /** The query of a materialized view goes with its table. */
    static Plan.Defining ofMaterialized(String view) {
        return new Plan.DroppingTable(StoredNames.of(view), true, Statement.Dependents.IGNORE, List.of());
    }

    /** The steps before some tables are dropped together with their sequences. */
    List<Plan.Defining> ofSequencesOf(List<SqlTable> tables) {
        return ofSequences(
                tables.stream()
                        .flatMap(table -> new TableSequences(table).owned().stream())
                        .toList(),
                tables.stream().map(SqlTable::name).toList(),
                tables.stream().allMatch(SqlTable::isSqlTable));
    }

    /** The steps before sequences are dropped with their owners. Elsewhere than on Partita's engine, finding their users would describe every table. */
    List<Plan.Defining> ofSequences(List<String> sequences, List<String> owners, boolean isKept) {
        if (!binding.catalog().isOnPartita()) {
            return List.of();
        }
        Dependencies graph = new Dependencies(binding.catalog());
        List<Plan.Defining> plans = new ArrayList<>();
        Map<String, List<String>> drawn = new LinkedHashMap<>();
        for (String sequence : sequences) {
            SchemaObject object = SchemaObject.sequence(sequence);
            for (SqlTable table : graph.users(object)) {
                TableSequences ofTable = new TableSequences(table);
                // A table that release 0.3.0 has restored shares the sequence of its source, which then stays.
                if (!owners.contains(table.name()) && !ofTable.owned().contains(sequence)) {
                    ofTable.drawing(sequence).forEach(column -> admit(sequence, table.name(), column, isKept));
                    drawn.computeIfAbsent(table.name(), first -> new ArrayList<>())
                            .add(sequence);
                }
            }
            plans.addAll(isKept ? ofViews(object, List.of(), true) : List.of());
        }
        if (isKept) {
            drawn.forEach((table, lost) ->
                    plans.add(new TableAlteration(binding.catalog().table(table), binding)
                            .changeSequences(columns -> lost.forEach(columns::forget), position)));
        }
        return plans;
    }

    /** Refuses to drop a sequence from which a column draws, or warns of it. */
    void admit(String sequence, String table, String column, boolean isKept) {
        String use = "column " + column + " of \"" + table + "\" takes its numbers from the sequence " + sequence;
        if (!isKept) {
            binding.warnings()
                    .add(new Warning(
                            Warning.VIEW_AFFECTED,
                            use + ", so an INSERT that needs that default fails; change the default"));
        } else if (!cascades) {
            throw new QueryException(
                    QueryErrorCode.DEPENDENT_OBJECTS,
                    use
                            + "; add CASCADE to drop that default too, or keep the sequence with ALTER SEQUENCE .. OWNED BY NONE",
                    position);
        }
    }
}
