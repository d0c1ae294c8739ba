package io.partita.faults.defect;

/** A member that leads again takes it for the same term, and so grants kept locks without a grace period. */
public final class EndlessTenure implements Defect {
    @Override
    public long leadingTerm(long sound) {
        return 1;
    }
}
