package io.partita.planner.writes.schema.older;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.Conversion;
import io.partita.planner.queries.access.RowLog;
import io.partita.planner.writes.schema.change.ChangeContext;
import io.partita.planner.writes.schema.change.ChangeLease;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The item of a journal that decides a draft. It is written once: by the commit, or empty by a client that gives the draft up.
 *
 * @param tables in the order of the numbers of their marks
 * @param end the position after the last rows of the journal
 */
record DraftVerdict(List<Fate> tables, long end, long rows) {

    private static final long POSITION = -1;

    /**
     * What becomes of one table. Guard tables have no mark, and keep their names.
     *
     * @param held its name before the commit
     * @param name its name afterwards; empty if it is dropped
     */
    record Fate(String held, String name, boolean isEmptied, Conversion conversion) {

        boolean isOfGuards() {
            return GuardOwners.isGuardTable(held);
        }

        /** Where it waits while another table of the draft still has its new name. */
        String parked() {
            return SystemTable.FORMER + name;
        }
    }

    /** Writes the empty verdict, unless the journal has one. */
    private static WriteRequest givingUp(String journal) {
        String key = RowLog.KEY.partition().name();
        return new WriteRequest.Put(
                journal,
                Item.of(Map.of(
                        key,
                        AttributeValue.of(POSITION),
                        "tables",
                        AttributeValue.of(List.<AttributeValue>of()),
                        "end",
                        AttributeValue.of(0),
                        "rows",
                        AttributeValue.of(0))),
                new WriteOptions(new Condition.NotExists(Path.of(key)), ReturnValues.NONE, false));
    }

    /** Gives a draft up unless it is committed, and returns what holds for good. */
    static DraftVerdict settle(ChangeContext context, ChangeLease journal) {
        String table = journal.table().name();
        context.send(journal, List.of(givingUp(table)));
        StoredMap item = new StoredMap(Objects.requireNonNull(context.store()
                        .get(new GetRequest(table, RowLog.key(POSITION), Projection.ALL, true))
                        .item())
                .attributes());
        return new DraftVerdict(
                item.documents("tables").stream()
                        .map(fate -> new Fate(
                                fate.text("held"),
                                fate.text("name"),
                                fate.flag("emptied"),
                                Conversion.decode(fate.document("conversion"))))
                        .toList(),
                item.number("end"),
                item.number("rows"));
    }
}
