package io.partita.planner.queries.read.context;

import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.KeyCondition.SortCondition;
import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.planner.catalog.table.OffsetTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.Combinations;
import io.partita.planner.plans.path.QueryRange;
import io.partita.planner.queries.access.IndexKeys;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One query: a range of one item collection, with its values filled in.
 *
 * @param index null for the table itself
 */
public record Branch(SqlTable table, @Nullable IndexDefinition index, KeyCondition key, boolean ascending) {
    /** The most item collections that one access reads. */
    static final int MAX_BRANCHES = 10_000;

    /** The key of what is read. */
    public KeySchema schema() {
        return index == null ? table.description().definition().key() : index.key();
    }

    /** What is read: the name of the table or of the index. */
    public String target() {
        return index == null ? table.name() : index.name();
    }

    /** Whether an item, as it is now, is still in the range. */
    public boolean holds(Item item) {
        return key.matches(schema(), item);
    }

    /** Whether it asks a global index for a value that the index cannot hold. */
    public boolean isBeyondIndex() {
        if (!mayLackItems(table, index)) {
            return false;
        }
        List<AttributeValue> values = new ArrayList<>(List.of(key.partition()));
        values.addAll(key.further());
        if (key.sort() instanceof KeyCondition.Compare compare && compare.comparator() == Comparator.EQUAL) {
            values.add(compare.value());
        }
        List<KeyAttribute> attributes = schema().attributes();
        return IntStream.range(0, values.size())
                .anyMatch(i ->
                        !table.definition().key().contains(attributes.get(i).name())
                                && !Hidden.isName(attributes.get(i).name())
                                && !IndexKeys.fits(schema(), attributes.get(i), values.get(i)));
    }

    /** A local index is as old as its table, so it has every item. */
    private static boolean mayLackItems(SqlTable table, @Nullable IndexDefinition index) {
        return index != null && index.isGlobal() && !table.definition().takesAnyIndexKeys();
    }

    /** The values of the leading attributes of a multi-attribute sort key. */
    public List<AttributeValue> sortPrefix() {
        return key.further()
                .subList(schema().partitions().size() - 1, key.further().size());
    }

    /** Whether no item can be in this range and in that of another branch of the same item collection. */
    public boolean isApartFrom(Branch other) {
        List<AttributeValue> own = key.further();
        List<AttributeValue> others = other.key.further();
        if (!own.equals(others)) {
            int common = Math.min(own.size(), others.size());
            return !own.subList(0, common).equals(others.subList(0, common));
        }
        if (key.sort() instanceof KeyCondition.Compare one
                && other.key.sort() instanceof KeyCondition.Compare two
                && one.comparator() == Comparator.EQUAL
                && two.comparator() == Comparator.EQUAL) {
            return !one.value().equals(two.value());
        }
        return isBehind(key.sort(), other.key.sort()) || isBehind(other.key.sort(), key.sort());
    }

    private static boolean isBehind(
            KeyCondition.@Nullable SortCondition one, KeyCondition.@Nullable SortCondition other) {
        if (!(one instanceof KeyCondition.Between range)) {
            return false;
        }
        AttributeValue last = other instanceof KeyCondition.Between between
                ? between.high()
                : other instanceof KeyCondition.Compare compare && compare.comparator() == Comparator.LESS_OR_EQUAL
                        ? compare.value()
                        : null;
        return last != null && Values.compare(last, range.low()) < 0;
    }

    /** How a branch differs from others of the same table. */
    private record Identity(String index, KeyCondition key) {}

    /**
     * The queries that these paths stand for: a spread argument is as many as it has elements, and what can match
     * nothing is none.
     *
     * @throws QueryException INVALID_STATEMENT if there are too many
     */
    public static List<Branch> of(List<AccessPath> paths, TableAccess access, ReadContext context) {
        Arguments arguments = context.arguments();
        boolean asksForItems = asksForItems(access, context);
        List<Branch> branches = new ArrayList<>();
        Set<Identity> seen = new HashSet<>();
        for (AccessPath path : paths) {
            Target target =
                    Target.of(path, asksForItems, context.store().capabilities().hasEngine());
            List<Arguments> rows = arguments.ofEachKey(target.range()::scalars);
            for (Arguments row : rows) {
                for (KeyCondition key : target.keys(row)) {
                    if ((paths.size() == 1 && rows.size() == 1) || seen.add(new Identity(target.indexName(), key))) {
                        requireFew(branches.size() + 1, target.table());
                        branches.add(new Branch(target.table(), target.index(), key, target.ascending()));
                    }
                }
            }
        }
        return branches;
    }

    /** Whether the indexes of an access only stand for their table. PartiQL, and SQL that names an index in FROM, ask for its entries. */
    public static boolean asksForItems(TableAccess access, ReadContext context) {
        return context.options().dialect().isSql() && !access.hints().readsEntries();
    }

