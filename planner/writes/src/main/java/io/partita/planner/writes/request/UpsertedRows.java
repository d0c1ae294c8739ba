package io.partita.planner.writes.request;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.TransactionOptions;
import io.partita.planner.writes.send.WriteKeys;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps ON CONFLICT DO UPDATE from writing a row twice, in the sessions that refuse that. For one execution; must be closed. */
public final class UpsertedRows implements AutoCloseable {

    private final SqlTable table;
    private final boolean isChecked;

    /** The limit of a transaction bounds these keys. */
    private final Set<PrimaryKey> few = new HashSet<>();

    /** Takes their place in a draft; else null. */
    private final @Nullable RowsByKey many;

    UpsertedRows(WritePlan.Put put, Execution execution) {
        this.table = put.table();
        this.isChecked = put.conflict() == WritePlan.Conflict.UPDATE
                && execution.options().dialect().has(Meaning.STRICT_INSERTS)
                && execution.sessionAtomicity() == TransactionOptions.AtomicStatements.ALWAYS;
        this.many = isChecked && execution.isInDraft() ? new RowsByKey(execution) : null;
    }

    boolean isChecked() {
        return isChecked;
    }

    /**
     * Notes a row that is written, and returns its key.
     *
     * @param former the key that the same write has claimed before another client changed that row, or null
     */
    PrimaryKey claim(Item row, @Nullable PrimaryKey former) {
        PrimaryKey key = KeyValues.of(WriteKeys.schema(table), row);
        few.remove(former);
        if (many != null) {
            many.add(key, AttributeValue.nullValue());
        } else if (!few.add(key)) {
            throw twice();
        }
        return key;
    }

    /** Comes after the last write. */
    public void check() {
        if (many != null && many.forEachFirst(row -> {})) {
            throw twice();
        }
    }

    private QueryException twice() {
        return new QueryException(
                QueryErrorCode.MORE_THAN_ONE_ROW,
                "ON CONFLICT DO UPDATE cannot write a row of \"" + table.name()
                        + "\" a second time; remove the duplicates from the new rows, for example with DISTINCT ON");
    }

    @Override
    public void close() {
        if (many != null) {
            many.close();
        }
    }
}
