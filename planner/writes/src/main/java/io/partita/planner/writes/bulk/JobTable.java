package io.partita.planner.writes.bulk;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.system.WorkTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.queries.access.RowLog;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.bulk.JobState.Part;
import io.partita.planner.writes.bulk.JobState.Phase;
import io.partita.planner.writes.send.WriteKeys;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table of one job. Position 0 has its state, the positions above are a {@link RowLog} of its changes, and those below have the conflicts of each batch. */
public record JobTable(String job, ItemStore store) {
    private static final String POSITION = RowLog.KEY.partition().name();
    private static final String CONFLICTS = "rows";

    /** A conflict keeps this many bytes of its key and of its reason, so that those of a batch fit into an item. */
    private static final int MOST_BYTES = 380;

    /** An item that a job or its undo has left as it was. The place is that in its batch. */
    public record Conflict(boolean isOfUndo, int place, String key, String reason) {}

    public static List<JobTable> all(ItemStore store) {
        return store.listTables().stream()
                .filter(table -> table.startsWith(SystemTable.JOB))
                .sorted()
                .map(table -> new JobTable(table.substring(SystemTable.JOB.length()), store))
                .toList();
    }

    String name() {
        return SystemTable.JOB + job;
    }

    /** Creates the table if it is missing, and returns the state of a job that has not begun. */
    JobState create() {
        try {
            store.createTable(TableDefinition.of(name(), RowLog.KEY));
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_IN_USE) {
                throw failure;
            }
        }
        return new JobState(RowLog.KEY.itemOf(RowLog.key(0)))
                .with(Part.FORMAT, JobState.VERSION)
                .in(Phase.PREPARING);
    }

    /** Whether a server has recorded another user as its creator. */
    boolean isOfOtherUser() {
        String creator = WorkTable.creator(store.describeTable(name()).definition());
        return creator != null && !creator.equals(store.rights(null).user());
    }

    public void drop(boolean ifExists) {
        try {
            store.deleteTable(name());
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            } else if (!ifExists) {
                throw unknown();
            }
        }
    }

    public QueryException unknown() {
        return new QueryException(QueryErrorCode.UNKNOWN_INDEX, "there is no job " + job + "; SHOW JOBS lists them");
    }

    public Optional<JobState> state() {
        Optional<JobState> state;
        try {
            state = item(0).map(JobState::new);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
            return Optional.empty();
        }
        if (state.isPresent() && state.get().number(Part.FORMAT) != JobState.VERSION) {
            throw new QueryException(
                    QueryErrorCode.WRONG_STATE,
                    "a later release has written the job " + job + "; use that release for it");
        }
        return state;
    }

    private Optional<Item> item(long position) {
        return Optional.ofNullable(store.get(new GetRequest(name(), RowLog.key(position), Projection.ALL, true))
                .item());
    }

    /** The write of a state, on condition that the job is still where it was. A job that has not begun has no stored state. */
    WriteRequest replace(JobState former, JobState next) {
        return new WriteRequest.Put(
                name(),
                next.item(),
                WriteOptions.onlyIf(new Condition.And(Stream.of(Part.RUN, Part.NEXT)
                        .map(part -> WriteKeys.unchanged(part.attribute(), former.item()))
                        .toList())));
    }

    /** The write of an item, on condition that no run after the given one has written it. */
    WriteRequest put(Item item, long run) {
        Path owner = Path.of(Part.RUN.attribute());
        return new WriteRequest.Put(
                name(),
                item,
                WriteOptions.onlyIf(new Condition.Or(List.of(
                        new Condition.NotExists(owner),
                        new Condition.Comparison(
                                Condition.Comparator.LESS_OR_EQUAL, owner, Operand.of(AttributeValue.of(run)))))));
    }

    static Item itemOf(long batch, boolean isOfUndo, long run, List<Conflict> conflicts) {
        List<AttributeValue> rows = conflicts.stream()
                .<AttributeValue>map(each -> AttributeValue.of(
                        List.of(AttributeValue.of(each.place()), cut(each.key()), cut(each.reason()))))
                .toList();
        return Item.of(Map.of(
                POSITION,
                AttributeValue.of(position(batch, isOfUndo)),
                Part.RUN.attribute(),
                AttributeValue.of(run),
                CONFLICTS,
                AttributeValue.of(rows)));
    }

    private static AttributeValue cut(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return AttributeValue.of(
                bytes.length <= MOST_BYTES ? text : new String(bytes, 0, MOST_BYTES, StandardCharsets.UTF_8) + "…");
    }

    private static long position(long batch, boolean isOfUndo) {
        return -2 * batch - (isOfUndo ? 1 : 0);
    }

    /** The conflicts that the job or its undo has left in a batch. */
    Stream<Conflict> conflicts(long batch, boolean isOfUndo) {
        return item(position(batch, isOfUndo)).stream().flatMap(JobTable::conflictsIn);
    }

    /** All conflicts. The stream reads only as far as its caller does. */
    public Stream<Conflict> conflicts() {
        return Page.all(this::page).flatMap(page -> page.items().stream()).flatMap(JobTable::conflictsIn);
    }

    private Page page(@Nullable Item start) {
        return store.scan(new ScanRequest(
                name(), null, 0, 1, ReadOptions.DEFAULT.withConsistent(true).startingAfter(start)));
    }

    private static Stream<Conflict> conflictsIn(Item item) {
        boolean isOfUndo =
                ((AttributeValue.NumberValue) item.get(POSITION)).value().longValue() % 2 != 0;
        return !(item.get(CONFLICTS) instanceof AttributeValue.ListValue rows)
                ? Stream.empty()
                : rows.elements().stream()
                        .map(row -> ((AttributeValue.ListValue) row).elements())
                        .map(row -> new Conflict(
                                isOfUndo,
                                ((AttributeValue.NumberValue) row.get(0))
                                        .value()
                                        .intValue(),
                                ((AttributeValue.StringValue) row.get(1)).value(),
                                ((AttributeValue.StringValue) row.get(2)).value()));
    }
}
