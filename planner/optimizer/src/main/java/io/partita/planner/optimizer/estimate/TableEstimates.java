package io.partita.planner.optimizer.estimate;

import io.partita.planner.catalog.statistics.SampledRows;
import io.partita.planner.plans.path.CostModel;
import io.partita.planner.plans.path.Guesses;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SubqueryFunction;
import io.partita.planner.values.limit.PlanningWork;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Estimates the rows of conjunctions from the sample of one table, for the values of one execution. For one thread. */
final class TableEstimates {
    /** Fewer rows of a sample say only that the table has not very many. */
    private static final int SURE_ROWS = 3;

    /** A value with so many times the rows of an average one makes the average unsafe. */
    private static final int SKEW = 10;

    private static final int RARE_ROWS = 24;

    private final String table;
    private final SampledRows sample;
    private final Arguments arguments;
    private final Set<SampleQuestion> questions = new LinkedHashSet<>();
    private final Map<Scalar, Optional<BitSet>> matches = new HashMap<>();
    private final Set<Scalar> searched = new HashSet<>();
    private final Map<Set<Scalar>, Double> estimates = new HashMap<>();
    private boolean hasSkew;

    TableEstimates(String table, SampledRows sample, Arguments arguments) {
        this.table = table;
        this.sample = sample;
        this.arguments = arguments;
    }

    Set<SampleQuestion> questions() {
        return questions;
    }

    double rows(Set<Scalar> conjuncts) {
        return estimates.computeIfAbsent(conjuncts, this::estimate);
    }

    /** The share of the rows of some conjuncts that meets further ones too. */
    double share(Set<Scalar> given, List<Scalar> further) {
        Set<Scalar> all = new HashSet<>(given);
        all.addAll(further);
        Set<Scalar> added = new HashSet<>(all);
        added.removeAll(given);
        if (added.isEmpty()) {
            return 1;
        } else if (isBeyondSample(given)) {
            return Math.min(1, rows(added) / rows(Set.of()));
        }
        return Math.min(1, rows(known(all)) / rows(known(given)) * shareOfUnknown(added, matching(given)));
    }

    /** If the sample has too few rows of the conjuncts, it counts the values of all rows. */
    Optional<Double> distinct(Set<Scalar> conjuncts, List<Scalar> expressions) {
        if (expressions.stream()
                .anyMatch(each -> each.isVolatile() || LookedUp.isIn(each) || SubqueryFunction.isIn(each))) {
            return Optional.empty();
        }
        return sample.variety(expressions, isBeyondSample(conjuncts) ? sample.all() : matching(conjuncts), arguments)
                .map(SampledRows.Variety::distinct);
    }

    boolean isBeyondSample(Set<Scalar> conjuncts) {
        return sample.weight() > 1 && matching(conjuncts).cardinality() < SURE_ROWS;
    }

    private double estimate(Set<Scalar> conjuncts) {
        BitSet rows = matching(conjuncts);
        double known = Math.max(0.5, rows.cardinality()) * sample.weight();
        if (!isBeyondSample(conjuncts)) {
            return known * shareOfUnknown(conjuncts, rows);
        }
        // A value that is rare in the sample has at most the rows of an average one.
        List<Scalar> equal = known(conjuncts).stream()
                .filter(conjunct -> is(conjunct, ScalarFunctions.EQUAL))
                .map(TableEstimates::subject)
                .toList();
        double average = (double) sample.statistics().rows()
                / sample.variety(equal, sample.all(), arguments)
                        .map(SampledRows.Variety::distinct)
                        .orElse(1.0);
        double rare = Math.min(known, average);
        return Math.max(Math.min(1, rare), rare * shareOfUnknown(conjuncts, sample.all()));
    }

