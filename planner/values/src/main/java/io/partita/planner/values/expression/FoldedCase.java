package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.ValueOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Gives text small letters, by which a column of the type VARCHAR_IGNORECASE is compared. It leaves other values unchanged. */
public enum FoldedCase implements ScalarFunction {
    FOLD;

    /** The name of the type. */
    public static final String TYPE = "VARCHAR_IGNORECASE";

    /** Case decides only between equal texts, so that MIN and MAX do not depend on the order of the rows. */
    public static final Comparator<AttributeValue> ORDER =
            Comparator.comparing(FoldedCase::fold, ValueOrder.ASCENDING).thenComparing(ValueOrder.ASCENDING);

    public static Scalar of(Scalar text) {
        return new Scalar.Call(FOLD, List.of(text));
    }

    @Override
    public boolean canFail() {
        return false;
    }

    @Override
    public boolean isStrict(int place) {
        return place == 0;
    }

    @Override
    public String symbol() {
        return "fold";
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return Spread.map(operands.get(0), row, arguments, FoldedCase::fold);
    }

    private static AttributeValue fold(AttributeValue value) {
        if (value instanceof AttributeValue.ListValue list) {
            return AttributeValue.of(
                    list.elements().stream().map(FoldedCase::fold).toList());
        }

        return value instanceof AttributeValue.StringValue text
                ? AttributeValue.of(text.value().toLowerCase(Locale.ROOT))
                : value;
    }
}
