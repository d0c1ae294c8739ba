package io.partita.planner.catalog.names;

import io.partita.engine.api.expression.Path;
import io.partita.planner.catalog.sample.TableSamples;
import io.partita.planner.catalog.table.SqlTable;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The samples that a plan would profit from if they showed more attributes. Safe to share between threads. */
public final class SampleDependency {
    public static final SampleDependency NONE =
            new SampleDependency(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), false);

    private static final int EARLY_EXECUTIONS = 16;

    private final List<SqlTable> tables;
    private final List<SqlTable> followed;
    private final List<SqlTable> undeclared;
    private final List<UnsampledName> names;
    private final List<Path> assigned;
    private final List<ComputedMember> computed;
    private final boolean groupsUndeclared;
    private final AtomicLong executions = new AtomicLong();

    SampleDependency(
            List<SqlTable> tables,
            List<SqlTable> followed,
            List<SqlTable> undeclared,
            List<UnsampledName> names,
            List<Path> assigned,
            List<ComputedMember> computed,
            boolean groupsUndeclared) {
        this.computed = computed;
        this.assigned = assigned;
        this.groupsUndeclared = groupsUndeclared;
        this.undeclared = List.copyOf(undeclared);
        this.tables = List.copyOf(tables);
        this.followed = List.copyOf(followed);
        this.names = List.copyOf(names);
    }

    /** Whether the statement makes groups or distinct rows of values whose types may vary. */
    public boolean groupsUndeclared() {
        return groupsUndeclared;
    }

    /** The SQL tables of which the statement names an attribute that is no declared column. */
    public List<SqlTable> withUndeclaredNames() {
        return undeclared;
    }

    /** The names to look for in the items that the statement reads. */
    public List<UnsampledName> names() {
        return names;
    }

    /** The ways into maps that each execution has to check. */
    public List<ComputedMember> computed() {
        return computed;
    }

    /** Paths that the statement assigns. Among them are all that the sample lacks. */
    public List<Path> assigned() {
        return assigned;
    }

    /**
     * Renews the samples before an execution. A changed sample changes the version of the catalog, so the statement is
     * planned again. The intervals double, because a missing name may never appear.
     */
    public void renew(TableSamples samples) {
        followed.forEach(samples::renewAnswers);
        if (!tables.isEmpty()) {
            long execution = executions.incrementAndGet();
            if (execution <= EARLY_EXECUTIONS || Long.bitCount(execution) == 1) {
                tables.forEach(table -> samples.recent(table, true));
            }
        }
    }
}
