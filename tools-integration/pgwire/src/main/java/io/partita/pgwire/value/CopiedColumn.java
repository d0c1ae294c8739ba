package io.partita.pgwire.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.value.ScalarReading;
import io.partita.pgwire.frame.WireError;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.type.BinaryAddresses;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.PostgresqlType;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A column in the binary format of COPY, which names no types. If another type stands in for the declared one, it is written as declared, so that
 * PostgreSQL can load it. Both types are read, because drivers send the type that a query of the column reports. For one thread.
 */
public final class CopiedColumn {
    private static final int MONEY_MODIFIER = PostgresqlType.NUMERIC.modifier(List.of(19, 2));

    /** No client writes a zero with more decimal places for a column that keeps two. */
    private static final int MOST_PLACES = 40;

    /** A zero of NUMERIC has no digits, and may differ only in these bits: its weight, sign and scale. */
    private static final long FREE_IN_ZERO = 0x0000_ffff_4000_ffffL;

    /** The formats for which TEXT may stand in; that of OID is also that of REGCLASS. Unlike text, nearly all of their values have a byte 0 or 1. */
    private static final List<PostgresqlType> LIKE_TEXT = List.of(
            PostgresqlType.INET,
            PostgresqlType.TIMETZ,
            PostgresqlType.VARBIT,
            PostgresqlType.MACADDR,
            PostgresqlType.OID);

    private final ResultField field;
    private final WireType declared;
    private final int bits;

    /** Whether the values of a column of MONEY are cents, and not of the type NUMERIC. */
    private boolean hasCents;

    /** Whether a value has been read by that assumption, or has proved it. */
    private boolean isSettled;

    /**
     * The column of a field.
     *
     * @param alias the declared type, or that of the elements, if another one stands in for it
     * @param isDescribed whether the client has asked for the type of the column, as a driver does before it sends that type
     */
    public CopiedColumn(ResultField field, @Nullable DeclaredType alias, boolean isDescribed) {
        this.field = field;
        this.declared = alias == null
                ? field.type()
                : new WireType(
                        PostgresqlType.valueOf(alias.name()), field.type().isArray());
        this.bits = alias == null || alias.arguments().isEmpty()
                ? 1
                : alias.arguments().get(0);
        this.hasCents = !isDescribed;
    }

    public String label() {
        return field.label();
    }

    /** Whether the bytes of some values fit both types: 0.02 of MONEY is also 0.00 of NUMERIC. The reader then shows it values in advance. */
    public boolean isUndecided() {
        return !isSettled && declared.base() == PostgresqlType.MONEY && !declared.isArray();
    }

    /** Learns the type from a value that fits only one. */
    public void preview(byte @Nullable [] bytes) {
        if (bytes != null && isUndecided() && !mayBeZero(bytes)) {
            hasCents = bytes.length == Long.BYTES;
            isSettled = true;
        }
    }

    private static boolean mayBeZero(byte[] bytes) {
        long all = bytes.length == Long.BYTES ? ByteBuffer.wrap(bytes).getLong() : -1;
        return (all & ~FREE_IN_ZERO) == 0 && (char) all <= MOST_PLACES;
    }

    public AttributeValue read(byte[] bytes, ParameterValues values) throws SQLException {
        if (declared.equals(field.type())) {
            refuseUnrecordedType(bytes);
        } else if (isAsDeclared(bytes)) {
            return values.read(values.text(bytes, declared).getBytes(UTF_8), field.type(), false);
        }
        return values.read(bytes, field.type(), true);
    }

    private boolean isAsDeclared(byte[] bytes) throws SQLException {
        if (declared.isArray()) {
            return BinaryArrays.isOf(bytes, declared);
        }
        return switch (declared.base()) {
            case MONEY -> isCents(bytes);
            case MACADDR, OID -> bytes.length == declared.length();
            case BIT -> bytes.length > Integer.BYTES && ByteBuffer.wrap(bytes).getInt() == bits;
            case INET, CIDR, TIMETZ, VARBIT -> beginsUnlikeText(bytes);
            default -> false;
        };
    }

