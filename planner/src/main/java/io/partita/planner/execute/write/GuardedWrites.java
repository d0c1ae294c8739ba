package io.partita.planner.execute.write;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.execute.access.KeyValues;
import io.partita.planner.execute.access.pushdown.ConditionTranslator;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.plan.WritePlan.Assignment;
import io.partita.planner.model.plan.WritePlan.Guard;
import io.partita.planner.model.plan.WritePlan.Returned;
import java.util.ArrayList;
import java.util.HashMap;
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
final class GuardedWrites {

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
    GuardedWrites(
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
        this.condition = guard.condition() == null ? null : ConditionTranslator.translate(guard.condition(), arguments);
    }

    /** Keeps attributes that are none of the item, but were made for it, when the item is looked at again. */
    GuardedWrites carrying(Set<String> attributes) {
        carried = Set.copyOf(attributes);
        return this;
    }

    /** Leaves an item unwritten and reports its key if one of these attributes has changed since it was read. */
    GuardedWrites rechecking(Set<String> attributes, Consumer<PrimaryKey> outdated) {
        rechecked = attributes;
        onOutdated = outdated;
        return this;
    }

    /** Reports of each item whether it was written, unless it is to be rechecked. */
    GuardedWrites reporting(BiConsumer<Item, Boolean> listener) {
        onEnd = listener;
        return this;
    }

    /** The write of an item that was found, or null if the predicate cannot be true. */
    @Nullable
    PendingWrite of(Item item) {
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
            PrimaryKey key = KeyValues.of(WriteKeys.schema(table), item);
            if (assignments == null) {
                return new WriteRequest.Delete(
                        table.name(),
                        key,
                        table.guard(new WriteOptions(conditions(List.of()), Images.ofDelete(returned), true)));
            }
            Change change = new UpdateTranslator(item, isWhole, arguments).translate(assignments);
            Condition all = conditions(change.conditions());
            return new WriteRequest.UpdateItem(
                    table.name(),
                    key,
                    change.update(),
                    table.guard(new WriteOptions(all, Images.ofUpdate(returned), true)));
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
            if (failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED) {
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
