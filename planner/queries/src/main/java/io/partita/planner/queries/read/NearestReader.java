package io.partita.planner.queries.read;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.access.pushdown.ConditionTranslator;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.context.ReadPaths;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SearchSettings;
import io.partita.planner.values.type.VectorValues;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows that a vector index finds. The index gives only their keys, so the statement sees each row as it sees any other: in its
 * snapshot, with the writes of its transaction, and not if it has expired. If too few pass, it asks for more, and at last reads all rows.
 */
final class NearestReader {

    /** A table of no more rows is also read for those without a vector, if the others are too few. */
    private static final int SMALL_TABLE = 1_000;

    private final AccessRead read;
    private final AccessPath.VectorSearch path;
    private final KeySchema key;

    private NearestReader(AccessRead read, AccessPath.VectorSearch path) {
        this.read = read;
        this.path = path;
        this.key = path.table().definition().key();
    }

    static Cursor<Item> open(AccessRead read, AccessPath.VectorSearch path) {
        NearestReader reader = new NearestReader(read, path);
        AttributeValue vector = path.vector().evaluate(Row.EMPTY, read.arguments());
        float[] floats = Truth.isKnown(vector) ? VectorValues.floats(vector) : null;
        if (floats != null) {
            VectorValues.requireSameLength(path.index().dimensions(), floats.length);
        }
        return floats != null
                        && path.rows().evaluate(Row.EMPTY, read.arguments()) instanceof AttributeValue.NumberValue rows
                        && rows.value().compareTo(BigDecimal.valueOf(SearchRequest.MAX_RESULTS)) <= 0
                ? reader.nearest(floats, rows.value().intValue())
                : reader.exact();
    }

    private Cursor<Item> nearest(float[] vector, int rows) {
        Condition condition = path.searched() == null
                ? SearchConditions.ALWAYS
                : SearchConditions.of(ConditionTranslator.translate(path.searched(), read.arguments()), path.index());
        if (rows <= 0 || condition.equals(SearchConditions.NEVER)) {
            return Cursor.empty();
        }
        return nearest(vector, rows, condition);
    }

    private Cursor<Item> nearest(float[] vector, int rows, Condition condition) {
        // One more row shows whether the last distance is shared with rows that the next term of the order may prefer.
        int first = Math.min(SearchRequest.MAX_RESULTS, path.hasTieBreaker() ? rows + 1 : rows);
        for (int limit = first; ; limit = SearchRequest.MAX_RESULTS) {
            SearchResponse found;
            try {
                found = search(vector, limit, condition);
            } catch (StoreException failure) {
                Condition simpler = SearchConditions.equalities(condition);
                if (failure.code() != ErrorCode.VALIDATION || simpler.equals(condition)) {
                    return exactAfter(failure);
                }
                warn("searches by its equalities alone", failure);
                return nearest(vector, rows, simpler);
            }
            Cursor<Item> items = itemsOf(found, vector, rows, limit);
            if (items != null) {
                return items;
            } else if (limit == SearchRequest.MAX_RESULTS) {
                return exact();
            }
        }
    }

    private SearchResponse search(float[] vector, int limit, Condition condition) {
        SearchRequest request = new SearchRequest(
                path.table().name(),
                path.index().name(),
                vector,
                limit,
                SearchSettings.candidates(read.context().execution().settings()),
                condition.equals(SearchConditions.ALWAYS) ? null : condition,
                Projection.of(key.attributes().stream()
                        .map(each -> Path.of(each.name()))
                        .toList()));
        return read.store().search(request);
    }

    /** The index may be gone or forbidden, or the transaction has to repeat its reads at its commit. */
    private Cursor<Item> exactAfter(StoreException failure) {
        boolean isDenied = failure.code() == ErrorCode.ACCESS_DENIED;
        if (!isDenied && failure.code() != ErrorCode.VALIDATION && failure.code() != ErrorCode.NOT_SUPPORTED) {
            throw QueryException.of(failure);
        }
        // A transaction that may not search fails without a cause, because it has asked no endpoint.
        if (!isDenied && (failure.code() == ErrorCode.VALIDATION || failure.getCause() != null)) {
            warn("compares all rows", failure);
        }
        try {
            return exact();
        } catch (QueryException refusal) {
            throw isDenied ? QueryException.of(failure) : refusal;
        }
    }

    private void warn(String instead, StoreException refusal) {
        read.context()
                .execution()
                .warn(new Execution.Warning(
                        Execution.Warning.PLAIN_PLAN,
                        "the query " + instead + ", because the search of the index \""
                                + path.index().name() + "\" was refused: " + refusal.getMessage()));
    }

