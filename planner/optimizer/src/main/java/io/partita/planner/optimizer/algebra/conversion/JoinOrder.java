package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.optimizer.algebra.conversion.JoinCondition.Equality;
import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.limit.PlanningWork;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * The order in which inner joins are made, one table after another: the cheapest of all orders for few tables (Selinger
 * et al., Access Path Selection in a Relational Database Management System, 1979), step by step the cheapest for many.
 */
final class JoinOrder {
    /** So many tables have 2^n subsets, each with the cheapest order of its own. */
    private static final int MAX_EXHAUSTIVE = 8;

    /** From so many tables on, it pays to find a greedy order first, and to extend no subset that costs more. */
    private static final int MIN_BOUNDED = 6;

    /** What a row on its way costs, in read units: much less than reading it, but cross products add up. */
    private static final double ROW_UNITS = 0.01;

    /** About how many joins the greedy search weighs: from every first table up to 32 tables, then from fewer. */
    private static final int MAX_WEIGHED = 32 * 32 * 32;

    private final List<ConvertedRelation> parts;
    private final List<Integer> offsets;
    private final int width;
    private final List<RexNode> conjuncts;

    /** For each part the conjuncts that read it and other parts. */
    private final List<List<Link>> links = new ArrayList<>();

    private final EqualColumns equalColumns;
    private final JoinConversion joins;
    private final LeafAccess leaves;

    /**
     * Some of the parts, joined.
     *
     * @param members a bit for each part
     * @param columns the number of each of its columns in the whole
     */
    private record State(ImmutableBitSet members, ConvertedRelation rows, List<Integer> columns, double cost) {}

    /** A conjunct, which applies to the join of a part once these other parts are there. */
    private record Link(RexNode conjunct, ImmutableBitSet others) {}

    JoinOrder(List<ConvertedRelation> parts, List<RexNode> conjuncts, JoinConversion joins, LeafAccess leaves) {
        this.parts = parts;
        this.conjuncts = conjuncts;
        this.joins = joins;
        this.leaves = leaves;
        this.equalColumns = new EqualColumns(leaves.estimator().hasSamples() ? conjuncts : List.of());
        List<Integer> starts = new ArrayList<>();
        int start = 0;
        for (ConvertedRelation part : parts) {
            starts.add(start);
            links.add(new ArrayList<>());
            start += part.fields().size();
        }
        this.offsets = starts;
        this.width = start;
        for (RexNode conjunct : conjuncts) {
            ImmutableBitSet read = partsOf(conjunct);
            if (read.cardinality() > 1) {
                read.forEach(part -> links.get(part).add(new Link(conjunct, read.clear(part))));
            }
        }
    }

    private ImmutableBitSet partsOf(RexNode conjunct) {
        ImmutableBitSet columns = RelOptUtil.InputFinder.bits(conjunct);
        ImmutableBitSet.Builder read = ImmutableBitSet.builder();
        for (int i = 0; i < parts.size(); i++) {
            int next = columns.nextSetBit(offsets.get(i));
            if (next >= 0 && next < offsets.get(i) + parts.get(i).fields().size()) {
                read.set(i);
            }
        }
        return read.build();
    }

    /** All parts joined, with the columns in the order of the parts. */
    ConvertedRelation.Rows best() {
        return whole(parts.size() <= MAX_EXHAUSTIVE ? exhaustive() : greedy());
    }

    /** The same in the order of the rows of one part, or null if another part cannot be looked up. */
    ConvertedRelation.@Nullable Rows inOrderOf(int first) {
        State state = single(first);
        while (state != null && state.members().cardinality() < parts.size()) {
            state = cheapestLookup(state);
        }
        return state == null ? null : whole(state);
    }

    private @Nullable State cheapestLookup(State state) {
        State best = null;
        for (int part : candidates(state)) {
            ConvertedRelation.Rows rows =
                    joins.inOrder(JoinKind.INNER, leaves.rows(state.rows()), parts.get(part), condition(state, part));
            State joined = rows == null ? null : joined(state, part, rows);
            best = joined != null && (best == null || joined.cost() < best.cost()) ? joined : best;
        }
        return best;
    }

