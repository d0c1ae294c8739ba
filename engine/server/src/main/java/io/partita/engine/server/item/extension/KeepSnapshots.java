package io.partita.engine.server.item.extension;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.ListShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;

/** Renews and releases snapshots. Only the client that has opened one knows its id, so no policy is asked. */
public final class KeepSnapshots implements Operation {

    private static final int MOST = 1_000;

    private static final Member<List<String>> RENEW =
            Member.of("Renew", ListShape.of(Shapes.TEXT)).with(Constraint.maxLength(MOST));
    private static final Member<List<String>> RELEASE =
            Member.of("Release", ListShape.of(Shapes.TEXT)).with(Constraint.maxLength(MOST));
    private static final Structure REQUEST = Structure.of("KeepSnapshotsInput", RENEW, RELEASE);

    private final ItemStore store;

    public KeepSnapshots(ItemStore store) {
        this.store = store;
    }

    @Override
    public String name() {
        return "KeepSnapshots";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        request.get(RENEW, List.of()).forEach(id -> store.renew(new Snapshot(id)));
        request.get(RELEASE, List.of()).forEach(id -> store.release(new Snapshot(id)));
        return Answer.EMPTY;
    }
}
