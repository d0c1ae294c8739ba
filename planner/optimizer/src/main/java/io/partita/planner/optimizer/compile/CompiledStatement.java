package io.partita.planner.optimizer.compile;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.script.MaskedText;
import io.partita.planner.catalog.UsedDefinitions;
import io.partita.planner.catalog.names.SampleDependency;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.type.ParameterDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A plan, and how to fill its argument slots: first the parameters, then the literals of this text.
 *
 * @param parameters the parameters in the order of the text
 * @param literals the literals that were lifted out of this text, for the slots behind the parameters
 * @param warnings of every execution
 * @param samples which lacked attributes that the statement may read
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
        @Nullable PlanVariants variants) {
    public CompiledStatement {
        parameters = List.copyOf(parameters);
        literals = List.copyOf(literals);
    }

    public CompiledStatement withPlan(Plan other) {
        return new CompiledStatement(maskedText, other, parameters, literals, warnings, samples, definitions, variants);
    }
}
