package io.partita.planner.writes.schema;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.catalog.Sequences;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.ViewTable;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.lock.TransactionLocks;
import io.partita.planner.writes.schema.change.TableChanges;
import io.partita.planner.writes.schema.older.JournalRecovery;
import io.partita.planner.writes.schema.view.DependentViews;
import io.partita.planner.writes.schema.view.ViewSuccession;
import io.partita.planner.writes.statement.RowSource;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Executes definitions, and lets the catalog know. */
public final class DefinitionExecutor {
    private final ItemStore store;
    private final SqlCatalog catalog;
    private final InstantSource clock;
    private final TableChanges changes;
    private final TableLifecycle lifecycle;
    private final OtherRegions regions;
    private final StoredTexts texts;
    private final ViewSuccession views;
    private final Execution execution;
    private final List<String> dropped = new ArrayList<>();
    private final Function<Plan.Filling, RowSource> queries;

    /**
     * An executor.
     *
     * @param clock tells when a view is made
     */
    public DefinitionExecutor(
            SqlCatalog catalog,
            InstantSource clock,
            ReadContext context,
            Supplier<TransactionLocks> owners,
            StoredTexts texts,
            Function<Plan.Filling, RowSource> queries) {
        this.texts = texts;
        this.execution = context.execution();
        this.views = new ViewSuccession(context.store(), catalog, execution.options());
        this.store = context.store();
        this.catalog = catalog;
        this.clock = clock;
        this.changes = new TableChanges(catalog, clock, context, owners, new JournalRecovery());
        this.lifecycle = new TableLifecycle(context, catalog, changes);
        this.queries = queries;
        this.regions = new OtherRegions(store, catalog, context.execution());
    }

    public void execute(Plan.Defining plan) {
        try {
            List<Plan.Defining> steps = plan.steps().toList();
            lifecycle.checkDrop(steps);
            if (steps.stream().anyMatch(Plan.ChangingType.class::isInstance)) {
                new TypeChange(catalog.types(), changes, this::dispatch).run(steps);
            } else {
                dispatch(plan);
            }
        } catch (StoreException | QueryException failure) {
            throw namingDropped(QueryException.ofEither(failure));
        } finally {
            changes.releaseLocks();
        }
    }

    /** Only a draft gives back the tables that a failed statement has dropped. */
    private QueryException namingDropped(QueryException failure) {
        return dropped.isEmpty() || execution.isInDraft()
                ? failure
                : failure.reworded(
                        failure.getMessage() + "; the statement has already dropped " + String.join(", ", dropped));
    }

    private void dispatch(Plan.Defining plan) {
        if (plan instanceof Plan.InOrder several) {
            several.plans().forEach(this::dispatch);
        } else if (plan instanceof Plan.CreatingTable creating) {
            lifecycle.create(creating, creating.filling() == null ? null : () -> queries.apply(creating.filling()));
        } else if (plan instanceof Plan.DroppingTable dropping) {
            views.beforeDrop(dropping.table());
            lifecycle.drop(dropping);
            dropped.add('"' + StoredNames.shown(dropping.table()) + '"');
        } else if (plan instanceof Plan.Unchanged) {
            // Ends the life of the cached plan: the next execution may have something to do.
            catalog.invalidateAll();
        } else if (plan instanceof Plan.ChangingType changing) {
            change(changing);
        } else if (plan instanceof Plan.CreatingSequence creating) {
            create(creating);
        } else if (plan instanceof Plan.ChangingSequence changing) {
            change(changing);
        } else if (plan instanceof Plan.RenamingSequence renaming) {
            new SequenceRenaming(catalog, renaming).run();
        } else if (plan instanceof Plan.DroppingSequence dropping) {
            drop(dropping);
        } else if (plan instanceof Plan.TruncatingTable truncating) {
            truncate(truncating);
        } else if (plan instanceof Plan.ChangingTable changing) {
            change(changing);
        } else if (plan instanceof Plan.DetachingMirror detaching) {
            store.updateTable(new TableUpdate.DetachMirror(detaching.table(), detaching.isForced()));
        } else if (plan instanceof Plan.ChangingReplica changing) {
            change(changing);
        } else if (plan instanceof Plan.CreatingView creating) {
            create(creating);
        } else if (plan instanceof Plan.RenamingView renaming) {
            rename(renaming);
        } else if (plan instanceof Plan.RefreshingView refreshing) {
            refresh(refreshing);
        } else if (plan instanceof Plan.DroppingView dropping) {
            drop(dropping);
        }
    }

    private void truncate(Plan.TruncatingTable plan) {
        Sequences sequences = catalog.sequences();
        Supplier<Stream<String>> restarted = () -> plan.restartsIdentity()
                ? plan.tables().stream().map(catalog::table).flatMap(this::sequencesOf)
                : Stream.empty();
        // A user who may not restart them learns that while the tables still have their rows.
        restarted.get().forEach(name -> sequences.take(name, 0, cost -> {}));
        changes.truncate(plan.tables());
        plan.tables().forEach(catalog::discardSamples);
        restarted
                .get()
                .forEach(name -> sequences.change(
                        name, sequence -> sequence.at(sequence.limits().first(), false)));
    }

