package io.partita.session.service;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.Consumed;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.DrawnNumbers;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.session.StatementEffect;
import io.partita.session.registry.CountedStatement;
import io.partita.session.wire.Failure;
import io.partita.session.wire.Payload;
import io.partita.session.wire.Reply;
import io.partita.session.wire.SessionRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One execution in a server, and its rows until the client has them all. Any thread may stop or measure it. */
final class ServedStatement {
    private static final int FIRST_PAGE_ROWS = 256;
    private static final int MAX_PAGE_ROWS = 1 << 16;
    private static final long PAGE_BYTES = 1 << 20;

    /** Rows that come slowly are sent before their page is full. */
    private static final long PAGE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Execution execution;
    private final long requestBytes;
    private volatile boolean isLate;
    private volatile boolean isTied;
    private @Nullable RowCursor cursor;
    private @Nullable CountedStatement counted;
    private long rowsSent;
    private long maxRows;

    ServedStatement(SessionOptions options, SessionRequest.Settings settings, long requestBytes) {
        this.execution = new Execution(
                options,
                Math.max(0, settings.maxRows()),
                Math.max(0, settings.fetchSize()),
                () -> isLate,
                settings.timeZone());
        execution.continueFrom(new DrawnNumbers(settings.drawn()));
        execution.show(settings.shown());
        execution.setLoadRows(settings.loadRows());
        this.requestBytes = requestBytes;
    }

    Reply.Effects effects() {
        Consumed total = execution.total().consumed();
        return new Reply.Effects(
                execution.tally(),
                execution.warnings(),
                execution.drawn().own(),
                0,
                execution.settingCalls(),
                total.readUnits(),
                total.writeUnits());
    }

    void countAs(CountedStatement statement) {
        counted = statement;
    }

    /** Adds the step that has led to a reply to the registry. */
    void count(Payload reply) {
        if (counted != null) {
            counted.step(rowsOf(reply));
            if (!(reply instanceof Payload.Rows rows) || rows.rest() == 0) {
                counted.finish();
            }
        }
    }

    private static long rowsOf(Payload reply) {
        if (reply instanceof Payload.Rows rows) {
            return rows.failure() == null ? rows.rows().size() : CountedStatement.FAILED;
        } else if (reply instanceof Payload.Each each) {
            return each.results().stream()
                    .mapToLong(one -> Math.max(0, rowsOf(one)))
                    .sum();
        }
        return reply instanceof Payload.Count count
                ? count.items()
                : reply instanceof Payload.Failed ? CountedStatement.FAILED : 0;
    }

    Execution execution() {
        return execution;
    }

    /** Lets the client's departure stop it. Until its plan is known, it may be a change of tables. */
    void tieToClient() {
        isTied = true;
    }

    void stop(Stopper.Cause cause) {
        if (cause == Stopper.Cause.TIME_OUT) {
            isLate = true;
        } else if (cause == Stopper.Cause.CANCEL || isTied) {
            execution.cancel();
        }
    }

    long heldBytes() {
        return requestBytes + SessionLimits.heldBy(execution);
    }

    /** The rows of a write may be its generated keys, which the row limit does not cut. */
    void open(RowCursor rows, StatementEffect effect) {
        cursor = rows;
        maxRows = effect == StatementEffect.READS ? execution.maxRows() : 0;
    }

    /** The next rows. Pages grow, so that a reader of a few rows causes little work. The caller closes a result that has no rest. */
    Payload.Rows page(long number, Function<QueryException, Failure> explained) {
        RowCursor source = Objects.requireNonNull(cursor);
        Payload.Columns columns = new Payload.Columns(rowsSent == 0 ? source.columns() : List.of());
        long most = Math.min(
                MAX_PAGE_ROWS,
                execution.fetchSize() > 0 ? execution.fetchSize() : Math.max(FIRST_PAGE_ROWS, 2 * rowsSent));
        List<List<@Nullable AttributeValue>> rows = new ArrayList<>();
        long began = System.nanoTime();
        long bytes = 0;
        try {
            do {
                if ((maxRows > 0 && rowsSent == maxRows) || !source.next()) {
                    return new Payload.Rows(columns, rows, 0, null);
                }
                List<@Nullable AttributeValue> row = row(source);
                for (AttributeValue value : row) {
                    bytes += Long.BYTES + HeapSize.of(value);
                }
                rows.add(row);
                rowsSent++;
            } while (rows.size() < most && bytes < PAGE_BYTES && System.nanoTime() - began < PAGE_NANOS);
            return new Payload.Rows(columns, rows, number, null);
        } catch (QueryException failure) {
            return new Payload.Rows(columns, rows, 0, explained.apply(failure));
        }
    }

    /** All rows that an entry of a batch has returned. They are in memory already. */
    static Payload.Rows whole(RowCursor returned) {
        try (returned) {
            List<List<@Nullable AttributeValue>> rows = new ArrayList<>();
            while (returned.next()) {
                rows.add(row(returned));
            }
            return new Payload.Rows(new Payload.Columns(returned.columns()), rows, 0, null);
        }
    }

    private static List<@Nullable AttributeValue> row(RowCursor source) {
        @Nullable AttributeValue[] values = new AttributeValue[source.columns().size()];
        long bytes = 0;
        for (int i = 0; i < values.length; i++) {
            values[i] = source.value(i);
            bytes += HeapSize.of(values[i]);
            SessionLimits.checkRow(bytes);
        }
        return Arrays.asList(values);
    }

    void close() {
        if (cursor != null) {
            cursor.close();
        }
    }
}
