package io.partita.planner.statements.service.read;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.statement.StatementAccess;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.binder.partiql.NamedTarget;
import io.partita.planner.binder.partiql.PartiqlRead;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a SELECT reads.
 *
 * @param reads one after the other; empty for a scan
 * @param where the whole condition, or null for none
 * @param ascending the direction in each item collection
 * @param ordering the attributes that ORDER BY names
 */
public record BoundRead(
        NamedTarget target,
        List<KeyedRead> reads,
        @Nullable Condition where,
        boolean ascending,
        Set<String> ordering,
        Output output) {

    public BoundRead {
        reads = List.copyOf(reads);
    }

    /**
     * Splits a SELECT into its reads, in the order that it asks for.
     *
     * @param where its WHERE as a condition of the store
     */
    public static BoundRead of(PartiqlRead read, @Nullable Condition where) {
        KeySchema key = read.target().key();
        List<KeyedRead> reads = new ArrayList<>(where == null ? List.of() : new KeyDecomposition(key).reads(where));
        Map<String, Boolean> order = read.fullOrder();
        boolean ascending =
                order.isEmpty() || (key.sort() != null && order.get(key.sort().name()));
        if (!order.isEmpty()) {
            reads.sort(KeyedRead.order(order.getOrDefault(key.partition().name(), true), ascending));
        }
        return new BoundRead(
                read.target(), reads, where, ascending, read.order().keySet(), new Output(read.outputs()));
    }

    /** The values of the partition key that are read; none for a scan. */
    public List<AttributeValue> partitions() {
        return reads.stream().map(KeyedRead::partition).distinct().toList();
    }

    public boolean isScan() {
        return reads.isEmpty();
    }

    /** The key of the only item that can be read, or null if there may be more, or an index is read. */
    public @Nullable PrimaryKey onlyKey() {
        if (target.index() != null || reads.size() != 1) {
            return null;
        }
        KeyedRead read = reads.get(0);
        AttributeValue sort = read.sortValue();
        return target.key().hasSort() == (sort != null) ? new PrimaryKey(read.partition(), sort) : null;
    }

    /** Whether WHERE gives the whole key of one item and nothing else. On an index, that includes the key of the table. */
    public boolean namesOnlyKey() {
        if (reads.size() != 1 || (target.key().hasSort() && reads.get(0).sortValue() == null)) {
            return false;
        }
        List<KeyAttribute> others = target.table().key().attributes().stream()
                .filter(attribute -> !target.key().contains(attribute.name()))
                .toList();
        return Set.copyOf(rest()).size() == others.size()
                && others.stream()
                        .allMatch(attribute -> rest().stream()
                                .anyMatch(term -> KeyConditionTerms.equalities(attribute, term)
                                                .size()
                                        == 1));
    }

    /** What else must hold for the only item. */
    public List<Condition> rest() {
        return reads.get(0).rest();
    }

    /** Reads the only item, with what {@link #found} looks at. */
    public GetRequest ofOnlyItem(PrimaryKey key, boolean consistent) {
        return new GetRequest(target.table().name(), key, projection(new Condition.And(rest())), consistent);
    }

    /** What the statement answers if this is the only item, or null for nothing. */
    public @Nullable Item found(@Nullable Item item) {
        return item != null && new Condition.And(rest()).test(item) ? output.of(item) : null;
    }

    /** Whole attributes, of which the output takes what it needs, and those of what is tested here. */
    Projection projection(@Nullable Condition test) {
        if (output.isEverything() && fetched(test).isEmpty()) {
            return Projection.ALL;
        }
        Set<String> names = new LinkedHashSet<>(output.isEverything() ? target.projected() : output.attributes());
        if (test != null) {
            names.addAll(NamedAttributes.of(test));
        }
        return Projection.of(names.stream().map(Path::of).toList());
    }

    /** The attributes that a test reads and a local index lacks, which the store fetches from the table. */
    List<String> fetched(@Nullable Condition test) {
        return test == null ? List.of() : target.unprojected(NamedAttributes.of(test));
    }

    public StatementAccess access() {
        return access(false);
    }

    /**
     * What policies look at.
     *
     * @param showsItemOnFailure whether it is the condition of an EXISTS whose failure comes with the whole item
     */
    public StatementAccess access(boolean showsItemOnFailure) {
        Set<String> attributes = new LinkedHashSet<>(output.attributes());
        if (where != null) {
            attributes.addAll(NamedAttributes.of(where));
        }
        attributes.addAll(ordering);
        return new StatementAccess(
                StatementAccess.Action.SELECT,
                target.table().name(),
                target.indexName(),
                target.table().indexKeyNames(target.indexName()),
                isScan(),
                partitions(),
                attributes,
                showsItemOnFailure || output.isEverything(),
                ReturnValues.NONE,
                showsItemOnFailure);
    }
}
