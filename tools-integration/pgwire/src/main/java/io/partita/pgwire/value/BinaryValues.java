package io.partita.pgwire.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.value.ScalarReading;
import io.partita.pgwire.frame.ClientMessage;
import io.partita.planner.values.expression.StoredTimeText;
import io.partita.planner.values.interval.Interval;
import io.partita.planner.values.type.BinaryAddresses;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.VectorValues;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts between the text of a scalar and its binary format. Values that do not fit cause the JDK's unchecked exceptions. */
final class BinaryValues {
    private static final LocalDateTime EPOCH = LocalDateTime.of(2000, 1, 1, 0, 0);
    private static final byte JSONB_VERSION = 1;
    private static final int MICRO_DIGITS = 6;
    private static final int NEGATIVE = 0x4000;
    private static final int CENT_DIGITS = 2;
    private static final long DAY_MICROS = 86_400_000_000L;
    private static final Pattern TIME_WITH_OFFSET = Pattern.compile("([\\d:.]+) ?(Z|UTC|[+-][\\d:]+)");

    /** A numeric has digits to the base 10,000. */
    private static final int GROUP = 4;

    /** Far more than a stored number has. */
    private static final int MOST_GROUPS = 250;

    /** Each bit becomes a character, and an item has 400 KB. */
    private static final int MOST_BITS = 400 << 10;

    private BinaryValues() {}

    static byte[] write(String text, PostgresqlType type) {
        if (type == PostgresqlType.TEXT || type == PostgresqlType.VARCHAR || type == PostgresqlType.BPCHAR) {
            return text.getBytes(UTF_8);
        }
        ByteBuffer fixed = ByteBuffer.allocate(Math.max(0, type.length()));
        ByteBuffer bytes = switch (type) {
            case BOOL -> fixed.put((byte) (text.equals("t") ? 1 : 0));
            case INT2 -> fixed.putShort(Short.parseShort(text));
            case INT4 -> fixed.putInt(Integer.parseInt(text));
            case OID -> fixed.putInt(Integer.parseUnsignedInt(text));
            case INT8 -> fixed.putLong(Long.parseLong(text));
            case FLOAT4 -> fixed.putFloat(Float.parseFloat(text));
            case FLOAT8 -> fixed.putDouble(Double.parseDouble(text));
            case NUMERIC -> numeric(new BigDecimal(text));
            case UUID ->
                fixed.putLong(UUID.fromString(text).getMostSignificantBits())
                        .putLong(UUID.fromString(text).getLeastSignificantBits());
            case DATE -> fixed.putInt((int) ChronoUnit.DAYS.between(EPOCH.toLocalDate(), StoredTimeText.parse(text)));
            case TIME -> fixed.putLong(StoredTimeText.parse(text).getLong(ChronoField.MICRO_OF_DAY));
            case TIMESTAMP, TIMESTAMPTZ -> fixed.putLong(micros(StoredTimeText.parse(text)));
            case INTERVAL -> interval(Interval.of(AttributeValue.of(text)), fixed);
            case INET, CIDR -> BinaryAddresses.write(text, type == PostgresqlType.CIDR);
            case MACADDR -> BinaryAddresses.writeMac(text);
            case MONEY ->
                fixed.putLong(new BigDecimal(text).movePointRight(CENT_DIGITS).longValueExact());
            case TIMETZ -> timeWithOffset(text, fixed);
            case BIT, VARBIT -> bits(text);
            case VECTOR -> floats(VectorValues.floats(AttributeValue.of(text)));
            case INT2VECTOR -> vector(text.split(" ", -1));
            case JSONB -> ByteBuffer.wrap(((char) JSONB_VERSION + text).getBytes(UTF_8));
            default -> ByteBuffer.wrap(text.getBytes(UTF_8));
        };
        return bytes.array();
    }

