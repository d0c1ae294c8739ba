package io.partita.planner.optimizer.compile;

import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.statistics.SampledRows;
import io.partita.planner.catalog.statistics.StatisticsCache;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.optimizer.estimate.Latitude;
import io.partita.planner.optimizer.estimate.SampleQuestion;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The plans of one statement, each for the values and statistics that it suits. A plan suits an execution if the counts in the samples on which it
 * rests are about the same for the new values, and these choose the same branches of its conditions. So a rare and a common value get different plans, and all rare ones share one. Safe to share between threads.
 */
public final class PlanVariants {
    private static final int MOST_PLANS = 24;

    /** The questions of replaced plans stay, so beyond this number a statement starts afresh. */
    private static final int MOST_QUESTIONS = 256;

    /** A count may differ by this factor. If one rises and another falls, the plan reads at most about three times what the best one would. */
    private static final double TOLERANCE = 1.7;

    /** A statement with the most plans makes do with this factor. Beyond it, a new plan replaces the oldest. */
    private static final double WIDE_TOLERANCE = 3;

    /** So many rows of the table, and at least so many of a sample, make no difference. */
    private static final double SLACK_ROWS = 24;

    private static final double SLACK_SAMPLED = 3;

    private final Origin origin;
    private final SqlCatalog catalog;

    /** The cache of plans weighs only the general one. */
    private final Map<Latitude, SoftReference<Generation>> generations = new ConcurrentHashMap<>();

    private volatile boolean mustBePlain;

    /** Plans a text of the statement's shape again. */
    @FunctionalInterface
    interface Replanning {
        /** Returns null if the plan has other slots than the general one. */
        @Nullable
        Replanned plan(String text, Estimator.Basis basis);
    }

    /** @param takes whether the plan is right for the values of all slots */
    record Replanned(Plan plan, Predicate<Arguments> takes, List<SampleQuestion> questions) {}

    /** @param answers by the place of a question in its generation */
    private record PlanVariant(Plan plan, Predicate<Arguments> takes, Map<Integer, Double> answers) {
        double distance(double[] now) {
            double most = 1;
            for (Map.Entry<Integer, Double> then : answers.entrySet()) {
                double ratio = now[then.getKey()] / then.getValue();
                most = Math.max(most, Math.max(ratio, 1 / ratio));
            }
            return most;
        }
    }

    /** The plans for one set of samples, and all questions that they rest on. */
    private record Generation(
            Map<String, SampledRows> samples, List<SampleQuestion> questions, List<PlanVariant> plans) {}

    /** What the first compilation has found. */
    record Origin(
            SqlCatalog catalog,
            List<SqlTable> tables,
            boolean hasBranches,
            boolean hasJoin,
            Plan general,
            Replanning replanning) {}

    PlanVariants(Origin origin) {
        this.origin = origin;
        this.catalog = origin.catalog();
    }

    Origin origin() {
        return origin;
    }

    /**
     * The plan for an execution.
     *
     * @param isStrong whether its reads have to see every acknowledged write
     */
    public Plan choose(String text, Arguments arguments, boolean isStrong) {
        if (mustBePlain) {
            return plain(text, arguments);
        }
        Latitude latitude = isStrong && catalog.hasLaggingIndexes() ? Latitude.CURRENT_ROWS : Latitude.FREE;
        Map<String, SampledRows> samples = samples();
        return samples.isEmpty() && latitude == Latitude.FREE && !origin.hasBranches()
                ? origin.general()
                : choose(
                        text,
                        new Estimator.Basis(
                                latitude,
                                samples,
                                arguments,
                                catalog.capabilities().hasItemsInProcess()));
    }

    /** The plan that needs the fewest permissions. */
    public Plan plain(String text, Arguments arguments) {
        return choose(text, new Estimator.Basis(Latitude.PLAIN, Map.of(), arguments, false));
    }

    /** From now on, all executions get the plain plan. */
    public void keepPlain() {
        mustBePlain = true;
    }

    /** Comes before estimates are shown. Returns whether the user has lost the right to a sample, which later plans then do without. */
    public boolean dropForbiddenSamples() {
        boolean isDropped = false;
        for (SqlTable table : origin.tables()) {
            isDropped |= catalog.statistics().dropIfForbidden(table.name());
        }
        return isDropped;
    }

