package io.partita.planner.statements.inspect.forecast;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.plans.path.Estimate;
import io.partita.planner.queries.access.pushdown.ConditionTranslator;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.row.Row;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the arguments of an execution say before it has read a row. */
public record GivenValues(Arguments arguments) implements KnownValues {

    /** Whether a scalar needs no row of another table, and can be evaluated without an effect. */
    boolean suffice(@Nullable Scalar scalar) {
        if (scalar instanceof Scalar.Call call) {
            return call.function().isDeterministic()
                    && !(call.function() instanceof LookedUp.OfSubquery)
                    && call.operands().stream().allMatch(this::suffice);
        }
        return scalar instanceof Scalar.Argument argument
                ? argument.slot() >= 0 && argument.slot() < arguments.values().size()
                : !(scalar instanceof Scalar.Outer);
    }

    @Override
    public @Nullable AttributeType type(Scalar scalar) {
        AttributeValue value = value(scalar);
        return value == null ? null : value.type();
    }

    @Override
    public @Nullable AttributeValue value(Scalar scalar) {
        try {
            return scalar.isConstant() && suffice(scalar) ? scalar.evaluate(Row.EMPTY, arguments) : null;
        } catch (QueryException refused) {
            // The execution reports it.
            return null;
        }
    }

    /** The value of LIMIT or OFFSET. */
    Amount rows(@Nullable Scalar bound, Amount otherwise) {
        AttributeValue value = bound == null ? AttributeValue.nullValue() : value(bound);
        if (value instanceof AttributeValue.NumberValue number) {
            return Amount.of(Math.max(0, number.value().doubleValue()));
        }
        return value == null ? Amount.guess(Estimate.SPREAD_VALUES) : otherwise;
    }

    /** How many values of a key a scalar stands for; in a lookup, for one outer row. */
    Amount keys(Scalar scalar) {
        if (!Spread.isSpread(scalar) || (scalar instanceof Scalar.Argument && Spread.isLookedUp(scalar))) {
            return Amount.ONE;
        }
        AttributeValue value = value(scalar);
        return value == null
                ? Amount.guess(1)
                : Amount.of(Set.copyOf(Spread.elements(value)).size());
    }

    /** 1 if all constant conditions hold, and 0 if one does not. */
    Amount truth(List<Scalar> conditions) {
        return conditions.stream()
                .map(this::value)
                .map(value -> value == null ? Amount.ONE.orLess() : Truth.isTrue(value) ? Amount.ONE : Amount.ZERO)
                .reduce(Amount.ONE, Amount::times);
    }

    /** Whether a filter is known to let no item pass, so that no request is sent. */
    boolean excludeAll(@Nullable Scalar filter) {
        try {
            return filter != null
                    && suffice(filter)
                    && ConditionTranslator.isNever(ConditionTranslator.translate(filter, arguments));
        } catch (QueryException refused) {
            return false;
        }
    }
}
