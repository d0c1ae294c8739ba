package io.partita.planner.writes.schema.view;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.ViewTable;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.table.BoundNames;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.catalog.table.ViewSuccessor;
import io.partita.planner.catalog.table.ViewSuccessor.Mark;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Changes a table together with its views, although no transaction spans both. For one execution.
 *
 * <ol>
 *   <li>Each view that must change gets a {@link ViewSuccessor}.
 *   <li>The table changes, and gets the mark that the successors name. From then on, readers use them.
 *   <li>The successors replace the views. If the client dies before that, the next change of one of their tables does it.
 * </ol>
 *
 * <p>A change reads the views again when it holds its table, and CREATE VIEW looks at the tables again when it has stored its view. So if
 * they run at the same time, at least one of them sees the other. Until that second look, the view carries its {@link BoundNames}, and
 * a client that reads or changes it compares them.
 */
public final class ViewSuccession {
    private final ItemStore store;
    private final SqlCatalog catalog;
    private final SessionOptions options;

    public ViewSuccession(ItemStore store, SqlCatalog catalog, SessionOptions options) {
        this.store = store;
        this.catalog = catalog;
        this.options = options;
    }

    /**
     * Takes the three steps. If another client changes a view meanwhile, this fails, and the statement is planned again.
     *
     * @param follow gives a view as it must be afterwards
     * @param change gives the table a definition, unless another client has changed it since the plan was made. It runs
     *     its second argument when it holds the table
     */
    public void change(
            Plan.ChangingTable plan, UnaryOperator<View> follow, BiConsumer<TableDefinition, Runnable> change) {
        Mark before = Mark.of(plan.before().definition());
        List<View> readers = plan.changesNames() ? conclude(before.table()) : List.of();
        List<View> successors = readers.stream().map(follow).toList();
        List<View> prepared = new ArrayList<>();
        Runnable requireSameViews = () -> {
            if (plan.changesNames()
                    && !readersOf(before.table()).stream()
                            .allMatch(view -> readers.contains(view) || prepared.contains(view))) {
                throw StoreException.schemaChanged(before.table());
            }
        };
        if (successors.equals(readers)) {
            change.accept(plan.after(), requireSameViews);
            return;
        }
        Mark after = newMark(plan.after().name());
        for (int i = 0; i < readers.size(); i++) {
            if (!successors.get(i).equals(readers.get(i))) {
                prepared.add(replace(
                        readers.get(i),
                        readers.get(i).withSuccessor(new ViewSuccessor(successors.get(i), before, after))));
            }
        }
        try {
            change.accept(plan.after().withSchema(after.in(plan.after().schema())), requireSameViews);
        } catch (QueryException refusal) {
            withdraw(before.table(), refusal);
            throw refusal;
        }
        for (View view : prepared) {
            try {
                replace(view, view.successor().view());
            } catch (StoreException failure) {
                // The change has happened, and must not be reported as failed or be repeated. Readers find the
                // successor.
            }
        }
    }

    /**
     * Stores a view when no change holds its tables. If one of them has other names by then, this fails, and the statement is planned again.
     *
     * @return false if there is a view of its name, which stays
     */
    public boolean create(Plan.CreatingView plan, Instant now, Consumer<Execution.Warning> warnings) {
        return keep(plan, now, warnings, view -> ViewTable.put(store, view, plan.replaces()));
    }

    /** Renames a view. If another client has changed it or taken the name, this fails, and the statement is planned again. */
    public void rename(Plan.RenamingView plan, Instant now, Consumer<Execution.Warning> warnings) {
        if (!keep(plan.copy(), now, warnings, copy -> ViewTable.rename(store, plan.view(), copy))) {
            throw StoreException.schemaChanged(plan.view().name());
        }
    }

