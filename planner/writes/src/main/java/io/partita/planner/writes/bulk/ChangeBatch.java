package io.partita.planner.writes.bulk;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.LargeRows;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.writes.send.BulkWrites;
import io.partita.planner.writes.send.OutdatedPlans;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.StoredItems;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes one batch of a job, each change on condition that its item still has the old values. For one thread. */
final class ChangeBatch {
    /** An expression of DynamoDB has at most 4 KB. */
    private static final int MOST_COMPARED = 100;

    private static final WritePlan.ItemKey ANY_KEY = new WritePlan.ItemKey(new Scalar.Missing(), null);
    private static final Set<ErrorCode> REFUSALS = Set.of(
            ErrorCode.ACCESS_DENIED,
            ErrorCode.CONDITIONAL_CHECK_FAILED,
            ErrorCode.THROTTLED,
            ErrorCode.STORAGE_FULL,
            ErrorCode.TRANSACTION_CONFLICT);

    private final SqlTable table;
    private final BulkTarget target;
    private final StoredItems stored;
    private final Map<Integer, String> conflicts = new TreeMap<>();
    private final BitSet inDoubt;
    private int foundDone;

    /**
     * @param inDoubt the places that an earlier run may have written, so that an item with the new values is no conflict. The batch adds those that it
     *     may have written itself, also when it fails
     */
    ChangeBatch(SqlTable table, BulkTarget target, BitSet inDoubt) {
        this.inDoubt = inDoubt;
        this.table = table;
        this.target = target;
        this.stored = new StoredItems(target.context().store());
    }

    /** The reasons why changes were not written, by their places. */
    Map<Integer, String> conflicts() {
        return conflicts;
    }

    /** How many items had their new values already. */
    int foundDone() {
        return foundDone;
    }

    /**
     * Writes the changes, which are given by their places.
     *
     * @param checksRows whether the rules of the table may differ from those under which the changes were computed
     * @throws QueryException if a write has failed for another reason than its item; others may have succeeded
     */
    void write(Map<Integer, ItemChange> changes, boolean checksRows) {
        Predicate<Integer> isReadFirst = place -> inDoubt.get(place) || exceedsCondition(changes.get(place));
        stored.fetch(
                table.name(),
                table.definition().key(),
                changes.keySet().stream()
                        .filter(isReadFirst)
                        .map(changes::get)
                        .map(this::key)
                        .distinct()
                        .toList());
        Map<ItemChange.Kind, Map<Integer, ItemChange>> open = new EnumMap<>(ItemChange.Kind.class);
        changes.forEach((place, change) -> {
            String obstacle = isReadFirst.test(place) ? obstacle(change, current(change)) : null;
            String violation = obstacle == null && checksRows ? violation(change) : null;
            if (violation != null) {
                conflicts.put(place, violation);
            } else if (obstacle == null) {
                open.computeIfAbsent(change.kind(), kind -> new TreeMap<>()).put(place, change);
            } else if (inDoubt.get(place) && obstacle(change.reversed(), current(change.reversed())) == null) {
                foundDone++;
            } else {
                conflicts.put(place, obstacle);
            }
        });
        target.payForReads(stored);
        open.values().forEach(this::send);
    }

    private @Nullable String violation(ItemChange change) {
        try {
            new JobShape(table).check(change, target.context().arguments());
            return null;
        } catch (QueryException failure) {
            return reason(failure);
        }
    }

    /** Tests whether a conflict can escape the condition. No condition sees an added attribute, which a delete would lose. */
    private static boolean exceedsCondition(ItemChange change) {
        return change.after() == null
                || (change.before() != null && change.watched().size() > MOST_COMPARED);
    }

    private PrimaryKey key(ItemChange change) {
        return KeyValues.of(table.definition().key(), change.row());
    }

    private @Nullable Item current(ItemChange change) {
        return stored.peek(new ItemId(table.name(), key(change)));
    }

    /** Why a change does not fit an item, or null if it does. */
    private static @Nullable String obstacle(ItemChange change, @Nullable Item now) {
        if (change.before() == null) {
            return now == null ? null : "the item exists";
        } else if (now == null) {
            return "the item is gone";
        }
        Set<String> differing = ItemChange.differing(change.before(), now);
        differing.removeIf(Hidden::isName);
        if (change.after() != null) {
            differing.retainAll(change.watched());
        }
        return differing.isEmpty() ? null : "changed meanwhile: " + String.join(", ", differing);
    }

    private void send(Map<Integer, ItemChange> changes) {
        Iterator<WriteOutcome> outcomes = attemptInDoubt(changes).iterator();
        changes.forEach((place, change) -> {
            WriteOutcome outcome = outcomes.next();
            String conflict = outcome instanceof WriteOutcome.Failed failed
                    ? reason(change, failed.failure())
                    : takeBackIfOutdated(change, outcome.response().attributes());
            if (conflict != null) {
                conflicts.put(place, conflict);
            }
        });
    }

