package io.partita.tck.jdbc;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.jdbc.result.EditedTable;
import io.partita.planner.values.type.ValueJson;
import io.partita.tck.fixtures.RandomItems;
import io.partita.tck.fixtures.Seeds;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** What DBeaver imports, edits and duplicates keeps its value and its type. */
final class DbeaverEdits extends Section {
    private static final String PERSON =
            "{'id': 1, 'name': 'Ann', 'address': {'name': 'home', 'tags': <<'x'>>, 'seal': X'01'}, 'roles': <<'dev'>>, 'info': {'k': <<1>>}, 'code': 200, 'photo': X'0102'}";

    private void create(String columns, String... items) throws SQLException {
        update("DROP TABLE IF EXISTS grid CASCADE");
        update("CREATE TABLE grid (" + columns + ") WITH (columns = 'open')");
        for (String item : items) {
            update("INSERT INTO grid VALUE " + item);
        }
    }

    /** A grid with the properties of the driver definition. */
    private DbeaverGrid grid(String columns, int id) throws Exception {
        return new DbeaverGrid(
                connect(DriverDefinition.dbeaver().properties()),
                "grid",
                "SELECT " + columns + " FROM grid WHERE id = " + id);
    }

    /** The stored attributes of an item, without its key. */
    private Map<String, AttributeValue> item(int id) throws SQLException {
        Map<String, AttributeValue> item = new HashMap<>(((MapValue) first("SELECT g FROM grid g WHERE id = " + id)
                        .unwrap(EditedTable.StoredRow.class)
                        .value(0))
                .entries());
        item.remove("id");
        return item;
    }

    @Check
    void longNumbersKeepTheirDigits() throws Exception {
        create("id NUMBER PARTITION KEY, amount DECIMAL(30, 5)");
        Map<String, String> line = Map.of("id", "1790123456789012345", "amount", "12345678901234.56789");
        grid("*", 0).insert(line);
        equal(query("DELETE FROM grid RETURNING id, amount"), "1790123456789012345 12345678901234.56789");
    }

    @Check
    void aNestedValueIsNotTakenForAColumn() throws Exception {
        create("id NUMBER PARTITION KEY", PERSON);
        for (String path : List.of("address.name", "grid.address.name", "address['name']", "address.name AS name")) {
            equal(grid("id, " + path, 1).texts().keySet(), Set.of("id"));
        }
        grid("id, name AS code", 1).edit("code", "Anna");
        equal(query("SELECT name, code FROM grid"), "Anna 200");
    }

    @Check
    void aDuplicateHasTheTypesOfItsOriginal() throws Exception {
        for (String columns : List.of(
                "id NUMBER PARTITION KEY",
                "id NUMBER PARTITION KEY, address MAP, roles STRING SET, code ANY",
                "id INT PRIMARY KEY, name TEXT NOT NULL, address MAP, info ANY, roles STRING SET, code ANY, photo BYTEA")) {
            create(
                    columns,
                    PERSON,
                    "{'id': 2, 'name': 'Bob', 'info': 'none', 'code': '404', 'address': {'tags': ['y'], 'seal': 'none'}}");
            for (int id : List.of(1, 2)) {
                DbeaverGrid grid = grid("*", id);
                equal(grid.duplicate("1" + id), null);
                equal(item(10 + id), item(id));
                grid.edit("address", grid.texts().get("address"));
                equal(item(id), item(10 + id));
            }
        }
    }

    @Check
    void aGuessWarns() throws Exception {
        create("id NUMBER PARTITION KEY", PERSON, "{'id': 2, 'code': 'n/a', 'photo': 'none'}");
        DbeaverGrid grid = grid("*", 1);
        equal(grid.insert(Map.of("id", "3", "code", "007", "address", "{\"tags\": [\"z\", \"y\"]}")), null);
        equal(grid.insert(Map.of("id", "4", "code", "404")).getSQLState(), "01P12");
        equal(
                grid.insert(Map.of("id", "5", "address", "{\"tags\": [\"y\", \"y\"]}"))
                        .getSQLState(),
                "01P12");
        update("INSERT INTO grid (id, code) VALUES (6, '200'), (7, CAST(? AS VARCHAR))", "200");
        equal(query("SELECT TYPEOF(code) FROM grid WHERE id IN (3, 4, 6, 7) ORDER BY id"), "S; N; S; S");
        equal(query("SELECT TYPEOF(address.tags) FROM grid WHERE id IN (3, 5) ORDER BY id"), "SS; L");
        refused("22P02", () -> grid.insert(Map.of("id", "8", "address", "{\"tags\": ")));
        // DBeaver itself turns the bytes in a mixed column into characters.
        equal(grid("id, photo", 1).duplicate("9").getSQLState(), "01P12");
    }

    @Check
    void everyValueOfARandomItemSurvives() throws Exception {
        RandomItems random = new RandomItems(new Random(Seeds.orElse(1)));
        for (int round = Integer.getInteger("grid.items", 5); round > 0; round--) {
            Map<String, AttributeValue> original = new HashMap<>();
            while (original.size() < 40) {
                AttributeValue value = random.value();
                // An item has no empty names, and a grid does not tell NULL from an absent attribute.
                if (value.type() != AttributeType.NULL && !ValueJson.of(value).contains("\"\":")) {
                    original.put("a" + original.size(), value);
                }
            }
            Map<String, Object> keyed = new HashMap<>(original);
            keyed.put("id", 1);
            create("id NUMBER PARTITION KEY");
            update("INSERT INTO grid VALUE ?", keyed);

            DbeaverGrid grid = grid("*", 1);
            Map<String, String> line = grid.texts();
            line.put("id", "3");
            equal(grid.duplicate("2"), null);
            equal(grid.insert(line), null);
            for (String label : original.keySet()) {
                grid.edit(label, line.get(label));
            }
            for (int id : List.of(1, 2, 3)) {
                equal(item(id), original);
            }
        }
    }

    @Check
    void aScriptWithoutItsBeginWarns() throws SQLException {
        for (String sql : List.of("START TRANSACTION", "DELETE FROM people", "ROLLBACK")) {
            statement.execute(sql);
        }
        equal(query("SELECT COUNT(*) FROM people"), "5");
        statement.execute("ROLLBACK");
        yes(statement.getWarnings().getMessage().contains("already stored"));
    }

    @Check
    void aRowOfAnEntityViewIsEditedByItsKey() throws Exception {
        create(
                "pk STRING PARTITION KEY, GLOBAL INDEX by_state (gk STRING PARTITION KEY)",
                "{'pk': 'ORDER#1', 'gk': 'STATE#open', 'id': 1, 'state': 'open', 'total': 5}");
        update(
                "CREATE VIEW bills AS SELECT id, state, total FROM grid WHERE pk = 'ORDER#' || id AND gk = 'STATE#' || state");
        DbeaverGrid grid =
                new DbeaverGrid(connect(DriverDefinition.dbeaver().properties()), "bills", "SELECT * FROM bills");
        grid.edit("state", "paid");
        grid.edit("total", "7");
        grid.duplicate("2");
        equal(query("SELECT gk, TYPEOF(total) FROM grid WHERE pk = 'ORDER#1'"), "STATE#paid N");
        equal(query("SELECT gk FROM grid WHERE pk = 'ORDER#2'"), "STATE#paid");
    }
}
