package io.partita.planner.statements.writing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.ViewTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client dies or stands still at each write of a change that a view follows. */
class ViewSuccessionTest {
    private static final String SWAP = "ALTER TABLE goods RENAME COLUMN price TO euros, RENAME COLUMN cents TO price";
    private static final String LATE = "CREATE OR REPLACE VIEW late AS SELECT price FROM goods WHERE id = 1";

    private final Bench bench = Bench.withTable();
    private final List<QueryEngine> clients = new ArrayList<>();

    private static final class Death extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    @AfterEach
    void close() {
        clients.forEach(QueryEngine::close);
        bench.close();
    }

    private void createShop() {
        bench.store().listTables().forEach(bench.store()::deleteTable);
        run(
                client(),
                "CREATE TABLE goods (id INT PRIMARY KEY, price INT, cents INT)",
                "CREATE TABLE rates (id INT PRIMARY KEY, rate INT)",
                "INSERT INTO goods VALUES (1, 3, 300)",
                "INSERT INTO rates VALUES (1, 2)",
                "CREATE VIEW offers AS SELECT price FROM goods WHERE id = 1",
                "CREATE VIEW abroad AS SELECT price * rate AS price FROM goods, rates");
    }

    private QueryEngine client() {
        return client(write -> {});
    }

    /** A client with a catalog of its own, which reports the number of each write to a view or a schema before it. */
    private QueryEngine client(IntConsumer beforeWrite) {
        AtomicInteger writes = new AtomicInteger();
        QueryEngine client = new QueryEngine(
                new ForwardingStore(bench.store()) {
                    @Override
                    public WriteResponse write(WriteRequest request) {
                        beforeWrite.accept(writes.incrementAndGet());
                        return super.write(request);
                    }

                    @Override
                    public TableDescription updateTable(TableUpdate update) {
                        beforeWrite.accept(writes.incrementAndGet());
                        return super.updateTable(update);
                    }
                },
                bench.clock(),
                bench.workers());
        clients.add(client);
        return client;
    }

    private static List<AttributeValue> run(QueryEngine client, String... statements) {
        List<AttributeValue> values = new ArrayList<>();
        for (String text : statements) {
            if (client.prepare(text, SessionOptions.DEFAULT).execute(List.of(), Execution.of(SessionOptions.DEFAULT))
                    instanceof Outcome.Rows rows) {
                try (RowCursor cursor = rows.cursor()) {
                    while (cursor.next()) {
                        values.add(cursor.value(0));
                    }
                }
            }
        }
        return values;
    }

    private static void assertViews(QueryEngine client) {
        assertThat(run(client, "SELECT price FROM offers", "SELECT price FROM abroad"))
                .containsExactly(AttributeValue.of(3), AttributeValue.of(6));
    }

    @ParameterizedTest
    @ValueSource(strings = {SWAP, SWAP + ", RENAME TO wares", SWAP + ", RENAME COLUMN id TO code"})
    void viewsAreRightWhereverTheClientDies(String change) {
        int step = 0;
        for (boolean died = true; died; ) {
            step++;
            createShop();
            died = diesAt(step, change);
            assertViews(client());

            createShop();
            diesAt(step, change);
            run(client(), "ALTER TABLE rates RENAME COLUMN rate TO price");
            assertViews(client());
        }
        assertThat(step).isGreaterThan(5);
    }

