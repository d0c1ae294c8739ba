package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ReadThroughStore;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.execute.access.RowLog;
import io.partita.planner.model.session.Execution;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.sql.golden.ServerHome;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same in the sessions of a server, and under a prefix. */
@Tag("extended")
class DraftsInSessionsTest extends DraftsTest {
    private final ServerHome home = new ServerHome().through(HeldJournal::new);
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
        awaitsCancel = true;
        super.aCancelledCommitLeavesTheOldState();
        assertThat(awaitsCancel).as("no batch was held").isFalse();
    }

    /** A server goes on while its report of the first batch travels. So the second batch waits for the cancel. */
    private final class HeldJournal extends ReadThroughStore {
        /** A write runs without the limit of its statement, so that is taken from the read before it. */
        private final Map<Thread, CallLimit> statements = new ConcurrentHashMap<>();

        HeldJournal(ItemStore engine) {
            super(engine);
        }

        @Override
        public TableDescription describeTable(String table) {
            if (CallLimit.current() instanceof Execution statement) {
                statements.put(Thread.currentThread(), statement);
            }
            return super.describeTable(table);
        }

        @Override
        public WriteResponse write(WriteRequest request) {
            if (awaitsCancel
                    && request instanceof WriteRequest.Put put
                    && AttributeValue.of(1)
                            .equals(put.item().get(RowLog.KEY.partition().name()))) {
                awaitsCancel = false;
                CallLimit statement = statements.get(Thread.currentThread());
                assertThatCode(() -> Eventually.holds(
                                () -> assertThat(statement.reasonToStop(0)).isNotNull()))
                        .doesNotThrowAnyException();
            }
            return super.write(request);
        }
    }
}
