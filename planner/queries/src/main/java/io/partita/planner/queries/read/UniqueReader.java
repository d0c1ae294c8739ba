package io.partita.planner.queries.read;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.gate.GuardItems;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.Combinations;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.queries.read.context.ReadPaths;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Packing;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds rows by the guards of their unique values. It reads all guards before the first row, so an UPDATE never meets its own results.
 * A change that would outdate the guards of a plan replaces their table, so an absent guard means that no row has the value.
 */
final class UniqueReader {
    private final AccessRead read;
    private final AccessPath.UniqueLookup path;
    private final String guards;
    private final boolean isConsistent;
    private final Set<PrimaryKey> rows = new LinkedHashSet<>();

    private UniqueReader(AccessRead read, AccessPath.UniqueLookup path) {
        this.read = read;
        this.path = path;
        this.guards = path.table().rules().guards().name();
        // Like an index of a SQL table, it shows every acknowledged write unless a hint says otherwise.
        this.isConsistent = read.isConsistent(null) || read.access().consistent() == null;
    }

    static Cursor<Item> open(AccessRead read, AccessPath.UniqueLookup path) {
        return new UniqueReader(read, path).open();
    }

    /** Whether a query of an index that may lag has a guard to try first. */
    static boolean precedesIndex(AccessRead read) {
        return read.access().path() instanceof AccessPath.IndexQuery query
                && query.byGuard() != null
                && !read.context().store().capabilities().consistentIndexes();
    }

    /** Returns the row of that guard, or null if the index has to answer. At such an endpoint, the rows of SDKs have no guards. */
    static @Nullable Item beforeIndex(AccessRead read) {
        if (!precedesIndex(read)) {
            return null;
        }
        TableAccess lookup =
                read.access().by(((AccessPath.IndexQuery) read.access().path()).byGuard());
        try (Cursor<Item> rows = TableReader.open(lookup, read.context(), read.demand())) {
            return rows.next();
        } catch (QueryException failure) {
            if (failure.code() == QueryErrorCode.UNKNOWN_TABLE || failure.isDenial()) {
                return null;
            }
            throw failure;
        }
    }

    private Cursor<Item> open() {
        SqlTable table = path.table();
        try (Cursor<Item> found = items(guards, GuardItems.KEY, guardKeys(), Projection.ALL)) {
            for (Item guard = found.next(); guard != null; guard = found.next()) {
                rows.add(GuardItems.row(guard));
                if (guard.get(GuardItems.SHARED) != null) {
                    addDuplicates(guard);
                }
            }
        } catch (QueryException failure) {
            throw failure.code() == QueryErrorCode.UNKNOWN_TABLE ? withoutGuards() : failure;
        }
        KeySchema key = table.definition().key();
        Projection projection = ReadPaths.of(table, read.access())
                .and(key)
                .and(read.access().remainder())
                .projection();
        return read.qualified(items(table.name(), key, rows, projection));
    }

    private Set<PrimaryKey> guardKeys() {
        Set<PrimaryKey> all = new LinkedHashSet<>();
        read.arguments()
                .ofEachKey(() -> path.values().stream().flatMap(List::stream))
                .forEach(row -> addGuardKeys(all, row));
        return all;
    }

    private void addGuardKeys(Set<PrimaryKey> keys, Arguments arguments) {
        List<List<AttributeValue>> choices = new ArrayList<>();
        long count = 1;
        for (int i = 0; i < path.values().size(); i++) {
            choices.add(spellings(path.parts().get(i), path.values().get(i), arguments));
            count *= choices.get(i).size();
            BatchKeyReader.requireFew(count);
        }

        Combinations.of(choices)
                .forEach(values ->
                        keys.add(new PrimaryKey(path.constraint().pack(new ArrayList<>(values)), GuardItems.NO_ROW)));
    }

    /** A guard has a timestamp as a local time or in UTC. The remainder tells which of their rows qualify. */
    private List<AttributeValue> spellings(KeyPart part, List<Scalar> scalars, Arguments arguments) {
        Set<AttributeValue> spellings = new LinkedHashSet<>();
        for (Scalar scalar : scalars) {
            AttributeValue bound =
                    Objects.requireNonNullElse(scalar.evaluate(Row.EMPTY, arguments), AttributeValue.nullValue());
            for (AttributeValue value : Spread.isSpread(scalar) ? Spread.elements(bound) : List.of(bound)) {
                if (part.type().isTimestamp()) {
                    List<Scalar> time = List.of(new Scalar.Constant(value));
                    spellings.add(Packing.EARLIER.evaluate(time, Row.EMPTY, arguments));
                    spellings.add(Packing.LATER.evaluate(time, Row.EMPTY, arguments));
                } else {
                    spellings.add(value);
                }
            }
        }
        return List.copyOf(spellings);
    }

    /** The protocol may have stored further rows with the value of a guard. Each has a link beside it. */
    private void addDuplicates(Item guard) {
        KeyCondition links = KeyCondition.of(guard.get(GuardItems.VALUE));
        ReadOptions options = ReadOptions.DEFAULT.withConsistent(isConsistent);
        do {
            Page page = read.store().query(new QueryRequest(guards, null, links, true, options), null);
            page.items().forEach(link -> rows.add(GuardItems.row(link)));
            BatchKeyReader.requireFew(rows.size());
            options = options.startingAfter(page.lastKey());
        } while (options.startKey() != null);
    }

    private Cursor<Item> items(String table, KeySchema schema, Set<PrimaryKey> keys, Projection projection) {
        if (keys.size() <= 1) {
            return Cursor.of(keys.stream()
                    .map(key -> read.store()
                            .get(table, key, projection, isConsistent)
                            .item())
                    .filter(Objects::nonNull)
                    .toList());
        }
        BatchRead batch =
                new BatchRead(read.store(), false, read.workers().pause(), schema, table, projection, isConsistent);
        return new BatchedItems(
                        BatchKeyReader.chunks(keys),
                        batch,
                        read.workers(),
                        read.workers().parallelism())
                .opened();
    }

    /** The plan is outdated, unless a client of the protocol has deleted the guard table. */
    private QueryException withoutGuards() {
        SqlTable table = path.table();
        try {
            if (read.context()
                    .store()
                    .describeTable(table.name())
                    .definition()
                    .rules()
                    .equals(table.definition().rules())) {
                return new QueryException(
                        QueryErrorCode.UNKNOWN_TABLE,
                        "the guards of table \"" + table.name() + "\" were deleted; rebuild them with CHECK TABLE "
                                + RuleText.ofName(table.name()));
            }
        } catch (StoreException failure) {
            return QueryException.of(failure);
        }
        return QueryException.of(StoreException.schemaChanged(table.name()));
    }
}
