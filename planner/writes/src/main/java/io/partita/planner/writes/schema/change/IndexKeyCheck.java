package io.partita.planner.writes.schema.change;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.RowRewrite;
import io.partita.planner.queries.access.IndexKeys;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.row.Hidden;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Compares the items of a table with the keys of its new indexes. The store builds an index without the items whose values no key can
 * have, and from then on refuses their updates.
 */
final class IndexKeyCheck {
    private final ChangeContext context;
    private final SqlTable table;
    private final List<NewKey> keys = new ArrayList<>();

    /** An attribute that becomes part of the key of an index. */
    private record NewKey(IndexDefinition index, KeyAttribute attribute) {}

    IndexKeyCheck(ChangeContext context, SqlTable before, TableDefinition after, RowRewrite rewrite) {
        this.context = context;
        this.table = before;
        for (IndexDefinition index : IndexWork.missing(after, before.definition())) {
            index.key().attributes().stream()
                    .filter(attribute -> isUnchecked(attribute.name())
                            && !rewrite.unvalidated().contains(index.name())
                            && !rewrite.altered().contains(attribute.name()))
                    .forEach(attribute -> keys.add(new NewKey(index, attribute)));
        }
    }

    /** The indexes of a SQL table on Partita's engine take every value of a declared column. */
    private boolean isUnchecked(String attribute) {
        TableDefinition definition = table.definition();
        return !Hidden.isName(attribute)
                && !definition.key().contains(attribute)
                && definition.indexes().stream().noneMatch(index -> index.key().contains(attribute))
                && !(definition.takesAnyIndexKeys()
                        && (TableTraits.isClosed(definition)
                                || definition.columns().stream()
                                        .anyMatch(column -> column.name().equals(attribute))));
    }

    /**
     * Reads the table. In a SQL table, it then turns each NULL in those attributes into an absent attribute, which means the same there.
     *
     * @throws QueryException INVALID_DEFINITION if an item does not fit
     */
    void run() {
        if (keys.isEmpty()) {
            return;
        }
        try (ChangeLease lease = new ChangeLease(context, table, false)) {
            AtomicBoolean hasNulls = new AtomicBoolean();
            context.forEachPageWithinBudget(
                    table,
                    "checking " + table.name(),
                    lease,
                    items -> items.forEach(item -> {
                        keys.forEach(key -> check(key, item));
                        hasNulls.compareAndSet(false, !nulls(item).isEmpty());
                    }));
            if (hasNulls.get()) {
                context.forEachPage(table, "preparing " + table.name(), lease, items -> removeNulls(lease, items));
            }
        }
    }

    private void check(NewKey key, Item item) {
        String name = RuleText.ofName(key.attribute().name());
        AttributeValue value = item.get(key.attribute().name());
        if (value == null || (value.type() == AttributeType.NULL && table.isSqlTable())) {
            return;
        } else if (value.type() == AttributeType.NULL) {
            throw refusal(key, item, "NULL", removal(name, name + " IS NULL AND " + name + " IS NOT MISSING"));
        } else if (value.type() != key.attribute().type()) {
            throw refusal(
                    key,
                    item,
                    "a " + value.type().words() + ", not a "
                            + key.attribute().type().words() + ",",
                    conversion(key, value));
        } else if (!table.definition().takesAnyIndexKeys()
                && !IndexKeys.fits(key.index().key(), key.attribute(), value)) {
            String hidden = table.isSqlTable() && !context.catalog().isOnEngine()
                    ? ". If only SQL writes the table, CREATE INDEX takes such values after "
                            + TableTraits.declaringSqlWriters(table.name())
                    : "";
            throw KeyValidation.isEmpty(value)
                    ? refusal(key, item, "an empty value", removal(name, "LENGTH(" + name + ") = 0") + hidden)
                    : refusal(
                            key,
                            item,
                            "a value of more than "
                                    + IndexKeys.mostBytes(key.index().key(), key.attribute()) + " bytes",
                            "first shorten such values" + hidden);
        }
    }

    private String conversion(NewKey key, AttributeValue value) {
        AttributeType found = value.type();
        String name = RuleText.ofName(key.attribute().name());
        String condition = "TYPEOF(" + name + ") = '" + found + "'";
        AttributeType wanted = key.attribute().type();
        if (wanted == AttributeType.B || (found != AttributeType.S && found != AttributeType.N)) {
            return "first correct the items with " + condition;
        }
        String otherKey = ". If all items have a " + found.words() + " there, write " + name + " "
                + found.words().toUpperCase(Locale.ROOT) + " in the key";
        if (StoredValue.read(value, wanted) == null) {
            return removal(name, condition + " AND TRY_CAST(" + name + " AS NUMBER) IS NULL")
                    + ", or correct those values" + otherKey;
        }
        return "first run UPDATE " + RuleText.ofName(StoredNames.shown(table.name())) + " SET " + name + " = CAST("
                + name + " AS "
                + (wanted == AttributeType.N ? "NUMBER" : "VARCHAR") + ") WHERE " + condition
                + (wanted == AttributeType.N ? " AND TRY_CAST(" + name + " AS NUMBER) IS NOT NULL" : "") + otherKey;
    }

    private String removal(String name, String condition) {
        return "first run UPDATE " + RuleText.ofName(StoredNames.shown(table.name()))
                + (table.isSqlTable() ? " SET " + name + " = NULL" : " REMOVE " + name) + " WHERE " + condition;
    }

    private QueryException refusal(NewKey key, Item item, String what, String cure) {
        return new QueryException(
                QueryErrorCode.INVALID_DEFINITION,
                RowRoom.name(table, item) + " has " + what + " in "
                        + RuleText.ofName(key.attribute().name()) + ", so the index \""
                        + key.index().name() + "\" would lack it"
                        + (table.isMirror() ? "; at the source of the mirror, " : ", and its updates would fail; ")
                        + cure);
    }

    private List<String> nulls(Item item) {
        return table.definition().takesAnyIndexKeys()
                ? List.of()
                : keys.stream()
                        .map(key -> key.attribute().name())
                        .filter(name -> AttributeValue.nullValue().equals(item.get(name)))
                        .distinct()
                        .toList();
    }

    /** A write that is refused has met a row that another client has given a value, or has deleted. */
    private void removeNulls(ChangeLease lease, List<Item> items) {
        for (String name :
                items.stream().flatMap(item -> nulls(item).stream()).distinct().toList()) {
            Path path = Path.of(name);
            List<@Nullable StoreException> unused = context.send(
                    lease,
                    held -> items.stream()
                            .filter(item -> nulls(item).contains(name))
                            .<WriteRequest>map(item -> new WriteRequest.UpdateItem(
                                    table.name(),
                                    KeyValues.of(table.definition().key(), item),
                                    new Update(List.of(new Update.Remove(path))),
                                    held.guard(WriteOptions.onlyIf(new Condition.HasType(path, AttributeType.NULL)))))
                            .toList());
        }
    }
}
