package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.interval.Interval;
import io.partita.planner.values.interval.IntervalText;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Setting;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Spells intervals as the session has asked with SET IntervalStyle. Their stored text never depends on that. */
public enum IntervalStyle implements ScalarFunction {
    OF_SESSION;

    public static boolean isIso(@Nullable Execution execution) {
        return execution != null
                && Setting.ISO_INTERVALS.equals(execution.settings().get(Setting.INTERVAL_STYLE));
    }

    /** Respells an interval, or those of an array. Any other value stays as it is. */
    public static AttributeValue shown(AttributeValue value, @Nullable Execution execution) {
        return isIso(execution) ? ArrayOperator.map(value, IntervalStyle::iso) : value;
    }

    /** Prepares a scalar for its conversion to text or JSON, if it gives intervals. */
    public static Scalar shown(Scalar value, ColumnDescription column) {
        return column.type() == SqlType.INTERVAL || column.form().element() == SqlType.INTERVAL
                ? new Scalar.Call(OF_SESSION, List.of(value))
                : value;
    }

    @Override
    public String symbol() {
        return "STYLED_INTERVAL";
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        // This fails while a plan is made, which serves the sessions of both styles.
        arguments.timeZone();
        return Spread.map(operands.get(0), row, arguments, value -> shown(value, arguments.execution()));
    }

    private static AttributeValue iso(AttributeValue value) {
        Interval interval =
                value instanceof AttributeValue.StringValue text ? IntervalText.tryParse(text.value()) : null;
        return interval == null ? value : AttributeValue.of(IntervalText.iso(interval));
    }
}
