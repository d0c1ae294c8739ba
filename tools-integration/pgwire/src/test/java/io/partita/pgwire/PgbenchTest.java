package io.partita.pgwire;

import static io.partita.pgwire.ServedPorts.connect;
import static io.partita.pgwire.ServedPorts.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Pgbench;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("clients")
@Timeout(600)
class PgbenchTest {
    @Test
    void sixteenClientsKeepTheBalances() throws Exception {
        try (ServedPorts ports = new ServedPorts()) {
            PostgresqlListener listener = ports.listen(ports.own(Map.of()));
            Pgbench pgbench = Pgbench.at(listener.address().getPort());
            assertThat(pgbench.run("-i")).contains("done in");
            assertThat(pgbench.run("-c16", "-t50")).contains("800/800");
            for (String mode : List.of("-Mextended", "-Mprepared", "-S")) {
                assertThat(pgbench.run("-n", "-c16", "-t25", mode)).contains("400/400");
            }
            try (Connection connection = connect(listener, "")) {
                String sum = run(connection, "SELECT SUM(delta) FROM pgbench_history");
                assertThat(run(
                                connection,
                                "SELECT COUNT(*) FROM pgbench_history",
                                "SELECT COUNT(*), SUM(abalance) FROM pgbench_accounts",
                                "SELECT SUM(tbalance) FROM pgbench_tellers",
                                "SELECT SUM(bbalance) FROM pgbench_branches"))
                        .isEqualTo("1600 100000,%s %s %s", sum, sum, sum);
            }
        }
    }
}
