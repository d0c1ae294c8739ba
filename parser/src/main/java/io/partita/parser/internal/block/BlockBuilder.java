package io.partita.parser.internal.block;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.statement.LiteralBuilder;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.syntax.BlockStep;
import io.partita.parser.syntax.BlockStep.Code;
import io.partita.parser.syntax.ErrorConditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;
import org.jspecify.annotations.Nullable;

/** Builds blocks, branches and loops. For one body. */
final class BlockBuilder {
    private static final Pattern TYPE = Pattern.compile("(?is)(CONSTANT\\s++)?(.*?\\S)(\\s++NOT\\s++NULL)?");
    private static final Pattern REFUSED_TYPE =
            Pattern.compile("(?is).*%.*|(ALIAS|(NO\\s++)?SCROLL|(REF)?CURSOR)\\b.*");

    private final Source source;
    private final BlockNames names;
    private final BlockSqlBuilder sql;
    private int openHandlers;

    BlockBuilder(Source source, TokenList tokens) {
        this.source = source;
        this.names = new BlockNames(source);
        this.sql = new BlockSqlBuilder(source, tokens, names);
    }

    BlockStep.Block block(PartitaParser.BlockContext block) {
        Optional<String> label = names.open(block.blockLabel(), block.closing, false);
        List<BlockStep.Variable> variables =
                block.variable().stream().map(this::variable).toList();
        List<BlockStep> body = steps(block.steps());
        openHandlers++;
        List<BlockStep.Handler> handlers = block.handler().stream()
                .map(handler -> new BlockStep.Handler(
                        handler.handled().stream().map(this::state).toList(), steps(handler.steps())))
                .toList();
        openHandlers--;
        names.close();
        return new BlockStep.Block(
                label, variables, body, handlers, block.BEGIN().getSymbol().getLine());
    }

    private BlockStep.Variable variable(PartitaParser.VariableContext variable) {
        Matcher type = TYPE.matcher(sql.code(variable.variableType()).text());
        if (!type.matches() || REFUSED_TYPE.matcher(type.group(2)).matches()) {
            throw source.unsupported(
                    variable.variableType().start,
                    "cursors, aliases, %TYPE and %ROWTYPE are not supported; name a type or RECORD, and read rows with FOR name IN query");
        }
        boolean isRecord = type.group(2).equalsIgnoreCase("RECORD");
        if (isRecord && type.group(3) != null) {
            throw source.failure(variable.variableType().start, "a record has no row at first; leave out NOT NULL");
        }
        return new BlockStep.Variable(
                names.declare(variable.start, isRecord, type.group(1) != null),
                isRecord ? Optional.empty() : Optional.of(type.group(2)),
                type.group(3) != null,
                code(variable.code()),
                variable.start.getLine());
    }

    private String state(PartitaParser.HandledContext handled) {
        String word = source.text(handled.start);
        if (handled.STRING() == null && word.equalsIgnoreCase("OTHERS")) {
            return "";
        }
        boolean isState = handled.STRING() != null && word.equalsIgnoreCase("SQLSTATE");
        String state = ErrorConditions.stateOf(
                        isState
                                ? LiteralBuilder.unquote(source.text(handled.stop))
                                : sql.code(handled).text())
                .filter(ErrorConditions::isCatchable)
                .orElseThrow(() -> source.failure(
                        handled.start,
                        "no handler can take this condition; write OTHERS, a name such as unique_violation, or SQLSTATE '23505'."
                                + " A cancel, a time-out, a spent budget and a conflict always end the block"));
        return state.endsWith("000") ? state.substring(0, 2) : state;
    }

    private List<BlockStep> steps(PartitaParser.StepsContext steps) {
        return steps.step().stream()
                .filter(step -> step.NULL() == null)
                .map(this::step)
                .toList();
    }

    private BlockStep step(PartitaParser.StepContext step) {
        ParseTree kind = step.getChild(0);
        if (kind instanceof PartitaParser.BlockContext block) {
            return block(block);
        } else if (kind instanceof PartitaParser.IfStepContext choice) {
            return choice(choice);
        } else if (kind instanceof PartitaParser.LoopStepContext loop) {
            return loop(loop);
        } else if (kind instanceof PartitaParser.ExitStepContext exit) {
            boolean continues = exit.CONTINUE() != null;
            return new BlockStep.Exit(
                    continues, names.leftBy(exit.start, exit.blockName(), continues), code(exit.code()));
        } else if (kind instanceof PartitaParser.RaiseStepContext raise) {
            return raise.getChildCount() == 1 ? again(raise.start) : new RaiseBuilder(source, sql).raise(raise);
        } else if (kind instanceof PartitaParser.AssignmentStepContext assignment) {
            return new BlockStep.Assignment(names.scalar(assignment.start), sql.code(assignment.code()));
        } else if (kind instanceof PartitaParser.DiagnosticsStepContext diagnostics) {
            return rowCount(diagnostics);
        }
        return step.RETURN() != null ? new BlockStep.Return() : sql.step(step);
    }

    private BlockStep choice(PartitaParser.IfStepContext choice) {
        List<PartitaParser.GuardContext> guards = choice.guard();
        List<BlockStep.Branch> branches = new ArrayList<>();
        for (PartitaParser.StepsContext body : choice.steps()) {
            branches.add(new BlockStep.Branch(
                    code(branches.size() < guards.size() ? guards.get(branches.size()) : null), steps(body)));
        }
        return new BlockStep.If(List.copyOf(branches));
    }

    private BlockStep loop(PartitaParser.LoopStepContext loop) {
        Optional<String> label = names.open(loop.blockLabel(), loop.closing, true);
        BlockStep.Rounds rounds = loop.FOR() == null
                ? new BlockStep.While(code(loop.guard()))
                : sql.rounds(loop.blockTargets(), loop.guard());
        List<BlockStep> body = steps(loop.steps());
        names.close();
        return new BlockStep.Loop(label, rounds, body, loop.start.getLine());
    }

    private BlockStep again(Token raise) {
        if (openHandlers == 0) {
            throw source.failure(raise, "RAISE needs a text, except in a handler");
        }
        return new BlockStep.RaiseAgain(raise.getLine());
    }

    private BlockStep rowCount(PartitaParser.DiagnosticsStepContext get) {
        if (!sql.code(get).text().matches("(?is)GET\\s+(CURRENT\\s+)?DIAGNOSTICS\\s+[^\\s:=]+\\s*:?=\\s*ROW_COUNT")) {
            throw source.unsupported(
                    get.start,
                    "only GET DIAGNOSTICS name = ROW_COUNT is supported; a handler has SQLSTATE and SQLERRM");
        }
        return new BlockStep.Assignment(
                names.scalar(get.IDENTIFIER(get.IDENTIFIER().size() - 2).getSymbol()),
                new Code('"' + BlockStep.ROW_COUNT + '"', get.start.getLine()));
    }

    private Optional<Code> code(@Nullable ParserRuleContext context) {
        return Optional.ofNullable(context).map(sql::code);
    }
}
