package io.partita.planner.statements.inspect;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.ListedRows;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.writes.bulk.JobState;
import io.partita.planner.writes.bulk.JobState.Part;
import io.partita.planner.writes.bulk.JobTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rows of SHOW JOBS and SHOW JOB. */
final class JobRows {
    private static final int MOST_CONFLICTS = 100_000;

    private JobRows() {}

    static RowCursor jobs(ItemStore store) {
        List<List<@Nullable AttributeValue>> rows = new ArrayList<>();
        for (JobTable job : JobTable.all(store)) {
            visibleState(job)
                    .ifPresent(state -> rows.add(ShownRows.row(
                            job.job(),
                            state.text(Part.TABLE),
                            state.phase().name().toLowerCase(Locale.ROOT),
                            state.number(Part.ITEMS),
                            state.number(Part.WRITTEN),
                            state.number(Part.UNDONE),
                            state.number(Part.CONFLICTS),
                            state.text(Part.STARTED),
                            state.text(Part.STATEMENT))));
        }
        return new ListedRows(
                List.of(
                        ShownRows.text("job_name"),
                        ShownRows.text("table_name"),
                        ShownRows.text("state"),
                        ShownRows.number("items"),
                        ShownRows.number("written"),
                        ShownRows.number("undone"),
                        ShownRows.number("conflicts"),
                        ShownRows.text("started_at"),
                        ShownRows.text("sql_text")),
                rows);
    }

    private static Optional<JobState> visibleState(JobTable job) {
        try {
            return job.state();
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    static RowCursor conflicts(String name, ItemStore store) {
        JobTable job = new JobTable(name, store);
        if (job.state().isEmpty()) {
            throw job.unknown();
        }
        return new ListedRows(
                List.of(ShownRows.text("step"), ShownRows.text("item_key"), ShownRows.text("reason")),
                job.conflicts()
                        .limit(MOST_CONFLICTS)
                        .sorted(Comparator.comparing(JobTable.Conflict::isOfUndo)
                                .thenComparing(JobTable.Conflict::key))
                        .map(each -> ShownRows.row(each.isOfUndo() ? "undo" : "write", each.key(), each.reason()))
                        .toList());
    }
}
