package io.partita.planner.writes.request;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.RefusalReason;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.ConditionLimits;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.plans.WritePlan.Guard;
import io.partita.planner.plans.WritePlan.Returned;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.access.pushdown.ConditionTranslator;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.writes.send.PendingWrite;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.send.Written;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Updates or deletes of items that have been read, each on condition that the predicate is still true of the item. What
 * the store cannot check itself is evaluated here, on condition that the attributes it depends on are as they were read;
 * if they are not, the item comes back with the failure and is looked at again.
 */
public final class GuardedWrites {
    /** A condition of more operators could pass the 4 KB of an expression. */
    private static final int MOST_OPERATORS = 200;

    private final SqlTable table;
    private final Guard guard;
    private final @Nullable List<Assignment> assignments;
    private final @Nullable Returned returned;
    private final Arguments arguments;
    private final @Nullable Condition condition;
    private BiConsumer<Item, Boolean> onEnd = (item, isWritten) -> {};
    private Set<String> carried = Set.of();
    private Set<String> rechecked = Set.of();
    private Consumer<PrimaryKey> onOutdated = key -> {};

    /**
     * Writes of one statement.
     *
     * @param assignments null for a delete
     */
    public GuardedWrites(
            SqlTable table,
            Guard guard,
            @Nullable List<Assignment> assignments,
            @Nullable Returned returned,
            Arguments arguments) {
        this.table = table;
        this.guard = guard;
        this.assignments = assignments;
        this.returned = returned;
        this.arguments = arguments;
        this.condition = guard.condition() == null ? null : ConditionTranslator.certain(guard.condition(), arguments);
    }

    /** Whether the store should check a condition. Otherwise the item is read, and written on condition that it is unchanged. */
    static boolean isForStore(Condition condition) {
        return ConditionLimits.fits(condition, MOST_OPERATORS);
    }

    /** A write that changes nothing, and fails with the item. It needs the same permission as the given one. */
    static WriteRequest askingForItem(SqlTable table, WriteRequest write) {
        WriteOptions options = table.guard(new WriteOptions(
                new Condition.And(List.of(WriteKeys.exists(table), KeptForm.NEEDS_ITEM)), ReturnValues.NONE, true));
        return write instanceof WriteRequest.UpdateItem update
                ? new WriteRequest.UpdateItem(
                        table.name(),
                        update.key(),
                        new Update(update.update().actions().subList(0, 1)),
                        options)
                : write.with(options);
    }

    /** Keeps attributes that are none of the item, but were made for it, when the item is looked at again. */
    public GuardedWrites carrying(Set<String> attributes) {
        carried = Set.copyOf(attributes);
        return this;
    }

    /** Leaves an item unwritten and reports its key if one of these attributes has changed since it was read. */
    public GuardedWrites rechecking(Set<String> attributes, Consumer<PrimaryKey> outdated) {
        rechecked = attributes;
        onOutdated = outdated;
        return this;
    }

    /** Reports of each item whether it was written, unless it is to be rechecked. */
    public GuardedWrites reporting(BiConsumer<Item, Boolean> listener) {
        onEnd = listener;
        return this;
    }

    /** The write of an item that was found, or null if the predicate cannot be true. */
    public @Nullable PendingWrite of(Item item) {
        if (condition != null && ConditionTranslator.isNever(condition)) {
            return null;
        }
        return new GuardedItem(item, false, () -> PendingWrite.Step.over(Written.NOTHING));
    }

    /**
     * The write of an item that was read whole; over at once if the predicate is not true of it.
     *
     * @param ifGone what happens if the item is not there any more
     */
    PendingWrite.Step start(Item item, Supplier<PendingWrite.Step> ifGone) {
        if (!guard.conjuncts().stream().allMatch(conjunct -> conjunct.isTrue(item, arguments))) {
            return PendingWrite.Step.over(Written.NOTHING);
        }
        return PendingWrite.Step.on(new GuardedItem(item, true, ifGone));
    }

    private final class GuardedItem implements PendingWrite {
        private final Item item;
        private final Supplier<Step> ifGone;
        private final WriteRequest request;

        /** @param isWhole whether all of the item was read, not only what the guard needs */
        GuardedItem(Item item, boolean isWhole, Supplier<Step> ifGone) {
            this.item = item;
            this.ifGone = ifGone;
            this.request = makeRequest(isWhole);
        }

