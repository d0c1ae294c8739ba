package io.partita.planner.model.names;

import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.TableSamples;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The samples that a plan would profit from if they showed more attributes. Safe to share between threads. */
public final class SampleDependency {
    public static final SampleDependency NONE = new SampleDependency(List.of(), List.of());

    private static final int EARLY_EXECUTIONS = 16;

    private final List<SqlTable> tables;
    private final List<UnsampledName> names;
    private final AtomicLong executions = new AtomicLong();

    SampleDependency(List<SqlTable> tables, List<UnsampledName> names) {
        this.tables = List.copyOf(tables);
        this.names = List.copyOf(names);
    }

    /** The names to look for in the items that the statement reads. */
    public List<UnsampledName> names() {
        return names;
    }

    /**
     * Renews the samples before an execution. A changed sample changes the version of the catalog, so the statement is
     * planned again. The intervals double, because a missing name may never appear.
     */
    public void renew(TableSamples samples) {
        if (!tables.isEmpty()) {
            long execution = executions.incrementAndGet();
            if (execution <= EARLY_EXECUTIONS || Long.bitCount(execution) == 1) {
                tables.forEach(table -> samples.recent(table, true));
            }
        }
    }
}
