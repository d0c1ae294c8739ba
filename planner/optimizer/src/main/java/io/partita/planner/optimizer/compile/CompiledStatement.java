package io.partita.planner.optimizer.compile;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.script.MaskedText;
import io.partita.planner.catalog.UsedDefinitions;
import io.partita.planner.catalog.names.SampleDependency;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.type.ParameterDescription;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A plan, and how to fill its argument slots: first the parameters, then the literals of this text.
 *
 * @param parameters the parameters in the order of the text
 * @param literals the literals that were lifted out of this text, for the slots behind the parameters
 * @param warnings of every execution
 * @param samples which lacked attributes that the statement may read
 * @param timeTests for each parameter whose text may have to be compared as a timestamp, whether it has to
 * @param variants null if the plan is the best one for all values, data and users
 */
public record CompiledStatement(
        MaskedText maskedText,
        Plan plan,
        List<ParameterDescription> parameters,
        List<AttributeValue> literals,
        List<Warning> warnings,
        SampleDependency samples,
        UsedDefinitions definitions,
        Map<Integer, Predicate<KnownValues>> timeTests,
        @Nullable PlanVariants variants) {
    public CompiledStatement {
        parameters = List.copyOf(parameters);
        literals = List.copyOf(literals);
    }

    public CompiledStatement withPlan(Plan other) {
        return new CompiledStatement(
                maskedText, other, parameters, literals, warnings, samples, definitions, timeTests, variants);
    }

    /** The types of some parameters, and TIMESTAMP for each further one whose text a literal in its place would get that type for. */
    public Map<Integer, SqlType> withTimesOf(List<@Nullable AttributeValue> given, Map<Integer, SqlType> known) {
        if (timeTests.isEmpty()) {
            return known;
        }
        KnownValues values = new SlotValues(
                0, Stream.concat(given.stream(), literals.stream()).toList());
        Map<Integer, SqlType> types = new TreeMap<>(known);
        timeTests.forEach(
                (slot, test) -> types.computeIfAbsent(slot, key -> test.test(values) ? SqlType.TIMESTAMP : null));
        return types;
    }
}
