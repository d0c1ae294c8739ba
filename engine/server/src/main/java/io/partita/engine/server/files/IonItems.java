package io.partita.engine.server.files;

import com.amazon.ion.IonBufferConfiguration;
import com.amazon.ion.IonException;
import com.amazon.ion.IonReader;
import com.amazon.ion.IonType;
import com.amazon.ion.IonWriter;
import com.amazon.ion.system.IonReaderBuilder;
import com.amazon.ion.system.IonTextWriterBuilder;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.validation.ItemValidation;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Amazon Ion: a struct with the field {@code Item} for each item. Sets are lists with an annotation.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/S3DataExport.Output.html">Export output format</a>.
 */
public final class IonItems implements ItemReader {
    private static final String SET = "$dynamodb_";
    private static final int DEEPEST = 2 * ItemValidation.MAX_LEVELS;
    /** Each value takes at least a byte of an item. */
    private static final int MOST_VALUES = 410_000;

    /** More than the largest item in Base64. Reading a number takes a time that grows with the square of its length. */
    private static final int LONGEST_WORD = 600_000;

    private static final int MOST_NUMBER_BITS = 2_000;
    private static final IonTextWriterBuilder TEXT =
            IonTextWriterBuilder.standard().immutable();

    private final IonReader ion;

    /** The first thing that is wrong with the current item. */
    private @Nullable String fault;

    private int values;

    IonItems(InputStream bytes) {
        IonBufferConfiguration bounded = IonBufferConfiguration.Builder.standard()
                .withMaximumBufferSize(ItemFile.MAX_ITEM_BYTES)
                .onOversizedValue(IonItems::tooLarge)
                .onOversizedSymbolTable(IonItems::tooLarge)
                .build();
        this.ion = IonReaderBuilder.standard().withBufferConfiguration(bounded).build(new ShortWords(bytes));
    }

    private static void tooLarge() {
        throw new IonException("a value is larger than any item");
    }

    @Override
    public @Nullable Item next() throws IOException {
        fault = null;
        values = 0;
        AttributeValue line;
        try {
            if (ion.next() == null) {
                return null;
            }
            line = value();
        } catch (IonException malformed) {
            if (malformed.getCause() instanceof StoreException ofSource) {
                throw ofSource;
            }
            throw new IOException(
                    "The file is not Ion: "
                            + (malformed.getCause() instanceof IOException cause
                                    ? cause.getMessage()
                                    : "a value is malformed"),
                    malformed);
        }
        if (fault == null
                && line instanceof AttributeValue.MapValue map
                && map.entries().get("Item") instanceof AttributeValue.MapValue item) {
            return Item.of(item.entries());
        }
        throw new IllegalArgumentException(Objects.requireNonNullElse(fault, "Expected a struct with the field Item"));
    }

    /** Reads the whole value also if it is wrong, so that the next item can be read. */
    private AttributeValue value() throws IOException {
        if (ion.getDepth() > DEEPEST) {
            throw new IOException("A value is nested more deeply than any item");
        } else if (++values > MOST_VALUES) {
            throw new IOException("A struct has more values than any item");
        }
        try {
            return ion.isNullValue() ? AttributeValue.nullValue() : present();
        } catch (IllegalArgumentException | ArithmeticException refused) {
            fault = Objects.requireNonNullElse(fault, refused.getMessage());
            return AttributeValue.nullValue();
        }
    }

    private AttributeValue present() throws IOException {
        return switch (ion.getType()) {
            case BOOL -> AttributeValue.of(ion.booleanValue());
            case INT -> number(new BigDecimal(ion.bigIntegerValue()));
            case DECIMAL -> number(ion.bigDecimalValue());
            case FLOAT -> AttributeValue.of(BigDecimal.valueOf(ion.doubleValue()));
            case STRING, SYMBOL -> AttributeValue.of(ion.stringValue());
            case TIMESTAMP -> AttributeValue.of(ion.timestampValue().toString());
            case BLOB, CLOB -> AttributeValue.of(ion.newBytes());
            case STRUCT -> struct();
            default -> list();
        };
    }

    private static AttributeValue number(BigDecimal number) throws IOException {
        if (number.unscaledValue().bitLength() > MOST_NUMBER_BITS) {
            throw new IOException("A number is far longer than any of an item");
        }
        return AttributeValue.of(number);
    }

