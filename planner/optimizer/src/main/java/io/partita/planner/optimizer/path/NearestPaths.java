package io.partita.planner.optimizer.path;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.VectorIndex;
import io.partita.planner.plans.path.AccessChoice;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.Candidate;
import io.partita.planner.plans.path.Cardinality;
import io.partita.planner.plans.path.Estimate;
import io.partita.planner.plans.path.PathRules;
import io.partita.planner.plans.path.PathText;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.implicit.VectorCast;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.ComputedKey;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.predicate.Pushable;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.VectorOperator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the vector index that serves {@code ORDER BY distance LIMIT n}. It has to test all of WHERE, but for bounds of the distance. */
public final class NearestPaths {

    /** If keys lead to no more items, all of them are compared. */
    private static final int FEW_ITEMS = 2 * SearchRequest.MAX_RESULTS;

    private static final double UNIT_BYTES = 4_096;

    private final ItemSource source;
    private final PushedDown wanted;
    private final VectorIndex index;

    private NearestPaths(ItemSource source, PushedDown wanted, VectorIndex index) {
        this.source = source;
        this.wanted = wanted;
        this.index = index;
    }

    /**
     * Returns the search of an index, or else the exact path.
     *
     * @param kept how many rows are needed at most, or null
     * @param otherwise what is read of an item, without the first term of the order; the whole item if the sort does not get the items themselves
     */
    public static AccessChoice choose(
            ItemSource source, PushedDown wanted, @Nullable Scalar kept, AttributePaths otherwise, AccessChoice exact) {
        List<VectorIndex> indexes = source.table().definition().vectorIndexes();
        PathRules rules = source.hints().rules();
        if (indexes.isEmpty()
                || wanted.order().isEmpty()
                || source.index() != null
                || rules.namedOnly()
                || rules.onlyIndex() != null
                || rules.wantsSegments()
                || hasFewItems(exact)) {
            return exact;
        }
        OrderTerm first = wanted.order().get(0);
        List<NearestPaths> searches = indexes.stream()
                .filter(index -> !rules.withoutIndexes().contains(index.name())
                        && AttributePaths.of(List.of(first.value()))
                                .attributes()
                                .contains(index.attribute()))
                .sorted(Comparator.comparing(index -> index.partitionKey() == null))
                .map(index -> new NearestPaths(source, wanted, index))
                .toList();
        List<Candidate> considered = new ArrayList<>(exact.considered());
        for (NearestPaths search : searches) {
            String obstacle = search.obstacle(first, kept);
            if (obstacle == null) {
                return search.search(
                        Objects.requireNonNull(search.comparedWith(first.value())),
                        Objects.requireNonNull(kept),
                        otherwise.plus(AttributePaths.of(wanted.conjuncts())),
                        exact);
            }
            considered.add(
                    new Candidate("VectorSearch " + source.table().name() + "." + search.index.name(), obstacle));
        }
        return exact.withConsidered(considered);
    }

    private static boolean hasFewItems(AccessChoice exact) {
        return exact.path() instanceof AccessPath.Nothing
                || (exact.path().reach() == Reach.EQUALITY && exact.estimate().items() <= FEW_ITEMS);
    }

    private boolean isActive() {
        TableDescription.IndexDescription state =
                source.table().description().indexes().get(index.name());
        return state == null || state.status() == TableDescription.Status.ACTIVE;
    }

    /** Why the index cannot serve the query, or null if it can. */
    private @Nullable String obstacle(OrderTerm order, @Nullable Scalar kept) {
        List<String> filters =
                index.searchSchema().stream().map(KeySchema.KeyAttribute::name).toList();
        List<Scalar> tested = tested();
        if (!order.ascending() || order.nullsFirst() || comparedWith(order.value()) == null) {
            return "serves only ORDER BY " + index.attribute() + " "
                    + VectorOperator.of(index.distance()).sign() + " a vector, ascending and with NULL last";
        } else if (kept == null
                || (kept instanceof Scalar.Constant
                        && Objects.requireNonNullElse(wanted.rows(), 0L) > SearchRequest.MAX_RESULTS)) {
            return "needs a LIMIT of at most " + SearchRequest.MAX_RESULTS + " on the rows of this table";
        } else if (!tested.stream().allMatch(Pushable::test)
                || !filters.containsAll(AttributePaths.of(tested).attributes())) {
            return filters.isEmpty()
                    ? "has no filters for WHERE"
                    : "can only compare " + String.join(", ", filters) + " with values";
        } else if (index.partitionKey() != null && !isNamed(index.partitionKey().name(), tested)) {
            return "no condition on partition key \"" + index.partitionKey().name() + "\"";
        }
        return isActive() ? null : "is being built";
    }

