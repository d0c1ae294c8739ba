package io.partita.tck.jdbc;

import io.partita.jdbc.PartitaResultSet;
import java.math.BigDecimal;
import java.net.URI;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

/** The calls of a database tool, reconstructed step by step, on a table without declared columns. The tool itself does not run. */
abstract class GridCalls extends Section {
    abstract DriverDefinition definition() throws Exception;

    abstract int pageSize();

    /** The result of a grid's query, before the first row of the page at this offset. */
    abstract ResultSet page(String clauses, int offset) throws SQLException;

    /** The statement that saves one cell; its parameters are the value and the key. */
    abstract String cellUpdate(String column) throws SQLException;

    final void fill(int count) throws SQLException {
        PreparedStatement insert = prepare(
                "INSERT INTO things VALUE {'id': ?, 'address': {'city': 'Oslo', 'codes': <<1>>}, 'tags': <<'a'>>}");
        for (int id = 1; id <= count; id++) {
            insert.setInt(1, id);
            insert.addBatch();
        }
        insert.executeBatch();
    }

    @Check
    void connectByTheDefinition() throws Exception {
        DriverDefinition definition = definition();
        URI address =
                URI.create(url.substring("jdbc:".length()).replace('\\', '/').replace(" ", "%20"));
        String entered = url;
        if (address.getHost() != null) {
            entered = definition.url(0, address.getHost(), String.valueOf(address.getPort()));
        } else if (url.contains(":file:")) {
            entered = definition.url(1, url.replaceAll(".*?:file:|\\?.*", ""));
        }
        Driver driver = Class.forName(definition.driverClass())
                .asSubclass(Driver.class)
                .getConstructor()
                .newInstance();
        Properties blank = new Properties();
        blank.putAll(Map.of("user", "", "password", ""));
        try (Connection opened = driver.connect(entered, blank)) {
            opened.setClientInfo("ApplicationName", definition.name());
            opened.setTransactionIsolation(opened.getMetaData().getDefaultTransactionIsolation());
            yes(opened.isValid(30));
            equal(opened.getWarnings(), null);
            equal(query(opened, "SELECT COUNT(*) FROM people"), "5");
        }
        equal(
                definition.url(2, "eu-west-1"),
                "jdbc:partita:dynamodb://eu-west-1?" + definition.properties().substring(1));
    }

    @Check
    void gridNextPageFilterAndRowCount() throws Exception {
        int count = pageSize() + 7;
        fill(count);
        List<Integer> seen = new ArrayList<>();
        for (int offset : List.of(0, pageSize())) {
            ResultSet rows = page("", offset);
            for (int shown = 0; shown < pageSize() && rows.next(); shown++) {
                seen.add(rows.getInt("id"));
            }
        }
        equal(
                seen.stream().sorted().toList(),
                IntStream.rangeClosed(1, count).boxed().toList());
        equal(text(page(" WHERE address.city = 'Oslo' AND id < 3 ORDER BY id DESC", 0), "id"), "2; 1");
        equal(query("SELECT COUNT(*) FROM things"), String.valueOf(count));
    }

    @Check
    void editInsertAndDelete() throws Exception {
        fill(1);
        ResultSet row = page("", 0);
        yes(row.next());
        int column = row.findColumn("address");
        equal(row.getMetaData().getTableName(column), "things");
        equal(row.getMetaData().getColumnType(column), Types.VARCHAR);
        no(row.getMetaData().isReadOnly(column));
        equal(update(cellUpdate("address"), row.getString(column).replace("Oslo", "Rome"), row.getObject("id")), 1);
        equal(update(cellUpdate("tags"), "[\"a\", \"b\"]", row.getObject("id")), 1);
        equal(
                first("SELECT t FROM things t").getObject(1, Map.class),
                Map.of(
                        "id",
                        BigDecimal.ONE,
                        "tags",
                        Set.of("a", "b"),
                        "address",
                        Map.of("city", "Rome", "codes", Set.of(BigDecimal.ONE))));
        PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO " + qualifier() + "things (id,address,tags)\n\tVALUES (?,?,?)",
                Statement.RETURN_GENERATED_KEYS);
        insert.setLong(1, 2);
        insert.setNull(2, Types.VARCHAR);
        insert.setString(3, row.getString("tags"));
        no(insert.execute());
        equal(text(insert.getGeneratedKeys()), "2");
        equal(update("DELETE FROM " + qualifier() + "things\n\tWHERE id=?", 1), 1);
        equal(first("SELECT tags FROM things").unwrap(PartitaResultSet.class).getStored(1), Set.of("a"));
    }

    @Check
    void manualCommit() throws Exception {
        fill(1);
        Connection other = connect("");
        connection.setAutoCommit(false);
        connection.commit();
        Savepoint beforeSaving = connection.setSavepoint();
        update(cellUpdate("tags"), "[\"b\"]", 1);
        connection.releaseSavepoint(beforeSaving);
        equal(text(page("", 0), "tags"), "[\"b\"]");
        equal(query(other, "SELECT tags FROM things"), "[\"a\"]");
        connection.commit();
        equal(query(other, "SELECT tags FROM things"), "[\"b\"]");
    }

    @Check
    void cancel() throws Exception {
        fill(60);
        ResultSet rows = statement.executeQuery("SELECT a.id FROM things a, things b, things c");
        yes(rows.next());
        FutureTask<Boolean> button = new FutureTask<>(() -> {
            statement.cancel();
            return true;
        });
        new Thread(button).start();
        button.get();
        refused("57014", () -> text(rows));
        equal(text(statement.executeQuery("SELECT COUNT(*) FROM things")), "60");
    }

    /** A tool puts the schema before each table, if the driver reports one. */
    final String qualifier() throws SQLException {
        return connection.getMetaData().supportsSchemasInDataManipulation() ? connection.getSchema() + "." : "";
    }
}
