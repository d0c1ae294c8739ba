package io.partita.engine.partitions.command;

/**
 * A command with the reading of the leader's clock. The replica set advances its time to the reading, unless it is ahead
 * already, and then applies the command.
 *
 * @param time in microseconds since 1970
 */
public record Stamped(long time, Command command) implements Command {

    @Override
    public int weight() {
        return command.weight();
    }

    @Override
    public int numbers() {
        return command.numbers();
    }

    @Override
    public boolean isRepeated() {
        return command.isRepeated();
    }

    @Override
    public boolean standsAlone() {
        return command.standsAlone();
    }
}
