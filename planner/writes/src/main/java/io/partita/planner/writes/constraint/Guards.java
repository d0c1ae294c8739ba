package io.partita.planner.writes.constraint;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.expression.Values;
import io.partita.engine.api.gate.GuardItems;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The items of the guard table of one table. The id of a constraint and the packed values make the partition key.
 *
 * <ul>
 *   <li>A guard names the row that has a unique value.
 *   <li>A link names a row that refers to a parent, so that a strong read finds all children.
 *   <li>A row that the gate has stored with the unique value of another row has a link too. It gets the guard when that row gives it up.
 *   <li>A stamp is replaced by each new child of a parent. The transaction that deletes the parent depends on it.
 * </ul>
 *
 * <p>Writes that pass no gate, as at Amazon, leave guards and links behind. So each counts only if its row still has the value.
 */
public record Guards(String table) {
    private static final String VALUE = GuardItems.VALUE;
    private static final String WRITE = GuardItems.WRITE;
    private static final String SHARED = GuardItems.SHARED;
    private static final AttributeValue NO_ROW = GuardItems.NO_ROW;

    public static final KeySchema KEY = GuardItems.KEY;

    /** What differs between any two writes of a guard or stamp. */
    static final Set<String> IDENTITY = Set.of(WRITE);

    /** Which row has a value, and whether it is the only one. That stays when a new index begins to stand for the guard. */
    static final Set<String> HOLDER = Set.of(GuardItems.PARTITION, GuardItems.SORT, SHARED);

    /** Those of a table that has some. */
    public static Guards of(SqlTable table) {
        return new Guards(Objects.requireNonNull(table.rules().guards(), "a table without guards")
                .name());
    }

    /** The guard of a unique value, or the stamp of a parent. */
    public ItemId guard(TableConstraint constraint, List<@Nullable AttributeValue> values) {
        return new ItemId(table, new PrimaryKey(constraint.pack(values), NO_ROW));
    }

    public ItemId link(TableConstraint constraint, List<@Nullable AttributeValue> values, PrimaryKey child) {
        return link(guard(constraint, values), child);
    }

    /** The link of a row beside a guard or stamp. */
    public static ItemId link(ItemId guard, PrimaryKey child) {
        return new ItemId(guard.table(), GuardItems.linkKey(guard.key().partition(), child));
    }

    /** The links that belong to a stamp. */
    static KeyCondition links(ItemId stamp) {
        return new KeyCondition(
                stamp.key().partition(), new KeyCondition.Compare(Condition.Comparator.GREATER, NO_ROW));
    }

    /**
     * The write of an item.
     *
     * @param row that it names; null for a stamp
     * @param write differs from that of other transactions
     */
    public static WriteRequest put(ItemId id, @Nullable PrimaryKey row, long write, WriteOptions options) {
        return new WriteRequest.Put(id.table(), Item.of(GuardItems.attributes(id.key(), row, write)), options);
    }

    /** The write that marks a guard whose value other rows may have too. */
    public static WriteRequest share(ItemId guard, long write) {
        return new WriteRequest.UpdateItem(
                guard.table(),
                guard.key(),
                new Update(List.of(
                        new Update.SetTo(Path.of(SHARED), new Update.Constant(AttributeValue.of(true))),
                        new Update.SetTo(Path.of(WRITE), new Update.Constant(AttributeValue.of(write))))),
                WriteOptions.DEFAULT);
    }

    static boolean isShared(Item guard) {
        return guard.get(SHARED) != null;
    }

    static WriteRequest delete(ItemId id) {
        return new WriteRequest.Delete(id.table(), id.key(), WriteOptions.DEFAULT);
    }

    /** The options of a write that returns the guard if there is one already. */
    public static WriteOptions ifAbsent() {
        return new WriteOptions(new Condition.NotExists(Path.of(VALUE)), ReturnValues.NONE, true);
    }

    /** The row that a guard or link names. */
    public static PrimaryKey row(Item item) {
        return GuardItems.row(item);
    }

    /** A test whether an item belongs to one of some constraints. */
    public static Predicate<Item> belongingTo(List<TableConstraint> constraints) {
        List<AttributeValue> beginnings = constraints.stream()
                .map(constraint -> constraint.pack(List.of()))
                .toList();
        return item -> beginnings.stream().anyMatch(beginning -> Values.beginsWith(item.get(VALUE), beginning));
    }
}
