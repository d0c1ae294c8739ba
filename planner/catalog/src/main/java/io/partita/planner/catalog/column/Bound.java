package io.partita.planner.catalog.column;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.TimePrecision;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.IntegerRange;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a declaration allows beyond the type of a value. */
sealed interface Bound permits ZonedTimeBound, LengthBound, NumberBound, TimeBound {

    /**
     * The value as the column stores it: rounded to its scale, or without blanks that are too many.
     *
     * @throws io.partita.planner.values.error.QueryException if it does not fit
     */
    AttributeValue fit(AttributeValue value);

    /** The bound of a declaration, or null if it has none. */
    static @Nullable Bound of(DeclaredType declared, SqlType type) {
        List<Integer> arguments = declared.arguments();
        IntegerRange range = IntegerRange.of(declared.name());
        if (range != null) {
            return new NumberBound(declared.text(), range.min(), range.max(), 0);
        } else if (type == SqlType.NUMBER && !arguments.isEmpty()) {
            return NumberBound.of(declared.text(), arguments.get(0), arguments.size() > 1 ? arguments.get(1) : 0);
        } else if (declared.name().equals("TIMETZ")) {
            return arguments.isEmpty() ? null : new ZonedTimeBound(arguments.get(0));
        } else if (type == SqlType.STRING || type == SqlType.BINARY) {
            boolean isOne = declared.name().equals("CHAR") || declared.name().equals("CHARACTER");
            return arguments.isEmpty() && !isOne ? null : new LengthBound(arguments.isEmpty() ? 1 : arguments.get(0));
        }
        return TimePrecision.rounds(type, arguments) ? new TimeBound(arguments.get(0)) : null;
    }
}
