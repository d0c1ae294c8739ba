package io.partita.session.block;

import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.script.Qualifiers;
import io.partita.parser.syntax.BlockStep;
import io.partita.parser.syntax.BlockStep.Code;
import java.util.stream.Stream;

/** Parses the SQL of a block before it runs, as PostgreSQL does. A feature that Partita leaves out fails only when it is reached. */
final class BlockSyntax {
    private BlockSyntax() {}

    static void check(BlockStep step, boolean isPostgresql) throws BlockFailure {
        if (step instanceof BlockStep.Sql sql && sql.source() == BlockStep.Source.STATEMENT) {
            check(sql.code(), "", isPostgresql);
        }
        for (Code expression : expressions(step).toList()) {
            check(expression, "SELECT ", isPostgresql);
        }
        for (BlockStep child : step.children().toList()) {
            check(child, isPostgresql);
        }
    }

    private static Stream<Code> expressions(BlockStep step) {
        if (step instanceof BlockStep.Sql sql && sql.source() != BlockStep.Source.STATEMENT) {
            return Stream.concat(Stream.of(sql.code()), sql.arguments().stream());
        } else if (step instanceof BlockStep.If choice) {
            return choice.branches().stream().flatMap(branch -> branch.condition().stream());
        } else if (step instanceof BlockStep.Raise raise) {
            return Stream.concat(raise.arguments().stream(), raise.options().values().stream());
        }
        return step instanceof BlockStep.Assignment assignment ? Stream.of(assignment.value()) : Stream.empty();
    }

    private static void check(Code code, String before, boolean isPostgresql) throws BlockFailure {
        try {
            StatementParser.valuePaths(Qualifiers.inAnyDatabase(before + code.text()), isPostgresql);
        } catch (SyntaxException malformed) {
            if (!malformed.isUnsupported()) {
                String cause = String.valueOf(malformed.getMessage()).replaceFirst("^line \\d+, column \\d+: ", "");
                throw BlockError.BLOCK_SYNTAX.of(BlockRun.place(
                                code.line() + Math.max(0, malformed.position().line() - 1))
                        + cause);
            }
        }
    }
}