    private Map<String, SampledRows> samples() {
        StatisticsCache statistics = catalog.statistics();
        boolean mayBeLarge = false;
        for (SqlTable table : origin.tables()) {
            mayBeLarge = mayBeLarge || statistics.isLarge(catalog.latest(table).description());
        }
        if (!mayBeLarge) {
            return Map.of();
        }
        Map<String, SampledRows> samples = new HashMap<>();
        long mostRows = 0;
        for (SqlTable table : origin.tables()) {
            SampledRows sample = statistics.of(table.name());
            if (sample == null && origin.hasJoin() && !catalog.capabilities().hasEngine()) {
                // A wrong guess lets a join look up thousands of keys. The items that were read for their names cost
                // nothing more.
                sample = statistics.ofItems(
                        catalog.latest(table).description(), catalog.samples().presentItems(table));
            }
            // An empty table says nothing of the rows that it is about to get.
            if (sample != null && sample.size() > 0) {
                samples.put(table.name(), sample);
                mostRows = Math.max(mostRows, sample.statistics().rows());
            }
        }
        return mostRows >= StatisticsCache.FEW_ROWS ? samples : Map.of();
    }

    private Plan choose(String text, Estimator.Basis basis) {

        SoftReference<Generation> kept = generations.get(basis.latitude());
        Generation known = kept == null ? null : kept.get();
        Generation generation = known != null && known.samples().equals(basis.samples())
                ? known
                : new Generation(basis.samples(), List.of(), List.of());
        double[] answers = answers(generation.questions(), basis);
        Plan nearest = null;
        double least = generation.plans().size() < MOST_PLANS ? TOLERANCE : WIDE_TOLERANCE;
        for (PlanVariant variant : generation.plans()) {
            double distance = variant.distance(answers);
            if (distance <= least && variant.takes().test(basis.arguments())) {
                least = distance;
                nearest = variant.plan();
            }
        }
        return nearest != null ? nearest : add(generation, text, basis);
    }

    /** If two threads add a plan at once, one of the two is planned again later. */
    private Plan add(Generation generation, String text, Estimator.Basis basis) {
        Replanned planned = Objects.requireNonNullElseGet(
                origin.replanning().plan(text, basis),
                () -> new Replanned(origin.general(), values -> true, List.of()));
        boolean isFull = generation.plans().size() >= MOST_PLANS
                && generation.questions().size() > MOST_QUESTIONS;
        List<SampleQuestion> questions = Stream.concat(
                        isFull ? Stream.empty() : generation.questions().stream(), planned.questions().stream())
                .distinct()
                .toList();
        double[] answers = answers(questions, basis);
        Set<SampleQuestion> own = Set.copyOf(planned.questions());
        List<PlanVariant> plans = new ArrayList<>(isFull ? List.of() : generation.plans());
        if (plans.size() == MOST_PLANS) {
            plans.remove(0);
        }
        plans.add(new PlanVariant(
                planned.plan(),
                planned.takes(),
                IntStream.range(0, answers.length)
                        .filter(place -> own.contains(questions.get(place)))
                        .boxed()
                        .collect(Collectors.toMap(place -> place, place -> answers[place]))));
        generations.put(basis.latitude(), new SoftReference<>(new Generation(generation.samples(), questions, plans)));
        return planned.plan();
    }

    private static double[] answers(List<SampleQuestion> questions, Estimator.Basis basis) {
        Map<String, Map<Scalar, BitSet>> found = new HashMap<>();
        Arguments arguments = basis.arguments().unnoticed();
        double[] answers = new double[questions.size()];
        for (int place = 0; place < answers.length; place++) {
            SampleQuestion question = questions.get(place);
            SampledRows sample = basis.samples().get(question.table());
            Map<Scalar, BitSet> ofTable = found.computeIfAbsent(question.table(), absent -> new HashMap<>());
            BitSet rows = (BitSet) question.among().clone();
            for (Scalar condition : question.searched()) {
                rows.and(ofTable.computeIfAbsent(
                        condition,
                        absent -> Objects.requireNonNullElseGet(sample.search(condition, arguments), sample::all)));
            }
            answers[place] = rows.cardinality() + Math.max(SLACK_SAMPLED, SLACK_ROWS / sample.weight());
        }
        return answers;
    }
}
