package io.partita.planner.statements.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.sample.InferredTypes;
import io.partita.planner.catalog.sample.TableSamples;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.testing.PlanRuns;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.SqlType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TableSamplesTest {
    private final Bench bench = Bench.withTable();
    private final List<Runnable> background = new ArrayList<>();

    @AfterEach
    void close() {
        bench.close();
    }

    private SqlCatalog client() {
        return new SqlCatalog(bench.store(), bench.clock(), background::add);
    }

    private void fill(int count, String attribute, Object value) {
        bench.put(IntStream.range(0, count)
                .mapToObj(i -> Bench.item("p", "p" + i, "s", 1, attribute, value))
                .toArray(Item[]::new));
    }

    private static List<String> sampled(SqlTable table) {
        return table.columns().stream()
                .filter(column -> column.origin() == Column.Origin.SAMPLED)
                .map(column -> column.name() + " " + column.type())
                .toList();
    }

    private static TableSamples.Listed listed(SqlCatalog catalog, boolean shares) {
        return catalog.samples().list(List.of(catalog.table("items")), shares).get(0);
    }

    private static List<String> list(SqlCatalog catalog) {
        return sampled(listed(catalog, true).table());
    }

    private void refuse(Class<?> kind, ErrorCode code) {
        bench.store().before(request -> {
            if (kind.isInstance(request)) {
                throw new StoreException(code, "refused");
            }
        });
    }

    private void runBackground() {
        while (!background.isEmpty()) {
            background.remove(0).run();
        }
    }

    @Test
    void aSmallTableIsReadWholeAndNothingIsStored() {
        SqlCatalog catalog = client();
        fill(900, "n", 1);
        assertThat(list(catalog)).containsExactly("n NUMBER");
        bench.put(Bench.item("p", "z", "s", 1, "rare", true, "n", "text"));
        assertThat(list(catalog)).containsExactly("n ANY", "rare BOOLEAN");
        assertThat(catalog.tableNames()).containsExactly("items");
    }

    @Test
    void clientsAgreeOnALargeTableThroughTheStoredSample() {
        fill(1_200, "old", 1);
        SqlCatalog first = client();
        assertThat(list(first)).containsExactly("old NUMBER");
        assertThat(bench.store().requests(ScanRequest.class))
                .extracting(scan -> scan.options().limit())
                .containsExactly(250, 250, 250, 250);
        fill(1_200, "fresh", "x");
        assertThat(list(client())).containsExactly("fresh STRING", "old NUMBER");
        bench.store().forget();
        assertThat(list(first)).containsExactly("fresh STRING", "old NUMBER");
        assertThat(bench.store().requests())
                .noneMatch(request -> request instanceof ScanRequest || request instanceof WriteRequest);
        assertThat(sampled(client().withSample(bench.table()))).containsExactly("fresh STRING", "old NUMBER");
    }

    @Test
    void anOldSampleIsRefreshedInTheBackgroundAndItsAttributesExpire() {
        fill(1_200, "old", 1);
        SqlCatalog catalog = client();
        list(catalog);
        fill(1_200, "fresh", "x");
        bench.advance(Duration.ofMinutes(10));
        assertThat(list(catalog)).containsExactly("old NUMBER");
        assertThat(list(catalog)).containsExactly("old NUMBER");
        assertThat(background).hasSize(1);
        long version = catalog.version();
        runBackground();
        assertThat(catalog.version()).isGreaterThan(version);
        assertThat(list(catalog)).containsExactly("fresh STRING", "old NUMBER");
        bench.advance(Duration.ofDays(1));
        list(catalog);
        runBackground();
        assertThat(list(catalog)).containsExactly("fresh STRING");
    }

    @Test
    void aClientThatMayNotWriteKeepsItsSample() {
        fill(1_200, "n", 1);
        assertThat(sampled(listed(client(), false).table())).containsExactly("n NUMBER");
        refuse(TableDefinition.class, ErrorCode.ACCESS_DENIED);
        assertThat(list(client())).containsExactly("n NUMBER");
        assertThat(client().tableNames()).containsExactly("items");
    }

    @Test
    void aClientThatMayNotScanGetsTheStoredSampleAndStopsAsking() {
        fill(1_200, "n", 1);
        list(client());
        refuse(ScanRequest.class, ErrorCode.ACCESS_DENIED);
        SqlCatalog denied = client();
        assertThat(list(denied)).containsExactly("n NUMBER");
        bench.store().forget();
        assertThat(denied.samples().typeOf(denied.table("items"), "n")).isEqualTo(SqlType.NUMBER);
        assertThat(bench.store().requests()).isEmpty();
        PlanRuns.executor(bench)
                .execute(
                        new Plan.TruncatingTable(List.of("items"), false),
                        Arguments.NONE,
                        Execution.of(SessionOptions.DEFAULT));
        assertThat(listed(client(), true).isDenied()).isTrue();
    }

    @Test
    void aListingFailsWhereAStatementDoesWithout() {
        fill(3, "n", 1);
        refuse(ScanRequest.class, ErrorCode.THROTTLED);
        SqlCatalog catalog = client();
        assertThat(sampled(catalog.withSample(bench.table()))).isEmpty();
        assertThat(sampled(catalog.withSample(bench.table()))).isEmpty();
        assertThat(bench.store().requests(ScanRequest.class)).hasSize(1);
        assertThatThrownBy(() -> list(catalog)).isInstanceOf(QueryException.class);
    }

    @Test
    void aListingSamplesAgainAfterAWriteOfThisClient() {
        fill(1_200, "old", 1);
        SqlCatalog catalog = client();
        list(catalog);
        fill(1_200, "fresh", "x");
        catalog.wrote("items", 1);
        assertThat(list(catalog)).contains("fresh STRING");
    }

    @Test
    void aDamagedOrForeignStoredSampleIsReplaced() {
        fill(1_200, "n", 1);
        list(client());
        long created = bench.table().description().created().toEpochMilli();
        AttributeValue ghost = AttributeValue.of(Map.of("ghost", AttributeValue.of(0)));
        for (Item item : List.of(
                Bench.item("name", "items", "created", created, "S", "no map"),
                Bench.item("name", "items", "created", created - 1, "S", ghost))) {
            bench.store().write(new WriteRequest.Put(SystemTable.SAMPLES.tableName(), item, WriteOptions.DEFAULT));
            assertThat(list(client())).containsExactly("n NUMBER");
        }
    }

    @Test
    void mergedSamplesStayBounded() {
        for (String prefix : List.of("a", "b")) {
            bench.put(IntStream.range(0, 1_200)
                    .mapToObj(i -> Bench.item("p", "p" + i, "s", 1, prefix + i, 1, prefix + "_" + i, 1))
                    .toArray(Item[]::new));
            bench.advance(Duration.ofSeconds(1));
            assertThat(list(client())).hasSize(InferredTypes.MAX_ATTRIBUTES).allMatch(name -> name.startsWith(prefix));
        }
    }

    @Test
    void aListingOfManyTablesNeedsNoWorkerAndEndsAtTheFirstFailure() {
        fill(3, "n", 1);
        List<SqlTable> tables = Collections.nCopies(500, bench.table());
        assertThat(client().samples().list(tables, true)).hasSize(500);
        assertThat(bench.store().requests(ScanRequest.class))
                .allMatch(scan -> scan.options().limit() == 100);
        bench.store().forget();
        refuse(ScanRequest.class, ErrorCode.UNAVAILABLE);
        assertThatThrownBy(() -> client().samples().list(tables, true)).isInstanceOf(QueryException.class);
        runBackground();
        assertThat(bench.store().requests(ScanRequest.class)).hasSize(1);
    }

    @Test
    void theSmallSampleOfALargeListingDoesNotServeAStatement() {
        bench.store()
                .updateTable(new TableUpdate.Redefine(
                        "items", "items", List.of(new ColumnDefinition("d", AttributeType.S, "STRING")), Map.of()));
        fill(50, "n", 1);
        SqlCatalog catalog = client();
        catalog.samples().list(Collections.nCopies(1_000, bench.table()), false);
        catalog.withSample(bench.table());
        assertThat(bench.store().requests(ScanRequest.class))
                .extracting(scan -> scan.options().limit())
                .containsExactly(20, 100);
    }
}
