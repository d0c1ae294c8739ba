package io.partita.planner.catalog.sample;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.entity.EntityRules;
import io.partita.planner.catalog.entity.TimeSearch;
import io.partita.planner.catalog.table.OffsetTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Hidden;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Finds times with offsets in the keys of a table whose store does not note them. It takes a sample only when it is asked. */
public record SampledOffsets(TableSamples samples, SqlTable table, boolean isOnEngine) {
    /** Whether an item has such a time in a key attribute. A lookup of the usual spellings would miss that item. */
    public boolean areIn(String attribute) {
        return OffsetTimes.mayBeIn(table, attribute, isOnEngine)
                && samples.plannedOffsets(table).withOffsets().contains(attribute);
    }

    /** Whether an item of a document table has a time there whose text sorts anywhere, so that the key can neither bound nor order times. */
    public boolean areUnsorted(String attribute) {
        return !table.isSqlTable()
                && !Hidden.isName(attribute)
                && samples.plannedOffsets(table).unsorted().contains(attribute);
    }

    /** How a key can be searched for the times of a typed column of a view. */
    public TimeSearch searchOf(EntityRules rules, Scalar typed) {
        return samples.planned(table, new TimeSearch.Question(rules.members(), typed));
    }

    /** The forms that sampled members have in such a column, and that their view does not state. */
    public List<AttributeValue> otherFormsOf(EntityRules rules, Scalar typed) {
        return samples.planned(
                table, new TimeSearch.Question.OtherForms(new TimeSearch.Question(rules.members(), typed)));
    }

    /** Whether nearly all values of an attribute are the 0 or 1 that some mappers store for a boolean. */
    public boolean holdsFlags(String attribute) {
        return samples.planned(table, new Flags(attribute));
    }

    private record Flags(String attribute) implements Function<List<Item>, Boolean> {
        private static final Set<AttributeValue> FLAGS = Set.of(AttributeValue.of(0), AttributeValue.of(1));

        @Override
        public Boolean apply(List<Item> items) {
            List<AttributeValue> values = items.stream()
                    .map(item -> item.get(attribute))
                    .filter(Truth::isKnown)
                    .toList();
            return !values.isEmpty()
                    && values.stream().filter(FLAGS::contains).count() >= SampledForms.AGREEMENT * values.size();
        }
    }

    public SampledTimes timesAt(Path path) {
        return samples.planned(table, new SampledTimes.Question(path));
    }

    /** The usual kind of the values at a path of documents. */
    public UsualValue usualAt(Path path) {
        return samples.planned(table, new UsualValue.Question(path));
    }
}
