package io.partita.planner.bind.context;

import io.partita.parser.syntax.Query;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.RowNode;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/** The parts of one statement that run before the rest, in their order. */
public final class Stages {
    private final IdentityHashMap<Query.Effect, Integer> numbers = new IdentityHashMap<>();
    private final List<Plan.Stage> stages = new ArrayList<>();

    public void add(Query.Effect effect, Plan.Stage stage) {
        numbers.put(effect, stages.size());
        stages.add(stage);
    }

    /** The node that reads the rows of a stage. Refuses a statement that stands where it cannot run first. */
    public RowNode.StageRows rows(Query.Effect effect) {
        Integer number = numbers.get(effect);
        if (number == null) {
            throw BindingRefusals.invalid(
                    "a write can stand only in the WITH that begins a statement; move it there", effect.position());
        }
        return new RowNode.StageRows(
                number, stages.get(number).name(), stages.get(number).columns());
    }

    public List<Plan.Stage> all() {
        return List.copyOf(stages);
    }
}