    /** That of the identity column, and those that the table owns and that still exist. */
    private Stream<String> sequencesOf(SqlTable table) {
        Sequences sequences = catalog.sequences();
        return Stream.concat(
                Stream.ofNullable(IdentityColumn.of(table.definition())).map(column -> column.sequenceIn(sequences)),
                table.rules().sequences().stream().filter(name -> sequences.find(name) != null));
    }

    private void change(Plan.ChangingTable plan) {
        regions.check(plan);
        plan.switches().check(plan.before().name(), store);
        String name = plan.after().name();
        String sequence = plan.sequence() == null ? null : catalog.sequences().createUnderFreeName(plan.sequence());
        try {
            List<Execution.Warning> ofViews = new ArrayList<>();
            UnaryOperator<View> follow = texts.following(plan, ofViews::add);
            DependentViews dependent = lifecycle.dependentViews();
            views.change(
                    plan,
                    view -> dependent.admit(plan, view, (reader, column) -> texts.uses(reader, plan, column))
                            ? follow.apply(view)
                            : view,
                    (after, whenHeld) -> changes.change(
                            plan, sequence == null ? after : TableLifecycle.withSequence(after, sequence), whenHeld));
            ofViews.forEach(execution::warn);
            TableChanges.afterChange(plan, "the views of its dropped columns may be left", dependent::drop);
            TableChanges.afterChange(plan, "its new options may be missing", () -> {
                plan.switches().apply(name, store);
                if (plan.switches().recoveryDays() != null) {
                    store.backups().keepHistory(name, plan.switches().recoveryDays());
                }
            });
        } catch (QueryException | StoreException failure) {
            lifecycle.dropIfUnused(sequence, name);
            throw failure;
        } finally {
            catalog.invalidate(plan.before().name());
            catalog.invalidate(name);
        }
        if (!plan.rows().removed().isEmpty()) {
            catalog.discardSamples(name);
        }
    }

    private void change(Plan.ChangingReplica plan) {
        String name = plan.table().name();
        IdentityColumn identity = IdentityColumn.of(plan.table().definition());
        if (plan.adds() && identity != null && identity.range() == null) {
            identity.inRange(plan.table().definition(), 0)
                    .check(catalog.sequences()
                            .take(identity.sequence(), 0, cost -> {})
                            .next());
        }
        try {
            store.updateTable(
                    plan.adds()
                            ? new TableUpdate.AddReplica(name, plan.region())
                            : new TableUpdate.DropReplica(name, plan.region()));
            if (plan.adds()) {
                regions.added(plan.table());
            }
        } finally {
            catalog.invalidate(name);
        }
    }

    /** If another client was first, the statement is bound again, and sees what that client has left. */
    private void change(Plan.ChangingType plan) {
        try {
            if (!catalog.types().replace(plan.before(), plan.after())) {
                throw StoreException.schemaChanged(SystemTable.TYPES.tableName());
            }
        } finally {
            catalog.invalidateAll();
        }
    }

    private void change(Plan.ChangingSequence plan) {
        if (!plan.ifExists() || catalog.sequences().find(plan.sequence()) != null) {
            catalog.sequences().change(plan.sequence(), sequence -> sequence.with(plan.options()));
        }
    }

    private void create(Plan.CreatingSequence plan) {
        if (!catalog.sequences().create(plan.sequence()) && !plan.ifNotExists()) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_TABLE,
                    "there is a sequence \"" + plan.sequence().name() + "\" already");
        }
    }

    private void drop(Plan.DroppingSequence plan) {
        if (plan.isDisowned()) {
            lifecycle.dropDisowned(plan.sequence());
        } else if (!catalog.sequences().drop(plan.sequence()) && !plan.ifExists()) {
            throw new QueryException(QueryErrorCode.UNKNOWN_TABLE, "there is no sequence \"" + plan.sequence() + "\"");
        }
    }

    private void create(Plan.CreatingView plan) {
        String name = plan.view().name();
        try {
            boolean isNew = views.create(plan, clock.instant(), execution::warn);
            if (!isNew && !plan.ifNotExists()) {
                throw new QueryException(
                        QueryErrorCode.DUPLICATE_TABLE,
                        "there is a view \"" + name + "\" already; CREATE OR REPLACE VIEW puts another in its place");
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        } finally {
            catalog.invalidate(name);
        }
    }

    private void rename(Plan.RenamingView plan) {
        try {
            views.rename(plan, clock.instant(), execution::warn);
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        } finally {
            catalog.invalidate(plan.view().name());
            catalog.invalidate(plan.copy().view().name());
        }
    }

    private void refresh(Plan.RefreshingView plan) {
        if (!execution.isInDraft()) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    "REFRESH MATERIALIZED VIEW cannot be part of a prepared batch; execute it by itself");
        }
        changes.refill(plan.table(), plan.filling() == null ? null : () -> queries.apply(plan.filling()));
        catalog.invalidate(plan.table());
        catalog.discardSamples(plan.table());
    }

    private void drop(Plan.DroppingView plan) {
        try {
            if (!ViewTable.delete(store, plan.view()) && !plan.ifExists()) {
                throw new QueryException(QueryErrorCode.UNKNOWN_TABLE, "there is no view \"" + plan.view() + "\"");
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        } finally {
            catalog.invalidate(plan.view());
        }
    }
}
