package io.partita.engine.api.gate;

import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What clients of the protocol have written into the timestamps of a table's keys and indexes, from the harmless to the worst. The store finds and
 * sorts keys by their text, so the planner has to know. The gate records it in an option of the schema record, before the write.
 */
public enum ForeignTimes {
    NONE,
    /** A SQL table has spellings that sort with their time, but that SQL does not write. */
    RESPELT,
    /** Some local times have a blank for the T. They sort before the others of their day, and lookups and ranges find them. */
    BLANK,
    /** Some texts sort minutes or hours away from their time. */
    MISPLACED;

    public static final String KIND_OPTION = "partita.kind";
    public static final String INSTANTS_OPTION = "partita.instants";

    private static final String OPTION = "partita.foreign_times";
    private static final int DATE = "2024-05-01".length();
    private static final int MINUTE = "2024-05-01T09:30".length();
    private static final Pattern OF_SQL = Pattern.compile(".{19}(\\.\\d{3}Z|\\.\\d*[1-9]|\\.\\d{3,}[1-9]Z)?");

    public static ForeignTimes of(TableDefinition table) {
        String mark = table.tags().get(OPTION);
        return mark == null
                ? NONE
                : mark.equals(RESPELT.name()) ? RESPELT : mark.equals(BLANK.name()) ? BLANK : MISPLACED;
    }

    /** Whether the order of the texts may differ from that of their times. */
    public boolean breaksOrder() {
        return compareTo(BLANK) >= 0;
    }

    public TableSchema markIn(TableSchema schema) {
        Map<String, String> options = new HashMap<>(schema.options());
        options.compute(OPTION, (option, old) -> this == NONE ? null : name());
        return schema.withOptions(options);
    }

    /** Returns what a table has after a write. */
    public static ForeignTimes after(WriteRequest write, TableDefinition table) {
        return of(table).with(attribute -> written(write, attribute), table);
    }

    /** Returns the worse of this and of what the attributes of an item have. */
    public ForeignTimes with(Function<String, @Nullable AttributeValue> item, TableDefinition table) {
        ForeignTimes worst = this;
        for (ColumnDefinition column : table.columns()) {
            if (isWatched(column, table)
                    && item.apply(column.name()) instanceof AttributeValue.StringValue time
                    && time.value().length() >= MINUTE) {
                worst = Collections.max(List.of(worst, ofText(time.value(), column, table)));
            }
        }
        return worst;
    }

    /** Whether a column is a timestamp in a key. */
    public static boolean isWatched(ColumnDefinition column, TableDefinition table) {
        return isTimestamp(column)
                && (table.key().contains(column.name())
                        || table.indexes().stream()
                                .anyMatch(index -> index.key().contains(column.name())));
    }

    private static ForeignTimes ofText(String time, ColumnDefinition column, TableDefinition table) {
        boolean isInstant = time.endsWith("Z") || time.endsWith("+00:00");
        boolean hasBlank = time.charAt(DATE) == ' ';
        boolean wantsInstant =
                column.typeName().startsWith("TIMESTAMPTZ") || column.typeName().contains("WITH TIME");
        if (hasOffset(time)
                || (isInstant
                        ? hasBlank || time.startsWith("Z", MINUTE)
                        : wantsInstant && table.tags().containsKey(INSTANTS_OPTION))) {
            return MISPLACED;
        } else if (hasBlank) {
            return BLANK;
        }
        return table.tags().containsKey(KIND_OPTION) && !OF_SQL.matcher(time).matches() ? RESPELT : NONE;
    }

    private static boolean isTimestamp(ColumnDefinition column) {
        return column.typeName().startsWith("TIMESTAMP") || column.typeName().startsWith("DATETIME");
    }

    private static @Nullable AttributeValue written(WriteRequest write, String attribute) {
        if (write instanceof WriteRequest.UpdateItem update) {
            for (Update.Action action : update.update().actions()) {
                if (action instanceof Update.SetTo set
                        && set.path().attribute().equals(attribute)
                        && (set.value() instanceof Update.IfNotExists absent ? absent.otherwise() : set.value())
                                instanceof Update.Constant constant) {
                    return constant.value();
                }
            }
        }
        return write instanceof WriteRequest.Put put ? put.item().get(attribute) : null;
    }

    /** Whether a timestamp has an offset other than that of UTC. */
    public static boolean hasOffset(String text) {
        for (int at = MINUTE; at < text.length(); at++) {
            if (text.charAt(at) == '+' || text.charAt(at) == '-') {
                return text.chars().skip(at).anyMatch(digit -> digit >= '1' && digit <= '9');
            }
        }
        return false;
    }
}
