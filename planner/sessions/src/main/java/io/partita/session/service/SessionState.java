package io.partita.session.service;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.session.SessionFrame;
import io.partita.engine.api.table.DatabaseHome;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.RemovedSettings;
import io.partita.planner.values.session.SessionOptions;
import io.partita.session.ExecutionScope;
import io.partita.session.LocalSession;
import io.partita.session.StatementEffect;
import io.partita.session.registry.CountedStatement;
import io.partita.session.registry.SessionEntry;
import io.partita.session.wire.Messages;
import io.partita.session.wire.Payload;
import io.partita.session.wire.Reply;
import io.partita.session.wire.SessionRequest;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Answers the requests of one session, one at a time, and keeps its transaction and its open results. Any thread may measure it. */
final class SessionState {
    /** About what a decoded value takes on the heap beside its content. */
    private static final long ELEMENT_BYTES = 64;

    private final UserWorkspace workspace;
    private final SessionLimits limits;
    private final Consumer<Execution.Progress> progress;
    private final ServedTransaction transaction;
    private final Messages messages;
    private final SessionEntry entry;
    private final Stopper stopper = new Stopper();

    /** Each page gives its result a new number, so the first entry is the one that was read longest ago. */
    private final NavigableMap<Long, ServedStatement> results = new ConcurrentSkipListMap<>();

    /** What the request takes that is being decoded. */
    private final AtomicLong requestBytes = new AtomicLong();

    private long lastNumber;

    private @Nullable SessionOptions lastAsked;
    private SessionOptions lastGranted = SessionOptions.DEFAULT;

    SessionState(
            Messages messages,
            UserWorkspace workspace,
            SessionLimits limits,
            SessionEntry entry,
            Consumer<SessionFrame> client) {
        this.entry = entry;
        this.messages = messages;
        this.workspace = workspace;
        this.limits = limits;
        this.progress = step -> client.accept(messages.of(step));
        this.transaction = new ServedTransaction(workspace);
    }

    Stopper stopper() {
        return stopper;
    }

    SessionFrame answer(SessionFrame frame) {

        requestBytes.set(3L * frame.body().length);
        try {
            return reply(perform(messages.request(frame, this::makeRoom)));
        } catch (QueryException failure) {
            return failed(failure);
        } catch (StoreException failure) {
            return failed(QueryException.of(failure));
        } catch (StackOverflowError tooDeep) {
            return failed(new QueryException(QueryErrorCode.RECURSION_TOO_DEEP, "the statement is nested too deeply"));
        } finally {
            requestBytes.set(0);
            stopper.watch(null);
            entry.rest(
                    transaction.held() == Reply.Held.NOTHING
                            ? SessionEntry.State.IDLE
                            : SessionEntry.State.IN_TRANSACTION);
        }
    }

    /** The reply to a request whose {@link #answer} has thrown. */
    SessionFrame afterDefect() {
        String message = "the server has failed, and a write may or may not have been done; its log has the cause";
        return failed(new QueryException(QueryErrorCode.OUTCOME_UNKNOWN, message));
    }

    private void makeRoom(int elements) {
        stopper.check();
        if (requestBytes.addAndGet(elements * ELEMENT_BYTES) > limits.heldBytes()) {
            throw new QueryException(
                    QueryErrorCode.MEMORY_EXCEEDED,
                    "the parameters do not fit into the memory of the server; send fewer at a time");
        }
    }

    private SessionFrame failed(QueryException failure) {
        return reply(new Payload.Failed(stopper.explained(failure)));
    }

    private SessionFrame reply(Payload result) {
        ServedStatement statement = stopper.statement();
        if (statement != null) {
            statement.count(result);
        }
        return messages.of(new Reply(
                result,
                statement == null ? Reply.Effects.NONE : statement.effects(),
                new Reply.Standing(
                        transaction.held(),
                        results.size(),
                        isEmpty(),
                        workspace.isOpen() ? workspace.engine().home() : DatabaseHome.NONE)));
    }

    private Payload perform(SessionRequest request) {
        entry.begin(
                request instanceof SessionRequest.Execute execute
                        ? execute.source().text()
                        : null);
        if (request instanceof SessionRequest.Execute execute) {
            return execute(execute);
        } else if (request instanceof SessionRequest.Fetch fetch) {
            return fetch(fetch.result());
        } else if (request instanceof SessionRequest.Explain explain) {
            return explain(explain);
        } else if (request instanceof SessionRequest.Commit commit) {
            SessionOptions options = granted(commit.options());
            return transaction.commit(
                    commit,
                    options,
                    () -> watched(options, SessionRequest.Settings.NONE).execution());
        } else if (request instanceof SessionRequest.Outline) {
            return transaction.outline();
        } else if (request instanceof SessionRequest.Close close) {
            closeResult(close.result());
        } else if (request instanceof SessionRequest.Save save) {
            transaction.save(save.mode(), save.position());
        } else if (request instanceof SessionRequest.Restore restore) {
            transaction.restore(restore.position());

        } else if (request instanceof SessionRequest.Discard) {
            transaction.discard();
        }
        return new Payload.Done();
    }

    private SessionOptions granted(SessionOptions asked) {
        if (!Objects.equals(asked, lastAsked)) {
            lastGranted = limits.granted(asked);
            lastAsked = asked;
        }
        return lastGranted;
    }

