package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A function of one value of an enum, or of each element of a list of them. */
public record EnumFunction(Kind kind, EnumType type, SqlType resultType) implements ScalarFunction {
    /** Gives all places the same number of digits. */
    private static final int FIRST_PLACE = 1_000;

    private static final int PLACE_DIGITS = 4;

    /** What it makes of its operand. */
    public enum Kind {

        /** The operand, or an error if that is no label. */
        CAST,
        /** The operand, or NULL if that is no label. */
        TRY_CAST,
        /** Text that sorts as the enum does: {@code 1002large} for the third label. Other text, which the protocol may have stored, comes last. */
        ORDER,
        /** The label of such text. */
        LABEL;

        public Scalar of(Scalar operand, EnumType type, SqlType resultType) {
            return new Scalar.Call(new EnumFunction(this, type, resultType), List.of(operand));
        }
    }

    /** The value that a sort key was made of; any other scalar unchanged. */
    public static Scalar unordered(Scalar key) {
        return key instanceof Scalar.Call call
                        && call.function() instanceof EnumFunction function
                        && function.kind == Kind.ORDER
                ? call.operands().get(0)
                : key;
    }

    @Override
    public boolean isStrict(int place) {
        return true;
    }

    @Override
    public boolean canFail() {
        return kind == Kind.CAST || kind == Kind.LABEL;
    }

    @Override
    public String symbol() {
        return type.name() + "_" + kind.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return Spread.map(operands.get(0), row, arguments, this::apply);
    }

    private AttributeValue apply(AttributeValue value) {
        return switch (kind) {
            case CAST -> type.require(value);
            case TRY_CAST -> orNull(value);
            case ORDER -> eachText(value, this::sortKey);
            case LABEL -> eachText(value, key -> key.substring(PLACE_DIGITS));
        };
    }

    private AttributeValue orNull(AttributeValue value) {
        try {
            return type.require(value);
        } catch (QueryException noLabel) {
            return Truth.UNKNOWN;
        }
    }

    private String sortKey(String label) {
        int place = type.labels().indexOf(label);
        return (FIRST_PLACE + (place < 0 ? type.labels().size() : place)) + label;
    }

    private static AttributeValue eachText(AttributeValue value, UnaryOperator<String> change) {
        if (value instanceof AttributeValue.ListValue list) {
            return AttributeValue.of(list.elements().stream()
                    .map(element -> eachText(element, change))
                    .toList());
        }
        return value instanceof StringValue text ? AttributeValue.of(change.apply(text.value())) : value;
    }

    /** Replaces one label in the stored values of a column. */
    public record Renaming(String label, String newLabel) implements ScalarFunction {
        @Override
        public String symbol() {
            return "rename_label";
        }

        @Override
        public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
            return Spread.map(
                    operands.get(0),
                    row,
                    arguments,
                    value -> eachText(value, text -> text.equals(label) ? newLabel : text));
        }
    }
}
