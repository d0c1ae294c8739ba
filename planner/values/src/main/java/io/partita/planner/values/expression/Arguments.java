package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.session.Meaning;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of a statement's argument slots: its parameters, in their order, and behind them the
 * literals that were lifted out of the text so that statements of one shape share a plan.
 *
 * @param values one for each slot; a null is a parameter that was bound to SQL NULL
 * @param batch what the slots below zero stand for, the first for slot -1: the keys by which joins are looking up now,
 *     as lists, those of a join inside what another looks up behind those of the other
 * @param keys the same keys as they belong together, for each of these joins
 * @param now the value of CURRENT_TIMESTAMP: when the statement began, or its transaction if the dialect says so
 * @param zone in which the session reads clocks; null while a plan is made, which serves sessions of all zones
 * @param subqueries executes those that are no joins
 * @param stopCheck throws a {@link QueryException} if a long computation has to stop
 * @param stages the rows of the stages that have run
 * @param candidates of the long IN lists, for these values
 * @param execution receives warnings about values of the wrong type; null if there are to be none
 */
public record Arguments(
        List<@Nullable AttributeValue> values,
        List<AttributeValue> batch,
        List<Keys> keys,
        Instant now,
        @Nullable ZoneId zone,
        Subqueries subqueries,
        Runnable stopCheck,
        List<List<Row>> stages,
        CandidateSets candidates,
        @Nullable Execution execution) {
    /** From so many steps on, a look at the clock costs nothing beside them. */
    public static final int LONG_WORK = 4_096;

    /** The slots from this one on hold the first value of each stage. */
    public static final int FIRST_STAGE_SLOT = 1 << 30;

    /** For what is computed while a plan is made. Long work is refused, and so left to the execution, which can be stopped. */
    public static final Arguments NONE = planning(CandidateSets.NONE);

    /**
     * The distinct keys of one batch.
     *
     * @param first the place in the batch of the first value of a key
     * @param rows the keys, all of one width
     */
    public record Keys(int first, List<List<AttributeValue>> rows) {
        private boolean isReadBy(Scalar scalar) {
            return scalar.has(part -> part instanceof Scalar.Argument argument
                    && place(argument.slot()) >= first
                    && place(argument.slot()) < first + rows.get(0).size());
        }
    }

    /** Arguments of something that does not ask for the time. */
    public Arguments(List<@Nullable AttributeValue> values) {
        this(
                values,
                List.of(),
                List.of(),
                Instant.EPOCH,
                null,
                Subqueries.NONE,
                () -> {},
                List.of(),
                new CandidateSets(),
                null);
    }

    /** Arguments of an execution that cannot be stopped. */
    public Arguments(List<@Nullable AttributeValue> values, Instant now, ZoneId zone) {
        this(values, now, zone, () -> {});
    }

    /** Arguments of one execution. */
    public Arguments(List<@Nullable AttributeValue> values, Instant now, ZoneId zone, Runnable stopCheck) {
        this(values, List.of(), List.of(), now, zone, Subqueries.NONE, stopCheck, List.of(), new CandidateSets(), null);
    }

    /** Arguments with the time zone and the limits of an execution. */
    public static Arguments of(List<@Nullable AttributeValue> values, Instant now, Execution execution) {
        return new Arguments(
                values,
                List.of(),
                List.of(),
                now,
                execution.timeZone(),
                Subqueries.NONE,
                execution::checkRunning,
                List.of(),
                new CandidateSets(),
                execution.warnsOfTypes() ? execution : null);
    }

    /** As {@link #NONE}, for a planner that evaluates the same scalars many times. */
    public static Arguments planning() {
        return planning(new CandidateSets());
    }

    private static Arguments planning(CandidateSets candidates) {
        return new Arguments(
                List.of(),
                List.of(),
                List.of(),
                Instant.EPOCH,
                null,
                Subqueries.NONE,
                Arguments::refuseLongWork,
                List.of(),
                candidates,
                null);
    }

    /** As {@link #of}, for a place that leaves long work to the statement itself. */
    public static Arguments ofShortWork(List<@Nullable AttributeValue> values, Instant now, Execution execution) {
        return new Arguments(
                values,
                List.of(),
                List.of(),
                now,
                execution.timeZone(),
                Subqueries.NONE,
                Arguments::refuseLongWork,
                List.of(),
                new CandidateSets(),
                execution.warnsOfTypes() ? execution : null);
    }

    /** The same values for an estimate, which gives no warning and leaves long work to the execution. */
    public Arguments unnoticed() {
        return new Arguments(
                values,
                List.of(),
                List.of(),
                now,
                zone,
                Subqueries.NONE,
                Arguments::refuseLongWork,
                List.of(),
                candidates,
                null);
    }

    private static void refuseLongWork() {
        throw new QueryException(
                QueryErrorCode.VALUE_TOO_LARGE, "this is computed only when the statement is executed");
    }

    /**
     * Reports work of about so many steps, such as the characters of a text.
     *
     * @throws QueryException if the work is long and the statement has to stop
     */
    public void spend(long steps) {
        if (steps >= LONG_WORK) {
            stopCheck.run();
        }
    }

    /** As {@link #spend}, for work that cannot be left to the execution. */
    public void checkIfLong(long steps) {
        if (steps >= LONG_WORK && execution != null) {
            execution.checkRunning();
        }
    }

    /**
     * The zone in which the session reads clocks.
     *
     * @throws QueryException while a plan is made, so that nothing which depends on the zone becomes part of it
     */
    public ZoneId timeZone() {
        if (zone == null) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE, "the time zone is known only when the statement is executed");
        }
        return zone;
    }

    /** Whether the dialect of the executing session has a meaning. */
    public boolean has(Meaning meaning) {
        return execution != null && execution.options().dialect().has(meaning);
    }

    public boolean hasOnSqlTables(Meaning meaning) {
        return execution != null && execution.options().hasOnSqlTables(meaning);
    }

    public boolean isInUtc() {
        return timeZone().normalized().equals(ZoneOffset.UTC);
    }

    /**
     * Reports that an expression cannot use a value because of its type. NULL and MISSING are not reported.
     *
     * @param expression tells the expression apart from others that see the same values
     * @param operand the scalar that gave the value
     * @param expected the name of the type that the expression takes
     */
    public void reportType(
            Row row, Object expression, Scalar operand, @Nullable AttributeValue value, String expected) {
        if (execution == null || !Truth.isKnown(value)) {
            return;
        }
        if (row instanceof ItemRow stored && stored.isAssigned()) {
            throw StoredValue.unassignable(operand, value, expected);
        }
        execution.noteOtherType();
        if (operand.isConstant()) {
            String name = SourceName.of(operand);
            execution.warn(new Warning(
                    Warning.OTHER_TYPE,
                    "a " + value.type().words() + (name == null ? "" : " beside " + name)
                            + " could not be used, because it is not of type " + expected
                            + "; correct the literal or the parameter"));
        } else {
            execution.countOtherType(
                    name(operand),
                    expected,
                    List.of(expression, operand),
                    row instanceof ItemRow stored ? stored.item() : row);
        }
    }

    private static String name(Scalar operand) {
        return Objects.requireNonNullElse(SourceName.of(operand), "an expression");
    }

    /** The same with one more slot below zero. */
    public Arguments with(AttributeValue value) {
        List<AttributeValue> longer = new ArrayList<>(batch);
        longer.add(value);
        return new Arguments(values, longer, keys, now, zone, subqueries, stopCheck, stages, candidates, execution);
    }

    /** The same after one more stage. */
    public Arguments after(List<Row> stage) {
        List<List<Row>> more = new ArrayList<>(stages);
        more.add(stage);
        return new Arguments(values, batch, keys, now, zone, subqueries, stopCheck, more, candidates, execution);
    }

    /** The same with others that execute subqueries. */
    public Arguments with(Subqueries others) {
        return new Arguments(values, batch, keys, now, zone, others, stopCheck, stages, candidates, execution);
    }

    /**
     * Those of a subquery, whose slots below zero stand for the values that it reads of the queries around it.
     *
     * @param outer each becomes a list of one value, or of none for MISSING
     */
    public Arguments ofSubquery(Tuple outer) {
        List<AttributeValue> lists = new ArrayList<>(outer.width());
        for (int i = 0; i < outer.width(); i++) {
            AttributeValue value = outer.value(i);
            lists.add(AttributeValue.of(value == null ? List.<AttributeValue>of() : List.of(value)));
        }
        return new Arguments(values, lists, List.of(), now, zone, subqueries, stopCheck, stages, candidates, execution);
    }

    /**
     * The same for one batch of a join.
     *
     * @param rows the distinct keys
     * @param width values in a key
     */
    public Arguments withKeys(List<List<AttributeValue>> rows, int width) {
        List<AttributeValue> longer = new ArrayList<>(batch);
        for (int i = 0; i < width; i++) {
            // The keys are distinct, so only a part of a wider key can repeat.
            Collection<AttributeValue> distinct = width == 1 ? new ArrayList<>(rows.size()) : new LinkedHashSet<>();
            for (List<AttributeValue> row : rows) {
                distinct.add(row.get(i));
            }
            longer.add(AttributeValue.of(List.copyOf(distinct)));
        }
        List<Keys> more = new ArrayList<>(keys);
        more.add(new Keys(batch.size(), rows));
        return new Arguments(values, longer, more, now, zone, subqueries, stopCheck, stages, candidates, execution);
    }

    /** Whether a join or the query around a subquery has given values. */
    public boolean hasOuterValues() {
        return !batch.isEmpty();
    }

    /** The value of a slot: NULL if it was bound to SQL NULL. */
    public AttributeValue get(int slot) {
        if (slot < 0) {
            return batch.get(place(slot));
        } else if (slot >= FIRST_STAGE_SLOT) {
            // A forecast asks before the stage has run.
            return stages.stream()
                    .skip(slot - FIRST_STAGE_SLOT)
                    .findFirst()
                    .map(rows -> new Scalar.Column(0).evaluate(rows.get(0), this))
                    .orElse(AttributeValue.nullValue());
        }
        AttributeValue value = values.get(slot);
        return value == null ? AttributeValue.nullValue() : value;
    }

    /** The arguments for each key of the joins that some scalars depend on. In each, the slots of those joins have one value. */
    public List<Arguments> ofEachKey(Supplier<Stream<Scalar>> scalars) {
        List<Arguments> each = List.of(this);
        for (Keys join : keys) {
            if (join.rows().size() > 1 && scalars.get().anyMatch(join::isReadBy)) {
                List<Arguments> more = new ArrayList<>(each.size() * join.rows().size());
                for (Arguments outer : each) {
                    for (List<AttributeValue> key : join.rows()) {
                        more.add(outer.only(join.first(), key));
                    }
                }
                each = more;
            }
        }
        return each;
    }

    private Arguments only(int first, List<AttributeValue> key) {
        List<AttributeValue> slots = new ArrayList<>(batch);
        for (int i = 0; i < key.size(); i++) {
            slots.set(first + i, AttributeValue.of(List.of(key.get(i))));
        }
        return new Arguments(values, slots, List.of(), now, zone, subqueries, stopCheck, stages, candidates, execution);
    }

    private static int place(int slot) {
        return -1 - slot;
    }
}