    private boolean diesAt(int step, String change) {
        try {
            run(
                    client(write -> {
                        if (write >= step) {
                            throw new Death();
                        }
                    }),
                    change);
            return false;
        } catch (Death death) {
            return true;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aSlowClientIsOvertakenByAChangeOfAnotherTable(int step) {
        createShop();

        run(
                client(write -> {
                    if (write == step) {
                        run(client(), "ALTER TABLE rates RENAME COLUMN rate TO euros");
                    }
                }),
                SWAP);

        assertViews(client());
        assertThat(run(client(), "SELECT euros FROM goods")).containsExactly(AttributeValue.of(3));
    }

    @Test
    void aRefusedChangeLeavesTheViewsAsTheyWere() {
        createShop();
        Map<String, View> before = ViewTable.read(bench.store());

        assertThatThrownBy(() -> run(client(), SWAP + ", ADD CHECK (euros > 5)"))
                .isInstanceOf(QueryException.class);

        assertThat(ViewTable.read(bench.store())).isEqualTo(before);
    }

    @Test
    void aCachedViewDoesNotMeetTheChangedTable() {
        createShop();
        QueryEngine reader = client();
        run(reader, "SHOW VIEWS");

        run(client(), SWAP);

        assertViews(reader);
    }

    @ParameterizedTest
    @ValueSource(strings = {SWAP + ", RENAME TO wares", "ALTER TABLE goods RENAME TO wares"})
    void aNewViewWaitsWhileItsTableIsRenamed(String change) {
        SessionOptions impatient = SessionOptions.DEFAULT.withTransactions(
                SessionOptions.DEFAULT.transactions().withLockTimeout(Duration.ZERO));
        createShop();

        run(
                client(write -> {
                    if (write == 3) {
                        assertThatThrownBy(() ->
                                        client().prepare(LATE, impatient).execute(List.of(), Execution.of(impatient)))
                                .hasMessageContaining("has locked the name");
                    }
                }),
                change);

        assertViews(client());
    }

    @ParameterizedTest
    @ValueSource(strings = {SWAP, SWAP + ", RENAME COLUMN id TO code"})
    void aViewThatIsCreatedBeforeTheTableIsHeldFollows(String change) {
        createShop();

        run(
                client(write -> {
                    if (write == 3) {
                        run(client(), LATE);
                    }
                }),
                change);

        assertViews(client());
        assertThat(run(client(), "SELECT price FROM late")).containsExactly(AttributeValue.of(3));
    }

    @Test
    void aViewThatIsOvertakenByAChangeFailsUntilItIsReplaced() {
        createShop();

        run(
                client(write -> {
                    if (write == 1) {
                        run(client(), SWAP);
                    }
                }),
                LATE);

        assertThatThrownBy(() -> run(client(), "SELECT price FROM late")).hasMessageContaining("while it was created");
        assertThat(run(client(), LATE, "SELECT price FROM late")).containsExactly(AttributeValue.of(300));
    }

    @Test
    void anOvertakenViewAlsoFailsIfItsCreatorDies() {
        createShop();
        QueryEngine creator = client(write -> {
            if (write > 1) {
                throw new Death();
            }
            run(client(), SWAP);
        });

        assertThatThrownBy(() -> run(creator, LATE)).isInstanceOf(Death.class);

        assertThatThrownBy(() -> run(client(), "SELECT price FROM late")).hasMessageContaining("while it was created");
    }

    @Test
    void aViewWhoseCreatorHasDiedFollows() {
        createShop();
        assertThat(diesAt(2, LATE)).isTrue();

        assertThat(run(client(), "SELECT price FROM late", SWAP, "SELECT price FROM late"))
                .containsExactly(AttributeValue.of(3), AttributeValue.of(3));
    }

    @Test
    void aViewOfAnInterruptedChangeKeepsItsFirstRows() {
        for (int step = 1; step < 7; step++) {
            createShop();
            diesAt(step, SWAP);
            List<AttributeValue> first = run(client(), LATE, "SELECT price FROM late");
            assertThat(run(client(), "DELETE FROM goods WHERE id = 2", "SELECT price FROM late"))
                    .isEqualTo(first);
        }
    }

    @Test
    void aViewIsNotBoundToCachedColumns() {
        createShop();
        QueryEngine creator = client();
        assertViews(creator);
        run(client(), SWAP);

        assertThat(run(creator, LATE, "SELECT price FROM late")).containsExactly(AttributeValue.of(300));
    }
}