    static String read(byte[] value, PostgresqlType type) throws SQLException {
        ByteBuffer bytes = ByteBuffer.wrap(value);
        String text = switch (type) {
            case BOOL -> String.valueOf(bytes.get() != 0);
            case INT2 -> String.valueOf(bytes.getShort());
            case INT4 -> String.valueOf(bytes.getInt());
            case OID -> Integer.toUnsignedString(bytes.getInt());
            case INT8 -> String.valueOf(bytes.getLong());
            case FLOAT4 -> String.valueOf(bytes.getFloat());
            case FLOAT8 -> String.valueOf(bytes.getDouble());
            case NUMERIC -> numeric(bytes).toString();
            case VECTOR -> floats(bytes);
            case UUID -> new UUID(bytes.getLong(), bytes.getLong()).toString();
            case DATE -> StoredTimeText.of(EPOCH.toLocalDate().plusDays(bytes.getInt()));
            case TIME -> StoredTimeText.of(LocalTime.MIN.with(ChronoField.MICRO_OF_DAY, bytes.getLong()));
            case TIMESTAMP -> StoredTimeText.of(EPOCH.plus(bytes.getLong(), ChronoUnit.MICROS));
            case TIMESTAMPTZ ->
                StoredTimeText.of(EPOCH.plus(bytes.getLong(), ChronoUnit.MICROS).atOffset(ZoneOffset.UTC));
            case INTERVAL -> interval(bytes);
            case INET, CIDR -> BinaryAddresses.read(bytes, type == PostgresqlType.CIDR);
            case MACADDR -> BinaryAddresses.readMac(bytes);
            case MONEY -> BigDecimal.valueOf(bytes.getLong(), CENT_DIGITS).toPlainString();
            case TIMETZ -> timeWithOffset(bytes);
            case BIT, VARBIT -> bits(bytes);
            default -> {
                require(type != PostgresqlType.JSONB || bytes.get() == JSONB_VERSION);
                yield ClientMessage.decode(take(bytes, bytes.remaining()));
            }
        };
        require(!bytes.hasRemaining());
        return text;
    }

    /** The microseconds of the day, which may be all of them, and the seconds west of UTC. */
    private static ByteBuffer timeWithOffset(String text, ByteBuffer bytes) {
        Matcher parts = TIME_WITH_OFFSET.matcher(text);
        require(parts.matches());
        return bytes.putLong(
                        parts.group(1).matches("24:00[0:.]*")
                                ? DAY_MICROS
                                : LocalTime.parse(parts.group(1)).getLong(ChronoField.MICRO_OF_DAY))
                .putInt(-ZoneOffset.of(parts.group(2).replace("UTC", "Z")).getTotalSeconds());
    }

