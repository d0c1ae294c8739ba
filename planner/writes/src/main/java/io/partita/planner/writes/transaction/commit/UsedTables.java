package io.partita.planner.writes.transaction.commit;

import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.table.SchemaKinship;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.transaction.item.OwnEntries;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The tables of a transaction, and how they were defined when it first used them. Safe to share between threads. */
public final class UsedTables {
    private final Function<String, TableDescription> catalog;
    private final Map<String, Use> uses = new ConcurrentHashMap<>();

    private final Map<String, List<String>> keyNames = new ConcurrentHashMap<>();

    /** How often the transaction had been flushed into its draft when these uses began. */
    private final int flushes;

    private record Use(TableDescription description, Set<String> indexed) {}

    public UsedTables(Function<String, TableDescription> catalog) {
        this(catalog, 0);
    }

    private UsedTables(Function<String, TableDescription> catalog, int flushes) {
        this.catalog = catalog;
        this.flushes = flushes;
    }

    /** The definition that the table has now. */
    public TableDefinition current(String table) {
        return catalog.apply(table).definition();
    }

    /** The definition by which the items of the transaction were made. */
    public TableDefinition used(String table) {
        return use(table).description().definition();
    }

    /** The partition keys of the global indexes of that definition. */
    public Set<String> indexed(String table) {
        return use(table).indexed();
    }

    /** The attributes of the keys of that definition and of its indexes. */
    public List<String> keyNames(String table) {
        TableDefinition used = used(table);
        return keyNames.computeIfAbsent(
                table,
                first -> Stream.concat(
                                Stream.of(used.key()), used.indexes().stream().map(IndexDefinition::key))
                        .flatMap(key -> OwnEntries.names(key).stream())
                        .distinct()
                        .toList());
    }

    private Use use(String table) {
        Use known = uses.get(table);
        if (known != null) {
            return known;
        }
        TableDescription description = catalog.apply(table);
        Set<String> indexed = new HashSet<>();
        for (IndexDefinition index : description.definition().indexes()) {
            if (index.isGlobal()) {
                indexed.add(index.key().partition().name());
            }
        }
        return uses.computeIfAbsent(table, unused -> new Use(description, indexed));
    }

    /**
     * Refuses a commit to a table that the catalog knows to be replaced, or changed in a way that concerns its writes.
     *
     * @throws QueryException TRANSACTION_CONFLICT, or UNKNOWN_TABLE if the table is gone
     */
    void requireUnchanged(String table) {
        TableDescription then = use(table).description();
        TableDescription now;
        try {
            now = catalog.apply(table);
        } catch (QueryException missing) {
            throw missing.code() == QueryErrorCode.UNKNOWN_TABLE
                    ? CommitFailures.ofMissingTable(Stream.of(table), missing)
                    : missing;
        }
        if (!SchemaKinship.areAkin(then, now)) {
            throw new QueryException(
                    QueryErrorCode.TRANSACTION_CONFLICT,
                    "the table \"" + table + "\" was altered or replaced during the transaction"
                            + CommitFailures.AGAIN);
        }
    }

    /** Lets the next use of a table take its definition of then, unless the transaction has items of it. */
    public void retain(Set<String> tables) {
        uses.keySet().retainAll(tables);
    }

    /** The same uses, with another catalog for those to come. */
    public UsedTables in(Function<String, TableDescription> other) {
        UsedTables moved = new UsedTables(other, flushes);
        moved.uses.putAll(uses);
        return moved;
    }

    /** Begins new uses of the tables that were flushed. These stay as they are, for the savepoints before the flush. */
    public UsedTables flushed(Set<String> tables) {
        UsedTables next = new UsedTables(catalog, flushes + 1);
        next.uses.putAll(uses);
        next.uses.keySet().removeIf(tables::contains);
        return next;
    }

    public boolean wereFlushedSince(UsedTables earlier) {
        return flushes != earlier.flushes;
    }

    /** The uses of a savepoint, with this catalog for those to come. */
    public UsedTables backTo(UsedTables earlier) {
        return earlier.in(catalog);
    }
}
