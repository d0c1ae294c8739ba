package io.partita.planner.catalog.table;

import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.TableDefinition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The columns that ALTER TABLE has renamed, dropped or converted since the stream of a table began. Earlier records keep the former names
 * and values. No client knows the time of its change by the clock of the stream, so a name counts for the whole stream. An option of the
 * schema record holds the creation time of the stream, the names, and what has become of them:
 * {@code 1798450000123 net@0020total note price note= price=cents}.
 *
 * @param names as they were before
 * @param successors the current name of a former one, or an empty text if its column is gone or it has had several meanings.
 *     It lacks the names that release 0.6.0 or an earlier one has recorded
 * @param isEveryColumn whether the names were too many for a tag
 */
public record AlteredColumns(Set<String> names, Map<String, String> successors, boolean isEveryColumn) {
    private static final String OPTION = "partita.altered";
    private static final int TAG_LENGTH = 256;

    public static AlteredColumns of(TableDefinition table) {
        List<String> words = List.of(table.tags().getOrDefault(OPTION, "").split(" ", -1));
        // The regions of a global table share the record, but each has its own stream.
        boolean applies = table.settings().replication().isGlobal()
                ? table.tags().containsKey(OPTION)
                : words.get(0).equals(streamOf(table));
        Set<String> names = new HashSet<>();
        Map<String, String> successors = new HashMap<>();
        for (String word : applies ? words.subList(1, words.size()) : List.<String>of()) {
            int sign = word.indexOf('=');
            if (sign < 0) {
                names.add(TableKeys.nameOfTag(word));
            } else {
                successors.put(
                        TableKeys.nameOfTag(word.substring(0, sign)), TableKeys.nameOfTag(word.substring(sign + 1)));
            }
        }
        return new AlteredColumns(Set.copyOf(names), Map.copyOf(successors), applies && words.size() == 1);
    }

    /**
     * Adds the former columns of a change to the next definition of a table, if that has had a stream.
     *
     * @param altered the names that stand for other values after the change, or for none
     * @param kept the new name of each column that stays, by its former one
     * @param computed the columns that get new values, by their new names
     */
    public static TableDefinition record(
            SqlTable before,
            TableDefinition table,
            Set<String> altered,
            Map<String, String> kept,
            Set<String> computed) {
        Set<String> former = new TreeSet<>(altered);
        former.removeIf(name -> before.column(name).isEmpty());
        if (former.isEmpty() || table.settings().stream().equals(StreamSettings.NONE)) {
            return table;
        }
        AlteredColumns earlier = of(table);
        Set<String> names = new TreeSet<>(earlier.names);
        Map<String, String> successors = new TreeMap<>(earlier.successors);
        successors.replaceAll((name, last) -> former.contains(last) ? kept.getOrDefault(last, "") : last);
        for (String name : former) {
            String next = kept.getOrDefault(name, "");
            if (names.add(name)
                    || (next.isEmpty() && successors.getOrDefault(name, "").isEmpty())) {
                if (!next.equals(name)) {
                    successors.put(name, next);
                }
            } else {
                // The name has had two meanings, so the columns that they have become are uncertain.
                Stream.of(successors.put(name, ""), next)
                        .filter(column -> column != null && !column.isEmpty())
                        .forEach(names::add);
            }
        }
        former.stream()
                .map(kept::get)
                .filter(name -> name != null && computed.contains(name))
                .forEach(names::add);
        String stream = streamOf(table);
        String text = Stream.concat(
                        names.stream().map(TableKeys::tagOfKeyName),
                        successors.entrySet().stream()
                                .map(each -> TableKeys.tagOfKeyName(each.getKey()) + "="
                                        + TableKeys.tagOfKeyName(each.getValue())))
                .collect(Collectors.joining(" ", stream + " ", ""));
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

    /** The column that has taken over the values of a former name; otherwise that name. */
    public String currentName(SqlTable table, String attribute) {
        String successor = successors.getOrDefault(attribute, "");
        return successor.isEmpty() || table.column(attribute).isPresent() ? attribute : successor;
    }

    /** Whether the records may lack the values that a column has today, although they are read by {@link #currentName}. */
    public boolean isUncertain(SqlTable table, String column) {
        return mayDiffer(column)
                || names.stream()
                        .anyMatch(name -> !successors.containsKey(name)
                                && table.column(name).isEmpty())
                || successors.entrySet().stream()
                        .anyMatch(each -> each.getValue().equals(column)
                                && table.column(each.getKey()).isPresent());
    }
}
