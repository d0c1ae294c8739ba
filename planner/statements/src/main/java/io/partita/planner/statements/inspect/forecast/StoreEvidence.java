package io.partita.planner.statements.inspect.forecast;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.access.ReadState;
import io.partita.planner.queries.read.TableReader;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Asks the store, for EXPLAIN. No statistic knows how many items one value of a key has, so it tries such reads, as the
 * index dives of MySQL do. It does so only on Partita's engine and without provisioned capacity, where reads are free.
 */
public final class StoreEvidence implements Evidence {
    private final SqlCatalog catalog;
    private final ReadContext context;
    private final Map<String, TableDescription> tables = new HashMap<>();
    private double unitsLeft;

    /**
     * Evidence for one statement.
     *
     * @param context on a store outside any transaction, so that no commit depends on what is read here
     */
    public StoreEvidence(SqlCatalog catalog, ReadContext context) {
        this.catalog = catalog;
        this.context = context;
        this.unitsLeft = catalog.isOnPartita() ? 4 * Trial.MOST_UNITS : 0;
    }

    @Override
    public TableDescription sizes(SqlTable planned) {
        return tables.computeIfAbsent(
                planned.name(),
                name -> hasCurrentSizes()
                        ? catalog.freshKeysOf(name).orElse(planned.description())
                        : catalog.latest(planned).description());
    }

    @Override
    public boolean hasCurrentSizes() {
        return catalog.isOnPartita();
    }

    @Override
    public Optional<Boolean> isCounted(TableAccess access) {
        return Optional.of(TableReader.isCounted(access, context));
    }

    @Override
    public Optional<Trial> trial(TableAccess access, long rows, boolean isOfWrite) {
        boolean isFrugal = access.hints().maxReadUnits() > 0
                || context.execution().options().maxReadUnits() > 0
                || context.execution().options().scanUnitsPerSecond() > 0
                || access.path().targets().stream()
                        .anyMatch(
                                target -> target.table().definition().settings().throughput() != null);
        return isFrugal || unitsLeft <= 0
                ? Optional.empty()
                : Optional.of(context.execution().apply(() -> read(access, rows, isOfWrite)));
    }

    private Trial read(TableAccess access, long wanted, boolean isOfWrite) {
        Execution statement = context.execution();
        Execution own = new Execution(
                statement.options().withMaxReadUnits(Trial.MOST_UNITS),
                0,
                0,
                Execution.Deadline.NEVER,
                statement.timeZone());
        Arguments arguments = Arguments.ofShortWork(
                context.arguments().values(), context.arguments().now(), own);
        ReadContext unnoticed = new ReadContext(
                context.store(),
                context.workers(),
                arguments,
                own,
                context.scans().afresh(),
                isOfWrite,
                ReadState.CURRENT);
        long rows = 0;
        boolean isComplete = true;
        try (Cursor<Item> items = TableReader.open(
                access, unnoticed, wanted == Long.MAX_VALUE ? Demand.ALL : Demand.ALL.atMost(wanted))) {
            while (rows < wanted && items.next() != null) {
                rows++;
            }
        } catch (QueryException failure) {
            // EXPLAIN also explains a statement that would fail, or that this user may not run.
            statement.checkRunning();
            isComplete = false;
        }
        Execution.Tally tally = own.tally();
        unitsLeft -= tally.consumed().readUnits();
        return new Trial(tally.consumed().readUnits(), tally.itemsRead(), rows, isComplete);
    }
}
