package io.partita.planner.execute.schema.change;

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
import io.partita.planner.execute.access.RowLog;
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

    static final DraftVerdict GIVEN_UP = new DraftVerdict(List.of(), 0, 0);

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

    WriteRequest writeTo(String journal) {
        String key = RowLog.KEY.partition().name();
        List<AttributeValue> fates = tables.stream()
                .<AttributeValue>map(fate -> AttributeValue.of(Map.of(
                        "held",
                        AttributeValue.of(fate.held()),
                        "name",
                        AttributeValue.of(fate.name()),
                        "emptied",
                        AttributeValue.of(fate.isEmptied()),
                        "conversion",
                        fate.conversion().encode())))
                .toList();
        return new WriteRequest.Put(
                journal,
                Item.of(Map.of(
                        key,
                        AttributeValue.of(POSITION),
                        "tables",
                        AttributeValue.of(fates),
                        "end",
                        AttributeValue.of(end),
                        "rows",
                        AttributeValue.of(rows))),
                new WriteOptions(new Condition.NotExists(Path.of(key)), ReturnValues.NONE, false));
    }

    /** Gives a draft up unless it is committed, and returns what holds for good. */
    static DraftVerdict settle(ChangeContext context, ChangeLease journal) {
        String table = journal.table().name();
        context.send(journal, List.of(GIVEN_UP.writeTo(table)));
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
