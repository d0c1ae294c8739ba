package io.partita.session.block;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.BlockStep;
import io.partita.parser.syntax.BlockStep.Code;
import io.partita.planner.binder.definition.VariableType;
import io.partita.planner.catalog.names.SampleDependency;
import io.partita.planner.catalog.names.UnsampledName;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.SqlType;
import io.partita.session.block.VariableParameters.Bound;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Executes the expressions and statements of a block, and knows the line of the last one. For one execution. */
final class BlockStatements {
    private static final Pattern PLACE = Pattern.compile("line (\\d+), column \\d+: ");

    private final BlockTarget target;
    private final Execution execution;
    private final VariableParameters parameters;
    /** The names that a query of the block has used, that none of its items had, and that no statement has assigned since. */
    private final Set<UnsampledName> unknown = new LinkedHashSet<>();

    private int line;

    /**
     * What a statement has answered.
     *
     * @param columns empty if it returns no rows
     * @param first its first row, which has only NULL if there is none
     * @param count the rows that it has written, or that were read
     */
    record Answer(List<BlockValue> columns, List<@Nullable AttributeValue> first, long count, boolean isWrite) {
        List<BlockValue> described(List<@Nullable AttributeValue> row) {
            return IntStream.range(0, columns.size())
                    .mapToObj(place -> columns.get(place).with(row.get(place)))
                    .toList();
        }
    }

    BlockStatements(BlockTarget target, Execution execution) {
        this.target = target;
        this.execution = execution;
        this.parameters = new VariableParameters(target, execution);
    }

    int line() {
        return line;
    }

    void moveTo(int newLine) {
        line = newLine;
    }

    BlockValue evaluate(Code expression, Variables variables) throws BlockFailure {
        line = expression.line();
        Variables.Variable alone = variables.find(expression.text().strip().toLowerCase(Locale.ROOT));
        if (alone != null && !alone.isRecord && !alone.values().isEmpty()) {
            return alone.values().get(0);
        }
        Answer answer = execute(() -> parameters.bind("SELECT " + expression.text(), variables), 2, null);
        if (answer.columns().size() != 1 || answer.count() > 1) {
            throw (answer.count() > 1 ? BlockError.SEVERAL_VALUES : BlockError.BLOCK_SYNTAX)
                    .of("an expression must give one value; read more with SELECT … INTO or FOR");
        }
        return answer.described(answer.first()).get(0);
    }

    /** Binds the type of a variable. */
    VariableType type(String name, String written) throws BlockFailure {
        return explaining(() -> new VariableType(name, written, target.catalog(), target.options()));
    }

    /** Converts a value as an assignment to a variable does. */
    BlockValue convert(BlockValue computed, VariableType type) throws BlockFailure {
        BlockValue given =
                computed.value() != null && type.needsCatalogFor(computed.column()) ? cast(computed, type) : computed;

        BlockValue source =
                given.value() == null || type.isAssignableFrom(given.column().certainType())
                        ? given
                        : BlockValue.of(AttributeValue.of(Objects.requireNonNull(text(given))), SqlType.STRING);
        AttributeValue value = explaining(() -> execution.inStep(
                target.options(),
                target.timeZone(),
                step -> type.assign(source.value(), source.column(), Arguments.of(List.of(), Instant.EPOCH, step))));
        return new BlockValue(null, type.describe(source.column()), type.text()).with(value);
    }

    private BlockValue cast(BlockValue value, VariableType type) throws BlockFailure {
        Answer answer = execute(
                () -> parameters.bindNumbered("SELECT CAST($1 AS " + type.text() + ")", List.of(value)), 1, null);
        return answer.described(answer.first()).get(0);
    }

    /** The text of a value in the current time zone, or null for NULL. */
    @Nullable
    String text(BlockValue value) {
        return value.text(target.timeZone());
    }

    private <T extends @Nullable Object> T explaining(BlockTarget.Work<T> work) throws BlockFailure {
        try {
            return work.run();
        } catch (RuntimeException failure) {
            throw withoutPlace(target.explain(failure));
        } catch (BlockFailure failure) {
            throw withoutPlace(failure);
        }
    }