    /** The conjuncts that the index has to test. */
    private List<Scalar> tested() {
        return wanted.conjuncts().stream()
                .filter(conjunct -> boundedVector(conjunct) == null
                        && !conjunct.isConstant()
                        && !requiresVector(conjunct)
                        && !excludesOneRow(conjunct))
                .toList();
    }

    private AccessChoice search(Scalar vector, Scalar kept, AttributePaths otherwise, AccessChoice exact) {
        List<AccessPath.DistanceBound> bounds = new ArrayList<>();
        for (Scalar conjunct : wanted.conjuncts()) {
            Scalar bounded = boundedVector(conjunct);
            if (bounded != null) {
                bounds.add(new AccessPath.DistanceBound(conjunct, bounded));
            }
        }
        Candidate scan = new Candidate(
                PathText.describe(exact.path()) + ", which is exact",
                PathText.units(exact.estimate().readUnits()));
        return new AccessChoice(
                new AccessPath.VectorSearch(
                        source.table(),
                        index,
                        vector,
                        kept,
                        PredicateSimplifier.conjunction(tested()),
                        bounds,
                        wanted.order().size() > 1,
                        !otherwise.isWhole() && !otherwise.attributes().contains(index.attribute()),
                        exact),
                null,
                PredicateSimplifier.conjunction(wanted.conjuncts()),
                exact.projection(),
                false,
                0,
                estimate(),
                List.of(scan),
                List.of(),
                AccessChoice.Departure.NONE);
    }

    /** The search, and then the rows by key. */
    private Estimate estimate() {
        TableDescription.Size size = source.table().description().size();
        double rows = Math.min(SearchRequest.MAX_RESULTS, Objects.requireNonNullElse(wanted.rows(), 1L));
        double bytes =
                size.items() == 0 ? (double) index.dimensions() * Float.BYTES : (double) size.bytes() / size.items();
        return new Estimate(
                rows * Math.ceil(bytes / UNIT_BYTES),
                2,
                rows,
                rows,
                new Cardinality(Set.of(), 1, rows, 1, 1, Cardinality.Source.SCHEMA));
    }

