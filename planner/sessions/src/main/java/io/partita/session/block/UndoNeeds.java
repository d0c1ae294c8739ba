package io.partita.session.block;

import io.partita.parser.script.ScriptReader;
import io.partita.parser.syntax.BlockStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds out what a block would have to take back, for a connection that cannot take back a definition. */
final class UndoNeeds {
    private static final Set<String> READS = Set.of("SELECT", "VALUES", "SHOW", ")");
    private static final Set<String> WRITES =
            Set.of("WITH", "INSERT", "UPSERT", "REPLACE", "UPDATE", "DELETE", "MERGE", "SET", "RESET", "LOCK");

    private UndoNeeds() {}

    private static boolean changes(BlockStep step) {
        return step instanceof BlockStep.Sql sql
                && sql.source() != BlockStep.Source.PERFORMED
                && (sql.source() == BlockStep.Source.COMPUTED || !READS.contains(verb(sql)));
    }

    /** EXECUTE may run anything, and so counts as a definition. */
    static boolean defines(BlockStep step) {
        return changes(step)
                && step instanceof BlockStep.Sql sql
                && (sql.source() == BlockStep.Source.COMPUTED || !WRITES.contains(verb(sql)));
    }

    private static String verb(BlockStep.Sql sql) {
        return new ScriptReader(sql.code().text()).nextWord();
    }

    static boolean hasDefinition(List<BlockStep> steps) {
        return steps.stream().anyMatch(step -> has(step, UndoNeeds::defines));
    }

    private static boolean has(BlockStep step, Predicate<BlockStep> test) {
        return test.test(step) || step.children().anyMatch(child -> has(child, test));
    }

    /** The first block whose handlers could be reached after a definition has taken effect. */
    static Optional<BlockStep.Block> firstBeyondUndo(BlockStep step) {
        return step instanceof BlockStep.Block block
                        && !block.handlers().isEmpty()
                        && hasDefinition(block.body())
                        && !failsOnlyUnchanged(block.body())
                ? Optional.of(block)
                : step.children()
                        .map(UndoNeeds::firstBeyondUndo)
                        .flatMap(Optional::stream)
                        .findFirst();
    }

    /** Whether the only change is one definition at the end. A definition that fails leaves nothing by itself. */
    private static boolean failsOnlyUnchanged(List<BlockStep> steps) {
        boolean mayHaveChanged = false;
        for (BlockStep step : steps) {
            if (mayHaveChanged ? !cannotFail(step) : !failsOnlyUnchanged(step)) {
                return false;
            }
            mayHaveChanged |= has(step, UndoNeeds::changes);
        }
        return true;
    }

    private static boolean failsOnlyUnchanged(BlockStep step) {
        if (step instanceof BlockStep.If choice) {
            return choice.branches().stream().allMatch(branch -> failsOnlyUnchanged(branch.body()));
        } else if (step instanceof BlockStep.Block block) {
            return failsOnlyUnchanged(block.body())
                    && block.handlers().stream().allMatch(handler -> failsOnlyUnchanged(handler.body()));
        }
        return defines(step) || !has(step, UndoNeeds::changes);
    }

    private static boolean cannotFail(BlockStep step) {
        return step instanceof BlockStep.Return
                || (step instanceof BlockStep.Raise raise
                        && raise.level() != BlockStep.Level.EXCEPTION
                        && raise.arguments().isEmpty()
                        && raise.options().isEmpty());
    }
}