    private static boolean beginsUnlikeText(byte[] bytes) {
        return bytes.length > 0 && Byte.toUnsignedInt(bytes[0]) <= BinaryAddresses.IPV6;
    }

    private boolean isCents(byte[] bytes) throws SQLException {
        preview(bytes);
        if (!mayBeZero(bytes) && hasCents != (bytes.length == Long.BYTES)) {
            throw WireError.BAD_BINARY.of("the values before this one were read as " + (hasCents ? "money" : "numeric")
                    + ", and this one is of another type; choose the FORMAT text or csv");
        }
        // Eight zeros are the same amount in both types.
        isSettled = isSettled || ByteBuffer.wrap(bytes).getLong() != 0;
        return hasCents;
    }

    /** A table of a release before 0.7.0 may record only the stand-in of some types, which would take their bytes for other values. */
    private void refuseUnrecordedType(byte[] bytes) throws SQLException {
        if (field.modifier() == MONEY_MODIFIER
                && declared.base() == PostgresqlType.NUMERIC
                && bytes.length == Long.BYTES
                && !mayBeZero(bytes)) {
            throw unrecorded(PostgresqlType.MONEY);
        } else if (declared.equals(WireType.TEXT)
                && (beginsUnlikeText(bytes) || bytes.length == PostgresqlType.MACADDR.length())
                && IntStream.range(0, bytes.length).anyMatch(at -> Byte.toUnsignedInt(bytes[at]) <= 1)) {
            for (PostgresqlType type : LIKE_TEXT) {
                if (fits(bytes, type)) {
                    throw unrecorded(type);
                }
            }
        }
    }

    private static boolean fits(byte[] bytes, PostgresqlType type) throws SQLException {
        try {
            BinaryValues.read(bytes, type);
            return true;
        } catch (BufferUnderflowException | IllegalArgumentException | DateTimeException other) {
            return false;
        }
    }

    private SQLException unrecorded(PostgresqlType type) {
        return WireError.BAD_BINARY.of("the bytes look like a value of the type " + type.typeName()
                + ", but the column has the type " + declared.name()
                + "; declare it again with ALTER COLUMN ... TYPE, or choose the FORMAT text or csv");
    }

    /** The bytes of a value, or null for NULL. */
    public byte @Nullable [] bytes(@Nullable AttributeValue value, ZoneId zone) throws SQLException {
        if (declared.equals(field.type()) || !Truth.isKnown(value)) {
            return field.bytes(value, true, zone);
        }
        try {
            return declared.isArray() && value instanceof AttributeValue.ListValue
                    ? BinaryArrays.write(value, declared, each -> Truth.isKnown(each) ? asDeclared(each) : null)
                    : asDeclared(value);
        } catch (ArithmeticException | IllegalArgumentException | DateTimeException unfit) {
            // A stand-in holds more values than the declared type. Partita loads those again, and PostgreSQL refuses
            // them.
            byte[] own = field.bytes(value, true, zone);
            if (declared.base() == PostgresqlType.MONEY || isAsDeclared(own)) {
                throw WireError.OTHER_TYPE.of(
                        "the column \"" + label() + "\" has a value that does not fit its type " + declared.name()
                                + "; correct it, or choose the FORMAT text or csv",
                        unfit);
            }
            return own;
        }
    }

    /** The stand-in of BIT is a truth value, or a number whose decimal digits are the bits. */
    private byte[] asDeclared(AttributeValue value) throws SQLException {
        String text = ScalarReading.text(value);
        return BinaryValues.write(
                declared.base() == PostgresqlType.BIT
                        ? BinaryValues.padded(text.replace("true", "1").replace("false", "0"), bits)
                        : text,
                declared.base());
    }
}
