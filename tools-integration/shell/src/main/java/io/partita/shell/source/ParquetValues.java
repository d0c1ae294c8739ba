package io.partita.shell.source;

import io.partita.shell.json.JsonValues;
import io.partita.shell.print.Cell;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DateLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.EnumLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.JsonLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.ListLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.MapKeyValueTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.MapLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.StringLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.UUIDLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** Turns the values of Parquet into those of items. Times become the text that a table stores for them. */
final class ParquetValues {
    /** The Julian day of 1970-01-01, from which the timestamps of 96 bits count. */
    private static final long JULIAN_EPOCH = 2_440_588;

    /** The spelling in which SQL writes an instant. */
    private static final DateTimeFormatter INSTANT = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd'T'HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 3, 9, true)
            .appendLiteral('Z')
            .toFormatter(Locale.ROOT);

    private ParquetValues() {}

    /** Converts some columns of a row. It throws an IllegalArgumentException for a value that no item can hold. */
    static Map<String, @Nullable Object> attributes(Group row, Predicate<String> isRead) {
        Map<String, @Nullable Object> attributes = new LinkedHashMap<>();
        for (int field = 0; field < row.getType().getFieldCount(); field++) {
            String name = row.getType().getFieldName(field);
            try {
                if (isRead.test(name) && (row.getFieldRepetitionCount(field) > 0 || isRepeated(row, field))) {
                    attributes.put(name, field(row, field));
                }
            } catch (IllegalArgumentException | DateTimeException unfit) {
                throw new IllegalArgumentException("column " + name + ": " + unfit.getMessage(), unfit);
            }
        }
        return attributes;
    }

    private static boolean isRepeated(Group group, int field) {
        return group.getType().getType(field).isRepetition(Type.Repetition.REPEATED);
    }

    private static @Nullable Object field(Group group, int field) {
        int count = group.getFieldRepetitionCount(field);
        if (isRepeated(group, field)) {
            return IntStream.range(0, count)
                    .mapToObj(index -> value(group, field, index))
                    .toList();
        }
        return count == 0 ? null : value(group, field, 0);
    }

    private static @Nullable Object value(Group group, int field, int index) {
        Type type = group.getType().getType(field);
        return type.isPrimitive()
                ? primitive(type.asPrimitiveType(), group, field, index)
                : nested(group.getGroup(field, index));
    }

    private static @Nullable Object nested(Group group) {
        GroupType type = group.getType();
        LogicalTypeAnnotation meaning = type.getLogicalTypeAnnotation();
        if (meaning instanceof ListLogicalTypeAnnotation) {
            return wrapsElements(type)
                    ? entries(group).map(entry -> field(entry, 0)).toList()
                    : field(group, 0);
        } else if (meaning != null
                && !(meaning instanceof MapLogicalTypeAnnotation || meaning instanceof MapKeyValueTypeAnnotation)) {
            throw unknown(meaning);
        }
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        if (meaning == null) {
            IntStream.range(0, type.getFieldCount())
                    .forEach(field -> members.put(type.getFieldName(field), field(group, field)));
        } else {
            entries(group)
                    .forEach(entry -> members.put(
                            Cell.of(field(entry, 0)).text(),
                            entry.getType().getFieldCount() > 1 ? field(entry, 1) : null));
        }
        return members;
    }

    /** Older writers repeat the element itself, which Parquet's specification tells by these signs. */
    private static boolean wrapsElements(GroupType list) {
        Type repeated = list.getType(0);
        return !repeated.isPrimitive()
                && repeated.asGroupType().getFieldCount() == 1
                && !repeated.getName().equals("array")
                && !repeated.getName().equals(list.getName() + "_tuple");
    }

    private static Stream<Group> entries(Group group) {
        return IntStream.range(0, group.getFieldRepetitionCount(0)).mapToObj(index -> group.getGroup(0, index));
    }

    private static @Nullable Object primitive(PrimitiveType type, Group group, int field, int index) {
        LogicalTypeAnnotation meaning = type.getLogicalTypeAnnotation();
        boolean isUnsigned = meaning instanceof IntLogicalTypeAnnotation whole && !whole.isSigned();
        return switch (type.getPrimitiveTypeName()) {
            case BOOLEAN -> group.getBoolean(field, index);
            case INT32 ->
                whole(
                        isUnsigned
                                ? Integer.toUnsignedLong(group.getInteger(field, index))
                                : group.getInteger(field, index),
                        meaning);
            case INT64 ->
                isUnsigned
                        ? new BigDecimal(Long.toUnsignedString(group.getLong(field, index)))
                        : whole(group.getLong(field, index), meaning);
            case FLOAT -> fraction(Float.toString(group.getFloat(field, index)));
            case DOUBLE -> fraction(Double.toString(group.getDouble(field, index)));
            case INT96 ->
                olderTimestamp(group.getInt96(field, index).toByteBuffer().order(ByteOrder.LITTLE_ENDIAN));
            case BINARY, FIXED_LEN_BYTE_ARRAY ->
                bytes(group.getBinary(field, index).getBytes(), meaning);
        };
    }

    private static Object whole(long value, @Nullable LogicalTypeAnnotation meaning) {
        if (meaning instanceof DecimalLogicalTypeAnnotation decimal) {
            return BigDecimal.valueOf(value, decimal.getScale());
        } else if (meaning instanceof DateLogicalTypeAnnotation) {
            return LocalDate.ofEpochDay(value).toString();
        } else if (meaning instanceof TimeLogicalTypeAnnotation time) {
            return DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.MIDNIGHT.plus(value, unit(time.getUnit())));
        } else if (meaning instanceof TimestampLogicalTypeAnnotation timestamp) {
            OffsetDateTime moment =
                    Instant.EPOCH.plus(value, unit(timestamp.getUnit())).atOffset(ZoneOffset.UTC);
            return timestamp.isAdjustedToUTC()
                    ? moment.format(INSTANT)
                    : moment.format(DateTimeFormatter.ISO_LOCAL_DATE_TIME);
        }
        return BigDecimal.valueOf(value);
    }

    private static ChronoUnit unit(TimeUnit unit) {
        return ChronoUnit.valueOf(unit.name());
    }

    private static BigDecimal fraction(String digits) {
        if (digits.equals("NaN") || digits.endsWith("Infinity")) {
            throw new IllegalArgumentException(digits + " is no number that a table can hold; write NULL in its place");
        }
        return new BigDecimal(digits);
    }

    private static String olderTimestamp(ByteBuffer bytes) {
        long nanos = bytes.getLong();
        return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(LocalDate.ofEpochDay(bytes.getInt() - JULIAN_EPOCH)
                .atStartOfDay()
                .plusNanos(nanos));
    }

    private static @Nullable Object bytes(byte[] bytes, @Nullable LogicalTypeAnnotation meaning) {
        if (meaning == null) {
            return bytes;
        } else if (meaning instanceof StringLogicalTypeAnnotation || meaning instanceof EnumLogicalTypeAnnotation) {
            return new String(bytes, StandardCharsets.UTF_8);
        } else if (meaning instanceof JsonLogicalTypeAnnotation) {
            return JsonValues.parse(new String(bytes, StandardCharsets.UTF_8));
        } else if (meaning instanceof DecimalLogicalTypeAnnotation decimal) {
            return new BigDecimal(new BigInteger(bytes), decimal.getScale());
        } else if (meaning instanceof UUIDLogicalTypeAnnotation) {
            ByteBuffer halves = ByteBuffer.wrap(bytes);
            return new UUID(halves.getLong(), halves.getLong()).toString();
        }
        throw unknown(meaning);
    }

    private static IllegalArgumentException unknown(LogicalTypeAnnotation meaning) {
        return new IllegalArgumentException(
                "the type " + meaning + " cannot be imported; write it as text, or leave it out with --columns");
    }
}