    private ConvertedRelation.Rows whole(State state) {
        ConvertedRelation.Rows rows = leaves.rows(state.rows());
        List<Scalar> fields = new ArrayList<>(Collections.nCopies(width, new Scalar.Missing()));
        for (int i = 0; i < state.columns().size(); i++) {
            fields.set(state.columns().get(i), rows.fields().get(i));
        }
        ConvertedRelation.Rows whole = rows.withFields(fields);
        List<RexNode> rest = conjuncts.stream().filter(this::readsOnePart).toList();
        return rest.isEmpty() ? whole : qualified(whole, rest);
    }

    /** Whether no join is the first place where a conjunct has its columns; it is applied to the whole then. */
    private boolean readsOnePart(RexNode conjunct) {
        return partsOf(conjunct).cardinality() <= 1;
    }

    private static ConvertedRelation.Rows qualified(ConvertedRelation.Rows rows, List<RexNode> conjuncts) {
        List<Scalar> predicates = RexTranslation.toScalars(conjuncts, rows.fields());
        RowNode node = new RowNode.Qualify(rows.node(), and(predicates));
        return new ConvertedRelation.Rows(node, rows.fields(), rows.rows(), rows.units());
    }

    private static Scalar and(List<Scalar> predicates) {
        return predicates.size() == 1 ? predicates.get(0) : new Scalar.Call(ScalarFunctions.AND, predicates);
    }

    private State single(int part) {
        List<Integer> columns = new ArrayList<>();
        for (int i = 0; i < parts.get(part).fields().size(); i++) {
            columns.add(offsets.get(part) + i);
        }
        return new State(ImmutableBitSet.of(part), parts.get(part), columns, 0);
    }

    private State exhaustive() {
        int all = 1 << parts.size();
        @Nullable State[] best = new State[all];
        for (int i = 0; i < parts.size(); i++) {
            best[1 << i] = single(i);
        }
        State bound = parts.size() >= MIN_BOUNDED && leaves.estimator().hasSamples() ? greedy() : null;
        best[all - 1] = bound == null ? best[all - 1] : bound;
        for (int members = 1; members < all; members++) {
            State state = best[members];
            boolean isHopeless = state == null || (bound != null && state.cost() >= bound.cost());
            for (int i : isHopeless ? List.<Integer>of() : candidates(state)) {
                State joined = join(state, i);
                State known = best[members | 1 << i];
                best[members | 1 << i] = known == null ? joined : cheaper(known, joined);
            }
        }
        return Objects.requireNonNull(best[all - 1]);
    }

    /** Both orders give the same rows. Each estimate assumes that every value has partners, so the lower one is kept. */
    private State cheaper(State known, State other) {
        State best = other.cost() < known.cost() ? other : known;
        if (!leaves.estimator().hasSamples()) {
            return best;
        }
        double fewer = Math.min(
                leaves.rows(known.rows()).rows(), leaves.rows(other.rows()).rows());
        ConvertedRelation.Rows rows = leaves.rows(best.rows());
        return new State(
                best.members(),
                new ConvertedRelation.Rows(rows.node(), rows.fields(), fewer, rows.units()),
                best.columns(),
                best.cost());
    }

    private State greedy() {
        Map<ImmutableBitSet, Double> costs = new HashMap<>();
        State best = null;
        for (int i : firstParts()) {
            State state = single(i);
            // An order is given up once it costs more than a whole one, or than another order of the same parts.
            while (state != null && state.members().cardinality() < parts.size()) {
                State next = cheapestStep(state);
                boolean isBeaten = best != null
                        && next.cost() >= Math.min(best.cost(), costs.getOrDefault(next.members(), best.cost()));
                costs.merge(next.members(), next.cost(), Math::min);
                state = isBeaten ? null : next;
            }
            best = state == null ? best : state;
        }
        return Objects.requireNonNull(best);
    }

    /** The parts that an order may begin with: all of them, or those that are cheapest to read alone. */
    private List<Integer> firstParts() {
        List<Integer> all = IntStream.range(0, parts.size()).boxed().toList();
        int most = Math.max(1, MAX_WEIGHED / parts.size() / parts.size());
        if (most >= parts.size()) {
            return all;
        }
        List<Double> units =
                parts.stream().map(part -> leaves.rows(part).units()).toList();
        return all.stream().sorted(Comparator.comparing(units::get)).limit(most).toList();
    }

    private State cheapestStep(State state) {
        State best = null;
        for (int part : candidates(state)) {
            State joined = join(state, part);
            best = best == null || joined.cost() < best.cost() ? joined : best;
        }
        return Objects.requireNonNull(best);
    }

