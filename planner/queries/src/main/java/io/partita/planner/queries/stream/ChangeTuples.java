package io.partita.planner.queries.stream;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.pace.GrowingPause;
import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.plans.ChangeSource;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Moments;
import io.partita.planner.values.implicit.ClockReading;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution.Warning;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The rows of {@code CHANGES(table)}. */
public final class ChangeTuples implements Cursor<Row> {
    /** The pause before shards without new records are asked again. It doubles while there are none. */
    private static final GrowingPause PAUSE = GrowingPause.ofMillis(25, 200);

    private final String table;
    private final ChangeRows rows;
    private final ShardMerge merge;
    private final ReadContext context;

    private ChangeTuples(ChangeSource source, ShardMerge merge, ReadContext context) {
        this.table = source.table().name();
        this.rows = new ChangeRows(source.table(), context.execution());
        this.merge = merge;
        this.context = context;
    }

    /**
     * Begins to read the latest stream of a table.
     *
     * @throws QueryException if the table has no stream, or if the stream does not reach back to the time
     */
    public static Cursor<Row> open(ChangeSource source, ReadContext context, Demand demand) {
        if (source.follows() && demand.waitsForEnd()) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "changes with FOLLOW do not end, so they cannot be sorted, grouped, held for a join or written; leave FOLLOW out, or read them in a subquery with LIMIT");
        }
        Instant since = source.since() == null
                ? null
                : Moments.instant(
                        source.since().evaluate(Row.EMPTY, context.arguments()), context.arguments(), "SINCE");
        return asking(context, () -> {
            Streams streams = context.store().streams();
            List<StreamId> all = streams.list(source.table().name());
            if (all.isEmpty()) {
                throw new QueryException(
                        QueryErrorCode.INVALID_STATEMENT,
                        "table \"" + source.table().name() + "\" has no stream; start one with ALTER TABLE "
                                + DefinitionText.name(source.table().name()) + " SET (stream = 'new_and_old')");
            }
            StreamDescription stream = streams.describe(all.get(all.size() - 1));
            ShardMerge.Range range = new ShardMerge.Range(
                    start(source, since, stream, context),
                    ClockReading.STATEMENT_TIMESTAMP.read(context.arguments()),
                    source.follows());
            return new ChangeTuples(source, new ShardMerge(streams, stream, range, ChangeRows::isVisible), context);
        });
    }

    private static ShardPosition start(
            ChangeSource source, @Nullable Instant since, StreamDescription stream, ReadContext context) {
        if (since == null) {
            return source.follows() ? ShardPosition.End.LATEST : ShardPosition.End.TRIM_HORIZON;
        }
        Instant now = ClockReading.STATEMENT_TIMESTAMP.read(context.arguments());
        Instant horizon = now.minus(Streams.RETENTION);
        if (since.isAfter(now)) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE, "SINCE " + since + " is in the future; it is " + now + " now");
        } else if (since.isBefore(horizon) && stream.created().isBefore(horizon)) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE,
                    "a stream keeps changes for " + Streams.RETENTION.toHours() + " hours, so those since " + since
                            + " are not complete; give a time after " + horizon + ", or leave SINCE out");
        }
        return since.isAfter(stream.created()) ? new ShardPosition.Timed(since) : ShardPosition.End.TRIM_HORIZON;
    }

    private static <T extends @Nullable Object> T asking(ReadContext context, Supplier<T> requests) {
        context.execution().checkRunning();
        try {
            return context.execution().apply(requests::get);
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    @Override
    public @Nullable Row next() {
        for (long rounds = 1; ; rounds++) {
            StreamRecord record = asking(context, merge::next);
            if (record != null) {
                return rows.of(record);
            } else if (merge.isOver()) {
                if (!merge.isProvedComplete()) {
                    endWithoutProof();
                }
                return null;
            }
            Duration wait = context.store().streams().isExact() ? PAUSE.after(rounds) : ShardCursor.AMAZON_PAUSE;
            context.workers().pause().inSteps(wait, context.execution());
        }
    }

    /** A query may lag behind a stream, as any reader of it does. A write would do only a part of its work. */
    private void endWithoutProof() {
        String cause = "this endpoint does not show where an open shard of \"" + table
                + "\" ends, and has answered with " + ShardCursor.MOST_EMPTY_PAGES + " empty pages";
        if (context.isOfWrite()) {
            throw new QueryException(
                    QueryErrorCode.WRONG_STATE,
                    cause + ", so the write could miss changes; add LIMIT with the number of rows that you expect");
        }
        context.execution()
                .warn(
                        new Warning(
                                Warning.UNPROVED_END,
                                cause
                                        + ", so later changes may follow; SINCE with FOLLOW reads on, and a stream that is off is read to its end"));
    }

    @Override
    public boolean isReady() {
        return merge.isReady();
    }

    @Override
    public void close() {}
}
