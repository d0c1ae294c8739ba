package io.partita.pgwire.value;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.pgwire.frame.ClientMessage;
import io.partita.pgwire.frame.WireError;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.SpelledTimes;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.type.ArrayText;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.nio.BufferUnderflowException;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.ZoneOffset;

/** Reads the values of parameters, with the conversions of CAST. */
public record ParameterValues(Arguments session) {
    /** The time to read a number grows with the square of its digits. */
    private static final int LONGEST_NUMBER = 2_000;

    public AttributeValue read(byte[] bytes, WireType type, boolean isBinary) throws SQLException {
        try {
            if (isBinary) {
                return type.isArray()
                        ? BinaryArrays.read(bytes, type, element -> binary(element, type))
                        : binary(bytes, type);
            }
            String text = ClientMessage.decode(bytes);
            return type.isArray() ? elements(ArrayText.parse(text), type) : scalar(text, type);
        } catch (BufferUnderflowException | IllegalArgumentException | DateTimeException malformed) {
            throw (isBinary ? WireError.BAD_BINARY : WireError.BAD_TEXT)
                    .of("the bytes are no value of the type " + type.name(), malformed);
        } catch (QueryException unfit) {
            throw unfit.code() == QueryErrorCode.INVALID_VALUE
                    ? WireError.BAD_TEXT.of(unfit.getMessage(), unfit)
                    : SqlErrors.of(unfit);
        }
    }

    /** The text of a binary value whose type has a stand-in. */
    public String text(byte[] bytes, WireType type) throws SQLException {
        return new ResultField(
                        "", type, -1, type.isArray() ? ValueForm.NONE.array(type.sqlType()) : ValueForm.NONE, true)
                .text(read(bytes, type, true), ZoneOffset.UTC);
    }

    private AttributeValue binary(byte[] bytes, WireType type) throws SQLException {
        return type.base() == PostgresqlType.BYTEA
                ? AttributeValue.of(bytes)
                : scalar(BinaryValues.read(bytes, type.base()), type);
    }

    private AttributeValue elements(AttributeValue value, WireType type) {
        if (value instanceof AttributeValue.ListValue list) {
            return AttributeValue.of(list.elements().stream()
                    .map(element -> elements(element, type))
                    .toList());
        }
        return value instanceof AttributeValue.StringValue text ? scalar(text.value(), type) : value;
    }

    private AttributeValue scalar(String text, WireType type) {
        SqlType target = type.sqlType();
        return switch (target) {
            // The statement reads JSON from its text, as it does for a parameter of JDBC.
            case STRING, JSON -> AttributeValue.of(text);
            case BINARY -> TypedText.BYTEA.read(text);
            case DATE, TIME, LOCAL_TIMESTAMP -> convert(SpelledTimes.withoutOffset(text), target);
            case INTEGER, BIGINT, NUMBER, DOUBLE -> {
                if (text.length() > LONGEST_NUMBER) {
                    throw new QueryException(QueryErrorCode.NUMBER_OUT_OF_RANGE, "the number has too many digits");
                }
                // Rounding a fraction here would let it match a whole number. A column checks its own range.
                yield convert(text, SqlType.NUMBER);
            }
            default -> convert(text, target);
        };
    }

    private AttributeValue convert(String text, SqlType type) {
        return Conversions.convert(AttributeValue.of(text), type, session);
    }
}
