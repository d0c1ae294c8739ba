package io.partita.planner.statements.execute;

import static io.partita.planner.catalog.testing.Bench.item;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.TableSettings.Throughput;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Execution.Deadline;
import io.partita.planner.values.session.SessionOptions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scans of tables that are large for their limit, or were small when the store was asked last. */
class ScanLimitTest {
    /** Two items take a read unit. */
    private static final String HALF_A_UNIT = "x".repeat(4_000);

    private static final int ROWS_OF_A_PAGE = 2;
    private static final int ITEMS_OF_A_SAMPLE = 100;

    private Bench bench;
    private QueryEngine engine;

    @BeforeEach
    void open() {
        bench = Bench.withTable();
        engine = new QueryEngine(bench.store(), bench.clock(), bench.workers());
    }

    @AfterEach
    void close() {
        engine.close();
        bench.close();
    }

    /** Puts as many items as take so many units, of which the engine learns unless it has described the table already. */
    private void fill(int units) {
        for (int i = 0; i < 2 * units; i++) {
            bench.put(item("p", "p" + i, "s", i, "text", HALF_A_UNIT));
        }
    }

    private static SessionOptions limit(double units) {
        return SessionOptions.DEFAULT.withScanLimitUnits(units);
    }

    private long execute(String text, SessionOptions options) {
        Execution execution = new Execution(options, 0, ROWS_OF_A_PAGE, Deadline.NEVER);
        Outcome outcome = engine.prepare(text, options).execute(List.of(), execution);
        if (outcome instanceof Outcome.Count count) {
            return count.items();
        }
        long rows = 0;
        try (RowCursor cursor = ((Outcome.Rows) outcome).cursor()) {
            while (cursor.next()) {
                rows++;
            }
        }
        return rows;
    }

    private String refusal(String text, SessionOptions options) {
        bench.store().forget();
        QueryException refused = catchThrowableOfType(QueryException.class, () -> execute(text, options));
        assertThat(refused.code()).isEqualTo(QueryErrorCode.SCAN_REFUSED);
        return refused.getMessage();
    }

    /** The scans of statements, without the samples that are taken to plan them. */
    private long scans() {
        return bench.store().requests(ScanRequest.class).stream()
                .filter(scan -> scan.options().limit() != ITEMS_OF_A_SAMPLE)
                .count();
    }

    @Test
    void scansOfOneStatementCountTogetherBeforeTheFirstRequest() {
        fill(20);
        assertThat(execute("SELECT p FROM items", limit(30))).isEqualTo(40);
        assertThat(refusal("SELECT p FROM items UNION ALL SELECT p FROM items", limit(30)))
                .startsWith(
                        "the statement would read all of table \"items\", about 20 read units beside 20 of other scans;"
                                + " the limit is 30 (scanLimitUnits)\n");
        assertThat(scans()).isZero();
        assertThat(execute("SELECT p FROM items UNION ALL SELECT p FROM items", limit(40)))
                .isEqualTo(80);
    }

    @Test
    void aStatementThatMeetsMoreThanWasExpectedStops() {
        execute("SELECT p FROM items", limit(5));
        fill(20);
        assertThat(refusal("SELECT p FROM items", limit(5)))
                .startsWith("the statement would read all of table \"items\", more than 6 read units; the limit is 5");
        assertThat(scans()).isEqualTo(3);
        assertThat(refusal("SELECT p FROM items UNION ALL SELECT p FROM items", limit(30)))
                .containsPattern("more than 3\\d read units");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE items SET seen = TRUE",
                "DELETE FROM items",
                "INSERT INTO items SELECT p, s + 1000 AS s FROM items",
                "INSERT INTO items SELECT p, 1000 AS s FROM items WHERE p = 'p0' UNION ALL SELECT p, 2000 FROM items",
                "DELETE FROM items WHERE s IN (SELECT s FROM items)"
            })
    void nothingIsWrittenByAStatementThatStops(String text) {
        execute("SELECT p FROM items", limit(5));
        fill(20);
        refusal(text, limit(5).withTransactions(Bench.ROW_BY_ROW.transactions()));
        assertThat(scans()).isPositive();
        assertThat(bench.store().requests(WriteRequest.class)).isEmpty();
        execute(text, limit(100).withTransactions(Bench.ROW_BY_ROW.transactions()));
        assertThat(bench.store().requests(WriteRequest.class)).hasSizeGreaterThanOrEqualTo(40);
    }

    @Test
    void aScanLeavesOthersWhatIsProvisionedForAMinute() {
        fill(80);
        provision(1);
        assertThat(refusal("SELECT p FROM items", limit(10_000)))
                .contains("; the limit is 60, what is provisioned for a minute");
        assertThat(refusal("SELECT p FROM items", limit(10))).contains("the limit is 10 (scanLimitUnits)");
        provision(2);
        assertThat(execute("SELECT p FROM items", limit(10_000))).isEqualTo(160);
    }

    private void provision(long readUnits) {
        Throughput throughput = new Throughput(readUnits, 1);
        bench.store()
                .updateTable(new TableUpdate.Configure(
                        "items",
                        TableSettings.DEFAULT.withThroughput(
                                throughput, Map.of("by_g", throughput, "keys_g", throughput))));
        engine.catalog().invalidateAll();
    }

    @Test
    void aLimitOfRowsMakesAPreviewOfWhatIsAboveTheLimit() {
        fill(20);
        SessionOptions options = limit(10).withScanPreviewItems(7);
        assertThat(execute("SELECT p FROM items LIMIT 7", options)).isEqualTo(7);
        assertThat(refusal("SELECT p FROM items LIMIT 8", options))
                .contains("a preview of 7 items (scanPreviewItems) cannot answer it");
        assertThat(refusal("SELECT p FROM items WHERE s < 0 LIMIT 7", options))
                .startsWith("the first 7 items of table \"items\" did not hold enough rows");
        assertThat(execute("SELECT p FROM items WHERE s > 10 LIMIT 8", limit(20).withScanPreviewItems(7)))
                .as("a scan below the limit may read everything")
                .isEqualTo(8);
    }

    @Test
    void aSmallFetchSizeMakesNoScanExpensive() {
        for (int i = 0; i < 2_000; i++) {
            bench.put(item("p", "p" + i, "s", i));
        }
        assertThat(execute("SELECT p FROM items", limit(100))).isEqualTo(2_000);
        assertThat(scans()).isBetween(1L, 20L);
    }

    @Test
    void whatIsAllowedDoesNotCount() {
        fill(20);
        assertThat(execute("SELECT /*+ SCAN(allow) */ p FROM items", limit(0))).isEqualTo(40);
        assertThat(execute(
                        "SELECT p FROM items WHERE p = 'p0' UNION ALL SELECT /*+ SCAN(allow) */ p FROM items",
                        limit(0)))
                .isEqualTo(41);
    }
}
