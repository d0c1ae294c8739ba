package io.partita.planner.model.catalog;

import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.TableDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The columns that ALTER TABLE has renamed, dropped or converted since the stream of a table began. Earlier records keep the former names
 * and values. No client knows the time of its change by the clock of the stream, so a name counts for the whole stream. An option of the
 * schema record holds the creation time of the stream and the names: {@code 1798450000123 price net@0020total}.
 *
 * @param names as they were before
 * @param isEveryColumn whether the names were too many for a tag
 */
public record AlteredColumns(Set<String> names, boolean isEveryColumn) {
    private static final String OPTION = "partita.altered";
    private static final int TAG_LENGTH = 256;

    public static AlteredColumns of(TableDefinition table) {
        List<String> words = List.of(table.tags().getOrDefault(OPTION, "").split(" ", -1));
        // The regions of a global table share the record, but each has its own stream.
        boolean applies = table.settings().replication().isGlobal()
                ? table.tags().containsKey(OPTION)
                : words.get(0).equals(streamOf(table));
        return applies
                ? new AlteredColumns(
                        words.stream().skip(1).map(TableKeys::nameOfTag).collect(Collectors.toUnmodifiableSet()),
                        words.size() == 1)
                : new AlteredColumns(Set.of(), false);
    }

    /** Adds the former columns among these names to the next definition of a table, if that has had a stream. */
    public static TableDefinition record(SqlTable before, TableDefinition table, Set<String> altered) {
        Set<String> all = new TreeSet<>(altered);
        all.removeIf(name -> before.column(name).isEmpty());
        if (all.isEmpty() || table.settings().stream().equals(StreamSettings.NONE)) {
            return table;
        }
        AlteredColumns earlier = of(table);
        all.addAll(earlier.names);
        String stream = streamOf(table);
        String text = all.stream().map(TableKeys::tagOfKeyName).collect(Collectors.joining(" ", stream + " ", ""));
        Map<String, String> options = new HashMap<>(table.schema().options());
        options.put(OPTION, text.length() > TAG_LENGTH || earlier.isEveryColumn ? stream : text);
        return table.withSchema(table.schema().withOptions(options));
    }

    private static String streamOf(TableDefinition table) {
        return Long.toString(table.settings().stream().created().toEpochMilli());
    }

    /** Whether an attribute of a record may mean something else than the column of its name does today. */
    public boolean mayDiffer(String attribute) {
        return isEveryColumn || names.contains(attribute);
    }
}
