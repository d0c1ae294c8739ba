package io.partita.session.client;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.session.wire.Payload;
import io.partita.session.wire.Reply;
import io.partita.session.wire.SessionRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the replies about one statement into what its execution in this process would have given. For one thread at a time. */
final class RemoteExecution {
    private final SessionChannel channel;
    private final Execution execution;
    private final Payload result;
    private Reply.Effects known = Reply.Effects.NONE;

    /** @throws QueryException if the statement has failed */
    RemoteExecution(SessionChannel channel, Execution execution, Reply first) {
        this.channel = channel;
        this.execution = execution;
        this.result = take(first);
    }

    private Payload take(Reply reply) {
        Reply.Effects now = reply.effects();
        // A result that the server has closed has no effects there.
        if (now.tally().requests() >= known.tally().requests()) {
            execution.add(now.tally().since(known.tally()));
            execution.billed(now.readUnits() - known.readUnits(), now.writeUnits() - known.writeUnits());
            for (Execution.Warning warning : known.warnings()) {
                if (!now.warnings().contains(warning)) {
                    execution.withdraw(warning);
                }
            }
            now.warnings().forEach(execution::warn);
            now.settingCalls().forEach(execution::request);
            if (!now.drawn().equals(known.drawn())) {
                execution.drawn().add(now.drawn());
            }
            known = now;
        }
        return reply.orThrow();
    }

    Outcome outcome() {
        return outcome(result);
    }

    private Outcome outcome(Payload one) {
        if (one instanceof Payload.Rows rows) {
            return new Outcome.Rows(new FetchedRows(rows));
        }
        return one instanceof Payload.Count count ? new Outcome.Count(count.items()) : new Outcome.Done();
    }

    List<BatchResult> batch() {
        return ((Payload.Each) result)
                .results().stream()
                        .map(each -> each instanceof Payload.Failed failed
                                ? new BatchResult.Failed(failed.failure().exception())
                                : BatchResult.of(outcome(each)))
                        .toList();
    }

    private final class FetchedRows implements RowCursor {
        private final List<ColumnDescription> columns;
        private Payload.Rows page;
        private int position = -1;
        private boolean isClosed;

        FetchedRows(Payload.Rows first) {
            this.columns = first.columns().all();
            this.page = first;
        }

        @Override
        public List<ColumnDescription> columns() {
            return columns;
        }

        @Override
        public boolean next() {
            while (!isClosed && position + 1 == page.rows().size()) {
                if (page.failure() != null) {
                    throw page.failure().exception();
                } else if (page.rest() == 0) {
                    return false;
                }
                try {
                    page = (Payload.Rows) take(channel.exchange(new SessionRequest.Fetch(page.rest()), execution));
                    position = -1;
                } catch (SessionLost lost) {
                    throw channel.held() == Reply.Held.NOTHING ? lost.ofRead() : lost.ofTransaction();
                }
            }
            position++;
            return !isClosed;
        }

        @Override
        public @Nullable AttributeValue value(int column) {
            return page.rows().get(position).get(column);
        }

        @Override
        public void close() {
            if (!isClosed && page.rest() != 0) {
                channel.release(new SessionRequest.Close(page.rest()));
            }
            isClosed = true;
        }
    }
}
