package io.partita.planner.bind.context;

import io.partita.parser.syntax.Query;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.RowNode;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The parts of one statement that run before the rest, in their order. */
public final class Stages {
    private final IdentityHashMap<Query.Effect, Integer> numbers = new IdentityHashMap<>();
    private final List<Plan.Stage> stages = new ArrayList<>();

    private @Nullable Function<Unplanned, Plan> planner;

    /** A bound statement. Its package depends on this one, which only hands it to the planner. */
    public interface Unplanned {}

    /** Lets the statement have subqueries that lock rows. */
    public void planWith(Function<Unplanned, Plan> ofStatement) {
        planner = ofStatement;
    }

    /** Makes a stage of a query that locks rows, at its first use. */
    public void addLocking(Query.Effect effect, Supplier<Unplanned> query) {
        if (planner == null) {
            throw BindingRefusals.invalid(
                    "a definition cannot lock rows; leave out the locking clause", effect.position());
        } else if (!numbers.containsKey(effect)) {
            Plan.Locking plan = (Plan.Locking) planner.apply(query.get());
            add(effect, new Plan.Stage("locked rows", plan, plan.visible().columns()));
        }
    }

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
