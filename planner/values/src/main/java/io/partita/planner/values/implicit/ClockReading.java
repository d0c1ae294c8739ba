package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.StatementClock;
import io.partita.planner.values.type.SqlType;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The functions that go on while {@link Scalar.Now} stays at the start of a transaction. That is their operand, so no plan takes them for fixed. */
public enum ClockReading implements ScalarFunction {
    STATEMENT_TIMESTAMP,
    CLOCK_TIMESTAMP;

    /** The call of the function of a name, or the given time for any other name. */
    public static Scalar named(String name, Scalar now) {
        return Stream.of(values())
                .filter(function -> function.name().equalsIgnoreCase(name))
                .<Scalar>map(function -> new Scalar.Call(function, List.of(now)))
                .findFirst()
                .orElse(now);
    }

    public Instant read(Arguments arguments) {
        StatementClock clock =
                arguments.execution() == null ? null : arguments.execution().clock();
        return clock == null ? arguments.now() : isVolatile() ? clock.present().instant() : clock.statement();
    }

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public SqlType resultType() {
        return SqlType.TIMESTAMPTZ;
    }

    @Override
    public boolean isDeterministic() {
        return !isVolatile();
    }

    @Override
    public boolean isVolatile() {
        return this == CLOCK_TIMESTAMP;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return operands.get(0).evaluate(row, new Arguments(List.of(), read(arguments), arguments.timeZone()));
    }
}
