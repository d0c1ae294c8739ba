package io.partita.engine.api.capacity;

/** The numbers by which Amazon DynamoDB limits the capacity of a new account. */
public final class ServiceQuotas {
    /** What one partition takes, whatever its table has. */
    public static final UnitRates PARTITION = new UnitRates(3_000, 1_000);

    /** What a new on-demand table takes. */
    public static final UnitRates ON_DEMAND = new UnitRates(12_000, 4_000);

    /** The most read units, and the most write units, of a table or index. */
    public static final long TABLE_UNITS = 40_000;

    /** The same for all provisioned tables and indexes together. */
    public static final long ACCOUNT_UNITS = 80_000;

    /** Units above this are malformed, also where no quota applies. */
    public static final long MAX_UNITS = 1_000_000_000_000L;

    private ServiceQuotas() {}
}
