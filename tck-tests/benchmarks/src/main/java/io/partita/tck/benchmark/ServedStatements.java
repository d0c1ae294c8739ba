package io.partita.tck.benchmark;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The prepared statements of {@link Workload} through a server. */
record ServedStatements(int rows) implements ServerComparison.Section {
    @Override
    public void run(ServerComparison servers) throws Exception {
        servers.load(
                Rows.DEFINITION, "INSERT INTO benchmark VALUES (?, ?, ?)", (insert, row) -> Rows.bind(insert, 0, row));
        AtomicLong fresh = new AtomicLong(rows);
        for (Workload workload : List.of(Workload.POINT, Workload.QUERY, Workload.INSERT)) {
            servers.compare(workload.title(), (connection, seed) -> workload.operation(connection, rows, seed, fresh));
        }
    }
}
