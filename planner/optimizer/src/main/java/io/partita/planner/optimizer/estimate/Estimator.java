package io.partita.planner.optimizer.estimate;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.catalog.statistics.SampledRows;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.Cardinality;
import io.partita.planner.plans.path.CostModel;
import io.partita.planner.plans.path.Guesses;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.predicate.KnownValues;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one planning knows of values and of data. It gives the numbers for the choice of paths, the order of joins, EXPLAIN and the scan policy,
 * and notes what the plan depends on. For one thread.
 */
public final class Estimator implements KnownValues {
    private final KnownValues literals;
    private final Latitude latitude;
    private final IndexTrust trust;
    private final Map<String, TableEstimates> sampled = new HashMap<>();
    private final Map<String, SqlTable> tables = new LinkedHashMap<>();
    private final Arguments arguments;
    private final boolean hasColumns;
    private final Set<BranchDecision> decisions = new LinkedHashSet<>();
    private boolean hasBranches;
    private boolean hasJoin;
    private boolean hasChoice;
    private boolean departs;

    /**
     * What an execution adds to the text of its statement.
     *
     * @param samples by the name of the table
     * @param hasColumns whether the store is in this process, and scans the columns that it keeps there
     */
    public record Basis(Latitude latitude, Map<String, SampledRows> samples, Arguments arguments, boolean hasColumns) {
        /** For a plan that serves all values. */
        public static final Basis SCHEMA = new Basis(Latitude.FREE, Map.of(), Arguments.NONE, false);

        public static final Basis PLAIN = new Basis(Latitude.PLAIN, Map.of(), Arguments.NONE, false);
    }

    /**
     * The keys or ranges of a path.
     *
     * @param narrowing for each alternative of an OR, the conjuncts that the key follows
     * @param guess their items if there are no statistics
     */
    public record KeyRanges(List<Set<Scalar>> narrowing, double count, boolean areUnique, double guess) {}

    public Estimator(KnownValues literals, Basis basis) {
        this(literals, basis, IndexTrust.FULL);
    }

    public Estimator(KnownValues literals, Basis basis, IndexTrust trust) {
        this.trust = trust;
        this.literals = literals;
        this.latitude = basis.latitude();
        this.arguments = basis.arguments();
        this.hasColumns = basis.hasColumns();
        basis.samples()
                .forEach((table, sample) ->
                        sampled.put(table, new TableEstimates(table, sample, arguments.unnoticed())));
    }

    @Override
    public @Nullable AttributeValue value(Scalar scalar) {
        return literals.value(scalar);
    }

    @Override
    public @Nullable AttributeType type(Scalar scalar) {
        return literals.type(scalar);
    }

    @Override
    public boolean answer(Predicate<KnownValues> question) {
        return literals.answer(question);
    }

    public Latitude latitude() {
        return latitude;
    }

    public IndexTrust trust() {
        return trust;
    }

    public boolean isPlain() {
        return latitude == Latitude.PLAIN;
    }

    public boolean hasSample(SqlTable table) {
        return sampled.containsKey(table.name());
    }

    public boolean hasColumns() {
        return hasColumns;
    }

    public boolean hasSamples() {
        return !sampled.isEmpty();
    }

    /** The items of a path, and the shares of them that pass the conjuncts of its filter and of its remainder. */
    public Cardinality of(AccessTarget target, KeyRanges ranges, List<Scalar> filter, List<Scalar> remainder) {
        tables.putIfAbsent(target.table().name(), target.table());
        Set<Scalar> common = new HashSet<>(ranges.narrowing().get(0));
        ranges.narrowing().forEach(common::retainAll);
        TableEstimates sample = sampled.get(target.table().name());
        if (sample == null) {
            double filtered = common.containsAll(filter) ? 1 : 1.0 / CostModel.FILTER;
            return new Cardinality(
                    common,
                    ranges.count(),
                    ranges.areUnique() ? ranges.count() : ranges.guess(),
                    filtered,
                    common.containsAll(remainder) ? filtered : filtered / CostModel.FILTER,
                    ranges.areUnique() ? Cardinality.Source.SCHEMA : Cardinality.Source.GUESS);
        }
        List<Scalar> all = Stream.concat(filter.stream(), remainder.stream()).toList();
        double items = 0;
        double filtered = 0;
        double qualifying = 0;
        Cardinality.Source source = Cardinality.Source.SAMPLE;
        for (Set<Scalar> narrowing : ranges.narrowing()) {
            Set<Scalar> entries = new HashSet<>(narrowing);
            entries.addAll(target.conditionOfEntries());
            double rows = sample.rows(entries);
            items += rows;
            filtered += rows * sample.share(entries, filter);
            qualifying += rows * sample.share(entries, all);
            source = sample.isBeyondSample(entries) ? Cardinality.Source.BEYOND_SAMPLE : source;
        }
        return new Cardinality(
                common,
                ranges.count(),
                ranges.areUnique() ? ranges.count() : items,
                filtered / items,
                qualifying / items,
                ranges.areUnique() ? Cardinality.Source.SCHEMA : source);
    }

