package io.partita.planner.service;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.statement.StatementGate;
import io.partita.engine.api.statement.StatementOutcome;
import io.partita.engine.api.statement.StatementRequest;
import io.partita.engine.api.statement.StatementResult;
import io.partita.planner.bind.partiql.ParsedStatement;
import java.util.ArrayList;
import java.util.List;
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
     * @param failure why not, or null
     */
    private record BatchMember(
            StatementRequest request,
            RequestBinder binder,
            @Nullable ParsedStatement parsed,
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
            return new BatchMember(request, binder, parsed, null);
        } catch (StoreException failure) {
            return new BatchMember(request, binder, null, failure);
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
        for (BatchMember member : members) {
            outcomes.add(outcome(member));
        }
        return outcomes;
    }

    private StatementOutcome outcome(BatchMember member) {
        ParsedStatement parsed = member.parsed();
        if (parsed == null || member.failure() != null) {
            return new StatementOutcome.Failed(null, member.failure());
        }
        try {
            BoundRequest bound = member.binder().bind(parsed, gate);
            if (bound instanceof BoundRequest.Read read && !read.read().namesOnlyKey()) {
                throw StoreException.validation(
                        "Select statements within BatchExecuteStatement must specify the primary key in the where clause.");
            }
            StatementResult result = new StatementRun(store).run(bound, member.request());
            Item item = result.items().isEmpty() ? null : result.items().get(0);
            return new StatementOutcome.Done(result.table(), item, result.consumed());
        } catch (StoreException failure) {
            return new StatementOutcome.Failed(parsed.table(), failure);
        }
    }
}