    /** Returns null if a nearer row than one of these may be missing, or more rows. */
    private @Nullable Cursor<Item> itemsOf(SearchResponse found, float[] vector, int rows, int limit) {
        Map<PrimaryKey, Integer> ranks = new LinkedHashMap<>();
        Set<PrimaryKey> own = new HashSet<>();
        int rank = 0;
        int lastRank = 0;
        double score = Double.NaN;
        for (SearchResponse.Match match : found.matches()) {
            rank += match.score() == score ? 0 : 1;
            score = match.score();
            ranks.putIfAbsent(key.keyOf(match.item()), rank);
            lastRank = match.isUnseen() ? lastRank : rank;
            if (match.isUnseen()) {
                own.add(key.keyOf(match.item()));
            }
        }
        boolean isFull = found.matches().size() - own.size() >= limit;
        boolean mayLackTies = path.hasTieBreaker() && isFull && limit < SearchRequest.MAX_RESULTS;
        boolean isRanked = path.ranks() && own.isEmpty();
        List<Item> items = new ArrayList<>();
        int certain = 0;
        boolean isBeyondBound = false;
        for (Item item : fetch(List.copyOf(ranks.keySet()), isRanked)) {
            boolean isStored = own.isEmpty() || !own.contains(key.keyOf(item));
            if (read.qualifies(item)) {
                int itemRank = Objects.requireNonNull(ranks.get(key.keyOf(item)));
                items.add(isRanked ? new RankedItem(item, itemRank) : item);
                certain += isStored && !(mayLackTies && itemRank == lastRank) ? 1 : 0;
            } else if (isStored) {
                isBeyondBound |= path.bounds().stream()
                        .anyMatch(bound -> isOf(bound, vector) && !read.isTrue(bound.conjunct(), item));
            }
        }
        if (certain >= rows || isBeyondBound) {
            return Cursor.of(items);
        } else if (isFull) {
            return null;
        }
        return items.size() < rows && path.table().description().size().items() <= SMALL_TABLE
                ? ofSmallTableOr(items)
                : Cursor.of(items);
    }

    private boolean isOf(AccessPath.DistanceBound bound, float[] vector) {
        AttributeValue other = bound.vector().evaluate(Row.EMPTY, read.arguments());
        return Truth.isKnown(other) && Arrays.equals(VectorValues.floats(other), vector);
    }

    /** The read is strong, because an index at Amazon may still have a row that was deleted. */
    private List<Item> fetch(List<PrimaryKey> keys, boolean omitsVector) {
        TableAccess access = read.access();
        Projection needed = ReadPaths.of(path.table(), access)
                .and(key)
                .and(access.remainder())
                .projection();
        BatchRead batch = new BatchRead(
                read.store(),
                keys.size() <= BatchGetRequest.MAX_KEYS,
                read.workers().pause(),
                key,
                path.table().name(),
                omitsVector ? withoutVector(needed) : needed,
                true);
        List<Item> items = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += BatchGetRequest.MAX_KEYS) {
            items.addAll(batch.read(keys.subList(from, Math.min(keys.size(), from + BatchGetRequest.MAX_KEYS))));
        }
        return items;
    }

    private Projection withoutVector(Projection needed) {
        return Projection.of(needed.paths().stream()
                .filter(each -> !each.attribute().equals(path.index().attribute()))
                .toList());
    }

    private Cursor<Item> exact() {
        return TableReader.open(read.access().by(path.exact()), read.context(), read.demand());
    }

    /**
     * All rows that qualify if there are few to look at, and otherwise those that were found. Amazon counts the items of a table only every
     * six hours, so a table that seems small may be of any size.
     */
    private Cursor<Item> ofSmallTableOr(List<Item> found) {
        TableAccess exact = read.access().by(path.exact());
        TableAccess unfiltered = new TableAccess(
                exact.path(),
                null,
                null,
                ReadPaths.filteredHere(path.table(), exact).paths(),
                exact.consistent(),
                exact.estimate(),
                List.of(),
                List.of(),
                exact.hints());
        ReadContext context = read.context().again(read.context().state());
        List<Item> rows = new ArrayList<>();
        try (Cursor<Item> items = TableReader.open(unfiltered, context, new Demand(SMALL_TABLE + 1, false, false))) {
            for (int seen = 0; seen <= SMALL_TABLE; seen++) {
                Item item = items.next();
                if (item == null) {
                    return Cursor.of(rows);
                } else if (read.isTrue(exact.filter(), item) && read.isTrue(exact.remainder(), item)) {
                    rows.add(item);
                }
            }
        } catch (QueryException failure) {
            if (failure.code() != QueryErrorCode.SCAN_REFUSED
                    && failure.code() != QueryErrorCode.BUDGET_EXCEEDED
                    && !failure.isDenial()) {
                throw failure;
            }
        }
        return Cursor.of(found);
    }
}
