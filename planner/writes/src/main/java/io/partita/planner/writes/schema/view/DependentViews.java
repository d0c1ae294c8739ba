package io.partita.planner.writes.schema.view;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.parser.syntax.Statement.Dependents;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.ViewTable;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Refuses a definition that would break a view, or drops the view after it. For one step of a statement. */
public final class DependentViews {
    private final ItemStore store;
    private final SqlCatalog catalog;
    private final Execution execution;
    private final Consumer<String> dropTable;
    private final Map<String, View> doomed = new LinkedHashMap<>();

    /** Tells whether a view uses a column of the table that changes. */
    public interface ColumnUse {
        boolean test(View view, String column);
    }

    /**
     * The views of a store.
     *
     * @param dropTable drops the table of a materialized view
     */
    public DependentViews(ItemStore store, SqlCatalog catalog, Execution execution, Consumer<String> dropTable) {
        this.dropTable = dropTable;
        this.store = store;
        this.catalog = catalog;
        this.execution = execution;
    }

    /** Notes the views that go with a table, or fails if they keep it. */
    public void admit(Plan.DroppingTable plan) {
        List<View> readers = plan.dependents() == Dependents.IGNORE || !catalog.hasTable(plan.table())
                ? List.of()
                : new Dependencies(catalog).readers(SchemaObject.table(plan.table()));
        if (plan.dependents() == Dependents.RESTRICT && !readers.isEmpty()) {
            throw new QueryException(
                    QueryErrorCode.DEPENDENT_OBJECTS,
                    readers.get(readers.size() - 1).words() + " reads the table \"" + plan.table()
                            + "\"; CASCADE drops its views too");
        }
        readers.forEach(view -> doomed.put(view.name(), view));
    }

    /** Returns whether a view outlasts a change of a table, or fails if it keeps a column from changing. */
    public boolean admit(Plan.ChangingTable plan, View view, ColumnUse use) {
        if (doomed.containsKey(view.name()) || view.fault() != null) {
            return !doomed.containsKey(view.name());
        } else if (plan.lost().cascading().stream().anyMatch(column -> uses(view, plan, column, use))) {
            new Dependencies(catalog)
                    .readers(SchemaObject.view(view.name()))
                    .forEach(outer -> doomed.put(outer.name(), outer));
            doomed.put(view.name(), view);
            return false;
        }
        for (String column : new TreeSet<>(plan.lost().restricted())) {
            if (uses(view, plan, column, use)) {
                throw new QueryException(
                        QueryErrorCode.DEPENDENT_OBJECTS,
                        view.words() + " uses the "
                                + (column.equals(Plan.LostColumns.PRIMARY_KEY) ? "primary key" : "column " + column)
                                + " of \""
                                + plan.before().name() + "\"; "
                                + (plan.keptColumns().containsKey(column)
                                        ? "drop the view, change the type, and create the view again"
                                        : "drop the view first, or add CASCADE"));
            }
        }
        return true;
    }

    private boolean uses(View view, Plan.ChangingTable plan, String column, ColumnUse use) {
        return column.equals(Plan.LostColumns.PRIMARY_KEY)
                ? new Dependencies(catalog)
                        .usesOf(view)
                        .contains(SchemaObject.key(plan.before().name()))
                : use.test(view, column);
    }

    /** Drops the views that were noted. A user may see the views of her table without the right to change them. */
    public void drop() {
        for (String view : doomed.keySet()) {
            try {
                if (doomed.get(view).isMaterialized()
                        && catalog.exactly(view) instanceof SqlTable table
                        && table.isMaterialized()) {
                    dropTable.accept(table.name());
                } else {
                    ViewTable.delete(store, view);
                }
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.ACCESS_DENIED) {
                    throw failure;
                }
                execution.warn(new Execution.Warning(
                        Execution.Warning.VIEW_AFFECTED,
                        "the view \"" + view + "\" stays without its table: " + failure.getMessage()));
            } finally {
                catalog.invalidate(view);
            }
        }
    }
}
