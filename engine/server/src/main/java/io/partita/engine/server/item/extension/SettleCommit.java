package io.partita.engine.server.item.extension;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.transaction.TransactMembers;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;

/**
 * Settles the commit of a lost session: it succeeds if the commit has happened, and otherwise fails as a false condition does. The protocol
 * does not know it. It needs no permission, because only the client of that session knows the token.
 */
public record SettleCommit(ItemStore store) implements Operation {
    private static final Structure REQUEST = Structure.of("SettleCommitInput", TransactMembers.CLIENT_TOKEN);

    @Override
    public String name() {
        return "SettleCommit";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        if (!store.settle(new RequestToken(call.read(REQUEST).get(TransactMembers.CLIENT_TOKEN, "")))) {
            throw new ServiceException(ErrorType.CONDITIONAL_CHECK_FAILED, "The commit has not happened");
        }
        return json -> {
            json.writeStartObject();
            json.writeEndObject();
        };
    }
}