    private AttributeValue struct() throws IOException {
        Map<String, AttributeValue> entries = new LinkedHashMap<>();
        for (ion.stepIn(); ion.next() != null; ) {
            entries.put(ion.getFieldName(), value());
        }
        ion.stepOut();
        return AttributeValue.of(entries);
    }

    private AttributeValue list() throws IOException {
        String set = Stream.of(ion.getTypeAnnotations())
                .filter(annotation -> annotation.startsWith(SET))
                .findFirst()
                .orElse(SET)
                .substring(SET.length());
        List<AttributeValue> elements = new ArrayList<>();
        for (ion.stepIn(); ion.next() != null; ) {
            elements.add(value());
        }
        ion.stepOut();
        return switch (set) {
            case "SS" ->
                AttributeValue.StringSetValue.of(only(elements, AttributeValue.StringValue.class)
                        .map(AttributeValue.StringValue::value)
                        .toList());
            case "NS" ->
                AttributeValue.NumberSetValue.of(only(elements, AttributeValue.NumberValue.class)
                        .map(AttributeValue.NumberValue::value)
                        .toList());
            case "BS" ->
                AttributeValue.BinarySetValue.of(
                        only(elements, AttributeValue.BinaryValue.class).toList());
            default -> AttributeValue.of(elements);
        };
    }

    private static <T> Stream<T> only(List<AttributeValue> elements, Class<T> type) {
        if (!elements.stream().allMatch(type::isInstance)) {
            throw new IllegalArgumentException("A set has an element of another type");
        }
        return elements.stream().map(type::cast);
    }

    /** Writes a line whose fields are items. */
    public static void write(OutputStream out, Map<String, Item> members) throws IOException {
        Map<String, AttributeValue> fields = new LinkedHashMap<>();
        members.forEach((name, item) -> fields.put(name, AttributeValue.of(item.attributes())));
        StringBuilder line = new StringBuilder("$ion_1_0 ");
        try (IonWriter ion = TEXT.build(line)) {
            write(ion, fields);
        }
        out.write(line.append('\n').toString().getBytes(StandardCharsets.UTF_8));
    }

    private static void write(IonWriter ion, Map<String, AttributeValue> entries) throws IOException {
        ion.stepIn(IonType.STRUCT);
        for (Map.Entry<String, AttributeValue> entry : entries.entrySet()) {
            ion.setFieldName(entry.getKey());
            write(ion, entry.getValue());
        }
        ion.stepOut();
    }

    private static void write(IonWriter ion, AttributeValue value) throws IOException {
        if (value instanceof AttributeValue.StringValue text) {
            ion.writeString(text.value());
        } else if (value instanceof AttributeValue.NumberValue number) {
            ion.writeDecimal(number.value());
        } else if (value instanceof AttributeValue.BinaryValue binary) {
            ion.writeBlob(binary.bytes());
        } else if (value instanceof AttributeValue.BooleanValue flag) {
            ion.writeBool(flag.value());
        } else if (value instanceof AttributeValue.MapValue map) {
            write(ion, map.entries());
        } else if (value instanceof AttributeValue.NullValue) {
            ion.writeNull();
        } else {
            if (value.type() != AttributeType.L) {
                ion.setTypeAnnotations(SET + value.type());
            }
            ion.stepIn(IonType.LIST);
            for (AttributeValue element : elements(value)) {
                write(ion, element);
            }
            ion.stepOut();
        }
    }

    private static Collection<? extends AttributeValue> elements(AttributeValue value) {
        if (value instanceof AttributeValue.StringSetValue strings) {
            return strings.elements().stream().map(AttributeValue::of).toList();
        } else if (value instanceof AttributeValue.NumberSetValue numbers) {
            return numbers.elements().stream().map(AttributeValue::of).toList();
        }
        return value instanceof AttributeValue.BinarySetValue binaries
                ? binaries.elements()
                : ((AttributeValue.ListValue) value).elements();
    }

    /** Refuses a long run of the characters that numbers have, before the reader sees its end. */
    private static final class ShortWords extends BlockStream {
        private final InputStream bytes;
        private int word;

        private ShortWords(InputStream bytes) {
            this.bytes = bytes;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = bytes.read(buffer, offset, length);
            for (int i = offset; i < offset + count; i++) {
                word = Character.digit(buffer[i] & 0xFF, 16) >= 0 || buffer[i] == '.' || buffer[i] == '_'
                        ? word + 1
                        : 0;
                if (word > LONGEST_WORD) {
                    throw new IOException("a value is larger than any item");
                }
            }
            return count;
        }
    }
}
