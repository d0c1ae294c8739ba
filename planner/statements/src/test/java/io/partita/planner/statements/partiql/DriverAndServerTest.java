package io.partita.planner.statements.partiql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.statement.StatementGate;
import io.partita.engine.api.statement.StatementRequest;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.statements.service.PartiqlService;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.SessionOptions.Dialect;
import io.partita.planner.values.session.Workers;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.ParameterDescription;
import io.partita.planner.values.type.SqlType;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The driver's dialect and the server answer alike, except for the extensions that the manual lists. */
class DriverAndServerTest {
    private static final SessionOptions OPTIONS = SessionOptions.DEFAULT.withDialect(Dialect.PARTIQL);

    private final ItemStore store = CaseTables.store();
    private final QueryEngine engine =
            new QueryEngine(store, InstantSource.system(), new Workers(Runnable::run, 1, pause -> {}));

    @AfterEach
    void close() {
        store.close();
    }

    private List<String> server(String text) {
        return new PartiqlService(store)
                .execute(StatementRequest.of(text, List.of()), StatementGate.OPEN).items().stream()
                        .map(ValueText::of)
                        .toList();
    }

    private List<String> driver(String text) {
        List<String> items = new ArrayList<>();
        try (RowCursor rows =
                ((Outcome.Rows) engine.prepare(text, OPTIONS).execute(List.of(), Execution.of(OPTIONS))).cursor()) {
            while (rows.next()) {
                Map<String, AttributeValue> row = new LinkedHashMap<>();
                for (int i = 0; i < rows.columns().size(); i++) {
                    if (rows.value(i) != null) {
                        row.put(rows.columns().get(i).label(), rows.value(i));
                    }
                }
                items.add(ValueText.of(Item.of(row)));
            }
        }
        return items;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT pk FROM Hash WHERE ss IS BAG OR m IS TUPLE",
                "SELECT m.k[1], n FROM Hash WHERE NOT 2 < n",
                "SELECT pk FROM Pair.ByL",
                "FROM Hash WHERE pk = 'a' SET n = 7 RETURNING MODIFIED NEW *",
                "SELECT pk FROM Hash WHERE contains(x, 'e') = FALSE",
                "SELECT a FROM Pair WHERE pk IN ['a', 'b'] AND 1 < sk",
                "UPDATE Hash SET n = 7 WHERE pk = 'a' AND 'a' = pk RETURNING MODIFIED NEW *"
            })
    void bothReturnTheSameItems(String text) {
        assertThat(driver(text)).isNotEmpty().containsExactlyInAnyOrderElementsOf(server(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT n FROM Hash UNION SELECT n FROM Hash",
                "SELECT n FROM Hash GROUP BY n",
                "SELECT n FROM Hash WHERE n = -n",
                "SELECT * FROM Pair WHERE pk IN ['a', 'b'] ORDER BY sk",
                "UPDATE Hash SET n = n + 'x' WHERE pk = 'a'",
                "UPDATE Hash SET m = 1 REMOVE m.k WHERE pk = 'a'",
                "DELETE FROM Hash",
                "INSERT INTO Hash VALUE {'pk': 'z', 'a': 1, 'a': 2}"
            })
    void bothRefuseWithTheSameText(String text) {
        assertThatThrownBy(() -> driver(text))
                .isInstanceOfSatisfying(
                        QueryException.class,
                        refusal -> assertThatThrownBy(() -> server(text))
                                .isInstanceOf(StoreException.class)
                                .hasMessage(refusal.getMessage()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT pk FROM Hash WHERE n + 1 = 2 | 1",
                "SELECT pk FROM Hash WHERE flag | 1",
                "SELECT pk FROM Hash WHERE flag IS NOT TRUE | 3",
                "SELECT pk FROM Hash WHERE n IS NUMBER | 3",
                "SELECT pk FROM Hash WHERE n IS DISTINCT FROM 1 | 3",
                "SELECT pk FROM Hash WHERE bin = X'0102' | 1",
                "SELECT pk FROM Hash WHERE n <> MISSING | 4",
                "SELECT pk FROM Hash WHERE [n] = [1] | 1",
                "SELECT pk FROM Hash WHERE n NOT IN [] | 4",
                "SELECT pk FROM Hash WHERE n NOT BETWEEN 3 AND 1 | 4",
                "SELECT pk FROM Hash WHERE contains('a red car', x) | 1",
                "SELECT pk FROM Pair WHERE (pk, sk) = ('a', 2) | 1",
                "SELECT m.size FROM Hash | 4",
                "SELECT m['z'] FROM Hash | 4",
                "SELECT Hash.* FROM Hash | 4",
                "(SELECT pk FROM Hash) | 4",
                "SELECT pk FROM Pair WHERE pk = 'a' AND (sk > 1 OR sk > 2) | 3",
                "SELECT pk FROM Pair WHERE pk IN ['b', 'c'] ORDER BY sk, pk | 3",
                "SELECT pk FROM Pair WHERE pk = 'b' ORDER BY sk NULLS LAST | 2",
                "UPDATE Hash SET y = if_not_exists(y, 1) WHERE pk = 'a' RETURNING ALL NEW * | 1",
                "DELETE FROM Hash WHERE pk = 'a' AND n + 1 = 2 RETURNING ALL OLD * | 1",
                "DELETE FROM Hash WHERE pk IN ['a'] RETURNING ALL OLD * | 1",
                "DELETE FROM Hash WHERE pk = 'a' RETURNING * | 1"
            })
    void onlyTheDriverHasExtensions(String text, int rows) {
        assertThatThrownBy(() -> server(text)).isInstanceOf(StoreException.class);
        assertThat(driver(text)).hasSize(rows);
    }

    @Test
    void theDriverExplainsAndTakesHints() {
        String rest = " a FROM Pair WHERE g = 'g1' AND s > 0";
        assertThat(driver("EXPLAIN SELECT" + rest).toString()).contains("SegmentedScan");
        assertThat(driver("EXPLAIN SELECT /*+ INDEX(Pair ByG) */" + rest).toString())
                .contains("IndexQuery");
        assertThatThrownBy(() -> driver("DELETE /*+ SEGMENT(0 2) */ FROM Hash WHERE pk = 'a'"))
                .hasMessageContaining("belongs to a SELECT");
    }

    @Test
    void theDriverDescribesColumnsAndParameters() {
        PreparedQuery query = engine.prepare("SELECT sk, m.k FROM Pair WHERE ? = pk AND a = 'x' AND ? > sk", OPTIONS);

        assertThat(((Plan.Reading) query.plan()).columns())
                .containsExactly(
                        new ColumnDescription("sk", SqlType.NUMBER, "Pair", "sk").required(true),
                        new ColumnDescription("k", SqlType.ANY, null, null).at("m.k"));
        assertThat(query.parameters())
                .containsExactly(
                        new ParameterDescription(SqlType.STRING, "pk", false, null, false, null, null),
                        new ParameterDescription(SqlType.NUMBER, "sk", false, ">", false, null, null));
    }
}
