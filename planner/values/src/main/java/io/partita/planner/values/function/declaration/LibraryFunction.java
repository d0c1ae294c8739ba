package io.partita.planner.values.function.declaration;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueJson;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What evaluates a function of the library. There is one instance of each, so that identity is equality.
 *
 * <p>A strict one looks at its arguments first: one that is MISSING gives MISSING, otherwise one that is NULL gives
 * NULL, and otherwise one of a type that the parameter does not take gives MISSING if it is data, and is an error if
 * it is a constant of the statement.
 */
public final class LibraryFunction implements ScalarFunction {
    private final Signature signature;
    private final FreeBody body;

    private final boolean strict;
    private final boolean isTotal;

    private LibraryFunction(Signature signature, FreeBody body, boolean strict, boolean isTotal) {
        this.signature = signature;
        this.body = body;
        this.strict = strict;
        this.isTotal = isTotal;
    }

    public static LibraryFunction free(Signature signature, FreeBody body) {
        return new LibraryFunction(signature, body, false, false);
    }

    public static LibraryFunction strict(Signature signature, Body body) {
        return new LibraryFunction(
                signature,
                (operands, row, arguments) -> strictly(signature, body, operands, row, arguments),
                true,
                false);
    }

    /** The same function, declared to fail for no value of a row. */
    public LibraryFunction total() {
        return new LibraryFunction(signature, body, strict, true);
    }

    /** A function that takes NULL, and MISSING as NULL. */
    public static LibraryFunction lenient(Signature signature, Body body) {
        return free(signature, (operands, row, arguments) -> {
            AttributeValue[] values = new AttributeValue[operands.size()];
            boolean mismatch = false;
            for (int i = 0; i < values.length; i++) {
                values[i] = Objects.requireNonNullElse(
                        operands.get(i).evaluate(row, arguments), AttributeValue.nullValue());
                mismatch |= Truth.isKnown(values[i]) && !signature.parameter(i).accepts(values[i].type());
                arguments.spend(length(values[i]));
            }
            if (mismatch) {
                reportMismatches(signature, operands, values, row, arguments);
                return null;
            }
            return body.of(new Inputs(arguments, values));
        });
    }

    @Override
    public boolean isStrict(int place) {
        return strict;
    }

    @Override
    public boolean canFail() {
        return !isTotal;
    }

    @Override
    public String symbol() {
        return signature.name();
    }

    public Signature signature() {
        return signature;
    }

    @Override
    public boolean isConditional() {
        return body instanceof Choice;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue result = body.of(operands, row, arguments);
        arguments.spend(length(result));
        return result;
    }

    /** The steps that it takes to read or make a value. */
    private static int length(@Nullable AttributeValue value) {
        if (value instanceof AttributeValue.StringValue text) {
            return text.value().length();
        }
        return value instanceof AttributeValue.ListValue list ? list.elements().size() : 0;
    }

    @Override
    public String toString() {
        return signature.name();
    }

    private static @Nullable AttributeValue strictly(
            Signature signature, Body body, List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue[] values = new AttributeValue[operands.size()];
        boolean unknown = false;
        boolean mismatch = false;
        for (int i = 0; i < values.length; i++) {
            AttributeValue value = operands.get(i).evaluate(row, arguments);
            if (value == null) {
                return null;
            }
            unknown |= value.type() == AttributeType.NULL;
            if (!signature.parameter(i).accepts(value.type())) {
                boolean isShown = takesAsJson(signature, i, value.type())
                        && !operands.get(i).isConstant();
                mismatch |= !isShown;
                value = isShown ? AttributeValue.of(ValueJson.of(value)) : value;
            }
            values[i] = value;
            arguments.spend(length(value));
        }
        if (unknown) {
            return AttributeValue.nullValue();
        } else if (mismatch) {
            reportMismatches(signature, operands, values, row, arguments);
            return null;
        }
        return body.of(new Inputs(arguments, values));
    }

    /**
     * Whether an argument is a document in the place of the text that a function works on. Tools show it as JSON, and take it
     * for text. Its length is left out, because a reader would expect the number of its elements.
     */
    private static boolean takesAsJson(Signature signature, int place, AttributeType type) {
        return switch (type) {
            case M, L, SS, NS, BS ->
                signature.parameter(place).name().equals("text")
                        && !signature.name().equals("CHAR_LENGTH");
            default -> false;
        };
    }

    private static void reportMismatches(
            Signature signature, List<Scalar> operands, AttributeValue[] values, Row row, Arguments arguments) {
        for (int i = 0; i < values.length; i++) {
            if (!Truth.isKnown(values[i])) {
                continue;
            }
            Parameter parameter = signature.parameter(i);
            if (!parameter.accepts(values[i].type()) && operands.get(i).isConstant()) {
                throw new QueryException(
                        QueryErrorCode.TYPE_MISMATCH, mismatch(signature, parameter, SqlType.of(values[i].type())));
            } else if (!parameter.accepts(values[i].type())) {
                arguments.reportType(
                        row, List.of(signature.name(), i, operands), operands.get(i), values[i], parameter.type());
            }
        }
    }

    /** The text of the refusal of an argument. */
    public static String mismatch(Signature signature, Parameter parameter, SqlType given) {
        return "the " + parameter.name() + " of " + signature.name() + " cannot be of type " + given.sqlName() + ": "
                + signature.text();
    }

    /** The value of a function of arguments that are known and of the declared types; null for MISSING. */
    @FunctionalInterface
    public interface Body {
        @Nullable
        AttributeValue of(Inputs inputs);
    }

    /** A body that evaluates only the operands that it needs. */
    @FunctionalInterface
    public interface Choice extends FreeBody {}

    /** The value of a function that evaluates its operands itself; null for MISSING. */
    @FunctionalInterface
    public interface FreeBody {
        @Nullable
        AttributeValue of(List<Scalar> operands, Row row, Arguments arguments);
    }
}