    /** How many rows of a conjunction share the values of some expressions, on average; empty without statistics. */
    public Optional<Double> rowsOfValue(SqlTable table, List<Scalar> conjuncts, List<Scalar> expressions) {
        noteChoice();
        Set<Scalar> all = new HashSet<>(conjuncts);
        expressions.forEach(each -> all.add(ScalarFunctions.EQUAL.of(each, LookedUp.of(-1))));
        return Optional.ofNullable(sampled.get(table.name())).map(sample -> Math.max(1, sample.rows(all)));
    }

    /** How many different values some expressions have in the rows of a conjunction; empty if no sample tells. It asks for no sample. */
    public Optional<Double> distinct(SqlTable table, List<Scalar> conjuncts, List<Scalar> expressions) {
        return Optional.ofNullable(sampled.get(table.name()))
                .flatMap(sample -> sample.distinct(Set.copyOf(conjuncts), expressions)
                        .map(values -> Math.min(values, Math.max(1, sample.rows(Set.copyOf(conjuncts))))));
    }

    /** The same for each of these rows, or a guess. */
    public double shareOfDistinct(SqlTable table, List<Scalar> conjuncts, List<Scalar> expressions) {
        return distinct(table, conjuncts, expressions)
                .map(values -> Math.min(1, values / sampled.get(table.name()).rows(Set.copyOf(conjuncts))))
                .orElse(1 / Guesses.ROWS_OF_GROUP);
    }

    /** Whether a value that is looked up in a table may have far more rows than its estimate says. */
    public boolean hasSkew(SqlTable table) {
        return hasSample(table) && sampled.get(table.name()).hasSkew();
    }

    /** Whether a scalar is true in this execution, or null if that is not known before rows are read. The plan is then bound to the answer. */
    public @Nullable Boolean decide(Scalar condition) {
        if (!condition.isConstant()
                || condition.has(part -> part instanceof Scalar.Argument argument
                        && (argument.slot() < 0 || argument.slot() >= Arguments.FIRST_STAGE_SLOT))) {
            return null;
        }
        hasBranches = true;
        hasChoice = true;
        if (arguments.equals(Arguments.NONE)) {
            return null;
        }
        BranchDecision decision = BranchDecision.of(condition, arguments);
        decisions.add(decision);
        return decision.holds();
    }

    public List<BranchDecision> decisions() {
        return List.copyOf(decisions);
    }

    /** Whether the values of an execution decide between the branches of a condition. */
    public boolean hasBranches() {
        return hasBranches;
    }

    /** Notes a join, whose method and order statistics would decide. */
    public void noteJoin() {
        hasJoin = true;
        noteChoice();
    }

    public boolean hasJoin() {
        return hasJoin;
    }

    /** The share of the rows of a table that meet some conjuncts; empty without statistics. */
    public Optional<Double> share(SqlTable table, List<Scalar> conjuncts) {
        return Optional.ofNullable(sampled.get(table.name())).map(sample -> sample.share(Set.of(), conjuncts));
    }

    /** Notes that the schema has left a choice open, which statistics would decide. */
    public void noteChoice() {
        hasChoice = true;
    }

    /** Notes that the plan may differ from the {@linkplain Latitude#PLAIN plain} one. */
    public void noteDeparture() {
        departs = true;
    }

    /** Whether another basis may give another plan. */
    public boolean dependsOnBasis() {
        return !tables.isEmpty() && (hasChoice || departs);
    }

    /** The tables whose statistics may change the plan. */
    public List<SqlTable> weighedTables() {
        return hasChoice ? List.copyOf(tables.values()) : List.of();
    }

    public List<SampleQuestion> questions() {
        return sampled.values().stream()
                .flatMap(each -> each.questions().stream())
                .toList();
    }
}
