package io.partita.session.block;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.BlockStep;
import io.partita.parser.syntax.BlockStep.Block;
import io.partita.parser.syntax.BlockStep.Code;
import io.partita.planner.binder.definition.VariableType;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.SqlType;
import io.partita.session.block.BlockStatements.Answer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** One execution of a DO. A step returns the EXIT, CONTINUE or RETURN that has ended it early, or null. */
public final class BlockRun {
    private static final String FOUND = "found";

    private final BlockTarget target;
    private final Execution execution;
    private final BlockStatements statements;
    private final Raising raising;
    private final Variables builtIn;
    private final Map<String, VariableType> builtInTypes = new HashMap<>();
    private @Nullable BlockFailure handled;
    private boolean hasChanged;

    /** Gives the variables of a loop their next values, and returns false after the last round. */
    private interface NextRound {
        boolean begin() throws BlockFailure;
    }

    public BlockRun(BlockTarget target, Execution execution) {
        this.target = target;
        this.execution = execution;
        this.statements = new BlockStatements(target, execution);
        this.builtIn = new Variables(execution);
        this.raising = new Raising(statements, execution);
    }

    /** Runs the block, which takes effect as a whole unless it has a definition that the connection cannot take back. */
    public void run(Plan.RunningBlock plan) throws BlockFailure {
        Block block = plan.block();
        BlockSyntax.check(block, execution.options().dialect() == SessionOptions.Dialect.POSTGRESQL);
        Optional<Block> refused = target.undoesDefinitions() ? Optional.empty() : UndoNeeds.firstBeyondUndo(block);
        if (refused.isPresent()) {
            throw BlockError.NOT_IN_BLOCK.of(place(refused.get().line())
                    + "a handler would have to take a definition back, which needs Partita's engine without limits=amazon;"
                    + " give each definition its own BEGIN … EXCEPTION … END. Nothing has changed");
        }
        noteCount(0, true);
        undoably(List.of(block), () -> placing(block));
    }

    static String place(int line) {
        return "line " + line + " of the block: ";
    }

    private @Nullable BlockStep placing(Block block) throws BlockFailure {
        try {
            return block(block, builtIn);
        } catch (BlockFailure | RuntimeException thrown) {
            BlockFailure failure = thrown instanceof RuntimeException own ? target.explain(own) : (BlockFailure) thrown;
            String rest = hasChanged && !isAtomic(List.of(block))
                    ? " (the earlier statements of the block have taken effect)"
                    : "";
            throw failure.reworded(place(statements.line()) + failure.getMessage() + rest);
        }
    }

    private @Nullable BlockStep undoably(List<BlockStep> steps, BlockTarget.Work<@Nullable BlockStep> work)
            throws BlockFailure {
        return isAtomic(steps) ? target.atomically(work) : work.run();
    }

    private boolean isAtomic(List<BlockStep> steps) {
        return target.undoesDefinitions() || !UndoNeeds.hasDefinition(steps);
    }

    private @Nullable BlockStep block(Block block, Variables outer) throws BlockFailure {
        try (Variables variables = new Variables(outer)) {
            return within(block, variables);
        }
    }

    private @Nullable BlockStep within(Block block, Variables variables) throws BlockFailure {
        statements.moveTo(block.line());
        for (BlockStep.Variable declared : block.variables()) {
            statements.moveTo(declared.line());
            BlockValue value = declared.value().isPresent()
                    ? statements.evaluate(declared.value().get(), variables)
                    : BlockValue.NULL;
            variables.declare(
                    declared.name(),
                    declared.type().isPresent()
                            ? statements.type(declared.name(), declared.type().get())
                            : null,
                    declared.isRequired());
            if (declared.type().isPresent()) {
                assign(List.of(declared.name()), List.of(value), variables);
            } else if (value.value() != null) {
                throw BlockError.NOT_IN_BLOCK.of("a record takes a whole row; write SELECT … INTO " + declared.name());
            }
        }
        BlockStep jump = block.handlers().isEmpty() ? steps(block.body(), variables) : guarded(block, variables);
        return jump instanceof BlockStep.Exit exit
                        && exit.label().isPresent()
                        && exit.label().equals(block.label())
                ? null
                : jump;
    }

