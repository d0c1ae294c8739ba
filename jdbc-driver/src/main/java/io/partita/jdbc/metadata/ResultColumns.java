package io.partita.jdbc.metadata;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.value.TypeMapping;
import io.partita.planner.values.implicit.PostgresqlText;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.ValueForm;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The columns of a result, described once for all results of a statement that have them. */
public final class ResultColumns {
    private final List<ColumnDescription> descriptions;
    private final List<ColumnDescription> shown;
    private final BitSet withForms = new BitSet();
    private final TypeMapping mapping;
    private final ZoneId timeZone;
    private @Nullable Map<String, Integer> exact;
    private @Nullable Map<String, Integer> folded;

    /** Columns that are described only, or hold no dates. */
    public ResultColumns(List<ColumnDescription> descriptions, TypeMapping mapping) {
        this(descriptions, mapping, ZoneId.systemDefault());
    }

    /**
     * Columns as a cursor describes them.
     *
     * @param timeZone in which dates and times are read
     */
    public ResultColumns(List<ColumnDescription> descriptions, TypeMapping mapping, ZoneId timeZone) {
        this.descriptions = descriptions;
        this.mapping = mapping;
        List<ColumnDescription> columns = new ArrayList<>(descriptions.size());
        for (ColumnDescription column : descriptions) {
            boolean hasForm = mapping.hasForm(column);
            columns.add(hasForm ? column.inItsForm() : column);
            withForms.set(columns.size(), hasForm);
        }
        this.shown = columns;
        this.timeZone = timeZone;
    }

    /** Whether these are the columns of the very list, told the same way. */
    public boolean isOf(List<ColumnDescription> otherDescriptions, TypeMapping otherMapping, ZoneId otherZone) {
        return descriptions == otherDescriptions && mapping.equals(otherMapping) && timeZone.equals(otherZone);
    }

    public ZoneId timeZone() {
        return timeZone;
    }

    public int count() {
        return descriptions.size();
    }

    /**
     * A column.
     *
     * @param column from 1
     */
    public ColumnDescription get(int column) {
        return shown.get(column - 1);
    }

    /** The text of a value of a column, or null if the dialect leaves it as it is stored. */
    public @Nullable String text(int column, AttributeValue value) {
        return withForms.get(column)
                ? PostgresqlText.of(value, get(column).type(), get(column).form(), this::timeZone)
                : null;
    }

    /** A value that was read of a column, with the scale or the length that the dialect keeps. */
    public @Nullable Object padded(int column, @Nullable Object value) {
        if (!withForms.get(column)) {
            return value;
        }
        ValueForm form = get(column).form();
        return value instanceof BigDecimal number
                ? form.padded(number)
                : value instanceof String text ? form.padded(text) : value;
    }

    public TypeMapping mapping() {
        return mapping;
    }

    /** The first column with exactly this label, else the first that matches without case, from 1; 0 if there is none. */
    public int find(String label) {
        Map<String, Integer> byLabel = exact;
        if (byLabel == null) {
            byLabel = new HashMap<>();
            for (int column = descriptions.size(); column >= 1; column--) {
                byLabel.put(get(column).label(), column);
            }
            exact = byLabel;
        }
        Integer column = byLabel.get(label);
        return column == null ? findWithoutCase(label) : column;
    }

    private int findWithoutCase(String label) {
        Map<String, Integer> byLabel = folded;
        if (byLabel == null) {
            byLabel = new HashMap<>();
            for (int column = descriptions.size(); column >= 1; column--) {
                byLabel.put(get(column).label().toLowerCase(Locale.ROOT), column);
            }
            folded = byLabel;
        }
        return byLabel.getOrDefault(label.toLowerCase(Locale.ROOT), 0);
    }
}