        @Override
        public WriteRequest request() {
            return request;
        }

        private WriteRequest makeRequest(boolean isWhole) {
            Change change = change(new UpdateTranslator(item, isWhole, arguments));
            Condition all = isWhole && KeyedRequest.needsItem(guard.condition(), arguments)
                    ? asRead(change.conditions())
                    : conditions(change.conditions());
            if (isForStore(all)) {
                return request(change, all);
            } else if (!isWhole) {
                return askingForItem(table, request(change, all));
            }
            Change computed = change(new UpdateTranslator(item, true, arguments).computingAll());
            return request(computed, asRead(computed.conditions()));
        }

        private Change change(UpdateTranslator translator) {
            return assignments == null ? Change.NONE : translator.translate(table, assignments);
        }

        private WriteRequest request(Change change, Condition all) {
            PrimaryKey key = KeyValues.of(WriteKeys.schema(table), item);
            return assignments == null
                    ? new WriteRequest.Delete(
                            table.name(), key, table.guard(new WriteOptions(all, Images.ofDelete(returned), true)))
                    : new WriteRequest.UpdateItem(
                            table.name(),
                            key,
                            change.update(),
                            table.guard(new WriteOptions(all, Images.ofUpdate(returned), true)));
        }

        /** The predicate is true of the whole item, so it stays true while the attributes that it reads are unchanged. */
        private Condition asRead(List<Condition> ofChange) {
            Set<Condition> all = new LinkedHashSet<>();
            all.add(WriteKeys.exists(table));
            if (guard.condition() != null) {
                AttributePaths.of(List.of(guard.condition()))
                        .attributes()
                        .forEach(attribute -> all.add(WriteKeys.unchanged(attribute, item)));
            }
            guard.unchanged().forEach(attribute -> all.add(WriteKeys.unchanged(attribute, item)));
            all.addAll(ofChange);
            return all.size() == 1 ? all.iterator().next() : new Condition.And(List.copyOf(all));
        }

        private Condition conditions(List<Condition> ofChange) {
            List<Condition> all = new ArrayList<>();
            all.add(WriteKeys.exists(table));
            if (condition != null && !ConditionTranslator.isAlways(condition)) {
                all.add(condition);
            }
            for (String attribute : guard.unchanged()) {
                all.add(WriteKeys.unchanged(attribute, item));
            }
            all.addAll(ofChange);
            return all.size() == 1 ? all.get(0) : new Condition.And(all);
        }

        private Item withCarried(Item now) {
            if (carried.isEmpty()) {
                return now;
            }
            Map<String, AttributeValue> attributes = new HashMap<>(now.attributes());
            for (String attribute : carried) {
                AttributeValue value = item.get(attribute);
                if (value != null) {
                    attributes.put(attribute, value);
                }
            }
            return Item.of(attributes);
        }

        @Override
        public Step answered(WriteOutcome outcome) {
            if (outcome instanceof WriteOutcome.Failed failed) {
                return failed(failed.failure());
            }
            onEnd.accept(item, true);
            Item image = outcome.response().attributes();
            return Step.over(new Written(
                    1,
                    returned == null || image == null
                            ? List.of()
                            : List.of(returned.outputs().isEmpty() ? image : withCarried(image))));
        }

        private Step failed(StoreException failure) {
            if (failure.refusalReason() == RefusalReason.TOO_MANY_OPERATORS) {
                throw QueryException.of(
                        QueryErrorCode.TRANSACTION_TOO_LARGE,
                        "the statement reads more attributes of an item than one request of the DynamoDB protocol can check, about "
                                + ConditionLimits.MAX_OPERATORS / 2 + "; split it into statements that read fewer",
                        failure);
            } else if (failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED) {
                throw UpdateFailures.of(failure, request);
            }
            Item now = failure.item();
            if (now != null && rechecked.stream().anyMatch(name -> !Objects.equals(now.get(name), item.get(name)))) {
                onOutdated.accept(KeyValues.of(WriteKeys.schema(table), now));
                return Step.over(Written.NOTHING);
            }
            Step step = now == null ? ifGone.get() : start(withCarried(now), ifGone);
            if (step.next() == null) {
                onEnd.accept(item, false);
            }
            return step;
        }
    }
}
