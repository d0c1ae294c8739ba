package io.partita.engine.server.item.transaction;

import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.EntriesShape;
import io.partita.engine.server.wire.EntriesShape.Entry;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import io.partita.engine.server.wire.TableNames;
import java.util.List;

/**
 * The members that transactions of items have and single requests do not.
 *
 * <p>Source: <a
 * href="https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_TransactWriteItems.html">TransactWriteItems</a>.
 */
public final class TransactMembers {
    /** Its characters and its length are looked at later than whether it is there: see {@code ItemMembers.TABLE_NAME}. */
    static final Member<String> TABLE_NAME =
            Member.of("TableName", TableNames.SHAPE).notNull();

    public static final Member<String> CLIENT_TOKEN = Member.of("ClientRequestToken", Shapes.TEXT)
            .with(Constraint.minLength(1))
            .with(Constraint.maxLength(RequestToken.MAX_LENGTH));

    private TransactMembers() {}

    /** The entries, however many there are. */
    static Member<List<Entry>> items(Structure entry) {
        return Member.of("TransactItems", new EntriesShape(entry, TransactWriteRequest.MAX_WRITES))
                .notNull();
    }

    /** The same with the number that there may be. */
    static Member<List<Entry>> bounded(Member<List<Entry>> items) {
        return items.with(Constraint.minLength(1)).with(Constraint.maxLength(TransactWriteRequest.MAX_WRITES));
    }
}