    /**
     * Refuses a driver of 0.6.0 in edition 1 or 2. Two statements come in those editions from any connection: a definition with the rules of documents,
     * and the LOCK TABLE by which such a driver waits for a table.
     */
    private PreparedQuery.Source granted(PreparedQuery.Source asked) {
        if (!asked.options().hasDocumentRules()) {
            return asked.with(granted(asked.options()));
        } else if (!asked.text().contains(RuleText.DOCUMENT_RULES_MARK)
                && !asked.text().matches("LOCK TABLE \"[^\"]*\" IN ROW SHARE MODE")) {
            throw RemovedSettings.formerEdition("the edition 1 or 2 of this connection");
        }
        return asked.with(granted(asked.options().withDocumentRules(false)));
    }

    private Payload explain(SessionRequest.Explain request) {
        PreparedQuery query = transaction.prepare(granted(request.source()));
        if (query.parameters().size() != request.parameters().size()) {
            throw new QueryException(QueryErrorCode.PARAMETER_MISMATCH, "a plan needs a value for each parameter");
        }
        return new Payload.Explained(query.explanation(request.parameters()));
    }

    private Payload execute(SessionRequest.Execute request) {
        PreparedQuery.Source source = granted(request.source());

        entry.follow(request.settings().shown());
        ServedStatement statement = watched(source.options(), request.settings());

        return statement
                .execution()
                .apply(() -> run(
                        request.mode().inTransaction()
                                ? transaction.prepare(source)
                                : source.prepareIn(workspace.engine()),
                        request,
                        statement));
    }

    private ServedStatement watched(SessionOptions options, SessionRequest.Settings settings) {
        ServedStatement statement = new ServedStatement(options, settings, requestBytes.getAndSet(0));
        statement.execution().onProgress(progress);
        statement.execution().runIn(entry);
        stopper.watch(statement);
        return statement;
    }

    private Payload run(PreparedQuery query, SessionRequest.Execute request, ServedStatement statement) {
        statement.countAs(new CountedStatement(entry, query, request.parameters(), statement.execution()));
        Plan plan = query.lastPlan();
        StatementEffect effect = StatementEffect.of(plan);
        boolean inTransaction = request.mode().inTransaction();
        boolean isIrrevocable = inTransaction
                && effect == StatementEffect.DEFINES
                && !statement.execution().options().allowsDrafts(query.capabilities());
        if (plan instanceof Plan.Transacting
                || plan instanceof Plan.ChangingSettings
                || plan instanceof Plan.ChangingTemporaryViews
                || plan instanceof Plan.OfPort
                || plan instanceof Plan.RunningBlock
                || (plan instanceof Plan.LockingTables && !inTransaction)
                || isIrrevocable
                || (request.isBatch() && plan instanceof Plan.Reading)) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT, "a session does not take this statement in this kind of request");
        } else if (effect != StatementEffect.DEFINES || inTransaction) {
            statement.tieToClient();
            stopper.watch(statement);
        } else {
            transaction.admit(statement.execution());
        }
        ExecutionScope runner = inTransaction ? transaction.in(request.mode()) : new LocalSession(workspace.engine());
        if (request.isBatch()) {
            return new Payload.Each(runner.executeEach(query, request.parameters(), statement.execution()).stream()
                    .map(this::entry)
                    .toList());
        }
        Outcome outcome = runner.execute(query, request.parameters().get(0), statement.execution());
        if (outcome instanceof Outcome.Rows rows) {
            statement.open(rows.cursor(), effect);
            return page(statement);
        }
        return outcome instanceof Outcome.Count count ? new Payload.Count(count.items()) : new Payload.Done();
    }

    private Payload entry(BatchResult result) {
        if (result instanceof BatchResult.Returned returned) {
            return ServedStatement.whole(returned.rows());
        }
        return result instanceof BatchResult.Failed failed
                ? new Payload.Failed(stopper.explained(failed.failure()))
                : new Payload.Count(((BatchResult.Done) result).items());
    }

    private Payload fetch(long number) {
        ServedStatement statement = results.remove(number);
        if (statement == null) {
            throw new QueryException(
                    QueryErrorCode.LIMIT_EXCEEDED,
                    "the server has closed this result, because a session keeps only " + SessionLimits.OPEN_RESULTS
                            + " open; close the results that you no longer read");
        }
        stopper.watch(statement);
        return page(statement);
    }

    private Payload page(ServedStatement statement) {
        Payload.Rows rows = null;
        try {
            rows = statement.page(++lastNumber, stopper::explained);
            return rows;
        } finally {
            if (rows == null || rows.rest() == 0) {
                statement.close();
            } else {
                keep(rows.rest(), statement);
            }
        }
    }

    private void keep(long number, ServedStatement statement) {
        results.put(number, statement);
        if (results.size() > SessionLimits.OPEN_RESULTS) {
            closeResult(results.firstKey());
        }
    }

    private void closeResult(long number) {
        ServedStatement statement = results.remove(number);
        if (statement != null) {
            statement.close();
            statement.count(new Payload.Done());
        }
    }

    /** Whether the client can go on at another node without a loss. Only between requests. */
    boolean isEmpty() {
        return results.isEmpty() && transaction.held() == Reply.Held.NOTHING;
    }

    long heldBytes() {
        return requestBytes.get() + transaction.heldBytes() + sum(ServedStatement::heldBytes);
    }

    long spilledBytes() {
        return transaction.spilledBytes()
                + sum(statement -> statement.execution().spill(0));
    }

    private long sum(ToLongFunction<ServedStatement> measure) {
        ServedStatement running = stopper.statement();
        long sum = running == null ? 0 : measure.applyAsLong(running);
        for (ServedStatement statement : results.values()) {
            sum += statement == running ? 0 : measure.applyAsLong(statement);
        }
        return sum;
    }

    void close() {
        entry.begin(null);
        try {
            results.keySet().forEach(this::closeResult);
        } finally {
            try (entry) {
                transaction.discard();
            }
        }
    }
}
