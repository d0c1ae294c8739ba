package io.partita.engine.server.files;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.server.wire.NumberText;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Base64;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/** CSV: the keys of the table and its indexes have their declared types, all else is a string, and an empty field is no attribute. */
final class CsvItems implements ItemReader {
    private final Iterator<CsvRecord> records;
    private final Map<String, AttributeType> types;
    private List<String> header;

    CsvItems(InputStream file, ItemFile.Form form) throws IOException {
        BOMInputStream bytes = BOMInputStream.builder()
                .setInputStream(file)
                .setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE)
                .get();
        Charset charset = Charset.forName(bytes.hasBOM() ? bytes.getBOMCharsetName() : "UTF-8");
        Reader text = new InputStreamReader(bytes, charset.newDecoder());

        this.records = CsvReader.builder()
                .fieldSeparator(form.delimiter())
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .allowUnclosedQuote(false)
                .ofCsvRecord(text)
                .iterator();
        this.header = form.header();
        this.types = form.keyTypes();
    }

    private @Nullable List<String> fields() throws IOException {
        try {
            while (records.hasNext()) {
                List<String> fields = records.next().getFields();
                if (!fields.stream().allMatch(String::isEmpty)) {
                    return fields;
                }
            }
            return null;
        } catch (UncheckedIOException | CsvParseException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (cause instanceof StoreException ofSource) {
                throw ofSource;
            }
            throw cause instanceof CharacterCodingException
                    ? new IOException("The file is not in UTF-8; save it in that encoding", cause)
                    : new IOException(cause.getMessage(), e);
        }
    }

    @Override
    public @Nullable Item next() throws IOException {
        if (header.isEmpty()) {
            header = Objects.requireNonNullElse(fields(), List.of());
            if (new HashSet<>(header).size() < header.size()) {
                throw new IOException("The first line has a name twice");
            }
        }
        List<String> fields = fields();
        if (fields == null) {
            return null;
        } else if (fields.size() != header.size()) {
            throw new IllegalArgumentException("The line has " + fields.size() + " fields, and the header has "
                    + header.size() + "; check the Delimiter");
        }
        Map<String, AttributeValue> attributes = new LinkedHashMap<>();
        for (int i = 0; i < fields.size(); i++) {
            if (!fields.get(i).isEmpty()) {
                attributes.put(header.get(i), value(header.get(i), fields.get(i)));
            }
        }
        return Item.of(attributes);
    }

    private AttributeValue value(String name, String text) {
        AttributeType type = types.getOrDefault(name, AttributeType.S);
        try {
            return type == AttributeType.N
                    ? NumberText.parse(text.strip())
                    : type == AttributeType.B
                            ? AttributeValue.of(Base64.getDecoder().decode(text))
                            : AttributeValue.of(text);
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    "The key " + name + " is not "
                            + (type == AttributeType.N ? "a number of the data model" : "in Base64"),
                    malformed);
        }
    }
}
