package io.partita.engine.api.capacity;

/** Read and write units a second; 0 where none are given. */
public record UnitRates(long read, long write) {
    public static final UnitRates NONE = new UnitRates(0, 0);

    public long get(Direction direction) {
        return direction == Direction.READ ? read : write;
    }

    public UnitRates with(Direction direction, long units) {
        return direction == Direction.READ ? new UnitRates(units, write) : new UnitRates(read, units);
    }

    /** These, and the others where these give none. */
    public UnitRates or(UnitRates others) {
        return new UnitRates(read == 0 ? others.read : read, write == 0 ? others.write : write);
    }

    public UnitRates max(UnitRates others) {
        return new UnitRates(Math.max(read, others.read), Math.max(write, others.write));
    }
}