    /** The parts that may come next: those with a condition that connects them, or all if there is none. */
    private List<Integer> candidates(State state) {
        List<Integer> all = new ArrayList<>();
        List<Integer> connected = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            if (!state.members().get(i)) {
                all.add(i);
                if (isConnected(state, i)) {
                    connected.add(i);
                }
            }
        }
        return connected.isEmpty() ? all : connected;
    }

    private boolean isConnected(State state, int part) {
        List<RexNode> applying = applying(state, part);
        if (!implied(state, part).isEmpty()) {
            return true;
        } else if (applying.isEmpty()) {
            return false;
        }
        List<Integer> columns = columns(state, part);
        int before = state.columns().size();
        return applying.stream().anyMatch(conjunct -> equality(conjunct, columns, before) != null);
    }

    // ---- one join ----

    private State join(State state, int part) {
        return joined(
                state, part, joins.convert(JoinKind.INNER, state.rows(), parts.get(part), condition(state, part)));
    }

    private List<Integer> columns(State state, int part) {
        List<Integer> columns = new ArrayList<>(state.columns());
        columns.addAll(single(part).columns());
        return columns;
    }

    private JoinCondition condition(State state, int part) {
        PlanningWork.checkRunning();
        int before = state.columns().size();
        List<Integer> columns = columns(state, part);
        List<Equality> equalities = new ArrayList<>();
        List<RexNode> further = new ArrayList<>();
        for (RexNode conjunct : applying(state, part)) {
            Equality equality = equality(conjunct, columns, before);
            if (equality == null) {
                further.add(conjunct);
            } else {
                equalities.add(equality);
            }
        }
        for (Equality implied : implied(state, part)) {
            if (equalities.stream().noneMatch(written -> written.right() == implied.right())) {
                equalities.add(implied);
            }
        }
        return new JoinCondition(equalities, further.isEmpty() ? null : fields -> predicate(further, columns, fields));
    }

    /** An equality for each column of a part whose class has a column among the joined ones. */
    private List<Equality> implied(State state, int part) {
        List<Equality> implied = new ArrayList<>();
        for (int field = 0; field < parts.get(part).fields().size(); field++) {
            int place = equalColumns.placeOfEqual(offsets.get(part) + field, state.columns());
            if (place >= 0) {
                implied.add(new Equality(place, field, false));
            }
        }
        return implied;
    }

    private State joined(State state, int part, ConvertedRelation.Rows joined) {
        double rows = state.cost() - unitsOf(state.rows()) + joined.rows() * ROW_UNITS;
        return new State(state.members().set(part), joined, columns(state, part), joined.units() + Math.max(0, rows));
    }

    private static double unitsOf(ConvertedRelation part) {
        if (part instanceof ConvertedRelation.Subtree subtree) {
            return subtree.rows().units();
        }
        return part instanceof ConvertedRelation.Rows rows ? rows.units() : 0;
    }

    /** The conjuncts whose columns are all there with this part, but were not before it came. */
    private List<RexNode> applying(State state, int part) {
        return links.get(part).stream()
                .filter(link -> state.members().contains(link.others()))
                .map(Link::conjunct)
                .toList();
    }

    private static @Nullable Equality equality(RexNode conjunct, List<Integer> columns, int before) {
        boolean nullsMatch = conjunct.getKind() == SqlKind.IS_NOT_DISTINCT_FROM;
        if ((nullsMatch || conjunct.getKind() == SqlKind.EQUALS)
                && ((RexCall) conjunct).getOperands().get(0) instanceof RexInputRef one
                && ((RexCall) conjunct).getOperands().get(1) instanceof RexInputRef other) {
            int first = columns.indexOf(one.getIndex());
            int second = columns.indexOf(other.getIndex());
            if (first < before != second < before) {
                return new Equality(Math.min(first, second), Math.max(first, second) - before, nullsMatch);
            }
        }
        return null;
    }

    private Scalar predicate(List<RexNode> conditions, List<Integer> columns, List<Scalar> fields) {
        List<Scalar> all = new ArrayList<>(Collections.nCopies(width, new Scalar.Missing()));
        for (int i = 0; i < columns.size(); i++) {
            all.set(columns.get(i), fields.get(i));
        }
        return and(RexTranslation.toScalars(conditions, all));
    }
}