    private static void requireFew(double branches, SqlTable table) {
        if (branches > MAX_BRANCHES) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "the statement asks for more than " + MAX_BRANCHES + " partition key values of table \""
                            + table.name() + "\" at once; ask for fewer, one statement after another");
        }
    }

    public static IndexDefinition index(SqlTable table, String name) {
        return table.description()
                .definition()
                .index(name)
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.UNKNOWN_INDEX,
                        "table \"" + table.name() + "\" has no index \"" + name + "\" any more"));
    }

    /**
     * A path whose values are not filled in yet.
     *
     * @param asksForItems whether an index only stands for its table, so that items without an entry count too
     */
    private record Target(
            SqlTable table,
            @Nullable IndexDefinition index,
            QueryRange range,
            boolean ascending,
            boolean asksForItems,
            boolean isOnEngine) {

        static Target of(AccessPath path, boolean asksForItems, boolean isOnEngine) {
            if (path instanceof AccessPath.KeyQuery query) {
                return new Target(query.table(), null, query.range(), query.ascending(), asksForItems, isOnEngine);
            } else if (path instanceof AccessPath.IndexQuery query) {
                IndexDefinition index = Branch.index(query.table(), query.index());
                return new Target(query.table(), index, query.range(), query.ascending(), asksForItems, isOnEngine);
            }
            throw new IllegalArgumentException("not a query: " + path);
        }

        String indexName() {
            return index == null ? "" : index.name();
        }

        List<KeyCondition> keys(Arguments arguments) {
            KeySchema schema = index == null ? table.description().definition().key() : index.key();
            List<@Nullable SortCondition> sorts = sorts(schema, arguments);
            if (sorts.isEmpty()) {
                return List.of();
            }
            List<AttributeValue> partitions = candidates(schema.partition(), range.partition(), arguments);
            if (partitions.isEmpty()) {
                return List.of();
            }
            List<List<AttributeValue>> choices = new ArrayList<>();
            for (Scalar value : range.further()) {
                choices.add(candidates(schema.attributes().get(choices.size() + 1), value, arguments));
            }

            double count = partitions.size() * Combinations.count(choices);
            if (count == 0) {
                return List.of();
            }
            requireFew(count, table);
            List<KeyCondition> keys = new ArrayList<>((int) count);
            for (List<AttributeValue> further : Combinations.of(choices)) {
                for (AttributeValue partition : partitions) {
                    for (SortCondition sort : sorts) {
                        keys.add(new KeyCondition(partition, further, sort));
                    }
                }
            }
            return keys;
        }

        /** The values that a scalar stands for and that an item can have in this attribute. */
        private List<AttributeValue> candidates(KeyAttribute attribute, Scalar scalar, Arguments arguments) {
            List<AttributeValue> candidates = new ArrayList<>(1);
            boolean isTableKey = isTableKey(attribute);
            for (AttributeValue value : values(scalar, arguments)) {
                boolean fits = isTableKey || KeyValues.fits(attribute, value);
                AttributeValue candidate = takesAny(attribute) || isSearchedInTable(attribute)
                        ? (value.type() == attribute.type() ? value : null)
                        : fits
                                ? KeyValues.candidate(attribute, KeyValidation.MAX_PARTITION_KEY_BYTES, scalar, value)
                                : null;
                if (candidate != null) {
                    candidates.add(candidate);
                }
            }
            return candidates;
        }

        /** The conditions on the sort key, each of its own items: null is all of them, and none is nothing. */
        private List<@Nullable SortCondition> sorts(KeySchema schema, Arguments arguments) {
            KeyAttribute ranged = range.ranged(schema);
            if (range.sort() instanceof QueryRange.Times times) {
                boolean hasOffsets = ranged != null && OffsetTimes.mayBeIn(table, ranged.name(), isOnEngine);
                return new ArrayList<>(TimeRanges.of(times, hasOffsets, arguments));
            }
            SortRanges.Filled sort = ranged == null || range.sort() == null
                    ? SortRanges.Filled.EVERYTHING
                    : SortRanges.fill(
                            ranged,
                            range.sort(),
                            arguments,
                            () -> isTableKey(ranged) && range.scalars().noneMatch(LookedUp::isIn),
                            takesAny(ranged)
                                    || (isSearchedInTable(ranged)
                                            && range.sort() instanceof QueryRange.Compare compare
                                            && compare.comparator() == Comparator.EQUAL));
            return sort.isNothing() ? List.of() : Collections.singletonList(sort.condition());
        }

        /**
         * Whether a value of another type is a mistake. An attribute that is a key of an index alone is compared as if
         * there were no index: it just does not match.
         */
        private boolean isTableKey(KeyAttribute attribute) {
            KeySchema key = table.definition().key();
            return key.partitions().contains(attribute) || key.sorts().contains(attribute);
        }

        /** Whether an entry may have an empty or a long value in this attribute. */
        private boolean takesAny(KeyAttribute attribute) {
            return !isTableKey(attribute) && table.definition().takesAnyIndexKeys();
        }

        /** Whether such a value makes a branch that is {@linkplain #isBeyondIndex beyond its index}. */
        private boolean isSearchedInTable(KeyAttribute attribute) {
            return asksForItems
                    && mayLackItems(table, index)
                    && !isTableKey(attribute)
                    && !Hidden.isName(attribute.name());
        }

        private static Collection<AttributeValue> values(Scalar scalar, Arguments arguments) {
            AttributeValue value = scalar.evaluate(Row.EMPTY, arguments);
            if (Spread.isSpread(scalar)) {
                return new LinkedHashSet<>(Spread.elements(value));
            }
            return List.of(value == null ? AttributeValue.nullValue() : value);
        }
    }
}