    /** A change is in doubt from before it is sent until the store has refused it. */
    private List<WriteOutcome> attemptInDoubt(Map<Integer, ItemChange> changes) {
        BitSet earlier = (BitSet) inDoubt.clone();
        changes.keySet().forEach(inDoubt::set);
        List<WriteOutcome> outcomes = attempt(changes.values());
        Iterator<WriteOutcome> each = outcomes.iterator();
        for (int place : changes.keySet()) {
            if (each.next() instanceof WriteOutcome.Failed failed && isRefusal(failed.failure())) {
                inDoubt.set(place, earlier.get(place));
            }
        }
        return outcomes;
    }

    /** The code of an outcome does not settle this, because it may only carry a time-out or a commit with an unknown outcome. */
    private static boolean isRefusal(StoreException outcome) {
        QueryException failure = QueryException.of(outcome);
        return failure.isOfRow()
                || OutdatedPlans.isRefusal(failure)
                || (failure.getCause() instanceof StoreException cause && REFUSALS.contains(cause.code()));
    }

    /** Restores an item that another writer has changed between its read and its write, and returns that conflict. */
    private @Nullable String takeBackIfOutdated(ItemChange change, @Nullable Item replaced) {
        String conflict = replaced == null ? null : obstacle(change, replaced);
        if (conflict == null) {
            return null;
        }
        ItemChange back = change.restoring(replaced);
        return !back.changed().isEmpty() && attempt(List.of(back)).get(0) instanceof WriteOutcome.Failed failed
                ? conflict + "; it was written nevertheless, and not restored: " + reason(back, failed.failure())
                : conflict;
    }

    /** Sends changes of one kind. */
    private List<WriteOutcome> attempt(Collection<ItemChange> changes) {
        ItemStore store = target.rowByRow().apply(plan(changes.iterator().next().kind(), changes));
        return new BulkWrites(target.context().on(store))
                .attempt(changes.stream().map(this::request).toList());
    }

    private String reason(ItemChange change, StoreException refusal) {
        if (refusal.code() == ErrorCode.CONDITIONAL_CHECK_FAILED) {
            return Objects.requireNonNullElse(obstacle(change, refusal.item()), "changed meanwhile");
        }
        return reason(LargeRows.of(refusal, request(change)));
    }

    private static String reason(QueryException failure) {
        if (!failure.isOfRow() || OutdatedPlans.isRefusal(failure)) {
            throw failure;
        }
        return failure.code().sqlState() + ": " + failure.getMessage();
    }

    /** The enforced foreign keys that refer to a table. */
    static List<TableConstraint.ForeignKey> referringKeys(SqlTable table, BulkTarget target) {
        return target.rules()
                .apply(new WritePlan.Delete(table, ANY_KEY, null, false, null))
                .referringKeys();
    }

    /** A plan that is never executed. It tells the constraints what kind of write comes, and to which attributes. */
    private WritePlan plan(ItemChange.Kind kind, Collection<ItemChange> changes) {

        return switch (kind) {
            case DELETE -> new WritePlan.Delete(table, ANY_KEY, null, false, null);
            case INSERT ->
                new WritePlan.Put(
                        table,
                        List.of(),
                        null,
                        RowDefaults.NONE,
                        WritePlan.Conflict.IGNORE,
                        WritePlan.ConflictTarget.KEY,
                        null,
                        null);
            case UPDATE ->
                new WritePlan.Update(
                        table,
                        ANY_KEY,
                        changes.stream()
                                .flatMap(change -> Stream.concat(assigned(change), change.advanced()))
                                .distinct()
                                .<WritePlan.Assignment>map(name -> new WritePlan.Remove(Path.of(name)))
                                .toList(),
                        null,
                        null,
                        false,
                        null);
        };
    }

    /** The constraints compute hidden attributes and generated columns again. */
    private Stream<String> assigned(ItemChange change) {
        return change.changed().stream()
                .filter(name ->
                        !Hidden.isName(name) && !table.rowRules().generated().containsKey(name));
    }

    private WriteRequest request(ItemChange change) {
        WriteOptions options = table.guard(new WriteOptions(
                condition(change), exceedsCondition(change) ? ReturnValues.ALL_OLD : ReturnValues.NONE, true));
        return switch (change.kind()) {
            case DELETE -> new WriteRequest.Delete(table.name(), key(change), options);
            case INSERT -> new WriteRequest.Put(table.name(), table.rowRules().complete(change.row()), options);
            case UPDATE ->
                new WriteRequest.UpdateItem(
                        table.name(),
                        key(change),
                        new Update(Stream.concat(
                                        assigned(change)
                                                .map(name -> action(
                                                        name, change.after().get(name))),
                                        change.advanced()
                                                .map(name -> new Update.Add(Path.of(name), AttributeValue.of(1))))
                                .toList()),
                        options);
        };
    }

    private static Update.Action action(String name, @Nullable AttributeValue value) {
        return value == null
                ? new Update.Remove(Path.of(name))
                : new Update.SetTo(Path.of(name), new Update.Constant(value));
    }

    private Condition condition(ItemChange change) {
        if (change.before() == null) {
            return WriteKeys.notExists(table);
        }
        List<Condition> all = new ArrayList<>(List.of(WriteKeys.exists(table)));
        change.watched().stream()
                .filter(name -> !Hidden.isName(name))
                .limit(MOST_COMPARED)
                .forEach(name -> all.add(WriteKeys.unchanged(name, change.before())));
        return all.size() == 1 ? all.get(0) : new Condition.And(all);
    }
}