    private static String timeWithOffset(ByteBuffer bytes) {
        long micros = bytes.getLong();
        String time = micros == DAY_MICROS
                ? "24:00:00"
                : DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.MIN.with(ChronoField.MICRO_OF_DAY, micros));
        return time
                + ZoneOffset.ofTotalSeconds(-bytes.getInt())
                        .getId()
                        .replace("Z", "+00")
                        .replaceFirst(":00$", "");
    }

    /** The count of bits, and then the bits from the highest one of the first byte on. */
    private static ByteBuffer bits(String text) {
        require(text.matches("[01]*"));
        String filled = text + "0".repeat(Math.floorMod(-text.length(), Byte.SIZE));
        ByteBuffer bytes =
                ByteBuffer.allocate(Integer.BYTES + filled.length() / Byte.SIZE).putInt(text.length());
        for (int at = 0; bytes.hasRemaining(); at += Byte.SIZE) {
            bytes.put((byte) Integer.parseInt(filled, at, at + Byte.SIZE, 2));
        }
        return bytes;
    }

    private static String bits(ByteBuffer bytes) {
        int count = bytes.getInt();
        require(count >= 0 && count <= MOST_BITS);
        StringBuilder text = new StringBuilder();
        while (text.length() < count) {
            text.append(padded(Integer.toBinaryString(Byte.toUnsignedInt(bytes.get())), Byte.SIZE));
        }
        return text.substring(0, count);
    }

    /** Puts zeros before some digits. */
    static String padded(String digits, int length) {
        require(!digits.isEmpty() && digits.length() <= length && length <= MOST_BITS);
        return "0".repeat(length - digits.length()) + digits;
    }

    /** pgvector sends the number of dimensions, two unused bytes, and the floats. */
    private static ByteBuffer floats(float[] floats) {
        ByteBuffer bytes = ByteBuffer.allocate(2 * Short.BYTES + floats.length * Float.BYTES)
                .putShort((short) floats.length)
                .putShort((short) 0);
        for (float each : floats) {
            bytes.putFloat(each);
        }
        return bytes;
    }

    private static String floats(ByteBuffer bytes) {
        StringJoiner text = new StringJoiner(",", "[", "]");
        int dimensions = Short.toUnsignedInt(bytes.getShort());
        bytes.getShort();
        for (int i = 0; i < dimensions; i++) {
            text.add(String.valueOf(bytes.getFloat()));
        }
        return text.toString();
    }

    private static ByteBuffer vector(String[] numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(5 * Integer.BYTES + numbers.length * (Integer.BYTES + Short.BYTES))
                .putInt(1)
                .putInt(0)
                .putInt(PostgresqlType.INT2.oid())
                .putInt(numbers.length)
                .putInt(0);
        for (String number : numbers) {
            bytes.putInt(Short.BYTES).putShort(Short.parseShort(number));
        }
        return bytes;
    }

    private static long micros(Temporal time) {
        return ChronoUnit.MICROS.between(
                EPOCH,
                time instanceof OffsetDateTime moment
                        ? moment.withOffsetSameInstant(ZoneOffset.UTC)
                        : time instanceof LocalDate day ? day.atStartOfDay() : time);
    }

    private static ByteBuffer interval(Interval interval, ByteBuffer bytes) {
        return bytes.putLong(interval.seconds()
                        .movePointRight(MICRO_DIGITS)
                        .toBigInteger()
                        .longValueExact())
                .putInt(interval.days().intValueExact())
                .putInt(interval.months().intValueExact());
    }

    private static String interval(ByteBuffer bytes) {
        BigDecimal seconds = BigDecimal.valueOf(bytes.getLong(), MICRO_DIGITS);
        BigDecimal days = BigDecimal.valueOf(bytes.getInt());
        return ScalarReading.text(new Interval(BigDecimal.valueOf(bytes.getInt()), days, seconds).value());
    }

    /** The count of groups, the power of the first, the sign, the scale, and the groups: 12345.6 is 3, 1, 0, 1 and 1, 2345, 6000. */
    private static ByteBuffer numeric(BigDecimal number) {
        int fractionGroups = (number.scale() + GROUP - 1) / GROUP;
        String digits = number.signum() == 0
                ? ""
                : number.abs().movePointRight(fractionGroups * GROUP).toPlainString();
        String padded = "0".repeat(Math.floorMod(-digits.length(), GROUP)) + digits;
        int groups = padded.length() / GROUP;
        int weight = groups == 0 ? 0 : groups - fractionGroups - 1;
        while (padded.startsWith("0000", (groups - 1) * GROUP)) {
            groups--;
        }
        ByteBuffer bytes = ByteBuffer.allocate((4 + groups) * Short.BYTES)
                .putShort((short) groups)
                .putShort((short) weight)
                .putShort((short) (number.signum() < 0 ? NEGATIVE : 0))
                .putShort((short) number.scale());
        for (int at = 0; bytes.hasRemaining(); at += GROUP) {
            bytes.putShort(Short.parseShort(padded.substring(at, at + GROUP)));
        }
        return bytes;
    }

    private static BigDecimal numeric(ByteBuffer bytes) {
        int groups = bytes.getChar();
        int weight = bytes.getShort();
        int sign = bytes.getChar();
        // A stored number keeps no scale.
        bytes.getShort();
        require(groups <= MOST_GROUPS && (sign == 0 || sign == NEGATIVE));
        BigDecimal number = BigDecimal.ZERO;
        for (int i = 0; i < groups; i++) {
            BigDecimal group = BigDecimal.valueOf(bytes.getChar());
            require(group.precision() <= GROUP);
            number = number.movePointRight(GROUP).add(group);
        }
        return (sign == 0 ? number : number.negate()).scaleByPowerOfTen((weight + 1 - groups) * GROUP);
    }

    static byte[] take(ByteBuffer bytes, int length) {
        require(length >= 0 && length <= bytes.remaining());
        byte[] taken = new byte[length];
        bytes.get(taken);
        return taken;
    }

    static void require(boolean isWellFormed) {
        if (!isWellFormed) {
            throw new IllegalArgumentException("the value does not fit the binary format");
        }
    }
}
