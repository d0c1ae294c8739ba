package io.partita.shell.transfer;

import io.partita.shell.json.ItemText;
import io.partita.shell.source.ColumnType;
import io.partita.shell.source.FileSample;
import io.partita.shell.source.RecordSource;
import io.partita.shell.source.SourceRecord;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the first megabyte of records ahead, to choose the types of key attributes. It then returns all records. */
public final class KeySample implements RecordSource {
    private static final Pattern NUMBER = Pattern.compile("-?(?:0|[1-9]\\d*)(?:\\.\\d+)?");

    private final RecordSource records;
    private final Deque<SourceRecord> sample = new ArrayDeque<>();
    private final Map<String, ColumnType> chosen = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();

    /** Closing the sample closes the records. */
    public KeySample(RecordSource records) throws IOException {
        this.records = records;
        long characters = 0;
        for (SourceRecord record = records.next();
                record != null;
                record = characters < FileSample.LENGTH ? records.next() : null) {
            sample.add(record);
            characters += (record instanceof SourceRecord.Item item
                            ? ItemText.plain(item.attributes())
                            : record.toString())
                    .length();
        }
    }

    /** Chooses the type of a new key attribute: that of its values, or text if they differ. Call it before {@link #next}. */
    public ColumnType choose(String key) {
        List<Object> values = values(key);
        List<ColumnType> types = values.stream().map(KeySample::type).distinct().toList();
        ColumnType type = types.size() == 1 ? types.get(0) : ColumnType.TEXT;
        if (type != ColumnType.TEXT) {
            chosen.put(key, type);
            notes.add("the key " + key + " has the type " + type.word() + ", as in the file; " + key
                    + ":TYPE in --key sets another");
        } else if (types.size() > 1) {
            notes.add("the key " + key + " is text, because the file has values of several types for it; " + key
                    + ":TYPE in --key sets another");
        } else if (!values.isEmpty()
                && values.stream()
                        .allMatch(value -> NUMBER.matcher(value.toString()).matches())) {
            notes.add(
                    "the key " + key + " is text, so 10 sorts before 9; " + key + ":number in --key makes it a number");
        }
        return type;
    }

    /** The attributes of the first record that is an item. */
    List<String> names() {
        return sample.stream()
                .filter(SourceRecord.Item.class::isInstance)
                .limit(1)
                .flatMap(record -> ((SourceRecord.Item) record).attributes().keySet().stream())
                .toList();
    }

    /** The one type that the values of an attribute have; AUTO if there are several, or it is no type of keys. */
    ColumnType typeOf(String name) {
        List<ColumnType> types = sample.stream()
                .filter(SourceRecord.Item.class::isInstance)
                .map(record -> ((SourceRecord.Item) record).attributes().get(name))
                .filter(Objects::nonNull)
                .map(KeySample::type)
                .distinct()
                .toList();
        return types.size() == 1 ? types.get(0) : ColumnType.AUTO;
    }

    /** Adds a note for each key attribute of an existing table that has another type in the file. */
    public void compare(TableKey table) {
        for (String key : table.attributes()) {
            ColumnType declared = table.keyType(key);
            values(key).stream()
                    .map(KeySample::type)
                    .filter(type -> type != declared)
                    .findFirst()
                    .ifPresent(type -> notes.add("the key " + key + " has the type " + type.word()
                            + " in the file, and is converted to the type that the table declares"));
        }
    }

    private List<Object> values(String key) {
        List<Object> values = new ArrayList<>();
        for (SourceRecord record : sample) {
            if (record instanceof SourceRecord.Item item
                    && type(item.attributes().get(key)) != ColumnType.AUTO) {
                values.add(item.attributes().get(key));
            }
        }
        return values;
    }

    /** Returns AUTO for a value that no key can have. */
    private static ColumnType type(@Nullable Object value) {
        if (value instanceof String) {
            return ColumnType.TEXT;
        } else if (value instanceof BigDecimal) {
            return ColumnType.NUMBER;
        }
        return value instanceof byte[] ? ColumnType.BINARY : ColumnType.AUTO;
    }

    /** Refuses a text where another type was chosen, because the table would silently turn "007" into 7. */
    @Override
    public @Nullable SourceRecord next() throws IOException {
        SourceRecord record = sample.isEmpty() ? records.next() : sample.remove();
        for (Map.Entry<String, ColumnType> key : chosen.entrySet()) {
            if (record instanceof SourceRecord.Item item && item.attributes().get(key.getKey()) instanceof String) {
                return new SourceRecord.Malformed(
                        item.line(),
                        "the key " + key.getKey() + " is text here, but has the type "
                                + key.getValue().word() + " in the first records; import into a new table with "
                                + key.getKey() + ":string in --key");
            }
        }
        return record;
    }

    @Override
    public List<String> notes() {
        return Stream.concat(records.notes().stream(), notes.stream()).toList();
    }

    @Override
    public void close() throws IOException {
        records.close();
    }
}
