package io.partita.planner.plans.path;

import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.table.VectorIndex;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a statement reaches a table: exactly one of these. All key values are constant scalars, evaluated when
 * the statement is executed; a value that does not have the key's type then matches nothing.
 */
public sealed interface AccessPath {

    /**
     * A table or index that a path reads.
     *
     * @param index null for the table itself
     * @param readsGuards whether the path also reads the guard table
     */
    record Target(SqlTable table, @Nullable String index, boolean readsGuards) {
        public Target(SqlTable table, @Nullable String index) {
            this(table, index, false);
        }
    }

    /** All that it reads. */
    default List<Target> targets() {
        if (this instanceof KeyLookup lookup) {
            return List.of(new Target(lookup.table(), null));
        } else if (this instanceof BatchKeyLookup lookup) {
            return List.of(new Target(lookup.table(), null));
        } else if (this instanceof UniqueLookup lookup) {
            return List.of(new Target(lookup.table(), null, true));
        } else if (this instanceof KeyQuery query) {
            return withRivals(new Target(query.table(), null));
        } else if (this instanceof IndexQuery query) {
            return withRivals(new Target(query.table(), query.index()));
        } else if (this instanceof SegmentedScan scan) {
            return List.of(new Target(scan.table(), scan.index()));
        } else if (this instanceof KeyRange range) {
            return withRivals(
                    new Target(range.key().target().table(), range.key().index()));
        } else if (this instanceof VectorSearch search) {
            return Stream.concat(Stream.of(new Target(search.table(), null)), search.exact().path().targets().stream())
                    .distinct()
                    .toList();
        } else if (this instanceof Union union) {
            return union.parts().stream()
                    .flatMap(part -> part.path().targets().stream())
                    .toList();
        }
        return this instanceof FanOut fanOut
                ? fanOut.branches().stream()
                        .flatMap(branch -> branch.targets().stream())
                        .toList()
                : List.of();
    }

    private List<Target> withRivals(Target own) {
        Rival rival = rival();
        return rival == null
                ? List.of(own)
                : Stream.concat(
                                Stream.of(own),
                                rival.choices().stream().flatMap(choice -> choice.path().targets().stream()))
                        .toList();
    }

    /** The paths that it races, or null. */
    default @Nullable Rival rival() {
        return null;
    }

    /** The same with other rivals. Only one query or range can race, so any other path stays as it is. */
    default AccessPath withRival(@Nullable Rival other) {
        return this;
    }

    /** Whether it reads entries or guards, and then their items by key. */
    default boolean fetchesItems() {
        return this instanceof UniqueLookup
                || (this instanceof FanOut fanOut && fanOut.branches().get(0).fetchesItems())
                || (this instanceof Union union
                        && union.parts().stream().anyMatch(part -> part.path().fetchesItems()));
    }

    /** Whether no condition narrows it, so that only a limit ends it before the last entry of its table or index. */
    default boolean spansAll() {
        return this instanceof SegmentedScan
                || (this instanceof KeyRange path
                        && path.range().width() == 0
                        && !path.range().excludesNull());
    }

    /** How much of the table it may read. */
    default Reach reach() {
        return Reach.EQUALITY;
    }

    /** One item by its primary key: GetItem. */
    record KeyLookup(
            SqlTable table, Scalar partition, @Nullable Scalar sort) implements AccessPath {}

    /**
     * Items by their primary keys: BatchGetItem, 100 a request, in parallel. The keys are the product of the
     * partition and sort values of each group; equal keys are read once.
     */
    record BatchKeyLookup(SqlTable table, List<KeyGroup> groups) implements AccessPath {
        public BatchKeyLookup {
            groups = List.copyOf(groups);
        }
    }

    /** The product of some partition key values and some sort key values (none in a table without a sort key). */
    record KeyGroup(List<Scalar> partitions, List<Scalar> sorts) {
        public KeyGroup {
            partitions = List.copyOf(partitions);
            sorts = List.copyOf(sorts);
        }
    }

    /**
     * Rows by the values of a unique constraint that has no index: their guards by key, and then the items that these name.
     *
     * @param values for each column of the constraint; the product of them is looked up
     */
    record UniqueLookup(SqlTable table, TableConstraint.Unique constraint, List<List<Scalar>> values)
            implements AccessPath {
        public UniqueLookup {
            values = List.copyOf(values);
        }

        public List<KeyPart> parts() {
            return table.rowRules().uniques().get(constraint.name()).parts();
        }

        /** How many guards it is expected to read. */
        public double combinations() {
            return values.stream().mapToDouble(KeyMatch::count).reduce(1, (a, b) -> a * b);
        }
    }

