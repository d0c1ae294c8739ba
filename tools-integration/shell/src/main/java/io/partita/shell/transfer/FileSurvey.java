package io.partita.shell.transfer;

import io.partita.shell.print.Cell;
import io.partita.shell.source.ColumnType;
import io.partita.shell.source.ModelFile;
import io.partita.shell.source.RecordSource;
import io.partita.shell.source.Records;
import io.partita.shell.source.SourceFile;
import io.partita.shell.source.SourceRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What one reading of a whole file shows: its columns, its first records, and the records that cannot be read. */
public final class FileSurvey {
    /** How many bad records a user gets to see. */
    static final int MOST_LISTED = 100;

    private static final int FIRST_ITEMS = 5;

    /** A file may have other names in each record. */
    private static final int MOST_COLUMNS = 10_000;

    /** So many values of the column id decide whether it is proposed as a key. */
    private static final int COMPARED_IDS = 100_000;

    private final Map<String, ColumnProfile> columns = new LinkedHashMap<>();
    private final List<Map<String, @Nullable Object>> firstItems = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final Set<Object> ids = new HashSet<>();
    private final boolean keepsSpelling;
    private final List<String> notes;
    private final Map<String, ColumnType> statedKey;
    private long items;
    private long malformed;
    private boolean hasAllColumns = true;

    /** @param first the columns that come first, whether or not a record has them */
    FileSurvey(Records records, SourceFile file, List<String> first) throws IOException {
        this.keepsSpelling = records.csv() == null || records.csv().marksText();
        try (RecordSource source = records.read()) {
            Stream.concat(first.stream(), source.columns().stream()).forEach(this::column);
            for (SourceRecord record = source.next(); record != null; record = source.next()) {
                if (record instanceof SourceRecord.Item item) {
                    add(item.attributes());
                } else if (record instanceof SourceRecord.Malformed bad && malformed++ < MOST_LISTED) {
                    problems.add(file.place(bad.line()) + ": " + bad.reason());
                }
            }
            this.notes = source.notes();
            this.statedKey = source instanceof ModelFile model ? model.key() : Map.of();
        }
    }

    private void add(Map<String, @Nullable Object> item) {
        if (items++ < FIRST_ITEMS) {
            firstItems.add(item);
        }
        item.forEach((name, value) -> {
            if (columns.size() < MOST_COLUMNS || columns.containsKey(name)) {
                column(name).add(value);
            } else {
                hasAllColumns = false;
            }
            if (items <= COMPARED_IDS && value != null && name.equalsIgnoreCase("id")) {
                ids.add(Cell.of(value).text());
            }
        });
    }

    ColumnProfile column(String name) {
        return columns.computeIfAbsent(name, absent -> new ColumnProfile(name, keepsSpelling));
    }

    /** In the order of their first appearance. */
    public List<ColumnProfile> columns() {
        return List.copyOf(columns.values());
    }

    boolean hasAllColumns() {
        return hasAllColumns;
    }

    /** Whether a column is called id, and each record has another value for it. */
    public boolean identifies(ColumnProfile column) {
        return column.name().equalsIgnoreCase("id")
                && column.count() == items
                && ids.size() == Math.min(items, COMPARED_IDS)
                && column.type() != ProposedType.ANY;
    }

    public List<Map<String, @Nullable Object>> firstItems() {
        return firstItems;
    }

    public long items() {
        return items;
    }

    long malformed() {
        return malformed;
    }

    /** The first records that cannot be read, each with its place. */
    public List<String> problems() {
        return malformed <= MOST_LISTED
                ? problems
                : Stream.concat(problems.stream(), Stream.of(Importer.moreLines(malformed - MOST_LISTED)))
                        .toList();
    }

    /** How the file was understood. */
    public List<String> notes() {
        return notes;
    }

    /** The key that a model gives its table; empty for any other file. */
    Map<String, ColumnType> statedKey() {
        return statedKey;
    }
}
