package io.partita.planner.binder.syntax;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.BooleanLiteral;
import io.partita.parser.syntax.Expression.NumberLiteral;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.values.expression.SpelledTimes;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.type.SqlType;
import java.util.List;

/** A literal in quotes beside a number or a boolean is one, as in PostgreSQL: {@code n = '5'}. */
public final class QuotedValues {
    private QuotedValues() {}

    /** The literal as one of the type that it stands beside, if its text is one; anything else as it is. */
    public static Expression read(Expression written, SqlType beside) {
        if (!(written instanceof StringLiteral literal)) {
            return written;
        } else if (beside.stored() == AttributeType.N
                && TextReadings.number(literal.value()) instanceof NumberValue number) {
            return new NumberLiteral(number.value(), literal.position());
        } else if (beside == SqlType.BOOLEAN && TextReadings.bool(literal.value()) instanceof BooleanValue bool) {
            return new BooleanLiteral(bool.value(), literal.position());
        } else if ((beside == SqlType.DATE || beside.isTimestamp())
                && (SpelledTimes.readsClock(literal.value())
                        || !SpelledTimes.inIso(literal.value()).equals(literal.value()))) {
            return cast(literal, beside == SqlType.DATE || beside == SqlType.TIMESTAMPTZ ? beside.name() : "TIMESTAMP");
        }
        return literal;
    }

    public static Expression cast(StringLiteral literal, String type) {
        return new Expression.Cast(
                literal, new TypeName(type, List.of(), literal.position()), false, literal.position());
    }
}