    /** The constant vector to which a scalar is the distance of the index, or null if it is something else. */
    private @Nullable Scalar comparedWith(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call)) {
            return null;
        } else if (call.function().isImplicit() && call.operands().size() == 1) {
            return comparedWith(call.operands().get(0));
        } else if (!call.function()
                .symbol()
                .equalsIgnoreCase(VectorOperator.of(index.distance()).function())) {
            return null;
        }
        int place =
                isVector(call.operands().get(0)) ? 1 : isVector(call.operands().get(1)) ? 0 : -1;
        return place >= 0 && isOneValue(call.operands().get(place))
                ? call.operands().get(place)
                : null;
    }

    /** The value may come from a subquery, or from the row around this one. */
    private static boolean isOneValue(Scalar vector) {
        return !vector.isVolatile()
                && AttributePaths.of(List.of(vector)).isEmpty()
                && !vector.has(Scalar.Column.class::isInstance);
    }

    /** The row whose neighbors are wanted is often left out by its key. */
    private boolean excludesOneRow(Scalar conjunct) {
        return conjunct instanceof Scalar.Call call
                && (call.function() == ScalarFunctions.NOT_EQUAL || call.function() == ScalarFunctions.NOT_EQUAL_EXACT)
                && call.operands().stream().anyMatch(NearestPaths::isOneValue)
                && List.copyOf(AttributePaths.of(List.of(call)).attributes())
                        .equals(source.table().primaryKey());
    }

    private boolean isVector(Scalar scalar) {
        if (scalar instanceof Scalar.Call call
                && (call.function() instanceof VectorCast || call.function().isImplicit())) {
            return isVector(call.operands().get(0));
        }
        return index.attribute().equals(ComputedKey.attributeOf(scalar));
    }

    private boolean requiresVector(Scalar conjunct) {
        return conjunct instanceof Scalar.Call not
                && not.function() == ScalarFunctions.NOT
                && not.operands().get(0) instanceof Scalar.Call test
                && test.function() == ScalarFunctions.IS_NULL
                && isVector(test.operands().get(0));
    }

    private static boolean isNamed(String attribute, List<Scalar> conjuncts) {
        return conjuncts.stream()
                .anyMatch(conjunct -> conjunct instanceof Scalar.Call call
                        && (call.function() == ScalarFunctions.EQUAL || call.function() == ScalarFunctions.EQUAL_EXACT)
                        && AttributePaths.of(List.of(call)).attributes().contains(attribute));
    }

    /** The vector of a conjunct such as {@code 1 - (e <=> ?) > 0.8}, or null if it is no upper bound of the distance. */
    private @Nullable Scalar boundedVector(Scalar conjunct) {
        if (!(conjunct instanceof Scalar.Call call) || call.operands().size() != 2) {
            return null;
        }
        boolean isLess = call.function() == ScalarFunctions.LESS || call.function() == ScalarFunctions.LESS_OR_EQUAL;
        if (!isLess
                && call.function() != ScalarFunctions.GREATER
                && call.function() != ScalarFunctions.GREATER_OR_EQUAL) {
            return null;
        }
        return call.operands().get(1).isConstant()
                ? monotone(call.operands().get(0), isLess)
                : call.operands().get(0).isConstant() ? monotone(call.operands().get(1), !isLess) : null;
    }

    /** The vector of a number that never falls as the distance grows, or else one that never rises. */
    private @Nullable Scalar monotone(Scalar number, boolean rises) {
        Scalar vector = comparedWith(number);
        if (vector != null || !(number instanceof Scalar.Call call)) {
            return rises ? vector : null;
        }
        List<Scalar> operands = call.operands();
        int[] places = IntStream.range(0, operands.size())
                .filter(place -> !operands.get(place).isConstant())
                .toArray();
        if (places.length != 1) {
            return null;
        }
        Scalar operand = operands.get(places[0]);
        boolean isFirst = places[0] == 0;
        return switch (call.function().isImplicit()
                ? "ROUND"
                : call.function().symbol().toUpperCase(Locale.ROOT)) {
            case "+", "FLOAT_PLUS" -> monotone(operand, rises);
            case "-", "FLOAT_MINUS" -> monotone(operand, rises == (isFirst && operands.size() > 1));
            case "*", "FLOAT_TIMES" -> isPositive(operands.get(isFirst ? 1 : 0)) ? monotone(operand, rises) : null;
            case "/", "FLOAT_DIVIDE", "DECIMAL_DIVIDE" ->
                isFirst && isPositive(operands.get(1)) ? monotone(operand, rises) : null;
            case "ROUND" -> isFirst ? monotone(operand, rises) : null;
            case "CAST" -> isFirst && isCastToNumber(call) ? monotone(operand, rises) : null;
            default -> null;
        };
    }

    private static boolean isCastToNumber(Scalar.Call cast) {
        return cast.operands().get(1) instanceof Scalar.Constant target
                && target.value() instanceof AttributeValue.StringValue name
                && SqlType.valueOf(name.value()).stored() == AttributeType.N;
    }

    private static boolean isPositive(Scalar factor) {
        if (factor instanceof Scalar.Call call && call.function().isImplicit()) {
            return isPositive(call.operands().get(0));
        }
        return factor instanceof Scalar.Constant constant
                && constant.value() instanceof AttributeValue.NumberValue number
                && number.value().signum() > 0;
    }
}
