package io.partita.session.block;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.BlockStep;
import io.partita.parser.syntax.BlockStep.Code;
import io.partita.planner.execute.Outcome;
import io.partita.planner.execute.query.RowCursor;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Execution;
import io.partita.session.block.VariableParameters.Bound;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Executes the expressions and statements of a block, and knows the line of the last one. For one execution. */
final class BlockStatements {
    private static final Pattern PLACE = Pattern.compile("line (\\d+), column \\d+: ");
    private static final Pattern BOUNDED_TEXT = Pattern.compile("(?is)(VAR)?CHAR.*");

    /** A variable of these types keeps the scale of its value. */
    private static final Pattern ANY_SCALE = Pattern.compile("(?i)NUMERIC|DECIMAL");

    private static final int DIGITS = 38;

    private final BlockTarget target;
    private final Execution execution;
    private final VariableParameters parameters;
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
        Answer answer = execute(() -> parameters.bind("SELECT " + expression.text(), variables), 2, null);
        if (answer.columns().size() != 1 || answer.count() > 1) {
            throw (answer.count() > 1 ? BlockError.SEVERAL_VALUES : BlockError.BLOCK_SYNTAX)
                    .of("an expression must give one value; read more with SELECT … INTO or FOR");
        }
        return answer.described(answer.first()).get(0);
    }

    /** Converts a value as an assignment does, which cuts no text. */
    BlockValue convert(BlockValue given, String declared) throws BlockFailure {
        int scale = given.column().form().scale();
        String type = scale > 0 && ANY_SCALE.matcher(declared).matches()
                ? "NUMERIC(" + DIGITS + ", " + scale + ")"
                : declared;
        if (type.equalsIgnoreCase(given.type())) {
            return given;
        }
        String cast = "SELECT CAST(" + given.placeholder() + " AS " + type + ")";
        Answer answer =
                execute(() -> new Bound(target.prepare(cast), Collections.singletonList(given.parameter())), 1, null);
        BlockValue result = answer.described(answer.first()).get(0);
        if (given.value() instanceof AttributeValue.StringValue text
                && result.value() instanceof AttributeValue.StringValue kept
                && BOUNDED_TEXT.matcher(type).matches()
                && kept.value().length() < text.value().stripTrailing().length()
                && text.value().startsWith(kept.value())) {
            throw BlockError.TEXT_TOO_LONG.of("the text is too long for a variable of the type " + type);
        }
        return new BlockValue(result.value(), result.column(), type);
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
        List<@Nullable AttributeValue> arguments = new ArrayList<>();
        for (Code argument : sql.arguments()) {
            arguments.add(evaluate(argument, variables).parameter());
        }
        String text = evaluate(sql.code(), variables).text(execution.timeZone());
        if (text == null) {
            throw BlockError.NULL_NOT_ALLOWED.of("the statement of EXECUTE is NULL; test for that first");
        }
        try {
            return execute(() -> new Bound(target.prepare(text), arguments), most, rows);
        } finally {
            line = sql.code().line();
        }
    }

    private Answer execute(BlockTarget.Work<Bound> binding, long most, BlockTarget.@Nullable RowQueue rows)
            throws BlockFailure {
        try {
            execution.checkRunning();
            Bound bound = binding.run();
            Plan plan = bound.query().lastPlan();
            if (plan instanceof Plan.Transacting || plan instanceof Plan.RunningBlock) {
                throw BlockError.NOT_IN_BLOCK.of(
                        "a block cannot control its transaction or hold another DO; write BEGIN … EXCEPTION … END, or several DO statements");
            }
            return execution.inStep(
                    bound.query().source().options(),
                    step -> answer(target.execute(bound.query(), bound.parameters(), step), plan, most, rows));
        } catch (RuntimeException failure) {
            throw withoutPlace(target.explain(failure));
        } catch (BlockFailure failure) {
            throw withoutPlace(failure);
        }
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