    private @Nullable BlockStep guarded(Block block, Variables variables) throws BlockFailure {
        try {
            return undoably(block.body(), () -> steps(block.body(), variables));
        } catch (BlockFailure failure) {

            BlockStep.Handler handler = block.handlers().stream()
                    .filter(each -> each.states().stream().anyMatch(failure::isTakenBy))
                    .findFirst()
                    .orElseThrow(() -> failure);

            BlockFailure around = handled;
            handled = failure;
            try (Variables ofHandler = new Variables(variables)) {
                ofHandler.provide(
                        "sqlstate", BlockValue.of(AttributeValue.of(failure.stateInHandlers()), SqlType.STRING));
                ofHandler.provide(
                        "sqlerrm", BlockValue.of(AttributeValue.of(failure.messageInHandlers()), SqlType.STRING));
                return steps(handler.body(), ofHandler);
            } finally {
                handled = around;
            }
        }
    }

    private @Nullable BlockStep steps(List<BlockStep> steps, Variables variables) throws BlockFailure {
        execution.checkRunning();
        for (BlockStep step : steps) {
            BlockStep jump = step(step, variables);
            if (jump != null) {
                return jump;
            }
        }
        return null;
    }

    private @Nullable BlockStep step(BlockStep step, Variables variables) throws BlockFailure {
        if (step instanceof Block block) {
            return block(block, variables);
        } else if (step instanceof BlockStep.If choice) {
            for (BlockStep.Branch branch : choice.branches()) {
                if (holds(branch.condition(), variables)) {
                    return steps(branch.body(), variables);
                }
            }
        } else if (step instanceof BlockStep.Loop loop) {
            try (Variables ofLoop = new Variables(variables)) {
                return loop(loop, ofLoop);
            }
        } else if (step instanceof BlockStep.Exit exit) {
            return holds(exit.condition(), variables) ? exit : null;
        } else if (step instanceof BlockStep.Assignment assignment) {
            assign(
                    List.of(assignment.variable()),
                    List.of(statements.evaluate(assignment.value(), variables)),
                    variables);
        } else if (step instanceof BlockStep.Sql sql) {
            sql(sql, variables);
        } else if (step instanceof BlockStep.Raise raise) {
            raising.raise(raise, variables);
        } else if (step instanceof BlockStep.RaiseAgain raise) {
            statements.moveTo(raise.line());
            throw Objects.requireNonNull(handled);
        }
        return step instanceof BlockStep.Return ? step : null;
    }

    private boolean holds(Optional<Code> condition, Variables variables) throws BlockFailure {
        return condition.isEmpty()
                || AttributeValue.of(true)
                        .equals(convert(statements.evaluate(condition.get(), variables), "condition", "BOOLEAN")
                                .value());
    }

    /** Converts to a built-in type. */
    private BlockValue convert(BlockValue value, String name, String type) throws BlockFailure {
        if (!builtInTypes.containsKey(name)) {
            builtInTypes.put(name, statements.type(name, type));
        }
        return statements.convert(value, Objects.requireNonNull(builtInTypes.get(name)));
    }

    private @Nullable BlockStep loop(BlockStep.Loop loop, Variables variables) throws BlockFailure {
        statements.moveTo(loop.line());
        if (loop.rounds() instanceof BlockStep.While repeated) {
            return repeat(loop, variables, () -> holds(repeated.condition(), variables));
        } else if (loop.rounds() instanceof BlockStep.OverNumbers numbers) {
            return overNumbers(loop, numbers, variables);
        }
        return overRows(loop, ((BlockStep.OverRows) loop.rounds()).query(), variables);
    }

    private @Nullable BlockStep overNumbers(BlockStep.Loop loop, BlockStep.OverNumbers numbers, Variables variables)
            throws BlockFailure {
        long first = number(numbers.first(), variables);
        long last = number(numbers.last(), variables);
        long stride = number(numbers.stride(), variables);
        if (stride < 1) {
            throw BlockError.INVALID_VALUE.of("BY takes a number above zero; REVERSE counts down");
        }
        int sign = numbers.descends() ? -1 : 1;
        long count = Math.floorDiv(sign * (last - first), stride) + 1;
        PrimitiveIterator.OfLong rounds = LongStream.range(0, count).iterator();
        BlockStep jump = repeat(loop, variables, () -> {
            boolean hasNext = rounds.hasNext();
            if (hasNext) {
                variables.provide(
                        numbers.name(),
                        BlockValue.of(AttributeValue.of(first + sign * stride * rounds.nextLong()), SqlType.INTEGER));
            }
            return hasNext;
        });
        noteFound(count > 0);
        return jump;
    }

    private long number(Code bound, Variables variables) throws BlockFailure {
        if (convert(statements.evaluate(bound, variables), "bound", "INTEGER").value()
                instanceof AttributeValue.NumberValue number) {
            return number.value().longValue();
        }
        throw BlockError.NULL_NOT_ALLOWED.of("a bound of FOR is NULL; use COALESCE");
    }

