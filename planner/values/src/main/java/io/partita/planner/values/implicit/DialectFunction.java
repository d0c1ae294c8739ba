package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Arithmetic;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Evaluation;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.text.TextLength;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.IntegerRange;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that only the dialect {@code postgresql} has. */
public enum DialectFunction implements ScalarFunction {
    /** Cuts the quotient of whole numbers. A value with a fraction, which a parameter or another client may have given, divides exactly. */
    WHOLE_QUOTIENT(
            SqlType.NUMBER,
            Arithmetic.binary(
                    (dividend, divisor) -> dividend.scale() > 0 || divisor.scale() > 0 || divisor.signum() == 0
                            ? Arithmetic.divide(dividend, divisor)
                            : dividend.divideToIntegralValue(divisor))),
    /** The {@link PostgresqlText} of its first operand. The others are the name of its type, the size of its form, and the type of the elements of an array. */
    TEXT(SqlType.STRING, DialectFunction::text),
    /** The same for each element of an array, which stays one. */
    ELEMENT_TEXTS(SqlType.LIST, DialectFunction::elementTexts),
    /** The text of a row, which is the first operand. The others are its fields. */
    ROW_TEXT(SqlType.STRING, DialectFunction::rowText),
    /** A number, which has to be in the {@link IntegerRange} that the second operand names. */
    IN_RANGE(SqlType.NUMBER, DialectFunction::inRange),

    /** The one spelling of a UUID or of those in an array, or an error if the operand is none. */
    CHECKED_UUID(null, DialectFunction::uuid),
    /** Shifts the 32 bits of an INTEGER. */
    INTEGER_SHIFT_LEFT(
            SqlType.INTEGER, Arithmetic.binary((bits, by) -> BigDecimal.valueOf(bits.intValue() << by.intValue()))),
    SMALLINT_SHIFT_LEFT(
            SqlType.INTEGER,
            Arithmetic.binary((bits, by) -> BigDecimal.valueOf((short) (bits.intValue() << by.intValue())))),
    INTEGER_SHIFT_RIGHT(
            SqlType.INTEGER, Arithmetic.binary((bits, by) -> BigDecimal.valueOf(bits.intValue() >> by.intValue()))),
    /** These two give each byte a character of its own, so that the functions of text work on bytes. */
    BYTES_AS_TEXT(SqlType.STRING, DialectFunction::bytesAsText),
    TEXT_AS_BYTES(SqlType.BINARY, DialectFunction::textAsBytes),
    /** A timestamp, or an array of them, as JSON spells it. The second operand names its type. */
    JSON_TIME(SqlType.ANY, DialectFunction::jsonTime);

    private final SqlType result;
    private final Evaluation evaluation;

    DialectFunction(SqlType result, Evaluation evaluation) {
        this.result = result;
        this.evaluation = evaluation;
    }

    /** Returns a scalar whose conversion to text gives PostgreSQL's spelling of a value. */
    public static Scalar textOf(Scalar value, ColumnDescription described) {
        ColumnDescription column = described.inItsForm();
        SqlType type = column.type();
        int scale = column.form().type() == SqlType.DOUBLE
                ? column.form().size()
                : column.form().scale();
        SqlType element = column.form().element();
        if (type == SqlType.JSON) {
            return textCall(JsonCoercion.TEXT.of(value), AttributeValue.of(type.name()), AttributeValue.of(0));
        } else if (element != null) {
            return textCall(
                    value, AttributeValue.of(type.name()), AttributeValue.of(scale), AttributeValue.of(element.name()));
        }
        return scale > 0
                        || type.isTimestamp()
                        || type == SqlType.TIME
                        || type == SqlType.DOUBLE
                        || type == SqlType.BINARY
                ? textCall(value, AttributeValue.of(type.name()), AttributeValue.of(scale))
                : value;
    }

    private static Scalar textCall(Scalar value, AttributeValue... type) {
        return new Scalar.Call(
                TEXT,
                Stream.concat(Stream.of(value), Stream.of(type).<Scalar>map(Scalar.Constant::new))
                        .toList());
    }

