package io.partita.session.block;

import io.partita.parser.syntax.BlockStep;
import io.partita.parser.syntax.BlockStep.RaiseOption;
import io.partita.parser.syntax.ErrorConditions;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.values.session.Execution;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** Executes RAISE. For one execution. */
final class Raising {
    /** The client gets the messages when the block has ended, so they are bounded. */
    private static final int MOST_MESSAGES = 1_000;

    private static final int MOST_CHARS = 4 << 20;

    private final BlockStatements statements;
    private final Execution execution;
    private long messages;
    private long chars;

    Raising(BlockStatements statements, Execution execution) {
        this.statements = statements;
        this.execution = execution;
    }

    void raise(BlockStep.Raise raise, Variables variables) throws BlockFailure {
        StringBuilder text = new StringBuilder();
        MemoryBound memory = variables.bound();
        for (int place = 0; place < raise.format().size(); place++) {
            // A builder doubles its array, and the message is a copy of it.
            memory.require(execution.held() + 4L * text.length());
            text.append(place == 0 ? "" : text(raise.arguments().get(place - 1), variables))
                    .append(raise.format().get(place));
        }
        Map<RaiseOption, String> options = new EnumMap<>(RaiseOption.class);
        for (RaiseOption option : RaiseOption.values()) {
            if (raise.options().containsKey(option)) {
                options.put(option, text(raise.options().get(option), variables));
            }
        }
        statements.moveTo(raise.line());
        String usual = switch (raise.level()) {
            case EXCEPTION -> BlockError.RAISED.sqlState();
            case WARNING -> Execution.Warning.RAISED;
            default -> Execution.Warning.NOTICE;
        };
        String condition = options.getOrDefault(RaiseOption.ERRCODE, usual);
        String state = ErrorConditions.stateOf(condition)
                .orElseThrow(() -> BlockError.UNKNOWN_CONDITION.of(
                        "ERRCODE takes a SQLSTATE such as '23505', or a name such as 'unique_violation'"));
        String message =
                raise.format().isEmpty() ? options.getOrDefault(RaiseOption.MESSAGE, condition) : text.toString();
        String furtherLines = lineOf(RaiseOption.DETAIL, options) + lineOf(RaiseOption.HINT, options);
        if (raise.level() == BlockStep.Level.EXCEPTION) {
            throw BlockFailure.raised(state, message, furtherLines);
        } else if (raise.level() != BlockStep.Level.DEBUG && raise.level() != BlockStep.Level.LOG) {
            send(new Execution.Warning(state, message + furtherLines));
        }
    }

    private static String lineOf(RaiseOption option, Map<RaiseOption, String> options) {
        return options.containsKey(option) ? "\n" + option + ": " + options.get(option) : "";
    }

    private String text(BlockStep.Code expression, Variables variables) throws BlockFailure {
        return Objects.requireNonNullElse(statements.text(statements.evaluate(expression, variables)), "<NULL>");
    }

    private void send(Execution.Warning message) {
        chars += message.message().length();
        if (++messages <= MOST_MESSAGES && chars <= MOST_CHARS) {
            execution.tell(message);
        } else {
            execution.warn(new Execution.Warning(
                    Execution.Warning.RAISED,
                    "the block has raised more than " + MOST_MESSAGES + " messages or 4 MB; the others are dropped"));
        }
    }
}
