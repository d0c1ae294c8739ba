package io.partita.planner.statements.service;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.statement.StatementGate;
import io.partita.engine.api.statement.StatementOutcome;
import io.partita.engine.api.statement.StatementRequest;
import io.partita.engine.api.statement.StatementResult;
import io.partita.planner.binder.partiql.ParsedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Statements that have nothing to do with each other; one that fails does so alone. */
final class StatementBatch {
    private final ItemStore store;
    private final List<BatchMember> members;
    private final StatementGate gate;

    /**
     * A member.
     *
     * @param parsed null if it could not be
     * @param bound null until it is bound, and if it could not be
     * @param failure why not, or null
     */
    private record BatchMember(
            StatementRequest request,
            RequestBinder binder,
            @Nullable ParsedStatement parsed,
            @Nullable BoundRequest bound,
            @Nullable StoreException failure) {}

    StatementBatch(ItemStore store, List<StatementRequest> requests, StatementGate gate) {
        this.store = store;
        this.members = requests.stream().map(this::parsed).toList();
        this.gate = gate;
    }

    private BatchMember parsed(StatementRequest request) {
        RequestBinder binder = new RequestBinder(store, request);
        try {
            ParsedStatement parsed = binder.parse();
            if (parsed.isCheck()) {
                throw StoreException.validation("EXISTS is only supported in ExecuteTransaction");
            }
            return new BatchMember(request, binder, parsed, null, null);
        } catch (StoreException failure) {
            return new BatchMember(request, binder, null, null, failure);
        }
    }

    List<StatementOutcome> run() {
        boolean reads = members.stream()
                .anyMatch(member -> member.parsed() != null && member.parsed().isRead());
        boolean writes = members.stream()
                .anyMatch(member -> member.parsed() != null && !member.parsed().isRead());
        if (reads && writes) {
            throw StoreException.validation(
                    "BatchExecuteStatement API does not support both read and write operations in the same request.");
        }
        List<StatementOutcome> outcomes = new ArrayList<>(members.size());
        List<BatchMember> bound = members.stream().map(this::bound).toList();
        if (StatementTransaction.nameAnItemTwice(
                bound.stream().map(BatchMember::bound).filter(Objects::nonNull).toList())) {
            throw StoreException.validation("Provided list of item keys contains duplicates");
        }
        for (BatchMember member : bound) {
            outcomes.add(outcome(member));
        }
        return outcomes;
    }

    private BatchMember bound(BatchMember member) {
        if (member.parsed() == null) {
            return member;
        }
        try {
            BoundRequest bound = member.binder().bind(member.parsed(), gate);
            if (bound instanceof BoundRequest.Read read && !read.read().namesOnlyKey()) {
                throw StoreException.validation(
                        "Select statements within BatchExecuteStatement must specify the primary key in the where clause.");
            }
            return new BatchMember(member.request(), member.binder(), member.parsed(), bound, null);
        } catch (StoreException failure) {
            return new BatchMember(member.request(), member.binder(), member.parsed(), null, failure);
        }
    }

    private StatementOutcome outcome(BatchMember member) {
        String table = member.parsed() == null ? null : member.parsed().table();
        if (member.bound() == null) {
            return new StatementOutcome.Failed(table, member.failure());
        }
        try {
            StatementResult result = new StatementRun(store).run(member.bound(), member.request());
            Item item = result.items().isEmpty() ? null : result.items().get(0);
            return new StatementOutcome.Done(result.table(), item, result.consumed());
        } catch (StoreException failure) {
            return new StatementOutcome.Failed(table, failure);
        }
    }
}
