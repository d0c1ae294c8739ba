package io.partita.planner.execute;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.planner.execute.read.BatchBackoff;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.View;
import io.partita.planner.model.catalog.ViewTable;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.TableSwitches;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;

/** Executes definitions, and lets the catalog know. */
final class DefinitionExecutor {
    private final ItemStore store;
    private final SqlCatalog catalog;
    private final InstantSource clock;
    private final BatchBackoff backoff;
    private final Function<View, List<String>> tablesOfView;

    /**
     * An executor.
     *
     * @param clock tells when a view is made
     */
    DefinitionExecutor(
            ItemStore store,
            SqlCatalog catalog,
            InstantSource clock,
            BatchBackoff backoff,
            Function<View, List<String>> tablesOfView) {
        this.tablesOfView = tablesOfView;
        this.store = store;
        this.catalog = catalog;
        this.clock = clock;
        this.backoff = backoff;
    }

    void execute(Plan.Defining plan) {
        if (plan instanceof Plan.CreatingTable creating) {
            new TableLifecycle(store, catalog).create(creating);
        } else if (plan instanceof Plan.DroppingTable dropping) {
            new TableLifecycle(store, catalog).drop(dropping, tablesOfView);
        } else if (plan instanceof Plan.Unchanged) {
            // Ends the life of the cached plan: the next execution may have something to do.
            catalog.invalidateAll();
        } else if (plan instanceof Plan.CreatingSequence creating) {
            create(creating);
        } else if (plan instanceof Plan.RestartingSequence restarting) {
            catalog.sequences().restart(restarting.sequence(), restarting.start());
        } else if (plan instanceof Plan.DroppingSequence dropping) {
            drop(dropping);
        } else if (plan instanceof Plan.AlteringTable altering) {
            alter(altering);
        } else if (plan instanceof Plan.TruncatingTable truncating) {
            truncate(truncating.table());
        } else if (plan instanceof Plan.RedefiningTable redefining) {
            redefine(redefining);
        } else if (plan instanceof Plan.CreatingView creating) {
            create(creating);
        } else if (plan instanceof Plan.DroppingView dropping) {
            drop(dropping);
        }
    }

    private void update(TableUpdate update) {
        try {
            store.updateTable(update);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_IN_USE
                    && update instanceof TableUpdate.Alter alter
                    && !alter.name().equals(alter.table())) {
                throw QueryException.of(
                        QueryErrorCode.DUPLICATE_TABLE, "there is a table \"" + alter.name() + "\" already", failure);
            }
            throw QueryException.of(failure);
        } finally {
            catalog.invalidate(update.table());
        }
    }

    private void truncate(String table) {
        // A stream and a history have to show each deletion.
        if (store.capabilities().tableChanges() && !hasStream(table) && truncateUnlessRecovered(table)) {
            return;
        }
        try {
            new Truncation(store, backoff).truncate(table);
        } finally {
            catalog.invalidate(table);
        }
    }

    /** The store is asked for a history only after it has refused, because that needs a further permission. */
    private boolean truncateUnlessRecovered(String table) {
        try {
            try {
                store.updateTable(new TableUpdate.Truncate(table));
                return true;
            } catch (StoreException refusal) {
                if (refusal.code() != ErrorCode.VALIDATION || store.backups().window(table) == null) {
                    throw refusal;
                }
                return false;
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        } finally {
            catalog.invalidate(table);
        }
    }

    private boolean hasStream(String table) {
        catalog.invalidate(table);
        return catalog.table(table).description().definition().settings().stream()
                .isOn();
    }

    /** If another client has changed the schema since the plan was made, this fails, and the statement is planned again. */
    private void redefine(Plan.RedefiningTable plan) {
        String name = plan.name() == null ? plan.table() : plan.name();
        try {
            // Switches alone need no permission for the schema.
            if (plan.switches().equals(TableSwitches.NONE)
                    || plan.name() != null
                    || !plan.schema()
                            .equals(catalog.table(name)
                                    .description()
                                    .definition()
                                    .schema())) {
                update(new TableUpdate.Alter(plan.table(), name, plan.schema(), null, plan.version()));
            }
            plan.switches().updates(name, store).forEach(this::update);
            if (plan.switches().recoveryDays() != null) {
                store.backups().keepHistory(name, plan.switches().recoveryDays());
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        } finally {
            catalog.invalidate(name);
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
        if (!catalog.sequences().drop(plan.sequence()) && !plan.ifExists()) {
            throw new QueryException(QueryErrorCode.UNKNOWN_TABLE, "there is no sequence \"" + plan.sequence() + "\"");
        }
    }

    private void create(Plan.CreatingView plan) {
        String name = plan.view().name();
        try {
            boolean isNew = ViewTable.put(store, plan.view().madeAt(clock.instant()), plan.replaces());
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

    private void alter(Plan.AlteringTable plan) {
        TableUpdate update = plan.update();
        try {
            boolean isThere = store.describeKeys(update.table())
                    .definition()
                    .index(indexName(update))
                    .isPresent();
            if (isThere != update instanceof TableUpdate.DropIndex) {
                if (!plan.tolerant()) {
                    throw refusal(update);
                }
                return;
            }
            store.updateTable(update);
            plan.following().forEach(store::updateTable);
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        } finally {
            catalog.invalidate(update.table());
        }
    }

    private static String indexName(TableUpdate update) {
        if (update instanceof TableUpdate.AddIndex add) {
            return add.index().name();
        } else if (update instanceof TableUpdate.DropIndex drop) {
            return drop.index();
        }
        throw new IllegalArgumentException("no change of an index: " + update);
    }

    private static QueryException refusal(TableUpdate update) {
        String index = "index \"" + indexName(update) + "\"";
        String table = "table \"" + update.table() + "\"";
        return update instanceof TableUpdate.AddIndex
                ? new QueryException(QueryErrorCode.DUPLICATE_TABLE, table + " has an " + index + " already")
                : new QueryException(QueryErrorCode.UNKNOWN_INDEX, table + " has no " + index);
    }
}
