package io.partita.planner.queries.read;

import static io.partita.planner.catalog.testing.Bench.item;
import static io.partita.planner.values.testing.Scalars.attribute;
import static io.partita.planner.values.testing.Scalars.call;
import static io.partita.planner.values.testing.Scalars.constant;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ScanRequest;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.plans.AccessHints;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath.SegmentedScan;
import io.partita.planner.plans.testing.Plans;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.page.ScanPace;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.SessionOptions.ScanPolicy;
import io.partita.planner.values.session.Workers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ScanningTest {
    private static final SessionOptions REJECT = SessionOptions.DEFAULT.withScanLimitUnits(0);

    private Bench bench;

    @BeforeEach
    void open() {
        bench = Bench.withTable();
        IntStream.range(0, 60).forEach(i -> bench.put(item("p", "p" + i, "s", i)));
        bench.table();
        bench.store().forget();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    private TableAccess scan(int segments, @Nullable Scalar filter, AccessHints hints) {
        return Plans.access(new SegmentedScan(bench.table(), null, segments, false), filter, null, hints);
    }

    private Cursor<Item> open(TableAccess access, Execution execution, Demand demand) {
        bench.store().forget();
        return TableReader.open(
                access, new ReadContext(bench.store(), bench.workers(), Arguments.NONE, execution), demand);
    }

    private int drain(TableAccess access, Execution execution, Demand demand) {
        try (Cursor<Item> cursor = open(access, execution, demand)) {
            int items = 0;
            while (items < demand.items() && cursor.next() != null) {
                items++;
            }
            return items;
        }
    }

    private static Execution execution(SessionOptions options) {
        return new Execution(options, 0, 5, Execution.Deadline.NEVER);
    }

    @Test
    void refusesBeforeTheFirstRequestAndSaysWhatToDo() {
        assertThatThrownBy(() -> open(scan(0, null, AccessHints.NONE), execution(REJECT), Demand.ALL))
                .isInstanceOfSatisfying(
                        QueryException.class, e -> assertThat(e.code()).isEqualTo(QueryErrorCode.SCAN_REFUSED))
                .hasMessage("""
                        the statement would read all of table "items", about 0.5 read units; the limit is 0 \
                        (scanLimitUnits)
                        to read it: scanPolicy=allow in the URL, the hint /*+ SCAN(allow) */ after the first word, or \
                        ALTER TABLE items SET (scan = 'allow'); EXPLAIN shows what would avoid it""");
        assertThat(bench.store().requests()).isEmpty();
    }

    @Test
    void obeysTheHintBeforeTheSession() {
        assertThat(drain(scan(0, null, Plans.SCAN_ALLOWED), execution(REJECT), Demand.ALL))
                .isEqualTo(60);
        AccessHints reject = new AccessHints(ScanPolicy.REJECT, 0, 0);
        assertThatThrownBy(() ->
                        open(scan(0, null, reject), execution(REJECT.withScanPolicy(ScanPolicy.ALLOW)), Demand.ALL))
                .isInstanceOf(QueryException.class);
    }

    @Test
    void warnsWhereThePolicyIsToWarn() {
        Execution execution = execution(REJECT.withScanPolicy(ScanPolicy.WARN));
        assertThat(drain(scan(0, null, AccessHints.NONE), execution, Demand.ALL))
                .isEqualTo(60);
        assertThat(execution.warnings())
                .containsExactly(new Warning(Warning.SCAN, "reads all of table \"items\", about 0.5 read units"));
    }

    @Test
    void warnsOfAScanBelowTheLimitOnlyIfItReadsMoreThanABatch() {
        Execution execution = execution(SessionOptions.DEFAULT);
        TableAccess withOldSize = scan(0, null, AccessHints.NONE);
        IntStream.range(60, 100).forEach(i -> bench.put(item("p", "p" + i, "s", i)));
        assertThat(drain(withOldSize, execution, Demand.ALL)).isEqualTo(100);
        assertThat(execution.warnings()).isEmpty();

        bench.put(item("p", "last", "s", 0));
        assertThat(drain(withOldSize, execution, Demand.ALL)).isEqualTo(101);
        assertThat(execution.warnings())
                .containsExactly(new Warning(
                        Warning.SCAN,
                        "scans table \"items\", up to about 0.5 read units; the limit is 10,000 (scanLimitUnits)"));
    }

    @Test
    void letsAPreviewReadUpToItsBound() {
        Execution execution = execution(REJECT);
        assertThat(drain(scan(0, null, AccessHints.NONE), execution, Demand.ALL.atMost(7)))
                .isEqualTo(7);
        assertThat(execution.tally().itemsRead()).isEqualTo(7);
        assertThat(execution.warnings())
                .containsExactly(new Warning(Warning.SCAN, "reads up to 10000 items of table \"items\""));
    }

    @Test
    void stopsAPreviewThatFindsTooLittle() {
        Scalar never = call(ScalarFunctions.EQUAL, attribute("absent"), constant(1));
        Execution execution = execution(REJECT.withScanPreviewItems(20));
        assertThatThrownBy(() -> drain(scan(0, never, AccessHints.NONE), execution, Demand.ALL.atMost(7)))
                .isInstanceOfSatisfying(
                        QueryException.class, e -> assertThat(e.code()).isEqualTo(QueryErrorCode.SCAN_REFUSED))
                .hasMessageStartingWith("the first 20 items of table \"items\" did not hold enough rows");
        assertThat(execution.tally().itemsRead()).isEqualTo(20);
        assertThat(drain(scan(0, never, AccessHints.NONE), execution(REJECT), Demand.ALL.atMost(7)))
                .isZero();
    }

    @Test
    void readsTheSegmentsThatTheHintOrTheSessionSays() {
        assertThat(drain(scan(3, null, Plans.SCAN_ALLOWED), execution(REJECT), Demand.ALL))
                .isEqualTo(60);
        assertThat(bench.store().requests(ScanRequest.class))
                .extracting(ScanRequest::totalSegments)
                .containsOnly(3);
        assertThat(drain(scan(0, null, Plans.SCAN_ALLOWED), execution(REJECT.withScanSegments(7)), Demand.ALL))
                .isEqualTo(60);
        assertThat(bench.store().requests(ScanRequest.class))
                .extracting(ScanRequest::segment)
                .contains(0, 1, 2, 3, 4, 5, 6);
    }

    @Test
    void readsNoFurtherAheadThanOnePageOfEachSegmentUnderWay() {
        Workers single = new Workers(Runnable::run, 2, duration -> {});
        ReadContext context = new ReadContext(bench.store(), single, Arguments.NONE, execution(REJECT));
        try (Cursor<Item> cursor = TableReader.open(scan(4, null, Plans.SCAN_ALLOWED), context, Demand.ALL)) {
            assertThat(bench.store().requests(ScanRequest.class)).hasSizeLessThanOrEqualTo(3);
            assertThat(cursor.next()).isNotNull();
            assertThat(bench.store().requests(ScanRequest.class)).hasSizeLessThanOrEqualTo(3);
        }
    }

    @Test
    void readsOnePageAheadOfASequentialScan() {
        Workers direct = new Workers(Runnable::run, 4, duration -> {});
        ReadContext context = new ReadContext(bench.store(), direct, Arguments.NONE, execution(REJECT));
        try (Cursor<Item> cursor = TableReader.open(scan(1, null, Plans.SCAN_ALLOWED), context, Demand.ALL)) {
            assertThat(bench.store().requests(ScanRequest.class)).hasSize(2);
            IntStream.range(0, 5).forEach(i -> assertThat(cursor.next()).isNotNull());
            assertThat(bench.store().requests(ScanRequest.class)).hasSize(2);
            assertThat(cursor.next()).isNotNull();
            assertThat(bench.store().requests(ScanRequest.class)).hasSize(3);
        }
    }

    @Test
    void propagatesTheFailureOfASegment() {
        bench.store().before(request -> {
            if (request instanceof ScanRequest scan && scan.segment() == 2) {
                throw new StoreException(ErrorCode.UNAVAILABLE, "segment 2 is gone");
            }
        });
        assertThatThrownBy(() -> drain(scan(4, null, Plans.SCAN_ALLOWED), execution(REJECT), Demand.ALL))
                .isInstanceOf(QueryException.class)
                .hasMessage("segment 2 is gone");
    }

    @Test
    void isReadEvenIfNoWorkerEverComes() {
        Workers nobody = new Workers(task -> {}, 4, duration -> {});
        ReadContext context = new ReadContext(bench.store(), nobody, Arguments.NONE, execution(REJECT));
        try (Cursor<Item> cursor = TableReader.open(scan(4, null, Plans.SCAN_ALLOWED), context, Demand.ALL)) {
            int items = 0;
            for (Item item = cursor.next(); item != null; item = cursor.next()) {
                items++;
            }
            assertThat(items).isEqualTo(60);
        }
    }

    @Test
    void sendsNothingMoreWhenItIsClosedWhileAWorkerReads() throws InterruptedException {
        CountDownLatch reached = new CountDownLatch(1);
        CountDownLatch released = new CountDownLatch(1);
        ExecutorService oneThread = Executors.newSingleThreadExecutor();
        Thread reader = Thread.currentThread();
        bench.store().before(request -> {
            if (Thread.currentThread() != reader) {
                reached.countDown();
                awaitQuietly(released);
            }
        });
        Workers workers = new Workers(oneThread, 4, duration -> {});
        ReadContext context = new ReadContext(bench.store(), workers, Arguments.NONE, execution(REJECT));
        Cursor<Item> cursor = TableReader.open(scan(1, null, Plans.SCAN_ALLOWED), context, Demand.ALL);
        reached.await();
        cursor.close();
        released.countDown();
        oneThread.shutdown();
        assertThat(oneThread.awaitTermination(10, TimeUnit.SECONDS)).isTrue();
        assertThat(bench.store().requests(ScanRequest.class)).hasSize(2);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Twelve pages of half a unit, each but the first after the half second that the one before it should have taken. */
    @Test
    void readsNoFasterThanItMay() {
        SessionOptions slow = REJECT.withScanPolicy(ScanPolicy.ALLOW)
                .withScanUnitsPerSecond(1)
                .withScanSegments(1);
        assertThat(drain(scan(0, null, AccessHints.NONE), execution(slow), Demand.ALL))
                .isEqualTo(60);
        Duration waited = bench.pauses().stream().reduce(Duration.ZERO, Duration::plus);
        assertThat(waited).isEqualTo(Duration.ofMillis(500).multipliedBy(requests() - 1L));
        assertThat(bench.pauses()).allMatch(pause -> pause.compareTo(Duration.ofMillis(100)) <= 0);
    }

    @Test
    void segmentsShareThePace() {
        SessionOptions slow = REJECT.withScanPolicy(ScanPolicy.ALLOW)
                .withScanUnitsPerSecond(2)
                .withScanSegments(4);
        Execution execution = execution(slow);
        assertThat(drain(scan(0, null, AccessHints.NONE), execution, Demand.ALL))
                .isEqualTo(60);
        Duration waited = bench.pauses().stream().reduce(Duration.ZERO, Duration::plus);
        double units = execution.tally().consumed().readUnits();
        assertThat(waited.toMillis() / 1e3).isBetween((units - 2.5) / 2, units / 2);
    }

    @Test
    void whoWaitsCanBeStopped() {
        Execution execution = execution(REJECT.withScanPolicy(ScanPolicy.ALLOW)
                .withScanUnitsPerSecond(1)
                .withScanSegments(1));
        ScanPace pace = new ScanPace(1, step -> execution.cancel(), execution);
        pace.read(new Page(List.of(), 0, 0, null, Consumed.read(1_000_000)));
        assertThatThrownBy(pace::await)
                .isInstanceOfSatisfying(
                        QueryException.class,
                        failure -> assertThat(failure.code()).isEqualTo(QueryErrorCode.CANCELLED));
    }

    private int requests() {
        return bench.store().requests(ScanRequest.class).size();
    }
}
