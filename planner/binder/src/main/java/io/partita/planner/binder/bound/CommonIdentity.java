package io.partita.planner.binder.bound;

import org.jspecify.annotations.Nullable;

/** What the uses of one common table share. Two instances are two tables, even if their names are equal. */
public final class CommonIdentity {
    private final String name;
    private final @Nullable Boolean materialized;

    public CommonIdentity(String name, @Nullable Boolean materialized) {
        this.name = name;
        this.materialized = materialized;
    }

    public String name() {
        return name;
    }

    /** Whether the statement wants it computed once; null leaves that to the costs. */
    public @Nullable Boolean materialized() {
        return materialized;
    }
}
