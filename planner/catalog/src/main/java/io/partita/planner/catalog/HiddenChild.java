package io.partita.planner.catalog;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Children;
import io.partita.engine.api.request.ChildrenRequest;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.scope.PrefixedStore;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.Map;

/** A table that refers to a parent, and whose schema this user cannot read. A Partita server answers what the parent's writers have to know. */
public record HiddenChild(SqlCatalog catalog, SqlTable table, SqlTable parent) {

    public static boolean isHidden(SqlTable child) {
        return child.description().schemaStatus().fault() != null
                && child.definition().rules().isEmpty();
    }

    /** Its foreign keys to the parent. */
    public List<ForeignKey> keys() {
        return TableRules.of(TableSchema.EMPTY.withRules(ask(Item.EMPTY).rules()))
                .all(ForeignKey.class);
    }

    /** As {@link Children#rows}. */
    public Map<String, List<Item>> rows(Item parentKey) {
        return ask(parentKey).rows();
    }

    /** The answer is about committed tables, also within a draft. */
    private Children ask(Item key) {
        Databases databases = catalog.databases();
        try {
            return PrefixedStore.of(databases.root(), Databases.prefixOf(databases.current()))
                    .children(new ChildrenRequest(table.name(), parent.name(), key));
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /** The refusal of a statement that would have to change such a table, or one of its foreign keys. */
    public static QueryException refusal(SqlTable child, ForeignKey key) {
        return QueryException.of(new StoreException(
                ErrorCode.ACCESS_DENIED,
                "the statement has to follow the foreign key \"" + key.name() + "\" to table \"" + child.name()
                        + "\", but " + child.description().schemaStatus().fault()));
    }
}