    /** Returns a scalar for an array whose elements are the texts that PostgreSQL prints for them. */
    public static Scalar elementTextsOf(Scalar array, ColumnDescription described) {
        return new Scalar.Call(ELEMENT_TEXTS, ((Scalar.Call) textOf(array, described)).operands());
    }

    private static @Nullable AttributeValue bytesAsText(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        return (value instanceof AttributeValue.StringValue text ? TypedText.BYTEA.read(text.value()) : value)
                        instanceof AttributeValue.BinaryValue binary
                ? AttributeValue.of(new String(binary.bytes(), StandardCharsets.ISO_8859_1))
                : value;
    }

    private static @Nullable AttributeValue textAsBytes(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        return value instanceof AttributeValue.StringValue text
                ? AttributeValue.of(text.value().getBytes(StandardCharsets.ISO_8859_1))
                : value;
    }

    private static @Nullable AttributeValue text(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        if (!Truth.isKnown(value)) {
            return value;
        }
        String text = PostgresqlText.of(
                value, SqlType.valueOf(Conversions.name(operands.get(1))), form(operands), arguments::timeZone);
        return text == null ? value : AttributeValue.of(text);
    }

    private static @Nullable AttributeValue elementTexts(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        return value instanceof AttributeValue.ListValue array
                ? PostgresqlText.elements(array, form(operands), arguments::timeZone)
                : value;
    }

    private static ValueForm form(List<Scalar> operands) {
        int scale = ((AttributeValue.NumberValue) ((Scalar.Constant) operands.get(2)).value())
                .value()
                .intValue();
        boolean isFloating =
                Conversions.name(operands.get(operands.size() > 3 ? 3 : 1)).equals(SqlType.DOUBLE.name());
        ValueForm form = isFloating ? new ValueForm(SqlType.DOUBLE, scale) : ValueForm.decimal(scale);
        return operands.size() > 3 ? form.array(SqlType.valueOf(Conversions.name(operands.get(3)))) : form;
    }

    private static AttributeValue rowText(List<Scalar> operands, Row row, Arguments arguments) {
        if (!Truth.isKnown(operands.get(0).evaluate(row, arguments))) {
            return Truth.UNKNOWN;
        }
        StringJoiner fields = new StringJoiner(",", "(", ")");
        for (Scalar operand : operands.subList(1, operands.size())) {
            AttributeValue value = operand.evaluate(row, arguments);
            fields.add(Truth.isKnown(value) ? PostgresqlText.field(value) : "");
            TextLength.require(fields.length());
        }
        return AttributeValue.of(fields.toString());
    }

    private static @Nullable AttributeValue inRange(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        IntegerRange range = IntegerRange.valueOf(Conversions.name(operands.get(1)));
        if (value instanceof AttributeValue.NumberValue number && !range.contains(number.value())) {
            throw new QueryException(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE,
                    number.text() + " is out of the range of " + range
                            + "; cast an operand to a wider type, such as NUMERIC");
        }
        return value;
    }

    private static @Nullable AttributeValue uuid(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        return Truth.isKnown(value)
                ? ArrayOperator.map(
                        value,
                        single -> Conversions.convert(single, SqlType.STRING, arguments)
                                        instanceof AttributeValue.StringValue text
                                ? TypedText.UUID.read(text.value())
                                : single)
                : value;
    }

    private static @Nullable AttributeValue jsonTime(List<Scalar> operands, Row row, Arguments arguments) {
        SqlType type = SqlType.valueOf(Conversions.name(operands.get(1)));
        return Spread.map(
                operands.get(0),
                row,
                arguments,
                value -> ArrayOperator.map(
                        value,
                        each -> each instanceof AttributeValue.StringValue time
                                ? AttributeValue.of(PostgresqlText.inJson(time.value(), type, arguments::timeZone))
                                : each));
    }

    @Override
    public boolean isImplicit() {
        return this == IN_RANGE || this == CHECKED_UUID || this == JSON_TIME || this == ELEMENT_TEXTS;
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
    public SqlType resultType() {
        return result;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return evaluation.of(operands, row, arguments);
    }
}
