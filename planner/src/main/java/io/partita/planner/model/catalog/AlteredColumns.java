package io.partita.planner.model.catalog;

import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.TableDefinition;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The columns that ALTER TABLE has lately renamed, dropped or converted in a table with a stream, whose earlier records keep the former
 * names and values. An option of the schema record holds the time and the names: {@code 1798450000 price net@0020total}.
 *
 * @param until the records up to this time may have the former columns
 * @param names as they were before; none if they are too many for a tag, and then every column counts
 */
public record AlteredColumns(Instant until, Set<String> names) {
    private static final String OPTION = "partita.altered";
    private static final int TAG_LENGTH = 256;

    /** The time is that of a client, and at Amazon other clients go on writing until they have seen the change. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    public static AlteredColumns of(TableDefinition table) {
        List<String> words = List.of(table.tags().getOrDefault(OPTION, "").split(" ", -1));
        return new AlteredColumns(
                words.get(0).matches("[0-9]{1,12}") ? Instant.ofEpochSecond(Long.parseLong(words.get(0))) : Instant.MIN,
                words.stream().skip(1).map(TableKeys::nameOfTag).collect(Collectors.toUnmodifiableSet()));
    }

    /** Adds the former columns among these names to the next definition of a table, if that has had a stream. */
    public static TableDefinition record(SqlTable before, TableDefinition table, Set<String> altered, Instant now) {
        List<String> columns =
                altered.stream().filter(name -> before.column(name).isPresent()).toList();
        if (columns.isEmpty() || table.settings().stream().equals(StreamSettings.NONE)) {
            return table;
        }
        AlteredColumns earlier = of(table);
        boolean isKept = earlier.until.isAfter(now.minus(Streams.RETENTION));
        Set<String> all = new TreeSet<>(columns);
        all.addAll(isKept ? earlier.names : Set.of());
        String time = Long.toString(now.plus(MARGIN).getEpochSecond());
        String text = all.stream().map(TableKeys::tagOfKeyName).collect(Collectors.joining(" ", time + " ", ""));
        Map<String, String> options = new HashMap<>(table.schema().options());
        options.put(OPTION, text.length() > TAG_LENGTH || (isKept && earlier.names.isEmpty()) ? time : text);
        return table.withSchema(table.schema().withOptions(options));
    }

    /** Whether an attribute in a record of this time may mean something else than the column of its name does today. */
    public boolean mayDiffer(String attribute, Instant time) {
        return time.isBefore(until) && (names.isEmpty() || names.contains(attribute));
    }
}
