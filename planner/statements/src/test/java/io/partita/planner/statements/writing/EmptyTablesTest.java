package io.partita.planner.statements.writing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A definition on a table without rows is one command, and no write slips past it. */
class EmptyTablesTest {
    private static final String FOREIGN_KEY = "ALTER TABLE pets ADD FOREIGN KEY (owner) REFERENCES owners";

    /** Each with rows that break it, and the SQLSTATE for those. */
    private static final String DEFINITIONS = """
        ALTER TABLE pets ADD FOREIGN KEY (owner) REFERENCES owners;  (1, 9, 1);             23503
        ALTER TABLE pets ADD UNIQUE (age);                           (1, 1, 1), (2, 2, 1);  23505
        CREATE UNIQUE INDEX ON pets (owner, age);                    (1, 1, 1), (2, 1, 1);  23505
        ALTER TABLE pets ADD CHECK (age > 0);                        (1, 1, 0);             23514
        ALTER TABLE pets ALTER age SET NOT NULL;                     (1, 1, NULL);          23502
        """;

    private final Bench bench = new Bench();
    private final QueryEngine migrator = new QueryEngine(bench.store(), bench.clock(), bench.workers());
    private final QueryEngine writer = new QueryEngine(bench.plainStore(), bench.clock(), bench.workers());

    @BeforeEach
    void create() {
        run(migrator, "CREATE TABLE owners (id INT PRIMARY KEY)");
        run(migrator, "INSERT INTO owners VALUES (1), (2)");
        run(migrator, "CREATE TABLE pets (id INT PRIMARY KEY, owner INT, age INT)");
        bench.store().forget();
    }

    @AfterEach
    void close() {
        migrator.close();
        writer.close();
        bench.close();
    }

    private static void run(QueryEngine client, String text) {
        Outcome unused =
                client.prepare(text, SessionOptions.DEFAULT).execute(List.of(), Execution.of(SessionOptions.DEFAULT));
    }

    private static void assertRefused(QueryEngine client, String text, String state) {
        assertThatThrownBy(() -> run(client, text))
                .isInstanceOfSatisfying(
                        QueryException.class,
                        refusal -> assertThat(refusal.code().sqlState()).isEqualTo(state));
    }

    /** Statements wait for the lock of the definition, but the writes of an SDK do not. */
    private void put(String rows) {
        Pattern.compile("\\((\\d), (\\d), (\\d)?")
                .matcher(rows)
                .results()
                .forEach(row -> bench.plainStore()
                        .write(new WriteRequest.Put(
                                "pets",
                                Bench.item(
                                        "id",
                                        Integer.valueOf(row.group(1)),
                                        "owner",
                                        Integer.valueOf(row.group(2)),
                                        "age",
                                        row.group(3) == null
                                                ? AttributeValue.nullValue()
                                                : AttributeValue.of(Long.parseLong(row.group(3)))),
                                WriteOptions.DEFAULT)));
    }

    private void beforeTheCommand(Runnable step) {
        AtomicBoolean isDue = new AtomicBoolean(true);
        bench.store().before(request -> {
            if (request instanceof TableUpdate.WhileEmpty && isDue.getAndSet(false)) {
                step.run();
            }
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = DEFINITIONS)
    void oneCommandMakesARuleThatHolds(String definition, String rows, String state) {
        run(migrator, definition);
        assertThat(bench.store().requests(TableUpdate.class)).hasSize(1);
        assertThat(bench.store().requests(TableDefinition.class)).isEmpty();
        assertRefused(writer, "INSERT INTO pets (id, owner, age) VALUES " + rows, state);
        run(writer, "INSERT INTO pets (id, owner, age) VALUES (1, 1, 1), (2, 2, 2)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = DEFINITIONS)
    void rowsThatArriveBeforeTheCommandAreChecked(String definition, String rows, String state) {
        List<String> tables = bench.store().listTables();
        beforeTheCommand(() -> put(rows));
        assertRefused(migrator, definition, state);
        assertThat(bench.store().listTables()).isEqualTo(tables);
        assertThat(bench.store().definition("pets").indexes()).isEmpty();
    }

    @Test
    void aRowThatArrivesGetsItsDefaultItsLinkAndItsIndexEntry() {
        beforeTheCommand(() -> put("(1, 1, 1)"));
        run(migrator, FOREIGN_KEY + ", ADD weight INT NOT NULL DEFAULT 3, ADD UNIQUE (weight)");
        assertRefused(writer, "DELETE FROM owners WHERE id = 1", "23503");
        assertRefused(writer, "INSERT INTO pets (id) VALUES (2)", "23505");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        INSERT INTO pets VALUES (2, 9, 1)
        DELETE FROM owners WHERE id = 1
        """)
    void aPlanFromBeforeTheCommandIsNotUsedAfterIt(String write) {
        PreparedQuery planned = writer.prepare(write, SessionOptions.DEFAULT);
        run(migrator, FOREIGN_KEY);
        run(migrator, "INSERT INTO pets VALUES (1, 1, 1)");
        assertThatThrownBy(() -> planned.execute(List.of(), Execution.of(SessionOptions.DEFAULT)))
                .hasMessageContaining("pets_owner_fkey");
    }

    @Test
    void aParentThatChangesMeanwhileKeepsItsChange() {
        beforeTheCommand(() -> {
            TableDescription parent = bench.plainStore().describeTable("owners");
            bench.plainStore()
                    .updateTable(new TableUpdate.Alter(
                            "owners",
                            "owners",
                            parent.definition().schema().withOption("partita.note", "kept"),
                            null,
                            parent.schemaStatus().version()));
        });
        run(migrator, FOREIGN_KEY);
        assertThat(bench.store().definition("owners").tags()).containsEntry("partita.note", "kept");
        assertThat(bench.store().listTables())
                .filteredOn(GuardOwners::isGuardTable)
                .hasSize(1);
        assertRefused(writer, "INSERT INTO pets VALUES (1, 9, 1)", "23503");
    }
}
