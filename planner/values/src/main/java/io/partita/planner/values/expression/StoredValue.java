package io.partita.planner.values.expression;

import com.google.common.base.Ascii;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.error.UnfitValue;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.ValueOrder;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts a value of a document table, which an application may have stored with any type, to the type that its place needs. */
public enum StoredValue implements ScalarFunction {
    /** A number, or NULL. */
    NUMBER(AttributeType.N, false),
    /** A boolean, or NULL. */
    BOOLEAN(AttributeType.BOOL, false),
    /** Numbers and booleans become their text, and other values stay. So 1 equals '1', and different texts stay different. */
    TEXT(AttributeType.S, false),
    /** The same, and documents become JSON. A pattern is matched with it. */
    SEARCHED(AttributeType.S, false),
    /** A number. Any other known value fails the statement. */
    REQUIRED_NUMBER(AttributeType.N, true),
    REQUIRED_BOOLEAN(AttributeType.BOOL, true),
    /** The text of a number becomes that number, and other values stay. A column that is declared as a number is sorted and grouped by it. */
    NUMBER_IF_FIT(AttributeType.N, false),
    /** The same for a boolean, which a number can stand for too. */
    BOOLEAN_IF_FIT(AttributeType.BOOL, false);

    private static final int LONGEST_SHOWN = 100;
    private static final Set<String> HIDING =
            Set.of("COALESCE", "NVL", "IFNULL", "GREATEST", "LEAST", "IS NULL", "IS MISSING");
    private static final Set<String> COMPARING = Set.of("=", "<>", "<", "<=", ">", ">=", "BETWEEN", "IN");

    private final AttributeType type;
    private final boolean isRequired;

    StoredValue(AttributeType type, boolean isRequired) {
        this.type = type;
        this.isRequired = isRequired;
    }

    public Scalar of(Scalar operand) {
        return new Scalar.Call(this, List.of(operand));
    }

    /** Removes the conversion to text from a scalar, if it has one. */
    public static Scalar stripText(Scalar scalar) {
        return scalar instanceof Scalar.Call call
                        && call.function() instanceof StoredValue reading
                        && reading.type == AttributeType.S
                ? call.operands().get(0)
                : scalar;
    }

    /** Removes a conversion that leaves the values of a declared type as they are, if a scalar has one. */
    public static Scalar stripForm(Scalar scalar) {
        return scalar instanceof Scalar.Call call
                        && call.function() instanceof StoredValue reading
                        && reading.keepsUnfit()
                ? call.operands().get(0)
                : scalar;
    }

    /** A call without the conversions to numbers among its operands, at any depth. */
    public static Scalar withoutNumberReadings(Scalar.Call call) {
        return new Scalar.Call(
                call.function(),
                call.operands().stream().map(StoredValue::unread).toList());
    }