    /** All rows are read first, so that the loop sees none of its own writes, and a handler in it closes no cursor. */
    private @Nullable BlockStep overRows(BlockStep.Loop loop, BlockStep.Sql query, Variables variables)
            throws BlockFailure {
        try (BlockTarget.RowQueue rows = target.newQueue()) {
            Answer answer = withRows(statements.execute(query, variables, Long.MAX_VALUE, rows));
            if (answer.count() == 0) {
                assign(query.targets(), answer.described(answer.first()), variables);
            }
            BlockStep jump = repeat(loop, variables, () -> {
                List<@Nullable AttributeValue> row = rows.poll();
                if (row != null) {
                    statements.moveTo(loop.line());
                    assign(query.targets(), answer.described(row), variables);
                }
                return row != null;
            });
            noteFound(answer.count() > 0);
            return jump;
        }
    }

    private @Nullable BlockStep repeat(BlockStep.Loop loop, Variables variables, NextRound round) throws BlockFailure {
        while (round.begin()) {
            BlockStep jump = steps(loop.body(), variables);
            if (jump instanceof BlockStep.Exit exit
                    && (exit.label().isEmpty() || exit.label().equals(loop.label()))) {
                if (!exit.continues()) {
                    break;
                }
            } else if (jump != null) {
                return jump;
            }
        }
        return null;
    }

    private void sql(BlockStep.Sql sql, Variables variables) throws BlockFailure {
        boolean hasTargets = !sql.targets().isEmpty();
        boolean isComputed = sql.source() == BlockStep.Source.COMPUTED;
        Answer answer = statements.execute(sql, variables, hasTargets && !isComputed ? 2 : Long.MAX_VALUE, null);
        hasChanged |= answer.isWrite() || answer.columns().isEmpty();

        if (hasTargets) {
            if (answer.count() > 1 && (sql.isStrict() || (answer.isWrite() && !isComputed))) {
                throw BlockError.TOO_MANY_ROWS.of("INTO takes one row, and the statement has returned more; use FOR");
            } else if (withRows(answer).count() == 0 && sql.isStrict()) {
                throw BlockError.NO_ROW.of("INTO STRICT needs a row, and the statement has returned none");
            }
            assign(sql.targets(), answer.described(answer.first()), variables);
        } else if (sql.source() == BlockStep.Source.STATEMENT
                && !answer.columns().isEmpty()) {
            throw BlockError.BLOCK_SYNTAX.of(
                    "the rows of this statement go nowhere; add INTO, or write PERFORM for SELECT");
        }
        noteCount(
                hasTargets && !isComputed ? Math.min(1, answer.count()) : answer.count(),
                !isComputed && (answer.isWrite() || !answer.columns().isEmpty()));
    }

    private static Answer withRows(Answer answer) throws BlockFailure {
        if (answer.columns().isEmpty()) {
            throw BlockError.BLOCK_SYNTAX.of(
                    "INTO and FOR need a statement that returns rows; a write needs RETURNING");
        }
        return answer;
    }

    private void noteCount(long rows, boolean setsFound) {
        builtIn.provide(BlockStep.ROW_COUNT, BlockValue.of(AttributeValue.of(rows), SqlType.BIGINT));
        if (setsFound) {
            noteFound(rows > 0);
        }
    }

    private void noteFound(boolean isFound) {
        builtIn.provide(FOUND, BlockValue.of(AttributeValue.of(isFound), SqlType.BOOLEAN));
    }

    /** As in PostgreSQL, a variable without a column becomes NULL, and a column without a variable is dropped. */
    private void assign(List<String> names, List<BlockValue> row, Variables variables) throws BlockFailure {
        for (int place = 0; place < names.size(); place++) {
            String name = names.get(place);
            Variables.Variable variable = Objects.requireNonNull(variables.find(name));
            if (variable.isRecord) {
                variable.set(row);
                continue;
            }
            BlockValue given = place < row.size() ? row.get(place) : BlockValue.NULL;
            // Of the variables that the block provides, only the counter of a loop can be assigned to.
            BlockValue value = variable.type == null
                    ? convert(given, "counter", "INTEGER")
                    : statements.convert(given, variable.type);
            if (variable.isRequired && value.value() == null) {
                throw BlockError.NULL_NOT_ALLOWED.of("the variable " + name + " is NOT NULL");
            }
            variable.set(List.of(value));
        }
    }
}
