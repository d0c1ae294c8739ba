package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.values.session.Execution;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.sql.golden.home.ServerHome;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same in the sessions of a server, and under a prefix. */
@Tag("extended")
class DraftsInSessionsTest extends DraftsTest {
    private final ServerHome home = new ServerHome().through(HeldCheck::new);
    private volatile boolean awaitsCancel;

    @Override
    String database() {
        return home.open() + "?execution=server&tablePrefix=shop_&";
    }

    @AfterEach
    @Override
    void close() throws SQLException {
        super.close();
        home.close();
    }

    @Test
    @Override
    void aCancelledCommitLeavesTheOldState() throws SQLException {
        String before = dump();
        migrator.script("""
                BEGIN
                ALTER TABLE docs ADD z INT
                CREATE TABLE staff (id INT PRIMARY KEY, boss INT REFERENCES staff DEFERRABLE INITIALLY DEFERRED)
                INSERT INTO staff VALUES (1, 2)
                INSERT INTO staff VALUES (2, NULL)""");
        awaitsCancel = true;

        assertThatThrownBy(() -> migrator.run("COMMIT")).hasFieldOrPropertyWithValue("SQLState", "57014");

        migrator.run("ROLLBACK");
        assertThat(dump()).isEqualTo(before);
    }

    /** A server decides a commit before a client can answer its report. So a request before the decision waits for the cancel. */
    private final class HeldCheck extends ForwardingStore {
        HeldCheck(ItemStore engine) {
            super(engine);
        }

        @Override
        public TableDescription describeTable(String table) {
            hold();
            return super.describeTable(table);
        }

        @Override
        public GetResponse get(GetRequest request) {
            hold();
            return super.get(request);
        }

        @Override
        public BatchGetResponse batchGet(BatchGetRequest request) {
            hold();
            return super.batchGet(request);
        }

        private void hold() {
            if (awaitsCancel && CallLimit.current() instanceof Execution statement) {
                awaitsCancel = false;
                assertThatCode(() -> {
                            migrator.statement().cancel();
                            Eventually.holds(
                                    () -> assertThat(statement.reasonToStop(0)).isNotNull());
                        })
                        .doesNotThrowAnyException();
            }
        }
    }
}
