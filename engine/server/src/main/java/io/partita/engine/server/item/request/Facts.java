package io.partita.engine.server.item.request;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.policy.ConditionKey;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What conditions of policies may ask of a request about items.
 *
 * <p>Source: <a
 * href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/specifying-conditions.html">Using IAM policy
 * conditions for fine-grained access control</a>.
 */
public final class Facts {
    private final Map<ConditionKey, List<String>> values = new EnumMap<>(ConditionKey.class);
    private @Nullable Collection<Map<String, AttributeValue>> items;

    /** Collects them; only called if a policy asks. */
    @FunctionalInterface
    public interface Telling {
        /**
         * Tells them.
         *
         * @param definition of the table, or null if there is none of this name
         */
        void tell(@Nullable TableDefinition definition, Facts facts);
    }

    @Nullable
    List<String> values(ConditionKey key) {
        return values.get(key);
    }

    @Nullable
    Collection<Map<String, AttributeValue>> items() {
        return items;
    }

    /** The partition keys of these items. */
    public Facts leadingKeys(@Nullable TableDefinition definition, Collection<Map<String, AttributeValue>> items) {
        return leadingKeys(
                definition == null ? null : definition.key().partition().name(), items);
    }

    /** The values of the partition key in these items. */
    public Facts leadingKeys(@Nullable String partitionKey, Collection<Map<String, AttributeValue>> items) {
        if (partitionKey == null) {
            return this;
        }
        this.items = items;
        Set<String> keys = new LinkedHashSet<>();
        for (Map<String, AttributeValue> item : items) {
            AttributeValue value = item.get(partitionKey);
            if (value != null) {
                keys.add(LeadingKey.text(value));
            }
        }
        values.put(ConditionKey.LEADING_KEYS, List.copyOf(keys));
        return this;
    }

    /** The attributes that are named. */
    public Facts attributes(Collection<String> names) {
        if (!names.isEmpty()) {
            values.put(ConditionKey.ATTRIBUTES, List.copyOf(names));
        }
        return this;
    }

    /** What a read returns of its items, said or not: a request without a projection returns every attribute. */
    public Facts select(Parameters request) {
        String otherwise = request.has(ItemMembers.PROJECTION) || request.has(ItemMembers.ATTRIBUTES_TO_GET)
                ? "SPECIFIC_ATTRIBUTES"
                : given(request, ItemMembers.INDEX_NAME) == null ? "ALL_ATTRIBUTES" : "ALL_PROJECTED_ATTRIBUTES";
        String said = given(request, ItemMembers.SELECT);
        values.put(ConditionKey.SELECT, List.of(said == null ? otherwise : said));
        return this;
    }

    /** Counts the projected attributes of an index as all attributes, which they may be. */
    void selectOfTable() {
        values.replace(ConditionKey.SELECT, List.of("ALL_PROJECTED_ATTRIBUTES"), List.of("ALL_ATTRIBUTES"));
    }

    /** What is read is a count. */
    public Facts selectCount() {
        values.put(ConditionKey.SELECT, List.of("COUNT"));
        return this;
    }

    public Facts returnValues(Parameters request) {
        String said = given(request, ItemMembers.RETURN_VALUES);
        values.put(ConditionKey.RETURN_VALUES, List.of(said == null ? "NONE" : said));
        return this;
    }

    /** Null if the request leaves the member out, or can't have it. */
    private static @Nullable String given(Parameters request, Member<String> member) {
        return request.hasMember(member) ? request.get(member) : null;
    }

    /** The operation that does several things of which this is one. */
    public Facts enclosing(Operation operation) {
        values.put(ConditionKey.ENCLOSING_OPERATION, List.of(operation.name()));
        return this;
    }

    /** What holds for each write of a driver's commit. */
    public void inCommit() {
        values.put(ConditionKey.ENCLOSING_OPERATION, List.of("TransactWriteItems"));
        values.put(ConditionKey.RETURN_VALUES, List.of("NONE"));
    }

    public Facts returnConsumedCapacity(Parameters request) {
        values.put(
                ConditionKey.RETURN_CONSUMED_CAPACITY,
                List.of(request.get(ItemMembers.RETURN_CONSUMED_CAPACITY, "NONE")));
        return this;
    }
}