    private static Scalar unread(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call)) {
            return scalar;
        }
        return call.function() == NUMBER || call.function() == REQUIRED_NUMBER
                ? unread(call.operands().get(0))
                : withoutNumberReadings(call);
    }

    /** A condition in which a value that is no number fails, wherever a function would take its unknown result for NULL. */
    public static Scalar requiredWhereHidden(Scalar condition) {
        return required(condition, false);
    }

    private static Scalar required(Scalar scalar, boolean isHidden) {
        if (!(scalar instanceof Scalar.Call call)) {
            return scalar;
        }
        String symbol = call.function().symbol();
        boolean hides = HIDING.contains(symbol) || (isHidden && !COMPARING.contains(symbol));
        List<Scalar> operands = call.operands().stream()
                .map(operand -> required(operand, hides))
                .toList();
        ScalarFunction function = isHidden && call.function() == NUMBER ? REQUIRED_NUMBER : call.function();
        return function == call.function() && operands.equals(call.operands())
                ? call
                : new Scalar.Call(function, operands);
    }

    private boolean keepsUnfit() {
        return this == TEXT || this == NUMBER_IF_FIT || this == BOOLEAN_IF_FIT;
    }

    /** Whether it leaves every number as it is. */
    public boolean keepsNumbers() {
        return type == AttributeType.N;
    }

    /** The value with another of the types text, number and boolean, or null if it has no such reading. */
    public static @Nullable AttributeValue read(AttributeValue value, AttributeType wanted) {
        if (value.type() == wanted) {
            return value;
        } else if (value instanceof StringValue text) {
            return TextReadings.as(wanted, text.value());
        } else if (value instanceof NumberValue number) {
            return wanted == AttributeType.S
                    ? AttributeValue.of(number.text())
                    : Truth.of(number.value().signum() != 0);
        } else if (value instanceof BooleanValue truth) {
            return wanted == AttributeType.S
                    ? AttributeValue.of(String.valueOf(truth.value()))
                    : AttributeValue.of(truth.value() ? 1 : 0);
        }
        return null;
    }

    /** The value of another type that equals this one where neither has a declared type, as '5' equals 5; or null. */
    public static @Nullable AttributeValue twin(AttributeValue value) {
        if (!(value instanceof StringValue)) {
            return read(value, AttributeType.S);
        }
        AttributeValue number = read(value, AttributeType.N);
        AttributeValue other = number == null ? read(value, AttributeType.BOOL) : number;
        return other != null && value.equals(read(other, AttributeType.S)) ? other : null;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        if (!Truth.isKnown(value)) {
            return value;
        }
        AttributeValue converted = this == NUMBER_IF_FIT && value instanceof BooleanValue ? null : read(value, type);
        if (converted == null && isRequired) {
            throw unfit(operands.get(0), value, type);
        }
        if (converted != null || keepsUnfit()) {
            return converted == null ? value : converted;
        }
        return this == SEARCHED && value.type() != AttributeType.B
                ? Conversions.convert(value, SqlType.STRING, arguments)
                : Truth.UNKNOWN;
    }

    /** The error of a value that a result depends on, and that cannot be converted. */
    public static QueryException unfit(Scalar source, AttributeValue value, AttributeType wanted) {
        String expected = "a " + wanted.words();
        String name = Objects.requireNonNullElse(SourceName.of(source), "an expression");
        if (source.isConstant()) {
            return new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    name + " is " + expected + ", and " + shown(value) + " is none; correct the value");
        }
        String cure = isTime(value)
                ? "to compute with times, write CAST(" + written(source) + " AS TIMESTAMPTZ)"
                : "correct it, or pass over such values with TRY_CAST(" + written(source) + " AS "
                        + SqlType.of(wanted).sqlName() + ")";
        return QueryException.of(
                QueryErrorCode.TYPE_MISMATCH,
                name + " has the " + value.type().words() + " " + shown(value) + ", which is not " + expected + "; "
                        + cure,
                new UnfitValue(name, value));
    }

    /** The error for two values that have to be ordered, and differ in type. */
    public static QueryException unordered(Scalar source, AttributeValue one, AttributeValue other) {
        return new QueryException(
                QueryErrorCode.TYPE_MISMATCH,
                Objects.requireNonNullElse(SourceName.of(source), "an expression")
                        + " has values of several types, such as " + shown(one, other)
                        + "; say how to compare them, as in TRY_CAST(" + written(source)
                        + (isTime(one) || isTime(other) ? " AS TIMESTAMPTZ)" : " AS NUMBER)"));
    }

    private static boolean isTime(AttributeValue value) {
        return value instanceof StringValue text && TextReadings.time(text.value()) != null;
    }

    /** The error for a value and its {@link #twin} among the keys of groups or distinct rows. */
    public static QueryException twins(AttributeValue one, AttributeValue other) {
        AttributeType type = (one instanceof StringValue ? other : one).type();
        return new QueryException(
                QueryErrorCode.TYPE_MISMATCH,
                "rows differ only in the type of a value, such as " + shown(one, other)
                        + "; say how to compare them, as in CAST(… AS VARCHAR) or TRY_CAST(… AS "
                        + SqlType.of(type).sqlName() + "), or declare the attribute with ALTER TABLE … ADD COLUMN");
    }

    private static String shown(AttributeValue one, AttributeValue other) {
        boolean isFirst = ValueOrder.ASCENDING.compare(one, other) < 0;
        return shown(isFirst ? one : other) + " and " + shown(isFirst ? other : one);
    }

    /** The error of a value that an assignment cannot use. It converts no text, because the application may need the result as text too. */
    static QueryException unassignable(Scalar source, AttributeValue value, String expected) {
        String cure = expected.equals("NUMBER")
                        && value instanceof StringValue text
                        && TextReadings.number(text.value()) != null
                ? "to store a number, write CAST(" + written(source) + " AS NUMBER)"
                : "convert it with CAST, or leave such rows out with TYPEOF(" + written(source) + ") or TRY_CAST";
        return new QueryException(
                QueryErrorCode.TYPE_MISMATCH,
                "an assignment cannot use " + Objects.requireNonNullElse(SourceName.of(source), "an operand") + " = "
                        + shown(value) + ", which is not of type " + expected + "; " + cure);
    }

    private static String shown(AttributeValue value) {
        return Ascii.truncate(ScalarText.of(value), LONGEST_SHOWN, "…");
    }

    private static String written(Scalar source) {
        String name = SourceName.of(source);
        return name == null || name.contains(" ") ? "…" : name;
    }

    @Override
    public boolean canFail() {
        return isRequired;
    }

    @Override
    public boolean isStrict(int place) {
        return place == 0;
    }

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public boolean isImplicit() {
        return true;
    }
}
