package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.planner.values.row.PackedSqlValues;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes values and bounds of packed keys out of the values that their parts are compared with. These stand in plans only. */
public enum Packing implements ScalarFunction {
    /** The key of all its parts. A single part may spread. */
    KEY("pack"),
    /** The least key with these leading parts. */
    LOW("first"),
    /** The greatest key with these leading parts. */
    HIGH("last"),
    /** The same as LOW where the last part only begins with its text. */
    LOW_OF_PREFIX("first"),
    HIGH_OF_PREFIX("last"),
    /** The earlier of a time of the session and the same moment in UTC: a key may hold a local time or an instant. */
    EARLIER("earlier"),
    LATER("later");

    private final String symbol;

    Packing(String symbol) {
        this.symbol = symbol;
    }

    public Scalar of(List<Scalar> operands) {
        return new Scalar.Call(this, operands);
    }

    @Override
    public String symbol() {
        return symbol;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        List<@Nullable AttributeValue> values = new ArrayList<>(operands.size());
        operands.forEach(operand -> values.add(operand.evaluate(row, arguments)));
        return switch (this) {
            case KEY ->
                Spread.isSpread(operands.get(0))
                        ? AttributeValue.of(Spread.elements(values.get(0)).stream()
                                .map(each -> PackedSqlValues.of(List.of(each)))
                                .toList())
                        : PackedSqlValues.of(values);
            case LOW -> PackedSqlValues.begin().addAll(values).low();
            case HIGH -> PackedSqlValues.begin().addAll(values).high();
            case LOW_OF_PREFIX -> withOpenEnd(values).low();
            case HIGH_OF_PREFIX -> withOpenEnd(values).high();
            case EARLIER, LATER ->
                values.get(0) instanceof AttributeValue.StringValue time
                        ? AttributeValue.of(TimeKeys.localOrUtc(time.value(), this == EARLIER, arguments))
                        : values.get(0);
        };
    }

    private static PackedBytes withOpenEnd(List<@Nullable AttributeValue> values) {
        AttributeValue last = values.get(values.size() - 1);
        PackedBytes leading = PackedSqlValues.begin().addAll(values.subList(0, values.size() - 1));
        return last == null ? leading : leading.addBeginning(last);
    }
}
