package io.partita.tck.jdbc;

import java.sql.BatchUpdateException;
import java.sql.PreparedStatement;
import java.sql.Statement;
import java.util.List;

/** Chapter 14, batch updates. */
final class BatchUpdates extends Section {
    @Check
    void ofStatements() throws Exception {
        equal(statement.executeBatch(), new int[0]);
        statement.addBatch("DELETE FROM people");
        statement.clearBatch();
        statement.addBatch("INSERT INTO things (id) VALUES (1), (2)");
        statement.addBatch("DELETE FROM things WHERE id = 1");
        statement.addBatch("DELETE FROM things WHERE id = 1");
        equal(query("SELECT COUNT(*) FROM things"), "0");
        equal(statement.executeBatch(), new int[] {2, 1, 0});
        equal(statement.executeLargeBatch(), new long[0]);
        equal(query("SELECT COUNT(*) FROM people"), "5");
    }

    @Check
    void failures() throws Exception {
        statement.addBatch("INSERT INTO people (id, name) VALUES (1, 'twice')");
        statement.addBatch("SELECT 1");
        statement.addBatch("DELETE FROM people WHERE id = 2");
        BatchUpdateException failure = (BatchUpdateException) refused("23505", statement::executeBatch);
        equal(failure.getLargeUpdateCounts(), new long[] {Statement.EXECUTE_FAILED, Statement.EXECUTE_FAILED, 1});
        equal(failure.getNextException().getNextException().getSQLState(), "07005");
        equal(query("SELECT COUNT(*) FROM people"), "4");
    }

    @Check
    void ofParametersInATransaction() throws Exception {
        connection.setAutoCommit(false);
        PreparedStatement raise = prepare("UPDATE people SET pay = pay + 1 WHERE id = ?");
        refused("07001", () -> raise.addBatch());
        for (int id : List.of(2, 2, 9)) {
            raise.setInt(1, id);
            raise.addBatch();
        }
        equal(raise.executeLargeBatch(), new long[] {1, 1, 0});
        equal(query("SELECT pay FROM people WHERE id = 2"), "22.00");
        connection.rollback();
        equal(query("SELECT pay FROM people WHERE id = 2"), "20.00");
    }
}
