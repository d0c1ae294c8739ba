package io.partita.engine.api.gate;

import io.partita.engine.api.table.TableDefinition;

/** Reads from a definition whether its writes pass the gate, without decoding its rules. */
public final class GatedTables {

    /** The option of a schema record that says which writes have to keep the constraints. */
    public static final String OPTION = "partita.constraints";

    /** The value of that option under which the gate refuses a write that breaks a constraint. */
    public static final String ALWAYS = "always";

    private GatedTables() {}

    /** Whether a table has {@code constraints = 'always'}. */
    public static boolean isStrict(TableDefinition table) {
        return ALWAYS.equals(table.tags().get(OPTION));
    }
}
