package io.partita.planner.binder.context;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Position;
import io.partita.planner.values.dialect.RequiredType;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.type.ParameterDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The parameters of one statement, and what its text says of them. */
public final class ParameterSlots {
    private final Set<Scalar> stored = new HashSet<>();
    private final Set<Scalar> variables = new HashSet<>();
    private static final ParameterDescription UNKNOWN =
            new ParameterDescription(SqlType.ANY, null, false, null, false, null, null);

    private final List<ParameterDescription> descriptions = new ArrayList<>();

    private final Map<Integer, SqlType> times;
    private final Map<Integer, Predicate<KnownValues>> timeTests = new HashMap<>();

    public ParameterSlots() {
        this(Map.of());
    }

    /** @param times DATE or TIMESTAMP, for each parameter that the caller has bound as one; the type of a number that no column gives one */
    public ParameterSlots(Map<Integer, SqlType> times) {
        this.times = times;
    }

    /** Casts a parameter that was bound as a time, whose value is text, or as bytes to its type. Returns other scalars unchanged. */
    public Scalar typed(Scalar value) {
        SqlType type = value instanceof Scalar.Argument argument ? times.get(argument.slot()) : null;
        return type == null || type.stored() == AttributeType.N
                ? value
                : ScalarFunctions.CAST.of(value, new Scalar.Constant(AttributeValue.of(type.name())));
    }

    /** Asks to be bound again with a parameter as a timestamp, for the executions whose values pass a test. */
    public void readAsTimeIf(int slot, Predicate<KnownValues> test) {
        timeTests.merge(slot, test, Predicate::or);
    }

    public Map<Integer, Predicate<KnownValues>> timeTests() {
        return Map.copyOf(timeTests);
    }

    /** The form of a parameter that is an operand of arithmetic. */
    public ValueForm form(int slot) {
        return times.containsKey(slot) ? ValueForm.NONE : ValueForm.INTEGER;
    }

    /** Gives a parameter that was bound as a number the type of that number. Returns any other one unchanged. */
    public Scalar numbered(Scalar.Argument argument) {
        SqlType type = times.get(argument.slot());
        return type == null || type.stored() != AttributeType.N
                ? argument
                : new Scalar.Call(
                        new IdleCast(type, type == SqlType.NUMBER ? ValueForm.decimal(0) : ValueForm.of(type)),
                        List.of(argument));
    }

    /** The parameters that stand for values of documents. The caller may add to them. */
    public Set<Scalar> stored() {
        return stored;
    }

    /** The slot of a parameter. */
    public Scalar.Argument bind(Expression.Parameter parameter, boolean spreads) {
        while (descriptions.size() <= parameter.index()) {
            descriptions.add(UNKNOWN);
        }
        if (spreads) {
            describe(parameter.index(), new ParameterDescription(SqlType.ANY, null, true, null, false, null, null));
        }
        return new Scalar.Argument(parameter.index(), spreads);
    }

    /** Notes what is expected where a parameter stands; of anything but a parameter nothing is noted. */
    public void expect(Expression expression, SqlType type, @Nullable String attribute) {
        if (expression instanceof Expression.Parameter parameter) {
            expect(new Scalar.Argument(parameter.index(), false), type, attribute);
        }
    }

    /** The same for a bound expression. Lifted literals have the slots after the parameters. */
    public void expect(Scalar value, SqlType type, @Nullable String attribute) {
        if (value instanceof Scalar.Argument argument && argument.slot() < descriptions.size()) {
            ParameterDescription known = descriptions.get(argument.slot());
            describe(
                    argument.slot(),
                    new ParameterDescription(
                            type,
                            attribute,
                            known.spreads(),
                            known.operator(),
                            known.keepsText(),
                            known.suggested(),
                            known.conversion()));
        }
    }

    /** Notes that a parameter, if the value is one, is compared by an operator that does not take NULL. */
    public void expectKnown(Scalar value, String operator) {
        if (value instanceof Scalar.Argument argument && argument.slot() < descriptions.size()) {
            ParameterDescription known = descriptions.get(argument.slot());
            describe(
                    argument.slot(),
                    new ParameterDescription(
                            known.type(),
                            known.attribute(),
                            known.spreads(),
                            operator,
                            known.keepsText(),
                            known.suggested(),
                            known.conversion()));
        }
    }

    /** Notes that the statement itself converts the text of a parameter, if the expression is one. */
    public void keepText(Expression expression) {
        if (expression instanceof Expression.Parameter parameter) {
            ParameterDescription known = descriptions.get(parameter.index());
            describe(
                    parameter.index(),
                    new ParameterDescription(
                            known.type(),
                            known.attribute(),
                            known.spreads(),
                            known.operator(),
                            true,
                            known.suggested(),
                            known.conversion()));
        }
    }

    /** Notes PostgreSQL's name of a type, for the clients that ask what to send. */
    public void suggest(Scalar value, String type) {
        if (value instanceof Scalar.Argument argument
                && argument.slot() >= 0
                && argument.slot() < descriptions.size()) {
            ParameterDescription known = descriptions.get(argument.slot());
            describe(
                    argument.slot(),
                    new ParameterDescription(
                            known.type(),
                            known.attribute(),
                            known.spreads(),
                            known.operator(),
                            known.keepsText(),
                            type,
                            known.conversion()));
        }
    }

    /** Notes a conversion if a slot is that of a parameter, and has none yet. */
    public void requireIfOpen(int slot, Position position, UnaryOperator<AttributeValue> conversion) {
        if (slot < descriptions.size() && descriptions.get(slot).conversion() == null) {
            require(new Expression.Parameter(slot, position), conversion);
        }
    }

    /** Notes the type to which the values of a parameter are converted. One that stands in several places has one type. */
    public void require(Expression.Parameter parameter, UnaryOperator<AttributeValue> conversion) {
        ParameterDescription known = descriptions.get(parameter.index());
        if (known.conversion() instanceof RequiredType before
                && conversion instanceof RequiredType type
                && before.family() != type.family()) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "this parameter has to be " + before.family().words() + " in one place, and "
                            + type.family().words() + " in another; cast it",
                    parameter.position());
        }
        describe(
                parameter.index(),
                new ParameterDescription(
                        known.type(),
                        known.attribute(),
                        known.spreads(),
                        known.operator(),
                        known.keepsText(),
                        known.suggested(),
                        conversion));
    }

    private void describe(int index, ParameterDescription description) {
        descriptions.set(index, description);
    }

    /** One for each parameter, in the order of the text. */
    public List<ParameterDescription> descriptions() {
        return List.copyOf(descriptions);
    }

    /** The values that stand for variables of a block. The binder adds to them. */
    public Set<Scalar> variables() {
        return variables;
    }
}