    private boolean keep(
            Plan.CreatingView plan, Instant now, Consumer<Execution.Warning> warnings, Predicate<View> write) {
        View view = plan.view().created(now, BoundNames.of(plan.tables()));
        if (!view.unconfirmed().areKept(this::idle)) {
            throw StoreException.schemaChanged(view.name());
        } else if (!write.test(view)) {
            return false;
        }
        try {
            String fault = confirm(view).fault();
            if (fault != null) {
                warnings.accept(new Execution.Warning(
                        Execution.Warning.VIEW_AFFECTED,
                        "the view \"" + view.name() + "\" cannot be read: " + fault
                                + "; replace it with CREATE OR REPLACE VIEW"));
            }
        } catch (QueryException | StoreException failure) {
            // The view is stored, so the statement must not fail. Another client has confirmed it, or will.
        }
        return true;
    }

    private View confirm(View view) {
        View confirmed = view.confirmed(this::idle);
        return confirmed.equals(view) ? view : replace(view, confirmed);
    }

    /** The definition of a table when no change holds it. */
    private TableDefinition idle(String name) {
        SqlTable now = catalog.of(store.describeTable(name));
        return catalog.settled(now, now.rules().change() != null ? TableIntent.DEFINE : TableIntent.READ, options)
                .definition();
    }

    /** Removes the successors after a refused change. Any that stay are harmless, but keep their views out of the cache. */
    private void withdraw(String table, QueryException refusal) {
        try {
            if (catalog.exactly(table) instanceof SqlTable now && !now.isUnsettled(TableIntent.DEFINE)) {
                conclude(table);
            }
        } catch (QueryException | StoreException failure) {
            refusal.addSuppressed(failure);
        }
    }

    /** A dropped table takes its mark along, so no successor may depend on that any longer. */
    public void beforeDrop(String table) {
        if (catalog.hasTable(table)
                && !Mark.of(catalog.table(table).definition()).id().isEmpty()) {
            conclude(table);
        }
    }

    /** Concludes what other statements have left in the views that may read a table, and returns those views. */
    private List<View> conclude(String table) {
        List<View> readers = new ArrayList<>();
        for (View view : readersOf(table)) {
            ViewSuccessor successor = view.successor();
            // The views that read this one must follow its present text.
            catalog.invalidate(view.name());
            readers.add(
                    successor == null
                            ? confirm(view)
                            : replace(view, decide(successor) ? successor.view() : view.withSuccessor(null)));
        }
        return readers;
    }

    /** Returns whether a change has happened. If not, it never will: its client may only be slow, so the table gets another mark. */
    private boolean decide(ViewSuccessor successor) {
        SqlTable unchanged = marked(successor.before());
        if (unchanged == null) {
            return marked(successor.after()) != null;
        }
        String name = unchanged.name();
        store.updateTable(new TableUpdate.Alter(
                name,
                name,
                newMark(name).in(unchanged.definition().schema()),
                null,
                unchanged.description().schemaStatus().version()));
        catalog.invalidate(name);
        return false;
    }

    /** The table when no change holds it, if it has this mark then; otherwise null. */
    private @Nullable SqlTable marked(Mark mark) {
        SqlTable table = catalog.exactly(mark.table()) instanceof SqlTable found
                ? catalog.settled(found, TableIntent.DEFINE, options)
                : null;
        return table != null && Mark.of(table.definition()).equals(mark) ? table : null;
    }

    private Mark newMark(String table) {
        return new Mark(table, catalog.randomUuid().toString());
    }

    private View replace(View view, View replacement) {
        try {
            if (!ViewTable.replace(store, view, replacement)) {
                throw StoreException.schemaChanged(view.name());
            }
            return replacement;
        } finally {
            catalog.invalidate(view.name());
        }
    }

    /** The views whose text has the name of the table, or of another such view. A stored list of tables is outdated when an inner view is replaced. */
    private List<View> readersOf(String table) {
        return Dependencies.mayRead(table, stored());
    }

    /** A user who may not read the table of views still sees those of her own tables. */
    private List<View> stored() {
        try {
            return new ArrayList<>(ViewTable.read(store).values());
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.ACCESS_DENIED) {
                return new ArrayList<>(catalog.stored().allViews().values());
            }
            throw failure;
        }
    }
}
