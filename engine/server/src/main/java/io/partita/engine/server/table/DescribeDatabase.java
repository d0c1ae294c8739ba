package io.partita.engine.server.table;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Structure;
import io.partita.engine.server.wire.TableNames;
import java.io.IOException;

/** Reports the settings of a database. Every authenticated caller may ask, because they decide what her statements mean. */
public record DescribeDatabase(ItemStore store) implements Operation {
    private static final String MARK = SystemTable.DATABASE_MARK;
    private static final Member<String> TABLE = Member.of("TableName", TableNames.SHAPE)
            .notNull()
            .with(Constraint.NAME_CHARACTERS)
            .with(Constraint.maxLength(255));
    private static final Structure REQUEST = Structure.of("DescribeDatabaseInput", TABLE);

    @Override
    public String name() {
        return "DescribeDatabase";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        String table = call.read(REQUEST).require(TABLE);
        if (!table.endsWith(MARK)) {
            throw ServiceException.validation("TableName has to end with " + MARK);
        }
        return Answer.of(store.databaseSettings(table.substring(0, table.length() - MARK.length()))
                .encode());
    }
}
