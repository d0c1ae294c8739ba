package io.partita.planner.writes.schema.change;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.send.BulkWrites;
import io.partita.planner.writes.send.WriteKeys;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What a change works with, and the requests that all its steps make. */
public record ChangeContext(
        SqlCatalog catalog, InstantSource clock, ReadContext reads, OpenWriters writers, Journals journals) {
    private static final int FIRST_PAGE_ROWS = 64;
    private static final int MOST_PAGE_ROWS = 500;

    /** A table up to this size is checked or rewritten in a fraction of a second. Tests set it. */
    private static final long FEW_ROWS = Long.getLong("partita.fewRows", 1_000);

    private static final long FEW_BYTES = 4 << 20;

    /** Whether other clients should go on while the rows of a table are checked or changed. */
    boolean worksOnline(SqlTable table) {
        TableDescription.Size size = table.description().size();
        return store().capabilities().hasGate()
                && (size.items() > FEW_ROWS || size.bytes() > FEW_BYTES)
                && !table.definition().settings().replication().isGlobal();
    }

    boolean indexesAnswerForGuards() {
        return store().catalogWatch().indexesAnswerForGuards();
    }

    /** How many new rows of a table go into one call. Where capacity may slow them down, the lease has to be renewed after fewer. */
    int chunkRows(SqlTable table) {
        return catalog.isOnPartita()
                        && table.definition().settings().throughput() == null
                        && table.definition().settings().capacity().maxima().isEmpty()
                ? Capabilities.WRITES_PER_SYNC
                : MOST_PAGE_ROWS;
    }

    /** Whether nothing slows the writes of a page down so much that a lease would expire meanwhile. */
    boolean takesLargePages(SqlTable table) {

        return store().capabilities().hasItemsInProcess()
                && chunkRows(table) > MOST_PAGE_ROWS
                && execution().writePace() == null;
    }

    public ItemStore store() {
        return reads.store();
    }

    public Execution execution() {
        return reads.execution();
    }

    long nanoTime() {
        return catalog.leases().nanoTime();
    }

    /** The table as the store has it now, or null. */
    public @Nullable SqlTable describe(String name) {
        try {
            return catalog.of(store().describeTable(name));
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                return null;
            }
            throw failure;
        }
    }

    /** Replaces the name and the schema of a table, unless another client has changed it. */
    public TableDescription alter(SqlTable table, String name, TableSchema schema) {
        return alter(table, name, schema, null);
    }

    public TableDescription alter(SqlTable table, String name, TableSchema schema, @Nullable Conversion conversion) {
        try {
            return store().updateTable(new TableUpdate.Alter(
                    table.name(),
                    name,
                    schema,
                    null,
                    table.description().schemaStatus().version(),
                    conversion));
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_IN_USE && !name.equals(table.name())) {
                throw QueryException.of(
                        QueryErrorCode.DUPLICATE_TABLE, "there is a table \"" + name + "\" already", failure);
            }
            throw failure;
        } finally {
            catalog.invalidate(table.name());
            catalog.invalidate(name);
        }
    }

    /** Waits while the endpoint is deleting a table of this name, and returns whether none is left. Its tags are gone before it. */
    boolean awaitDeletion(ChangeLease lease, String table) {
        while (true) {
            Optional<TableDescription> now = catalog.freshKeysOf(table);
            if (now.isEmpty() || now.get().status() != TableDescription.Status.DELETING) {
                return now.isEmpty();
            }
            reads.workers().pause().inSteps(IndexWork.POLL, execution());
            lease.keep();
        }
    }

    public void dropIfExists(ChangeLease lease, String table) {
        try {
            lease.around(() -> {
                store().deleteTable(table);
                return table;
            });
        } catch (StoreException failure) {
            boolean isGone = failure.code() == ErrorCode.RESOURCE_NOT_FOUND
                    || (failure.code() == ErrorCode.RESOURCE_IN_USE && awaitDeletion(lease, table));
            if (!isGone || lease.isLost()) {
                throw failure;
            }
        } finally {
            catalog.invalidate(table);
        }
    }

    public void createIfAbsent(ChangeLease lease, TableDefinition table) {
        try {
            lease.around(() -> store().createTable(table));
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_IN_USE) {
                throw failure;
            }
        }
    }

    /** Rules with a guard table if they need one, and without one if not. Its name is new unless they have one that they may keep. */
    TableRules withGuardTable(TableRules rules, String table, long owner, boolean mayKeep) {
        if (!rules.needGuards() || (mayKeep && rules.guards() != null)) {
            return rules.needGuards() ? rules : rules.withGuards(null);
        }
        String name = SystemTable.GUARDS + table.substring(0, Math.min(table.length(), 100)) + "_"
                + catalog.randomUuid().toString().substring(0, 8);
        return rules.withGuards(new TableRules.GuardTable(name, owner));
    }

    /** The table that has a definition, for its rules. */
    SqlTable imagine(TableDefinition definition, Instant created) {
        return catalog.of(new TableDescription(
                definition, TableDescription.Status.ACTIVE, 0, created, TableDescription.Size.ZERO, Map.of()));
    }

    /**
     * Reads a table strongly, a page at a time. Like the building of an index, it is outside the scan policy.
     * The pages of a slow or throttled table stay small, so that the lease is renewed in time.
     *
     * @param task what the progress is called
     */
    void forEachPage(SqlTable table, String task, ChangeLease lease, Consumer<List<Item>> action) {
        anyPage(table, null, task, lease, rows -> {
            action.accept(rows);
            return false;
        });
    }

    /** Whether a page of the rows that meet a condition passes a test. */
    boolean hasPage(SqlTable table, @Nullable Condition condition, ChangeLease lease, Predicate<List<Item>> test) {
        return anyPage(table, condition, "checking " + table.name(), lease, rows -> {
            checkBudget(table.name(), 1);
            return test.test(rows);
        });
    }

    private boolean anyPage(
            SqlTable table, @Nullable Condition filter, String task, ChangeLease lease, Predicate<List<Item>> test) {
        ReadOptions options = ReadOptions.DEFAULT.withConsistent(true).withFilter(filter);
        int pageRows = FIRST_PAGE_ROWS;
        long rows = 0;
        do {
            execution().checkRunning();
            lease.keep();
            long began = nanoTime();
            Page page = store().scan(new ScanRequest(table.name(), null, 0, 1, options.withLimit(pageRows)));
            execution().addRequest(page.consumed(), page.scannedCount(), page.count());
            if (test.test(page.items())) {
                return true;
            }
            rows += page.scannedCount();
            boolean isQuick = nanoTime() - began < lease.renewal().toNanos() / 2;
            pageRows = isQuick ? Math.min(chunkRows(table), 4 * pageRows) : Math.max(1, pageRows / 2);
            execution()
                    .report(new Execution.Progress(
                            task,
                            rows,
                            page.lastKey() == null
                                    ? rows
                                    : Math.max(
                                            rows + 1, table.description().size().items())));
            options = options.startingAfter(page.lastKey());
            if (rows > MOST_PAGE_ROWS) {
                writers.release();
            }
        } while (options.startKey() != null);
        return false;
    }

    /** As {@link #forEachPage}, for a change that can still be undone. */
    void forEachPageWithinBudget(SqlTable table, String task, ChangeLease lease, Consumer<List<Item>> action) {
        forEachPage(table, task, lease, rows -> {
            checkBudget(table.name(), 1);
            action.accept(rows);
        });
    }

    /** Whether an operator has set a budget that the client cannot raise. Only such a budget bounds definitions. */
    boolean hasBudget() {
        return execution().options().work().isCostFixed()
                && execution().options().maxReadUnits() > 0;
    }

    /** Refuses a change whose reads so far, if they are made so many times, pass the budget. */
    void checkBudget(String table, int times) {
        if (hasBudget()
                && times * execution().tally().consumed().readUnits()
                        > execution().options().maxReadUnits()) {
            throw new QueryException(
                    QueryErrorCode.BUDGET_EXCEEDED,
                    "the change has to read all of \"" + table + "\", which takes more than the budget of "
                            + (long) execution().options().maxReadUnits()
                            + " read units; nothing has changed. Ask the operator to raise maxReadUnits");
        }
    }

    /** Sends writes to one table, and returns the failure of each one whose condition was false. */
    public List<@Nullable StoreException> send(ChangeLease lease, List<WriteRequest> writes) {
        return send(lease, held -> writes);
    }

    /**
     * Puts rows of a table into the table that stores them for now.
     *
     * @throws QueryException DUPLICATE_KEY if the condition of the options refuses one
     */
    void insert(ChangeLease lease, String stored, SqlTable table, List<Item> rows, WriteOptions options) {
        List<@Nullable StoreException> refusals = send(
                lease,
                rows.stream()
                        .<WriteRequest>map(row -> new WriteRequest.Put(stored, row, options))
                        .toList());
        for (int place = 0; place < rows.size(); place++) {
            if (refusals.get(place) != null) {
                throw WriteKeys.duplicate(table, rows.get(place));
            }
        }
    }

    /** The same for writes that name the schema version of the held table, which each renewal changes. */
    public List<@Nullable StoreException> send(ChangeLease lease, Function<SqlTable, List<WriteRequest>> writes) {
        return lease.around(() -> new BulkWrites(reads).send(writes.apply(lease.table())));
    }
}
