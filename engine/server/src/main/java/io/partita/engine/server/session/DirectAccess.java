package io.partita.engine.server.session;

import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.extension.DraftRights;
import io.partita.engine.server.item.extension.LockRights;
import io.partita.engine.server.item.request.LeadingKey;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.ConditionKey;
import io.partita.engine.server.session.StandingRights.Grounds;
import io.partita.engine.server.session.StandingRights.Right;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says which calls the policies of a user allow by their action, table and partition keys alone. It refuses nothing: where a policy
 * asks for another fact, the operation of the protocol has to decide.
 */
record DirectAccess(SessionEntrance.Tables tables, Permission permission, StandingRights standing) {
    static final String TRANSACTION = "TransactWriteItems";

    boolean allows(GetRequest get) {
        return allows(
                Action.GET_ITEM, get.table(), null, () -> List.of(get.key().partition()), false);
    }

    boolean allows(BatchGetRequest batch) {
        return allows(
                Action.BATCH_GET_ITEM,
                batch.table(),
                null,
                () -> batch.keys().stream().map(PrimaryKey::partition).toList(),
                false);
    }

    /** Whether the user may read any keys of a table, alone or in batches, until a policy changes. */
    boolean allowsAllKeys(String table) {
        return Stream.of(Action.GET_ITEM, Action.BATCH_GET_ITEM)
                .allMatch(action -> allows(action, table, null, List::of, false)
                        && standing.stands(new Right(action, table, null, false), permission.ofUser()));
    }

    boolean allows(QueryRequest query) {
        return allows(
                Action.QUERY,
                query.table(),
                query.index(),
                () -> List.of(query.key().partition()),
                false);
    }

    boolean allows(SearchRequest search) {
        return allows(Action.SEARCH_VECTORS, search.table(), search.index(), List::of, false);
    }

    /** A range may count as a query. */
    boolean allows(ScanRequest scan) {
        return allows(Action.SCAN, scan.table(), scan.index(), List::of, false)
                && (scan.range() == null || allows(Action.QUERY, scan.table(), scan.index(), List::of, false));
    }

    boolean allows(SnapshotRequest snapshot) {
        if (snapshot.indexes() == null) {
            return false;
        }
        for (String table : snapshot.indexes().keySet()) {
            if (!allows(Action.DESCRIBE_TABLE, table, null, List::of, false)) {
                return false;
            }
        }
        return true;
    }

    /** The right to put any row of a table covers the locks that writes take there. */
    boolean allows(LockRequest request) {
        for (Lock lock : request.locks()) {
            boolean isOfWrite = lock.key() != null || lock.mode().isWeak();
            if (!isOfWrite || !allows(Action.PUT_ITEM, lock.table(), null, List::of, true)) {
                return new LockRights(tables.store(), tables.resources(), permission)
                        .refused(request)
                        .isEmpty();
            }
        }
        return true;
    }

    DirectDefinitions ofDefinitions() {
        return new DirectDefinitions(this);
    }

    boolean allows(DraftRequest request) {
        return passes(rights -> rights.check(request));
    }

    boolean allows(TransactWriteRequest commit) {
        RangeReads reads = commit.reads();
        return allowsEach(commit.writes(), true)
                && (commit.publication() == null || passes(rights -> rights.check(commit.publication())))
                && (reads == null
                        || (reads.queries().stream().allMatch(this::allows)
                                && reads.scans().stream().allMatch(this::allows)));
    }

    boolean allows(BatchWriteRequest batch) {
        return batch.writes().stream()
                .allMatch(write -> allows(Action.BATCH_WRITE_ITEM, write.table(), null, () -> partition(write), false));
    }

    boolean allowsEach(List<WriteRequest> writes, boolean inTransaction) {
        for (WriteRequest write : writes) {
            if (!allows(write, inTransaction)) {
                return false;
            }
        }
        return true;
    }

    boolean allows(WriteRequest write, boolean inTransaction) {
        return allows(action(write), write.table(), null, () -> partition(write), inTransaction);
    }

    /** @param partitions the values of the partition key, or none if they are not known */
    private boolean allows(
            Action action,
            String table,
            @Nullable String index,
            Supplier<List<AttributeValue>> partitions,
            boolean inTransaction) {
        Right right = new Right(action, table, index, inTransaction);
        try {
            tables.states().checkUsable(table);
            return standing.stands(right, permission.ofUser()) || decide(right, partitions);
        } catch (ServiceException refused) {
            return false;
        }
    }

    /** Whether a table is a fork, on which the user may do something that names no item. */
    boolean allowsOnFork(Action action, String table) {
        return ForkName.isFork(table)
                && permission.allows(Access.of(action, tables.resources().table(table)));
    }

    private boolean passes(Consumer<DraftRights> check) {
        try {
            check.accept(new DraftRights(tables.store(), tables.resources(), permission));
            return true;
        } catch (ServiceException refused) {
            return false;
        }
    }

    /** @throws ServiceException if the policies refuse */
    private boolean decide(Right right, Supplier<List<AttributeValue>> partitions) {
        Grounds grounds = standing.grounds(right.table(), permission.ofUser());
        AtomicBoolean asksForFact = new AtomicBoolean();
        AtomicBoolean lacksFact = new AtomicBoolean();
        permission.check(Access.of(right.action(), tables.resources().of(right.table(), right.index()), key -> {
            if (key == ConditionKey.ENCLOSING_OPERATION) {
                return right.inTransaction() ? List.of(TRANSACTION) : null;
            }
            asksForFact.set(true);
            List<AttributeValue> known = key == ConditionKey.LEADING_KEYS ? partitions.get() : List.of();
            if (known.isEmpty()) {
                lacksFact.set(true);
                return null;
            }
            return known.stream().map(LeadingKey::text).distinct().toList();
        }));
        if (grounds != null && !asksForFact.get()) {
            standing.keep(right, grounds);
        }
        return !lacksFact.get();
    }

    static Action action(WriteRequest write) {
        if (write instanceof WriteRequest.Put) {
            return Action.PUT_ITEM;
        } else if (write instanceof WriteRequest.UpdateItem) {
            return Action.UPDATE_ITEM;
        }
        return write instanceof WriteRequest.Delete ? Action.DELETE_ITEM : Action.CONDITION_CHECK_ITEM;
    }

    private List<AttributeValue> partition(WriteRequest write) {
        if (write instanceof WriteRequest.Put put) {
            TableDefinition table = tables.store().knownDefinition(put.table());
            AttributeValue value = table == null
                    ? null
                    : put.item().get(table.key().partition().name());
            return value == null ? List.of() : List.of(value);
        } else if (write instanceof WriteRequest.UpdateItem update) {
            return List.of(update.key().partition());
        }
        return List.of((write instanceof WriteRequest.Delete delete ? delete.key() : ((WriteRequest.Check) write).key())
                .partition());
    }
}
