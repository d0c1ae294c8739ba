package io.partita.planner.writes.statement;

import io.partita.planner.catalog.Sequences;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.writes.request.IdentityValues;
import io.partita.planner.writes.request.RowDelete;
import io.partita.planner.writes.request.RowPut;
import io.partita.planner.writes.request.RowUpdate;
import io.partita.planner.writes.send.PendingWrite;
import io.partita.planner.writes.send.WriteResult;
import io.partita.planner.writes.send.WriteSender;
import io.partita.planner.writes.send.Written;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Executes writes. */
public final class WriteExecutor {
    private WriteExecutor() {}

    /**
     * Executes a write whose rows are not those of a query.
     *
     * @throws QueryException DUPLICATE_KEY, CONDITION_FAILED, NULL_KEY or another; of several rows the message says which
     *     ones failed and how many are written nevertheless
     */
    public static Written execute(WritePlan write, ReadContext context, Sequences sequences) {
        if (isSingle(write)) {
            IdentityValues numbers = new IdentityValues(sequences, context.execution(), 1);
            PendingWrite one = prepare(write, context.arguments(), numbers);
            numbers.flush();
            return new WriteSender(context).executeOne(one);
        } else if (write instanceof WritePlan.Put put) {
            return new InsertOfValues(put, context, sequences).execute();
        } else if (write instanceof WritePlan.UpdateEach update) {
            return new ChangeStatement(update.table(), context).update(update);
        } else if (write instanceof WritePlan.DeleteEach delete) {
            return new ChangeStatement(delete.table(), context).delete(delete);
        }
        throw new IllegalArgumentException("no write: " + write);
    }

    /**
     * Executes a write of the rows of a query.
     *
     * @throws QueryException as {@link #execute}, or if the query fails
     */
    public static Written execute(WritePlan.PutEach write, RowSource rows, ReadContext context, Sequences sequences) {
        return new InsertOfQuery(write, context, sequences).execute(rows);
    }

    /**
     * Executes a write of the items that a query finds.
     *
     * @throws QueryException as {@link #execute}, or if the query fails
     */
    public static Written execute(WritePlan.EachFound write, Supplier<RowSource> found, ReadContext context) {
        return new ChangeStatement(write.table(), context).change(write, found);
    }

    /** Whether the write is one of one item whose key is known, so that {@link #executeEach} takes it. */
    public static boolean isSingle(WritePlan write) {
        if (write instanceof WritePlan.Put put) {
            return put.items().size() == 1;
        }
        return write instanceof WritePlan.Update || write instanceof WritePlan.Delete;
    }

    /** Whether the write changes at most one item. */
    public static boolean writesOneItem(WritePlan write) {
        WritePlan.Search search = write instanceof WritePlan.UpdateEach update
                ? update.search()
                : write instanceof WritePlan.DeleteEach delete ? delete.search() : null;
        return search == null ? isSingle(write) : search.access().path() instanceof AccessPath.KeyLookup;
    }

    /**
     * Executes a write of one item once for each list of arguments, as if one after another, but many at a time. One
     * that fails does not keep the others from being done, unless the execution has to stop: then those that are left
     * fail with that.
     *
     * @param write for which {@link #isSingle} holds
     * @return what became of each
     */
    public static List<WriteResult> executeEach(
            WritePlan write, ReadContext context, List<Arguments> arguments, Sequences sequences) {
        IdentityValues numbers = new IdentityValues(sequences, context.execution(), arguments.size());
        WriteSender store = new WriteSender(context);
        List<WriteResult> results = new ArrayList<>(arguments.size());
        List<@Nullable PendingWrite> writes = new ArrayList<>();
        long bytes = 0;
        Map<Integer, QueryException> refused = new HashMap<>();
        RowExpression row = write instanceof WritePlan.Put put
                ? RowExpression.of(put.items().get(0))
                : null;
        for (Arguments each : arguments) {
            // Expressions may make large items of small parameters, so the writes are not all prepared first.
            if (bytes >= WriteSender.CHUNK_BYTES) {
                results.addAll(store.execute(writes));
                writes.clear();
                bytes = 0;
            }
            try {
                PendingWrite prepared = row == null
                        ? prepare(write, each, numbers)
                        : new RowPut((WritePlan.Put) write, each, numbers).prepare(row.evaluate(each));
                bytes += prepared == null ? 0 : WriteSender.bytes(prepared);
                writes.add(prepared);
            } catch (QueryException refusal) {
                refused.put(results.size() + writes.size(), refusal);
                writes.add(null);
            }
        }
        numbers.flush();
        results.addAll(store.execute(writes));
        refused.forEach((index, refusal) -> results.set(index, new WriteResult.Failure(refusal)));
        return results;
    }

    private static @Nullable PendingWrite prepare(WritePlan write, Arguments arguments, IdentityValues numbers) {
        return write instanceof WritePlan.Put put
                ? new RowPut(put, arguments, numbers).prepare(put.items().get(0))
                : prepare(write, arguments);
    }

    /** An update or delete; null if there is nothing to do. */
    static @Nullable PendingWrite prepare(WritePlan write, Arguments arguments) {
        if (write instanceof WritePlan.Update update) {
            return new RowUpdate(update, arguments).prepare();
        } else if (write instanceof WritePlan.Delete delete) {
            return new RowDelete(delete, arguments).prepare();
        }
        throw new IllegalArgumentException("no write: " + write);
    }
}
