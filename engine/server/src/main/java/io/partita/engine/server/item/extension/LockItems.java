package io.partita.engine.server.item.extension;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.lock.WaitingThreads;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.call.TagsAnswer;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;

/** Takes a {@link LockRequest} in Base64, and answers in the shape of an answer to ListTagsOfResource. The protocol does not know it. */
public record LockItems(ItemStore store, Resources resources, WaitingThreads threads) implements Operation {
    /** Enough for the most locks with the longest keys. */
    private static final int LONGEST = 3 << 20;

    private static final Member<String> STEP = Member.of("Request", Shapes.TEXT).notNull();
    private static final Structure REQUEST = Structure.of("LockItemsInput", STEP);

    @Override
    public String name() {
        return "LockItems";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        LockRequest request = decode(call.read(REQUEST).require(STEP));
        LockRights rights = new LockRights(store, resources, call.permission());
        rights.refused(request).ifPresent(rights::refuse);
        return new TagsAnswer(Map.of(
                "Answer",
                Base64.getEncoder()
                        .encodeToString(threads.answer(request, store::lock).encode())));
    }

    private static LockRequest decode(String text) {
        if (text.length() > LONGEST) {
            throw StoreException.validation("Request is longer than " + LONGEST + " characters");
        }
        try {
            return LockRequest.decode(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException | StoreException malformed) {
            throw StoreException.validation("Request is malformed: " + malformed.getMessage());
        }
    }
}
