package io.partita.planner.binder.context;

import io.partita.parser.syntax.Node;
import io.partita.parser.syntax.Query;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.implicit.StageValue;
import io.partita.planner.values.type.ColumnDescription;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The parts of one statement that run before the rest, in their order. */
public final class Stages {
    private final IdentityHashMap<Node, Integer> numbers = new IdentityHashMap<>();
    private final List<Plan.Stage> stages = new ArrayList<>();

    private final Set<Query.CommonTable> ofSeveralParts = Collections.newSetFromMap(new IdentityHashMap<>());
    private @Nullable Function<Unplanned, Plan> planner;
    private int volatileCalls;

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

    /** Notes common tables that several parts of the statement can read, each with a plan of its own. */
    public void share(List<Query.CommonTable> tables) {
        tables.stream()
                .filter(table -> !(table.query().body() instanceof Query.Effect))
                .forEach(ofSeveralParts::add);
    }

    /** Notes a call whose value differs each time. */
    public void noteVolatileCall() {
        volatileCalls++;
    }

    public int volatileCalls() {
        return volatileCalls;
    }

    public boolean isShared(Query.CommonTable table) {
        return planner != null && ofSeveralParts.contains(table);
    }

    /** Makes a stage of a shared common table at its first use, and returns the node that reads its rows. */
    public RowNode.StageRows rowsOfShared(Query.CommonTable table, Unplanned query) {
        if (!numbers.containsKey(table)) {
            Plan.Reading plan = (Plan.Reading) Objects.requireNonNull(planner).apply(query);
            add(table, new Plan.Stage(table.name().text(), plan, plan.columns()));
        }
        return rows(table);
    }

    /** Makes a stage of a query of one value at its first use, and returns that value. */
    public Scalar.Call valueOf(Node source, Supplier<Unplanned> query) {
        if (planner == null) {
            throw BindingRefusals.unsupported(
                    "a definition takes no subquery here; write a constant", source.position());
        } else if (!numbers.containsKey(source)) {
            Plan.Reading plan = (Plan.Reading) planner.apply(query.get());
            add(source, new Plan.Stage(String.valueOf(stages.size() + 1), plan, plan.columns()));
        }
        ColumnDescription column = rows(source).columns().get(0);
        return new Scalar.Call(
                new StageValue(column.certainType(), column.form()),
                List.of(new Scalar.Argument(Arguments.FIRST_STAGE_SLOT + numbers.get(source), false)));
    }

    public void add(Node source, Plan.Stage stage) {
        numbers.put(source, stages.size());
        stages.add(stage);
    }

    /** The node that reads the rows of a stage. Refuses a statement that stands where it cannot run first. */
    public RowNode.StageRows rows(Node source) {
        Integer number = numbers.get(source);
        if (number == null) {
            throw BindingRefusals.invalid(
                    "a write can stand only in the WITH that begins a statement; move it there", source.position());
        }
        return new RowNode.StageRows(
                number, stages.get(number).name(), stages.get(number).columns());
    }

    public List<Plan.Stage> all() {
        return List.copyOf(stages);
    }
}