    /** A looked-up value is an average one among some rows. Other conditions that the sample cannot test keep fixed shares. */
    private double shareOfUnknown(Set<Scalar> conjuncts, BitSet among) {
        List<Scalar> equal = new ArrayList<>();
        Map<Scalar, Integer> bounds = new HashMap<>();
        double share = 1;
        for (Scalar conjunct : conjuncts) {
            if (match(conjunct).isPresent()) {
                continue;
            }
            if (is(conjunct, ScalarFunctions.EQUAL) || is(conjunct, ScalarFunctions.IN)) {
                equal.add(subject(conjunct));
            } else if (LookedUp.onlyNarrows(conjunct)) {
                bounds.merge(subject(conjunct), is(conjunct, ScalarFunctions.BETWEEN) ? 2 : 1, Integer::sum);
            } else {
                share /= CostModel.FILTER;
            }
        }
        for (int count : bounds.values()) {
            share /= count > 1 ? Guesses.BOUNDED_KEY : Guesses.WIDE_RANGE;
        }
        return equal.isEmpty() ? share : share * shareOfValue(equal, among);
    }

    /** The share of some rows that one looked-up value finds. Rows with NULL match no value, so they do not count. */
    private double shareOfValue(List<Scalar> expressions, BitSet among) {
        BitSet known = (BitSet) among.clone();
        expressions.forEach(
                each -> Optional.ofNullable(sample.withValue(each, arguments)).ifPresent(known::and));
        return Math.max(0.5, known.cardinality())
                / Math.max(0.5, among.cardinality())
                / (known.isEmpty() && !among.isEmpty() ? 1 : distinct(expressions, known));
    }

    private double distinct(List<Scalar> expressions, BitSet among) {
        double rows = among.cardinality() * sample.weight();
        SampledRows.Variety variety =
                sample.variety(expressions, among, arguments).orElse(null);
        if (variety == null) {
            return Math.max(CostModel.FILTER, Math.sqrt(rows));
        }
        hasSkew |= variety.mostRows() > SKEW * (rows / variety.distinct() + sample.weight());
        return variety.distinct();
    }

    /** Whether an average has stood for values of which some have far more rows. */
    boolean hasSkew() {
        return hasSkew;
    }

    private static boolean is(Scalar conjunct, ScalarFunctions function) {
        return conjunct instanceof Scalar.Call call && call.function() == function;
    }

    private static Scalar subject(Scalar comparison) {
        return ((Scalar.Call) comparison).operands().get(0);
    }

    private Set<Scalar> known(Set<Scalar> conjuncts) {
        return conjuncts.stream()
                .filter(conjunct -> match(conjunct).isPresent())
                .collect(Collectors.toSet());
    }

    /** The sampled rows that meet all conjuncts which the sample can test. The plan depends on their number from now on. */
    private BitSet matching(Set<Scalar> conjuncts) {
        BitSet rows = sample.all();
        BitSet among = sample.all();
        Set<Scalar> varying = new HashSet<>();
        for (Scalar conjunct : conjuncts) {
            match(conjunct).ifPresent(rows::and);
            if (searched.contains(conjunct) && SampledRows.varies(conjunct)) {
                varying.add(conjunct);
            } else {
                match(conjunct).ifPresent(among::and);
            }
        }
        if (!varying.isEmpty() && varying.stream().noneMatch(this::isAlwaysRare)) {
            questions.add(new SampleQuestion(table, among, varying));
        }
        return rows;
    }

    /** Whether an equality keeps few rows whatever its value is, so that no execution has to count them. */
    private boolean isAlwaysRare(Scalar conjunct) {
        return is(conjunct, ScalarFunctions.EQUAL)
                && sample.variety(List.of(subject(conjunct)), sample.all(), arguments)
                        .filter(variety -> variety.mostRows() <= RARE_ROWS + sample.weight())
                        .isPresent();
    }

    private Optional<BitSet> match(Scalar conjunct) {
        return matches.computeIfAbsent(conjunct, absent -> {
            PlanningWork.checkRunning();
            if (LookedUp.isIn(conjunct)) {
                return Optional.empty();
            }
            BitSet found = sample.search(conjunct, arguments);
            if (found == null) {
                return Optional.ofNullable(sample.filter(conjunct, arguments));
            }
            searched.add(conjunct);
            return Optional.of(found);
        });
    }
}