    /** A range of one item collection of the table: Query. */
    record KeyQuery(
            SqlTable table,
            QueryRange range,
            boolean ascending,
            @Nullable Rival rival) implements AccessPath {
        public KeyQuery(SqlTable table, QueryRange range, boolean ascending) {
            this(table, range, ascending, null);
        }

        @Override
        public KeyQuery withRival(@Nullable Rival other) {
            return new KeyQuery(table, range, ascending, other);
        }
    }

    /**
     * A range of one item collection of an index: Query.
     *
     * @param fetchesItems whether the items are then read from the table by key, in batches, because the index does
     *     not hold all the attributes that are needed
     */
    record IndexQuery(
            SqlTable table,
            String index,
            QueryRange range,
            boolean ascending,
            boolean fetchesItems,
            @Nullable AccessChoice byGuard,
            @Nullable Rival rival)
            implements AccessPath {
        public IndexQuery(SqlTable table, String index, QueryRange range, boolean ascending, boolean fetchesItems) {
            this(table, index, range, ascending, fetchesItems, null, null);
        }

        /** The same with the lookup of a unique value, which a strong read tries first where the index may lag. */
        public IndexQuery after(AccessChoice lookup) {
            return new IndexQuery(table, index, range, ascending, fetchesItems, lookup, rival);
        }

        @Override
        public IndexQuery withRival(@Nullable Rival other) {
            return new IndexQuery(table, index, range, ascending, fetchesItems, byGuard, other);
        }
    }

    /**
     * Several of the above, in parallel. An item that two branches reach is returned once.
     *
     * @param branches KeyQuery or IndexQuery; one whose partition value is a spread argument stands for as many as
     *     the argument has elements
     * @param merged whether the rows are merged in the order of the sort key, in the branches' direction; otherwise
     *     branch after branch
     */
    record FanOut(List<AccessPath> branches, boolean merged) implements AccessPath {
        public FanOut {
            branches = List.copyOf(branches);
        }
    }

    /**
     * Everything there is in the table or index: Scan, in parallel segments, under the scan policy.
     *
     * @param index null for the table itself
     * @param segments by hint; 0 leaves it to the session
     */
    record SegmentedScan(SqlTable table, @Nullable String index, int segments, boolean fetchesItems)
            implements AccessPath {
        @Override
        public Reach reach() {
            return Reach.ALL;
        }
    }

    /**
     * A range of an ordered table or index, which may span partition keys.
     *
     * @param rival null unless another key may turn out to be shorter
     */
    record KeyRange(
            OrderedKey key,
            ColumnRange range,
            RangeOrder order,
            boolean fetchesItems,
            @Nullable Rival rival) implements AccessPath {
        @Override
        public KeyRange withRival(@Nullable Rival other) {
            return new KeyRange(key, range, order, fetchesItems, other);
        }

        @Override
        public Reach reach() {
            return range.reach();
        }
    }

    /**
     * Other paths to all rows of a query or range, in any order. Which is the shortest shows only as they are read.
     *
     * @param choices their projection has all that the statement, the condition and the order of the first path read
     * @param condition the whole predicate of the access
     */
    record Rival(List<AccessChoice> choices, Scalar condition) {}

    /**
     * The alternatives of an OR, each with its own path and conditions. An item that two of them find is returned once.
     *
     * @param ofTable finds the same items for a user who may only read the table
     */
    record Union(List<AccessChoice> parts, AccessChoice ofTable) implements AccessPath {
        public Union {
            parts = List.copyOf(parts);
        }

        @Override
        public Reach reach() {
            return parts.stream()
                    .map(part -> part.path().reach())
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    /**
     * About the nearest rows to a vector: SearchVectors, and then the items by key. They come in no order.
     *
     * @param rows how many are wanted
     * @param searched the part of the predicate that the index tests, or null
     * @param bounds the conjuncts that only keep distances below some limit
     * @param hasTieBreaker whether further terms of the order choose among the rows of equal distances
     * @param ranks whether only the first term of the sort above it reads the vector, so that the order of the index can replace it
     * @param exact finds all rows, where the index cannot answer
     */
    record VectorSearch(
            SqlTable table,
            VectorIndex index,
            Scalar vector,
            Scalar rows,
            @Nullable Scalar searched,
            List<DistanceBound> bounds,
            boolean hasTieBreaker,
            boolean ranks,
            AccessChoice exact)
            implements AccessPath {
        public VectorSearch {
            bounds = List.copyOf(bounds);
        }

        /** About so many vectors are compared in a graph of any size. */
        private static final int EXAMINED = 400;

        /** An estimate of the bytes by which Amazon bills the search. */
        public long examinedBytes() {
            return Math.max(
                    SearchResponse.LEAST_BYTES,
                    Math.min(EXAMINED, table.description().size().items()) * index.dimensions() * Float.BYTES);
        }
    }

    /** A conjunct that no row passes which is further from a vector than one that fails it. */
    record DistanceBound(Scalar conjunct, Scalar vector) {}

    /** A contradiction: no request at all. */
    record Nothing(String reason) implements AccessPath {}
}
