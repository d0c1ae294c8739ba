package io.partita.planner.statements.inspect.explain;

import io.partita.planner.plans.Plan;
import io.partita.planner.statements.inspect.forecast.Forecast;
import io.partita.planner.values.expression.Arguments;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What EXPLAIN says of a plan: a tree of what it does, and what it did if it was executed. */
public final class PlanExplanation {
    private final Outline outline;

    private PlanExplanation(Outline outline) {
        this.outline = outline;
    }

    /**
     * Explains a plan.
     *
     * @param arguments shown in the place of the slots
     * @param actual what executing it has cost, or null if it was not executed
     */
    public static PlanExplanation of(Plan plan, Arguments arguments, Forecast forecast, @Nullable Actual actual) {
        Outline outline = new PlanOutline(arguments, forecast, actual == null ? null : actual.steps()).of(plan);
        if (!forecast.costs().isEmpty() || plan instanceof Plan.Writing || plan instanceof Plan.Staged) {
            outline = outline.with(total(forecast));
        }
        return new PlanExplanation(actual == null ? outline : outline.with(actual.detail()));
    }

    private static Outline.Detail total(Forecast forecast) {
        Outline.Figure reads = Outline.Figure.units("readUnits", forecast.readUnits(), "read unit");
        Outline.Figure writes = Outline.Figure.units("writeUnits", forecast.writeUnits(), "write unit");
        return new Outline.Figures(
                "total",
                writes.value() == 0 ? List.of(reads) : reads.value() == 0 ? List.of(writes) : List.of(reads, writes));
    }

    /** The same with the total of units in its first line, where tools read the cost of a plan of PostgreSQL. */
    public PlanExplanation withCost(Forecast forecast) {
        double units = forecast.readUnits().expected() + forecast.writeUnits().expected();
        String step = String.format(Locale.ROOT, "%s  (cost=0.00..%.2f)", outline.step(), units);
        return new PlanExplanation(new Outline(step, outline.details(), outline.inputs()));
    }

    /** The same with lines of this name about the whole statement. */
    public PlanExplanation with(String name, List<String> lines) {
        return lines.isEmpty() ? this : new PlanExplanation(outline.with(new Outline.Lines(name, lines)));
    }

    /** Lines, the inputs of a step indented below it. */
    public String text() {
        return OutlineText.of(outline);
    }

    /** One JSON object: {@code step}, then what there is to say of it, then {@code inputs}. */
    public String json() {
        return OutlineJson.of(outline);
    }

    public String xml() {
        return OutlineXml.of(outline);
    }
}
