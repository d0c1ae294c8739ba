package io.partita.shell.transfer;

import io.partita.shell.print.JsonText;
import java.math.BigDecimal;
import java.sql.JDBCType;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Types;
import org.jspecify.annotations.Nullable;

/** One column of an export to Parquet. Documents, and values that no other type holds, are JSON. */
final class ParquetColumn {
    private static final int MOST_DIGITS = 38;
    private static final int DECIMAL_BYTES = 16;

    /** What the database says of a column. It decides where the values leave the type open, so that each export has the same schema. */
    record Declared(ProposedType type, int scale) {
        static Declared of(int jdbcType, int scale) {
            return new Declared(
                    switch (JDBCType.valueOf(jdbcType)) {
                        case SMALLINT, INTEGER, BIGINT -> ProposedType.BIGINT;
                        case DECIMAL, NUMERIC, REAL, DOUBLE -> ProposedType.NUMERIC;
                        case CHAR, VARCHAR -> ProposedType.TEXT;
                        case BOOLEAN, BIT -> ProposedType.BOOLEAN;
                        case DATE -> ProposedType.DATE;
                        case TIMESTAMP -> ProposedType.TIMESTAMP;
                        case TIMESTAMP_WITH_TIMEZONE -> ProposedType.TIMESTAMPTZ;
                        case BINARY, VARBINARY -> ProposedType.BINARY;
                        default -> ProposedType.ANY;
                    },
                    Math.max(0, scale));
        }
    }

    private final String name;
    private final ProposedType type;
    private final int scale;
    private boolean hasSetOrBinary;

    ParquetColumn(ColumnProfile values, @Nullable Declared declared) {
        this.name = values.name();
        int room = MOST_DIGITS - Math.max(0, values.wholeDigits());
        this.scale = Math.max(values.scale(), declared == null ? 0 : Math.min(declared.scale(), room));
        ProposedType found = values.type();
        if (declared != null && (values.count() == 0 || isWiderThan(declared.type(), found))) {
            found = declared.type();
        }
        this.type = found == ProposedType.NUMERIC && scale > room ? ProposedType.ANY : found;
    }

    private static boolean isWiderThan(ProposedType declared, ProposedType found) {
        return (declared == ProposedType.TEXT || declared == ProposedType.NUMERIC)
                && declared.readAs() == found.readAs().stored();
    }

    Type field() {
        return (switch (type) {
                    case BIGINT -> Types.optional(PrimitiveTypeName.INT64);
                    case NUMERIC ->
                        Types.optional(PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY)
                                .length(DECIMAL_BYTES)
                                .as(LogicalTypeAnnotation.decimalType(scale, MOST_DIGITS));
                    case DATE -> Types.optional(PrimitiveTypeName.INT32).as(LogicalTypeAnnotation.dateType());
                    case TIMESTAMP, TIMESTAMPTZ ->
                        Types.optional(PrimitiveTypeName.INT64)
                                .as(LogicalTypeAnnotation.timestampType(
                                        type == ProposedType.TIMESTAMPTZ, TimeUnit.MICROS));
                    case TEXT -> Types.optional(PrimitiveTypeName.BINARY).as(LogicalTypeAnnotation.stringType());
                    case BOOLEAN -> Types.optional(PrimitiveTypeName.BOOLEAN);
                    case BINARY -> Types.optional(PrimitiveTypeName.BINARY);
                    case MAP, LIST, STRING_SET, NUMBER_SET, BINARY_SET, ANY ->
                        Types.optional(PrimitiveTypeName.BINARY).as(LogicalTypeAnnotation.jsonType());
                })
                .named(name);
    }

    /** Adds the value that an item has for this column to a row. */
    void add(Map<String, @Nullable Object> item, Group row, int field) {
        Object value = item.get(name);
        if (value == null) {
            return;
        }
        switch (type) {
            case BIGINT -> row.add(field, ((BigDecimal) value).longValueExact());
            case NUMERIC -> row.add(field, decimal((BigDecimal) value));
            case DATE ->
                row.add(field, Math.toIntExact(LocalDate.parse((String) value).toEpochDay()));
            case TIMESTAMP, TIMESTAMPTZ ->
                row.add(field, micros(Instant.parse(type == ProposedType.TIMESTAMP ? value + "Z" : (String) value)));
            case TEXT -> row.add(field, (String) value);
            case BOOLEAN -> row.add(field, (boolean) (Boolean) value);
            case BINARY -> row.add(field, Binary.fromConstantByteArray((byte[]) value));
            case MAP, LIST, STRING_SET, NUMBER_SET, BINARY_SET, ANY -> {
                hasSetOrBinary = hasSetOrBinary || CsvLosses.hasSetOrBinary(value);
                row.add(field, JsonText.of(value));
            }
        }
    }

    private static long micros(Instant instant) {
        return instant.getEpochSecond() * 1_000_000 + instant.get(ChronoField.MICRO_OF_SECOND);
    }

    private Binary decimal(BigDecimal number) {
        byte[] digits = number.setScale(scale).unscaledValue().toByteArray();
        byte[] padded = new byte[DECIMAL_BYTES];
        Arrays.fill(padded, (byte) (number.signum() < 0 ? -1 : 0));
        System.arraycopy(digits, 0, padded, DECIMAL_BYTES - digits.length, digits.length);
        return Binary.fromConstantByteArray(padded);
    }

    /** What an import of the file would read otherwise than it was, after all rows have been added. */
    Optional<String> loss() {
        return Optional.of(
                        "column " + name
                                + " has sets, or binaries among other values, which Parquet's JSON turns into lists and text; export as .jsonl to keep them")
                .filter(any -> hasSetOrBinary);
    }
}
