package io.partita.planner.statements.service;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.error.StoreException.Reason;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.statement.StatementGate;
import io.partita.engine.api.statement.StatementOutcome;
import io.partita.engine.api.statement.StatementRequest;
import io.partita.engine.api.statement.TransactionResult;
import io.partita.planner.binder.partiql.ParsedStatement;
import io.partita.planner.statements.service.read.BoundRead;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Statements that are done together or not at all: all of them are checked, and then the store is asked once. */
final class StatementTransaction {
    private final ItemStore store;
    private final List<StatementRequest> requests;
    private final @Nullable RequestToken token;
    private final StatementGate gate;

    /** An item of a table. */
    private record AddressedItem(String table, PrimaryKey key) {}

    StatementTransaction(
            ItemStore store, List<StatementRequest> requests, @Nullable RequestToken token, StatementGate gate) {
        this.store = store;
        this.requests = requests;
        this.token = token;
        this.gate = gate;
    }

    TransactionResult run() {
        List<BoundRequest> bound = new ArrayList<>();
        List<Reason> reasons = new ArrayList<>();
        boolean reads = false;
        boolean writes = false;
        for (int i = 0; i < requests.size(); i++) {
            RequestBinder binder = new RequestBinder(store, requests.get(i));
            ParsedStatement parsed = within(i, () -> checked(binder.parse()));
            reads |= parsed.isRead();
            writes |= !parsed.isRead();
            Reason reason = Reason.NONE;
            try {
                bound.add(within(i, () -> checked(binder.bind(parsed, gate))));
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                    throw failure;
                }
                reason = new Reason(failure);
            }
            reasons.add(reason);
        }
        if (reads && writes) {
            throw StoreException.validation(
                    "ExecuteTransaction API does not support both read and write operations in the same request.");
        }
        if (nameAnItemTwice(bound)) {
            throw StoreException.validation(RefusalTexts.ITEM_TWICE);
        }
        if (bound.size() < requests.size()) {
            throw StoreException.cancelled(reasons);
        }
        return new TransactionResult(reads ? read(bound) : write(bound), reads);
    }

    /** Says which statement is wrong. */
    private static <T> T within(int index, Supplier<T> step) {
        try {
            return step.get();
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.VALIDATION
                    ? StoreException.validation(
                            "Validation failed in TransactStatements[" + index + "]: " + failure.getMessage())
                    : failure;
        }
    }

    private static ParsedStatement checked(ParsedStatement parsed) {
        if (parsed.isReturning()) {
            throw StoreException.validation("RETURNING clause is not supported in ExecuteTransaction.");
        } else if (parsed.index() != null) {
            throw StoreException.validation("Reads on indices are not supported within transactions.");
        }
        return parsed;
    }

    private static BoundRequest checked(BoundRequest bound) {
        if (bound instanceof BoundRequest.Read read && !read.read().namesOnlyKey()) {
            throw StoreException.validation(
                    "Select statements within ExecuteTransaction must specify the primary key in the where clause.");
        }
        return bound;
    }

    static boolean nameAnItemTwice(List<BoundRequest> statements) {
        Set<AddressedItem> places = new HashSet<>();
        return statements.stream()
                .anyMatch(statement ->
                        statement.key() != null && !places.add(new AddressedItem(statement.table(), statement.key())));
    }

    private List<StatementOutcome.Done> read(List<BoundRequest> statements) {
        List<BoundRead> reads = statements.stream()
                .map(statement -> ((BoundRequest.Read) statement).read())
                .toList();
        List<GetRequest> gets = new ArrayList<>(reads.size());
        for (int i = 0; i < reads.size(); i++) {
            gets.add(reads.get(i).ofOnlyItem(statements.get(i).key(), true));
        }
        List<GetResponse> responses = store.transactGet(new TransactGetRequest(gets));
        List<StatementOutcome.Done> outcomes = new ArrayList<>(reads.size());
        for (int i = 0; i < reads.size(); i++) {
            GetResponse response = responses.get(i);
            outcomes.add(new StatementOutcome.Done(
                    statements.get(i).table(), reads.get(i).found(response.item()), response.consumed()));
        }
        return outcomes;
    }

    private List<StatementOutcome.Done> write(List<BoundRequest> statements) {
        List<WriteRequest> writes =
                statements.stream().map(StatementTransaction::request).toList();
        List<WriteResponse> responses;
        try {
            responses =
                    store.transactWrite(new TransactWriteRequest(writes, token)).writes();
        } catch (StoreException failure) {
            throw failure.reasons().isEmpty() ? failure : cancelled(statements, failure.reasons());
        }
        List<StatementOutcome.Done> outcomes = new ArrayList<>(responses.size());
        for (int i = 0; i < responses.size(); i++) {
            outcomes.add(new StatementOutcome.Done(
                    statements.get(i).table(), null, responses.get(i).consumed()));
        }
        return outcomes;
    }

    private static WriteRequest request(BoundRequest statement) {
        return statement instanceof BoundRequest.Check check
                ? check.request()
                : ((BoundRequest.Write) statement).write().request();
    }

    /** The reasons in the words of the statements. */
    private static StoreException cancelled(List<BoundRequest> statements, List<Reason> reasons) {
        List<Reason> told = new ArrayList<>(reasons.size());
        for (int i = 0; i < reasons.size(); i++) {
            StoreException failure = reasons.get(i).failure();
            told.add(
                    failure != null && statements.get(i) instanceof BoundRequest.Write write
                            ? new Reason(write.write().refusal(failure))
                            : reasons.get(i));
        }
        return StoreException.cancelled(told);
    }
}
