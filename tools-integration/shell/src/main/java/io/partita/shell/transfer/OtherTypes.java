package io.partita.shell.transfer;

import io.partita.shell.source.ColumnType;
import io.partita.shell.source.RecordSource;
import io.partita.shell.source.SourceRecord;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes records on, and notes each column whose guessed type is not the one that the items of the table have. */
public final class OtherTypes implements RecordSource {
    private final RecordSource records;
    private final Map<String, ColumnType> sampled;
    private final Map<String, String> notes = new LinkedHashMap<>();

    public OtherTypes(RecordSource records, Map<String, ColumnType> sampled) {
        this.records = records;
        this.sampled = sampled;
    }

    @Override
    public @Nullable SourceRecord next() throws IOException {
        SourceRecord record = records.next();
        if (record instanceof SourceRecord.Item item) {
            sampled.forEach((name, type) -> {
                Object value = item.attributes().get(name);
                if (value != null && !fits(value, type)) {
                    notes.putIfAbsent(
                            name,
                            "column " + name + " has another type than in the table's items, from line " + item.line()
                                    + "; " + type.optionFor(name) + " or -P edition=3 gives it theirs");
                }
            });
        }
        return record;
    }

    private static boolean fits(Object value, ColumnType type) {
        return switch (type) {
            case AUTO -> true;
            case TEXT, DATE -> value instanceof String;
            case NUMBER -> value instanceof BigDecimal;
            case BOOLEAN -> value instanceof Boolean;
            case BINARY -> value instanceof byte[];
            case JSON -> value instanceof Map || value instanceof List;
            case STRING_SET, NUMBER_SET, BINARY_SET -> value instanceof Set;
        };
    }

    @Override
    public List<String> notes() {
        return Stream.concat(records.notes().stream(), notes.values().stream()).toList();
    }

    @Override
    public void close() throws IOException {
        records.close();
    }
}
