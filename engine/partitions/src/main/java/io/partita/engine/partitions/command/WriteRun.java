package io.partita.engine.partitions.command;

import java.util.List;

/**
 * Independent writes in the order of their keys. Each has its own condition, commit time and outcome, as if it were a command. The result is
 * {@link Result.WrittenEach}.
 *
 * @param isRepeated whether a crash may undo the writes. The log of a cluster does not keep this
 */
public record WriteRun(List<ItemCommand> writes, boolean isRepeated) implements Command {
    public WriteRun {
        writes = List.copyOf(writes);
    }

    @Override
    public int weight() {
        return writes.stream().mapToInt(Command::weight).sum();
    }

    @Override
    public int numbers() {
        return writes.size();
    }
}
