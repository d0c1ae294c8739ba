package io.partita.planner.queries.access;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ReadThroughStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.table.SchemaKinship;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Sends writes again that the store has refused for the version of a schema, if they are right for the new one too. So a transaction or a
 * long statement outlives a comment, or the heartbeat of a change. Safe for any number of threads.
 */
public final class KindredSchemaStore extends ReadThroughStore {

    private final SqlCatalog catalog;
    private final boolean takesNewColumns;

    /**
     * A store over another.
     *
     * @param takesNewColumns true for a commit. A statement is planned again instead, because it has to see them
     */
    public KindredSchemaStore(ItemStore store, SqlCatalog catalog, boolean takesNewColumns) {
        super(store);
        this.catalog = catalog;
        this.takesNewColumns = takesNewColumns;
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return sent(List.of(request), writes -> super.write(writes.get(0)));
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        return sent(request.writes(), writes -> super.commit(request.withWrites(writes)));
    }

    private <T> T sent(List<WriteRequest> planned, Function<List<WriteRequest>, T> send) {
        List<WriteRequest> writes = planned;
        while (true) {
            try {
                return send.apply(writes);
            } catch (StoreException failure) {
                List<WriteRequest> renewed = failure.isSchemaChanged() ? renewed(writes) : writes;
                if (renewed.equals(writes)) {
                    throw failure;
                }
                writes = renewed;
            }
        }
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        List<WriteOutcome> outcomes = super.writeEach(writes);
        List<WriteRequest> refused = new ArrayList<>(0);
        for (int place = 0; place < writes.size(); place++) {
            if (isRefusal(outcomes.get(place))) {
                refused.add(writes.get(place));
            }
        }
        List<WriteRequest> renewed = refused.isEmpty() ? refused : renewed(refused);
        if (renewed.equals(refused)) {
            return outcomes;
        }
        Iterator<WriteOutcome> later = writeEach(renewed).iterator();
        return outcomes.stream()
                .map(outcome -> isRefusal(outcome) ? later.next() : outcome)
                .toList();
    }

    private static boolean isRefusal(WriteOutcome outcome) {
        return outcome instanceof WriteOutcome.Failed failed && failed.failure().isSchemaChanged();
    }

    /** Returns the writes, each with the version of today if it is right for that. */
    private List<WriteRequest> renewed(List<WriteRequest> writes) {
        Map<Long, UnaryOperator<WriteRequest>> renewals = new HashMap<>();
        return writes.stream()
                .map(write -> renewals.computeIfAbsent(write.options().schemaVersion(), this::renewal)
                        .apply(write))
                .toList();
    }

    private UnaryOperator<WriteRequest> renewal(long version) {
        SqlTable then = version != 0 && catalog.isOnEngine() ? catalog.ofSchemaVersion(version) : null;
        if (then == null || then.isUnsettled(TableIntent.WRITE)) {
            return UnaryOperator.identity();
        }
        try {
            SqlTable now = catalog.fresh(then);
            return SchemaKinship.newColumns(then.description(), now.description())
                    .filter(added -> takesNewColumns || added.isEmpty())
                    .<UnaryOperator<WriteRequest>>map(added -> write -> Collections.disjoint(added, attributes(write))
                            ? write.with(now.guard(write.options()))
                            : write)
                    .orElse(UnaryOperator.identity());
        } catch (QueryException goneOrUnreachable) {
            return UnaryOperator.identity();
        }
    }

    private static Set<String> attributes(WriteRequest write) {
        return write instanceof WriteRequest.Put put
                ? put.item().attributes().keySet()
                : write instanceof WriteRequest.UpdateItem update ? NamedAttributes.of(update.update()) : Set.of();
    }
}
