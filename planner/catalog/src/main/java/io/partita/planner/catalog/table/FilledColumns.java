package io.partita.planner.catalog.table;

import io.partita.engine.api.table.TableDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Counts the columns of a table up to the last one that ALTER TABLE has given values in existing rows. A snapshot from before such a column
 * must not read it as NULL, even if its default has been dropped since. An option of the schema record holds the count.
 */
public final class FilledColumns {
    private static final String OPTION = "partita.filled";

    private FilledColumns() {}

    public static int count(TableDefinition table) {
        String count = table.tags().getOrDefault(OPTION, "");
        return count.matches("[0-9]{1,9}") ? Integer.parseInt(count) : 0;
    }

    /**
     * Puts the count into the next definition of a table.
     *
     * @param kept for each column that stays, its name afterwards
     * @param isFilled whether the change gives values to the column of this name
     */
    public static TableDefinition record(
            TableDefinition before, TableDefinition after, Map<String, String> kept, Predicate<String> isFilled) {
        List<@Nullable String> earlier = before.columns().stream()
                .limit(count(before))
                .map(column -> kept.get(column.name()))
                .toList();
        Predicate<String> counts = isFilled.or(earlier::contains);
        int count = after.columns().size();
        while (count > 0 && !counts.test(after.columns().get(count - 1).name())) {
            count--;
        }
        if (count == count(after)) {
            return after;
        }
        Map<String, String> options = new HashMap<>(after.schema().options());
        options.put(OPTION, Integer.toString(count));
        return after.withSchema(after.schema().withOptions(options));
    }
}
