package io.partita.planner.statements.inspect;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.statistics.RowSampler;
import io.partita.engine.api.statistics.TableStatistics;
import io.partita.engine.api.system.SystemTable;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.statistics.SampledRows;
import io.partita.planner.catalog.statistics.StatisticsCache;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.ScanCost;
import io.partita.planner.queries.read.context.MeteredStore;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.page.ScanPace;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.SessionOptions.ScanPolicy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Executes ANALYZE. Scripts of other databases end with it, so a table that is missing or forbidden gives only a warning. Without names, it also keeps to the scan policy, and skips a throttled table. */
public record TableAnalysis(SqlCatalog catalog, ReadContext context, InstantSource clock) {
    /** The read units for one table of a store that keeps no statistics. */
    private static final double BUDGET_UNITS = 500;

    /** A request counts for this much even if an endpoint reports no units. */
    private static final double LEAST_UNITS = 0.5;

    private static final int SEGMENTS = 16;
    private static final Duration PAUSE = Duration.ofMillis(250);

    public void run(Plan.Analyzing plan) {
        boolean isOfAll = plan.tables().isEmpty();
        ScanPace pace = new ScanPace(
                context.execution().options().scanUnitsPerSecond(),
                context.workers().pause(),
                context.execution());
        List<Identifier> names = isOfAll
                ? catalog.tableNames().stream()
                        .filter(name -> !SystemTable.contains(name))
                        .map(name -> new Identifier(name, true, Position.NONE))
                        .toList()
                : plan.tables();
        for (Identifier name : names) {
            try {
                analyze(catalog.fresh(catalog.table(name)), isOfAll, pace);
            } catch (QueryException failure) {
                context.execution().checkRunning();
                if (failure.getCause() instanceof StoreException cause
                        && !(isOfAll && cause.code() == ErrorCode.THROTTLED)
                        && !failure.isDenial()
                        && failure.code() != QueryErrorCode.UNKNOWN_TABLE) {
                    throw failure;
                }
                context.execution()
                        .warn(new Execution.Warning(
                                Execution.Warning.WITHOUT_EFFECT,
                                "ANALYZE skips \"" + name.text() + "\": " + failure.getMessage()));
            }
        }
    }

    private void analyze(SqlTable table, boolean isOfAll, ScanPace pace) {
        try {
            context.execution().apply(() -> renewed(table.name()));
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.NOT_SUPPORTED) {
                throw QueryException.of(failure);
            }
            catalog.statistics().keepOwn(table.name(), sample(table, budget(table, isOfAll), pace));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw QueryException.of(
                    QueryErrorCode.CANCELLED, "ANALYZE was interrupted; the engine goes on with it", interrupted);
        }
    }

    /** The engine samples a large table in the background. */
    private SampledRows renewed(String table) throws InterruptedException {
        StatisticsCache statistics = catalog.statistics();
        SampledRows former = statistics.fetch(table, false);
        SampledRows latest = statistics.fetch(table, true);
        while (latest == null || latest.equals(former)) {
            context.workers().pause().pause(PAUSE);
            context.execution().checkRunning();
            latest = statistics.fetch(table, false);
        }
        return latest;
    }

    /** The read units for the sample of a table. The samples of one statement count together. */
    private double budget(SqlTable table, boolean isOfAll) {
        SessionOptions options = context.execution().options();
        double spent = context.execution().tally().consumed().readUnits();
        double budget =
                options.maxReadUnits() > 0 ? Math.min(BUDGET_UNITS, options.maxReadUnits() - spent) : BUDGET_UNITS;
        if (!isOfAll
                || TableTraits.scanPolicy(table.definition())
                                .orElse(options.scanPolicy().on(table.expectsScans()))
                        != ScanPolicy.REJECT) {
            return budget;
        } else if (spent >= options.scanLimitUnits()) {
            throw new QueryException(
                    QueryErrorCode.SCAN_REFUSED,
                    "its sample needs a scan, for which scanLimitUnits leaves no read units; raise the limit, or name the table");
        }
        Double minute = ScanCost.of(new AccessPath.SegmentedScan(table, null, SEGMENTS, false), table, false)
                .minute();
        return Math.min(minute == null ? budget : Math.min(budget, minute), options.scanLimitUnits() - spent);
    }

    /** Reads the segments of a scan in turns, until they end or the budget is spent. */
    private TableStatistics sample(SqlTable table, double budget, ScanPace pace) {
        Execution execution = context.execution();
        double perSecond = execution.options().scanUnitsPerSecond();
        double ofPage = Math.min(budget / SEGMENTS, perSecond > 0 ? perSecond : budget);
        RowSampler sampler = new RowSampler(table.definition());
        Deque<ScanRequest> open = IntStream.range(0, SEGMENTS)
                .mapToObj(segment -> new ScanRequest(table.name(), null, segment, SEGMENTS, ReadOptions.DEFAULT))
                .collect(Collectors.toCollection(ArrayDeque::new));
        MeteredStore store = new MeteredStore(context.store(), execution, 0);
        for (double spent = 0; !open.isEmpty() && spent < budget; ) {
            ScanRequest request = open.poll();
            double items = (double) sampler.seen() / Math.max(1, spent) * Math.min(ofPage, budget - spent);
            pace.await();
            Page page = store.scan(request.withOptions(request.options().withLimit((int) Math.max(1, items))));
            pace.read(page);
            page.items().forEach(sampler::add);
            spent += Math.max(LEAST_UNITS, page.consumed().readUnits());
            if (page.lastKey() != null) {
                open.add(request.withOptions(request.options().startingAfter(page.lastKey())));
            }
        }
        return sampler.statistics(
                open.isEmpty()
                        ? sampler.seen()
                        : Math.max(
                                2 * sampler.seen(), table.description().size().items()),
                clock.millis());
    }
}