    /**
     * Executes a statement.
     *
     * @param most rows that are read of a query
     * @param rows takes all that are read, unless it is null
     */
    Answer execute(BlockStep.Sql sql, Variables variables, long most, BlockTarget.@Nullable RowQueue rows)
            throws BlockFailure {
        if (sql.source() != BlockStep.Source.COMPUTED) {
            line = sql.code().line();
            String text = (sql.source() == BlockStep.Source.PERFORMED ? "SELECT " : "")
                    + sql.code().text();
            return execute(() -> parameters.bind(text, variables), most, rows);
        }
        MemoryBound memory = variables.bound();
        try {
            String text = text(evaluate(sql.code(), variables));
            if (text == null) {
                throw BlockError.NULL_NOT_ALLOWED.of("the statement of EXECUTE is NULL; test for that first");
            }
            List<BlockValue> arguments = new ArrayList<>();
            for (Code argument : sql.arguments()) {
                BlockValue value = evaluate(argument, variables);
                memory.add(value.heapSize());
                arguments.add(value);
            }
            return execute(() -> parameters.bindNumbered(text, arguments), most, rows);
        } finally {
            memory.release();
            line = sql.code().line();
        }
    }

    private Answer execute(BlockTarget.Work<Bound> binding, long most, BlockTarget.@Nullable RowQueue rows)
            throws BlockFailure {
        return explaining(() -> {
            execution.checkRunning();
            Bound bound = binding.run();
            Plan plan = bound.query().lastPlan();
            if (plan instanceof Plan.Transacting || plan instanceof Plan.RunningBlock) {
                throw BlockError.NOT_IN_BLOCK.of(
                        "a block cannot control its transaction or hold another DO; write BEGIN … EXCEPTION … END, or several DO statements");
            }
            SampleDependency samples = bound.query().samples();
            unknown.removeIf(name -> name.isAmong(samples.assigned()));
            if (!unknown.isEmpty() && (PreparedQuery.writesRows(plan) || plan.defines())) {
                throw unknown.iterator().next().refusalOfLaterWrite();
            }
            return execution.inStep(bound.query().source().options(), target.timeZone(), step -> {
                Answer answer = answer(target.execute(bound.query(), bound.parameters(), step), plan, most, rows);
                if (!answer.isWrite() && step.tally().itemsRead() > 0) {
                    bound.query().samples().names().stream()
                            .filter(name ->
                                    name.endangersData() && step.warnings().contains(name.warning()))
                            .forEach(unknown::add);
                }
                return answer;
            });
        });
    }

    private Answer answer(Outcome outcome, Plan plan, long most, BlockTarget.@Nullable RowQueue kept)
            throws BlockFailure {
        boolean isWrite = plan instanceof Plan.Writing
                || (plan instanceof Plan.Staged staged && staged.main() instanceof Plan.Writing);
        if (!(outcome instanceof Outcome.Rows rows)) {
            return new Answer(
                    List.of(), List.of(), outcome instanceof Outcome.Count count ? count.items() : 0, isWrite);
        }
        try (RowCursor cursor = rows.cursor()) {
            List<BlockValue> columns = cursor.columns().stream()
                    .map(column -> BlockValue.of(column, target.catalog()))
                    .toList();
            List<@Nullable AttributeValue> first = Collections.nCopies(columns.size(), null);
            long count = 0;
            while (count < most && cursor.next()) {
                List<@Nullable AttributeValue> row = IntStream.range(0, columns.size())
                        .mapToObj(cursor::value)
                        .toList();
                first = count++ == 0 ? row : first;
                if (kept != null) {
                    kept.add(row);
                }
            }
            return new Answer(columns, first, count, isWrite);
        }
    }

    /** The position in a message counts from the beginning of the one statement. */
    private BlockFailure withoutPlace(BlockFailure failure) {
        Matcher place = PLACE.matcher(String.valueOf(failure.getMessage()));
        if (!place.lookingAt()) {
            return failure;
        }
        line += Integer.parseInt(place.group(1)) - 1;
        return failure.reworded(failure.getMessage().substring(place.end()));
    }
}
