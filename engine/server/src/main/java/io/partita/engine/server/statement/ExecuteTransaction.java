package io.partita.engine.server.statement;

import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.statement.StatementOutcome;
import io.partita.engine.api.statement.StatementRequest;
import io.partita.engine.api.statement.StatementService;
import io.partita.engine.api.statement.TransactionResult;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.item.request.CapacityWriter;
import io.partita.engine.server.wire.ItemJsonWriter;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs up to 100 statements together or not at all. */
final class ExecuteTransaction implements Operation {
    private static final Structure REQUEST = Structure.of(
            "ExecuteTransactionInput",
            StatementMembers.CLIENT_TOKEN,
            StatementMembers.TRANSACTION,
            CapacityWriter.MEMBER);

    private final StatementService service;
    private final StatementPermissions permissions;
    private final StatementCapacity capacity;

    ExecuteTransaction(StatementService service, StatementPermissions permissions, StatementCapacity capacity) {
        this.service = service;
        this.permissions = permissions;
        this.capacity = capacity;
    }

    @Override
    public String name() {
        return "ExecuteTransaction";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = REQUEST.checked(call.readUnchecked(REQUEST));
        List<StatementRequest> statements = request.require(StatementMembers.TRANSACTION).stream()
                .map(StatementMembers::ofTransaction)
                .toList();
        TransactionResult outcome = service.executeTogether(statements, token(request), permissions.gate(call, name()));
        return json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("Responses");
            if (outcome.isRead()) {
                for (StatementOutcome.Done done : outcome.outcomes()) {
                    json.writeStartObject();
                    ItemJsonWriter.writeMember(json, "Item", done.item());
                    json.writeEndObject();
                }
            }
            json.writeEndArray();
            capacity.writeOfTransaction(json, request, outcome.outcomes());
            json.writeEndObject();
        };
    }

    /** Who repeats a request must ask for the same answer as well. */
    private static @Nullable RequestToken token(Parameters request) {
        String text = request.get(StatementMembers.CLIENT_TOKEN);
        return text == null ? null : new RequestToken(text, request.get(CapacityWriter.MEMBER, "NONE"));
    }
}
