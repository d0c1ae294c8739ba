package io.partita.planner.optimizer.compile;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.KnownValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The literals of one statement while it is compiled: those that may be lifted become arguments behind the parameters,
 * and those whose values somebody asks for are remembered, because the plan depends on them.
 */
final class LiftedLiterals implements Literals {
    private final StatementShape shape;
    /** The literals of the shape in the order of their slots. */
    private final List<Integer> lifted = new ArrayList<>();

    /** For each literal of the shape its place among the lifted ones, or -1. */
    private final int[] places;

    private final BitSet asked = new BitSet();
    private final List<AttributeValue> values = new ArrayList<>();

    /** The tests that the literals of a text have to pass for the plan to be right. */
    private final List<Predicate<KnownValues>> assumptions = new ArrayList<>();

    LiftedLiterals(StatementShape shape) {
        this.shape = shape;
        this.places = new int[shape.literals().size()];
        Arrays.fill(places, -1);
    }

    @Override
    public Scalar liftable(AttributeValue value, Position position) {
        int literal = find(value, position);
        if (literal < 0) {
            return new Scalar.Constant(value);
        }
        int place = places[literal];
        if (place < 0) {
            place = lifted.size();
            places[literal] = place;
            lifted.add(literal);
            values.add(value);
        }
        return new Scalar.Argument(shape.parameters() + place, false);
    }

    /** The literal of the shape that the parser has read at this place, with this value and nothing around it. */
    private int find(AttributeValue value, Position position) {
        List<StatementShape.Literal> literals = shape.literals();
        int low = 0;
        int high = literals.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            StatementShape.Literal literal = literals.get(middle);
            if (literal.offset() == position.offset()) {
                boolean same = literal.source().length() == position.length()
                        && literal.value().equals(value);
                return same ? middle : -1;
            } else if (literal.offset() < position.offset()) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -1;
    }

    @Override
    public @Nullable AttributeValue value(Scalar scalar) {
        int literal = literalOf(scalar);
        if (literal < 0) {
            return CONSTANTS.value(scalar);
        }
        asked.set(literal);
        return shape.literals().get(literal).value();
    }

    @Override
    public @Nullable AttributeType type(Scalar scalar) {
        int literal = literalOf(scalar);
        return literal < 0
                ? CONSTANTS.type(scalar)
                : shape.literals().get(literal).value().type();
    }

    @Override
    public boolean passes(Scalar scalar, Predicate<AttributeValue> test) {
        int literal = literalOf(scalar);
        if (literal < 0) {
            return FIXED.passes(scalar, test);
        }
        boolean holds = test.test(shape.literals().get(literal).value());
        if (holds) {
            assumptions.add(given -> test.test(given.value(scalar)));
        }
        return holds;
    }

    @Override
    public boolean answer(Predicate<KnownValues> question) {
        boolean answer = question.test(new SlotValues(shape.parameters(), values));
        assumptions.add(answer ? question : question.negate());
        return answer;
    }

    List<Predicate<KnownValues>> assumptions() {
        return List.copyOf(assumptions);
    }

    private int literalOf(Scalar scalar) {
        return scalar instanceof Scalar.Argument argument
                        && argument.slot() >= shape.parameters()
                        && argument.slot() < Arguments.FIRST_STAGE_SLOT
                ? lifted.get(argument.slot() - shape.parameters())
                : -1;
    }

    /** Which literals of the shape fill the slots behind the parameters, in the order of the slots. */
    List<Integer> slots() {
        return List.copyOf(lifted);
    }

    /** The literals of the shape that the plan depends on: those that were not lifted, or whose values were asked for. */
    BitSet pinned() {
        BitSet pinned = new BitSet();
        pinned.set(0, shape.literals().size());
        lifted.forEach(pinned::clear);
        pinned.or(asked);
        return pinned;
    }

    /** Tests whether the plan is right for other values of all slots. */
    Predicate<List<@Nullable AttributeValue>> condition() {
        int parameters = shape.parameters();
        return all -> {
            KnownValues given = new SlotValues(parameters, all.subList(parameters, all.size()));
            return assumptions.stream().allMatch(each -> each.test(given))
                    && asked.stream()
                            .map(literal -> places[literal])
                            .allMatch(place -> values.get(place).equals(all.get(parameters + place)));
        };
    }
}
