package io.partita.planner.plans.path;

import io.partita.planner.catalog.entity.EntityRules;
import io.partita.planner.catalog.entity.TimeSearch;
import io.partita.planner.catalog.sample.SampledOffsets;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.implicit.TypedColumn;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What limits the choice of a path beside the predicate.
 *
 * @param namedOnly whether only the table or index that the statement names is read
 * @param onlyIndex an index that a hint asks for, or null
 * @param withoutIndexes indexes that a hint forbids
 * @param mustBeConsistent whether a hint asks for strong consistency, which global indexes do not have
 * @param consistentUnits whether reads of the table and its local indexes are strongly consistent and cost so
 * @param segments of a scan, by hint; 0 for none
 * @param wantsSegments whether a hint asks for segments, which a scan has and a range has not
 * @param isInUtc whether the session computes times as the expressions of indexes do
 * @param withoutRanges the table and the indexes whose first column serves no range
 * @param distrustsTimes whether the text of a timestamp in a key may neither bound nor order a read
 * @param offsets null if keys are looked up as they are written
 * @param trusted the rules of the view through which the table is read, or null
 */
public record PathRules(
        boolean namedOnly,
        @Nullable String onlyIndex,
        Set<String> withoutIndexes,
        boolean mustBeConsistent,
        boolean consistentUnits,
        int segments,
        boolean wantsSegments,
        boolean isInUtc,
        Set<String> withoutRanges,
        boolean distrustsTimes,
        @Nullable SampledOffsets offsets,
        @Nullable EntityRules trusted) {

    /** No limits. */
    public static final PathRules NONE =
            new PathRules(false, null, Set.of(), false, false, 0, false, false, Set.of(), false, null, null);

    public PathRules {
        withoutIndexes = Set.copyOf(withoutIndexes);
    }

    /** Does what {@link SampledOffsets#areUnsorted} says. Ask only for an attribute that is read as a time, because it takes a sample. */
    public boolean hasUnsortedTimes(String attribute) {
        return offsets != null && offsets.areUnsorted(attribute);
    }

    /** Does what {@link SampledOffsets#searchOf} says. It takes a sample only for a time that a key is made of. */
    public TimeSearch searchOf(Scalar typed) {
        TypedColumn column = TypedColumn.of(typed);
        return offsets == null
                        || trusted == null
                        || column == null
                        || column.forms().isEmpty()
                        || !trusted.makesKeyOf(
                                TypedColumn.strip(typed), offsets.table().definition())
                ? TimeSearch.BY_FORMS
                : offsets.searchOf(trusted, typed);
    }

    public PathRules trusting(@Nullable EntityRules rules) {
        return new PathRules(
                namedOnly,
                onlyIndex,
                withoutIndexes,
                mustBeConsistent,
                consistentUnits,
                segments,
                wantsSegments,
                isInUtc,
                withoutRanges,
                distrustsTimes,
                offsets,
                rules);
    }
}
